target: mcp-sdk-1.18.0
entries:
- case: sse/server/resume/goes-on-live
  verdict: fail
  fingerprint: 38d079e25e07
  checks: "SSE-DELIVERY-003#0"
  reason: an open stream gets the events that a new stream gets
  link: SSE-DELIVERY-003
- case: sse/server/resume/ids-are-honoured
  verdict: lax
  fingerprint: 94670a145cdc
  checks: "SSE-DELIVERY-005#0"
  reason: a client that sends back an id gets the events it missed
  link: SSE-DELIVERY-005

target: mcp-sdk-1.18.0
entries:
- case: eventbus/sse/resume/goes-on-live
  verdict: fail
  fingerprint: 38d079e25e07
  checks: "EVENTBUS-DELIVERY-003#0"
  reason: an open stream gets the events that a new stream gets
  link: EVENTBUS-DELIVERY-003
- case: eventbus/sse/resume/ids-are-honoured
  verdict: lax
  fingerprint: 94670a145cdc
  checks: "EVENTBUS-DELIVERY-005#0"
  reason: a client that sends back an id gets the events it missed
  link: EVENTBUS-DELIVERY-005

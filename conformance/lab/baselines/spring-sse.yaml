target: spring-sse
entries:
- case: sse/server/data/leading-spaces
  verdict: fail
  fingerprint: 39bd048f629c
  checks: "SSE-DELIVERY-001#0"
  reason: text with leading spaces arrives as published
  link: SSE-DELIVERY-001
- case: sse/server/resume/ids-are-honoured
  verdict: lax
  fingerprint: 94670a145cdc
  checks: "SSE-DELIVERY-005#0"
  reason: a client that sends back an id gets the events it missed
  link: SSE-DELIVERY-005
- case: sse/server/stall/holds-up-nobody
  verdict: lax
  fingerprint: 87ea4e7ab602
  checks: "SSE-DELIVERY-006#0"
  reason: a stalled reader does not hold up others
  link: SSE-DELIVERY-006

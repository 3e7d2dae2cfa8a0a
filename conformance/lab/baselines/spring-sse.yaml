target: spring-sse
entries:
- case: eventbus/sse/data/leading-spaces
  verdict: fail
  fingerprint: 39bd048f629c
  checks: "EVENTBUS-DELIVERY-001#0"
  reason: text with leading spaces arrives as published
  link: EVENTBUS-DELIVERY-001
- case: eventbus/sse/resume/ids-are-honoured
  verdict: lax
  fingerprint: 94670a145cdc
  checks: "EVENTBUS-DELIVERY-005#0"
  reason: a client that sends back an id gets the events it missed
  link: EVENTBUS-DELIVERY-005
- case: eventbus/sse/stall/holds-up-nobody
  verdict: lax
  fingerprint: 87ea4e7ab602
  checks: "EVENTBUS-DELIVERY-006#0"
  reason: a stalled reader does not hold up others
  link: EVENTBUS-DELIVERY-006

target: fastify-sse-4.2.2
entries:
- case: eventbus/sse/data/cannot-forge-with-cr
  verdict: fail
  fingerprint: dcf998432ce4
  checks: "EVENTBUS-DELIVERY-002#0"
  reason: published text stays inside the data field
  link: EVENTBUS-DELIVERY-002
- case: eventbus/sse/data/carriage-return
  verdict: fail
  fingerprint: 6895968de01f
  checks: "EVENTBUS-DELIVERY-001#0"
  reason: text with a carriage return arrives as published
  link: EVENTBUS-DELIVERY-001

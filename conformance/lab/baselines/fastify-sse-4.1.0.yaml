target: fastify-sse-4.1.0
entries:
- case: eventbus/sse/data/blank-line
  verdict: fail
  fingerprint: c00164e48ffa
  checks: "EVENTBUS-DELIVERY-001#0"
  reason: text with a blank line arrives as published
  link: EVENTBUS-DELIVERY-001
- case: eventbus/sse/data/cannot-forge-with-cr
  verdict: fail
  fingerprint: dcf998432ce4
  checks: "EVENTBUS-DELIVERY-002#0"
  reason: published text stays inside the data field
  link: EVENTBUS-DELIVERY-002
- case: eventbus/sse/data/cannot-forge-with-lf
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
- case: eventbus/sse/data/crlf
  verdict: fail
  fingerprint: 963b4fd847b2
  checks: "EVENTBUS-DELIVERY-001#0"
  reason: text with CR LF arrives as published
  link: EVENTBUS-DELIVERY-001
- case: eventbus/sse/data/final-line-feed
  verdict: lax
  fingerprint: 219dd4bf2eab
  checks: "EVENTBUS-DELIVERY-001#0"
  reason: text with a final line feed arrives as published
  link: EVENTBUS-DELIVERY-001
- case: eventbus/sse/data/line-feed
  verdict: fail
  fingerprint: 9ca1e1eef8fe
  checks: "EVENTBUS-DELIVERY-001#0"
  reason: text with a line feed arrives as published
  link: EVENTBUS-DELIVERY-001

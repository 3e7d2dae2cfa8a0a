target: starlette-0.45.3
entries:
- case: eventbus/sse/stream/events-arrive-with-gzip
  verdict: fail
  fingerprint: 1c50d7e244dd
  checks: "EVENTBUS-STREAM-007#0"
  reason: events are flushed through compression
  link: EVENTBUS-STREAM-007

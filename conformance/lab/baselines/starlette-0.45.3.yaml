target: starlette-0.45.3
entries:
- case: sse/server/stream/events-arrive-with-gzip
  verdict: fail
  fingerprint: 1c50d7e244dd
  checks: "SSE-STREAM-007#0"
  reason: events are flushed through compression
  link: SSE-STREAM-007

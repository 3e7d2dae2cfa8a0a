target: go-sse-server
entries:
- case: sse/server/data/final-line-feed
  verdict: lax
  fingerprint: 219dd4bf2eab
  checks: "SSE-DELIVERY-001#0"
  reason: text with a final line feed arrives as published
  link: SSE-DELIVERY-001
- case: sse/server/resume/nothing-missed
  verdict: fail
  fingerprint: 24bddfe98d78
  checks: "SSE-DELIVERY-004#1"
  reason: a resumed stream brings exactly the events after Last-Event-ID
  link: SSE-DELIVERY-004
- case: sse/server/session/evicted-id
  verdict: lax
  checks: "SSE-DELIVERY-008#missing:gap-notice"
  reason: a client whose id has left the replay buffer is told of the gap
  link: SSE-DELIVERY-008
- case: sse/server/stall/holds-up-nobody
  verdict: lax
  fingerprint: 87ea4e7ab602
  checks: "SSE-DELIVERY-006#0"
  reason: a stalled reader does not hold up others
  link: SSE-DELIVERY-006

target: TestTickingFeed/faulty
entries:
- case: sse/server/witness/missed-events
  verdict: fail
  checks: "SSE-DELIVERY-004#missing:replay"
  reason: Leaves the first missed event out of the replay
  link: SSE-DELIVERY-004

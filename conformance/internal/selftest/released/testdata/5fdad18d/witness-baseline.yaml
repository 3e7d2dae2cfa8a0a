target: http://127.0.0.1:18585/events
entries:
- case: eventbus/sse/witness/missed-events
  verdict: fail
  checks: "EVENTBUS-DELIVERY-004#missing:replay"
  reason: Leaves the first missed event out of the replay
  link: EVENTBUS-DELIVERY-004
held:
- eventbus/sse/witness/same-events

target: socketio-recovery
version: 4.8.4
entries:
- case: delivery/receiver-link/second-cut
  verdict: fail
  fingerprint: 9124eec63376
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001

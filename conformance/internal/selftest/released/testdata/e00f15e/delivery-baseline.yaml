target: exec:./lines driver repeats
entries:
- case: delivery/sender-link/reset
  verdict: fail
  fingerprint: 96deffcddc73
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001

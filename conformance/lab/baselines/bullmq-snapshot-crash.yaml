target: bullmq-snapshot-crash
version: 6.9.0 on redis 7.0.15 saving on a timer
entries:
- case: delivery/broker-crash/kill
  verdict: fail
  fingerprint: 809a9c4369f3
  checks: "DELIVERY-LOSS-002#1"
  reason: every acknowledged message must arrive after the broker is killed
  link: DELIVERY-LOSS-002

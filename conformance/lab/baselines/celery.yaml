target: celery
version: 5.7.0 on redis 7.0.15 without a store
entries:
- case: delivery/receiver-link/cut
  verdict: fail
  fingerprint: da9125d7791f
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/half-open
  verdict: fail
  fingerprint: da9125d7791f
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/held-handshake
  verdict: fail
  fingerprint: da9125d7791f
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/long-outage
  verdict: fail
  fingerprint: da9125d7791f
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/reset
  verdict: fail
  fingerprint: da9125d7791f
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/second-cut
  verdict: fail
  fingerprint: 914ece81f457
  checks: "DELIVERY-LOSS-001#1 DELIVERY-RESUME-001#5"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/swallow
  verdict: fail
  fingerprint: da9125d7791f
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
held:
- delivery/no-fault/bursts
- delivery/receiver-link/backlog
- delivery/sender-link/{backlog,cut,half-open,held-handshake,long-outage,reset,second-cut,swallow}
- delivery/workers/{cut,kill,no-fault,pause,stop}

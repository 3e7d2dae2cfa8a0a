target: paho-mosquitto
version: 1.5.2 on mosquitto 2.0.11
entries:
- case: delivery/receiver-link/cut
  verdict: fail
  fingerprint: 9124eec63376
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/receiver-link/half-open
  verdict: fail
  fingerprint: 9124eec63376
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/receiver-link/held-handshake
  verdict: fail
  fingerprint: 9124eec63376
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/receiver-link/long-outage
  verdict: fail
  fingerprint: 9124eec63376
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/receiver-link/reset
  verdict: fail
  fingerprint: 9124eec63376
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/receiver-link/second-cut
  verdict: fail
  fingerprint: 9124eec63376
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/receiver-link/swallow
  verdict: fail
  fingerprint: 9124eec63376
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/backlog
  verdict: fail
  fingerprint: 6198d4822a7b
  checks: "DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the sender's link
  link: DELIVERY-LOSS-001
- case: delivery/sender-link/cut
  verdict: fail
  fingerprint: d683d0f90661
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-ORDER-001#3"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/half-open
  verdict: fail
  fingerprint: d683d0f90661
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-ORDER-001#3"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/held-handshake
  verdict: fail
  fingerprint: d683d0f90661
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-ORDER-001#3"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/long-outage
  verdict: fail
  fingerprint: d683d0f90661
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-ORDER-001#3"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/reset
  verdict: fail
  fingerprint: d683d0f90661
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-ORDER-001#3"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/second-cut
  verdict: fail
  fingerprint: d683d0f90661
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-ORDER-001#3"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/swallow
  verdict: fail
  fingerprint: d683d0f90661
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-ORDER-001#3"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001

target: mqttjs-aedes-0.51.3
version: 5.17.0 on aedes 0.51.3
entries:
- case: delivery/receiver-link/cut
  verdict: fail
  fingerprint: 5c52580367bc
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/half-open
  verdict: fail
  fingerprint: 9cb1072f35ef
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1"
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
  fingerprint: 4b3c44faf61c
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-ORDER-001#3"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/receiver-link/reset
  verdict: fail
  fingerprint: 9cb1072f35ef
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1"
  reason: no message may arrive twice after a fault on the receiver's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/receiver-link/second-cut
  verdict: fail
  fingerprint: 5c52580367bc
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/swallow
  verdict: fail
  fingerprint: 5c52580367bc
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/sender-link/cut
  verdict: fail
  fingerprint: b9d0c287e87d
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-RESUME-001#5"
  reason: no message may arrive twice after a fault on the sender's link
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/half-open
  verdict: fail
  fingerprint: 7393aba7d2e5
  checks: "DELIVERY-RESUME-001#5"
  reason: delivery must resume after a fault on the sender's link
  link: DELIVERY-RESUME-001
- case: delivery/sender-link/held-handshake
  verdict: fail
  fingerprint: 7393aba7d2e5
  checks: "DELIVERY-RESUME-001#5"
  reason: delivery must resume after a fault on the sender's link
  link: DELIVERY-RESUME-001
- case: delivery/sender-link/long-outage
  verdict: fail
  fingerprint: 7393aba7d2e5
  checks: "DELIVERY-RESUME-001#5"
  reason: delivery must resume after a fault on the sender's link
  link: DELIVERY-RESUME-001
- case: delivery/sender-link/reset
  verdict: fail
  fingerprint: 7393aba7d2e5
  checks: "DELIVERY-RESUME-001#5"
  reason: delivery must resume after a fault on the sender's link
  link: DELIVERY-RESUME-001
- case: delivery/sender-link/second-cut
  verdict: fail
  fingerprint: 7393aba7d2e5
  checks: "DELIVERY-RESUME-001#5"
  reason: delivery must resume after a fault on the sender's link
  link: DELIVERY-RESUME-001
- case: delivery/sender-link/swallow
  verdict: fail
  fingerprint: 7393aba7d2e5
  checks: "DELIVERY-RESUME-001#5"
  reason: delivery must resume after a fault on the sender's link
  link: DELIVERY-RESUME-001

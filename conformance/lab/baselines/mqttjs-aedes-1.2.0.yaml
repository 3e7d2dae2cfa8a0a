target: mqttjs-aedes-1.2.0
version: 5.17.0 on aedes 1.2.0
entries:
- case: delivery/no-fault/bursts
  verdict: fail
  fingerprint: 99f4f36ef940
  checks: "DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive without any network fault
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/cut
  verdict: fail
  fingerprint: 5c52580367bc
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/half-open
  verdict: fail
  fingerprint: 5c52580367bc
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/held-handshake
  verdict: fail
  fingerprint: 5c52580367bc
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/long-outage
  verdict: fail
  fingerprint: 5c52580367bc
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
- case: delivery/receiver-link/reset
  verdict: fail
  fingerprint: 5c52580367bc
  checks: "DELIVERY-DUPLICATE-001#2 DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the receiver's link
  link: DELIVERY-LOSS-001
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
- case: delivery/sender-link/half-open
  verdict: fail
  fingerprint: d07933179f39
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the sender's link
  link: DELIVERY-LOSS-001
- case: delivery/sender-link/held-handshake
  verdict: fail
  fingerprint: d07933179f39
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the sender's link
  link: DELIVERY-LOSS-001
- case: delivery/sender-link/long-outage
  verdict: fail
  fingerprint: d07933179f39
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the sender's link
  link: DELIVERY-LOSS-001
- case: delivery/sender-link/second-cut
  verdict: fail
  fingerprint: a224cc93f211
  checks: "DELIVERY-LOSS-001#1 DELIVERY-ORDER-001#3"
  reason: every acknowledged message must arrive after a fault on the sender's link
  link: DELIVERY-LOSS-001
- case: delivery/sender-link/swallow
  verdict: fail
  fingerprint: d07933179f39
  checks: "DELIVERY-LOSS-001#1"
  reason: every acknowledged message must arrive after a fault on the sender's link
  link: DELIVERY-LOSS-001

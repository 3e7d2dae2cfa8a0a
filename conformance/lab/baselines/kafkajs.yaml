target: kafkajs
version: 2.2.4 on kafka 3.9.1
entries:
- case: delivery/receiver-link/second-cut
  verdict: fail
  fingerprint: 5e4018a60962
  checks: "DELIVERY-CRASH-001#7 DELIVERY-RESUME-001#5"
  reason: the library must not end its process after a fault on the receiver's link
  link: DELIVERY-CRASH-001
- case: delivery/sender-link/cut
  verdict: fail
  fingerprint: 52e402b1d645
  checks: "DELIVERY-CRASH-001#7"
  reason: the library must not end its process after a fault on the sender's link
  link: DELIVERY-CRASH-001
- case: delivery/sender-link/half-open
  verdict: fail
  fingerprint: 52e402b1d645
  checks: "DELIVERY-CRASH-001#7"
  reason: the library must not end its process after a fault on the sender's link
  link: DELIVERY-CRASH-001
- case: delivery/sender-link/held-handshake
  verdict: fail
  fingerprint: 52e402b1d645
  checks: "DELIVERY-CRASH-001#7"
  reason: the library must not end its process after a fault on the sender's link
  link: DELIVERY-CRASH-001
- case: delivery/sender-link/reset
  verdict: fail
  fingerprint: 52e402b1d645
  checks: "DELIVERY-CRASH-001#7"
  reason: the library must not end its process after a fault on the sender's link
  link: DELIVERY-CRASH-001
- case: delivery/sender-link/swallow
  verdict: fail
  fingerprint: b562360404f7
  checks: "DELIVERY-CRASH-001#7 DELIVERY-RESUME-001#5"
  reason: delivery must resume after a fault on the sender's link
  link: DELIVERY-RESUME-001

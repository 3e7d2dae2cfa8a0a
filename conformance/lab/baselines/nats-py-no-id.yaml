target: nats-py-no-id
version: 2.17.0 on nats-server 2.15.4
entries:
- case: delivery/sender-link/cut
  verdict: fail
  fingerprint: 96deffcddc73
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: by design, as a control; without Nats-Msg-Id the server cannot recognise a retry
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/half-open
  verdict: fail
  fingerprint: 96deffcddc73
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: by design, as a control; without Nats-Msg-Id the server cannot recognise a retry
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/held-handshake
  verdict: fail
  fingerprint: 96deffcddc73
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: by design, as a control; without Nats-Msg-Id the server cannot recognise a retry
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/long-outage
  verdict: fail
  fingerprint: 96deffcddc73
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: by design, as a control; without Nats-Msg-Id the server cannot recognise a retry
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/reset
  verdict: fail
  fingerprint: 96deffcddc73
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: by design, as a control; without Nats-Msg-Id the server cannot recognise a retry
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/second-cut
  verdict: fail
  fingerprint: 96deffcddc73
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: by design, as a control; without Nats-Msg-Id the server cannot recognise a retry
  link: DELIVERY-DUPLICATE-001
- case: delivery/sender-link/swallow
  verdict: fail
  fingerprint: 96deffcddc73
  checks: "DELIVERY-DUPLICATE-001#2"
  reason: by design, as a control; without Nats-Msg-Id the server cannot recognise a retry
  link: DELIVERY-DUPLICATE-001

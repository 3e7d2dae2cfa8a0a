target: amqp-connection-manager
version: 5.0.0 on rabbitmq 3.10.8
entries:
- case: delivery/receiver-link/half-open
  verdict: fail
  fingerprint: e7aa51330635
  checks: "DELIVERY-ORDER-001#3"
  reason: messages must arrive in the order sent after a fault on the receiver's link
  link: DELIVERY-ORDER-001

# The laws of delivery: what a sender and a receiver may observe of one stream of messages while its connections break. They say
# nothing of a wire format. Each restates part of a law of the substrate, and binds software that promises the guarantee it names.
- id: DELIVERY-LOSS-001
  role: channel
  level: MUST
  basis: derived
  title: An acknowledged message is delivered
  statement: >-
    Under at-least-once, each message that the sender's library has acknowledged is handed to the receiver's application, whatever happens to the
    connections. A message that failed, or was never acknowledged, may arrive or not. A gap that the receiver's library announces excuses the
    messages between the deliveries on either side of it.
  kind: safety
  source: SUBSTRATE-DEDUPE-001, SUBSTRATE-RECONNECT-001
  check: Break a link at every byte of an exchange. A message is lost if a later one has arrived and it stays away through a long wait.

- id: DELIVERY-DUPLICATE-001
  role: channel
  level: MUST
  basis: derived
  title: No message is delivered twice
  statement: >-
    Under at-most-once, each message is handed to the receiver's application at most once, whatever happens to the connections.
  kind: safety
  source: SUBSTRATE-DEDUPE-001
  check: Break a link at every byte of an exchange, and count the deliveries of each message.

- id: DELIVERY-ORDER-001
  role: channel
  level: MUST
  basis: derived
  title: Messages are delivered in the order in which they were sent
  statement: >-
    Under ordered, the first deliveries of messages are in the order in which they were sent, whatever happens to the connections. A message that
    failed has no place in that order.
  kind: safety
  source: SUBSTRATE-SEQ-003
  check: Break a link at every byte of an exchange, send during the outage and after it, and compare the two orders.

- id: DELIVERY-INTACT-001
  role: channel
  level: MUST
  basis: derived
  title: Only what was sent is delivered, unchanged
  statement: >-
    Each text that is handed to the receiver's application is the text of a message that was sent before. This holds under every guarantee.
  kind: safety
  source: SUBSTRATE-SEQ-003
  check: Break a link inside each frame, and compare each delivery with what was sent.

- id: DELIVERY-RESUME-001
  role: channel
  level: MUST
  basis: derived
  title: Delivery resumes once the network is healthy
  statement: >-
    When the last fault has ended, messages that are sent from then on are delivered again. No time is prescribed for the reconnect. This holds
    under every guarantee.
  kind: liveness
  source: SUBSTRATE-RECONNECT-001
  check: >-
    After each fault keep sending. The channel is stuck if it has reconnected, or does so promptly after the same fault at other bytes, and
    nothing arrives through a long wait while a fresh channel works.

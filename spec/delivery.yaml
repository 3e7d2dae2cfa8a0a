# The laws of delivery: what a sender and a receiver may observe of one stream of messages while its connections break or its
# processes are killed. They say nothing of a wire format. Each derives from a law of the substrate, and binds software that
# promises the guarantee it names.
- id: DELIVERY-LOSS-001
  role: channel
  level: MUST
  basis: derived
  title: An acknowledged message is delivered
  statement: >-
    Under at-least-once, each message that the sender's library has acknowledged is handed to the receiver's application, whatever happens to the
    connections. A message that failed, or was never acknowledged, may arrive or not. A gap that the receiver's library announces excuses the
    messages between the deliveries on either side of it. If the sender has a store, each send that it has committed is owed like an acknowledged
    one, whatever it has answered. A handler that fails once does not lose its message.
  kind: safety
  source: SUBSTRATE-DEDUPE-001, SUBSTRATE-RECONNECT-001
  check: Break a link at every byte of an exchange. A message is lost if a later one has arrived and it stays away through a long wait.

- id: DELIVERY-LOSS-002
  role: channel
  level: MUST
  basis: derived
  title: An acknowledged message survives a crash
  statement: >-
    Under at-least-once, each message that the sender's library has acknowledged is handed to the receiver's application, although the broker, the
    receiver or the sender is killed and started again on its store, or the broker is paused. What a killed sender had not acknowledged may arrive
    or not. If the receiver has a store, the message's effect is in it. Among competing workers, some worker finishes the message, although another
    is killed, stopped or paused. A send that the sender has committed is owed like an acknowledged one. What is owed arrives even if nothing is sent
    after the restart.
  kind: safety
  source: SUBSTRATE-OUTBOX-001, SUBSTRATE-OUTBOX-007, SUBSTRATE-DEDUPE-008
  check: Send SIGKILL while many streams are each at another point of an exchange, start the process again, and wait for every acknowledged message.
  notes: >-
    SIGKILL leaves the system's page cache intact, so this does not test fsync. Under exactly-once, a receiver without a store may have handled one
    message just before a kill, and drop it unreported when it comes again. Under at-least-once alone there is no such excuse.

- id: DELIVERY-DUPLICATE-001
  role: channel
  level: MUST
  basis: derived
  title: No message is delivered twice
  statement: >-
    Under at-most-once, each message is handed to the receiver's application at most once, whatever happens to the connections. Where there are
    stores, no send is committed twice and no effect is stored twice, also if a handler fails or two workers have the same message.
  kind: safety
  source: SUBSTRATE-DEDUPE-001
  check: Break a link at every byte of an exchange, and count the deliveries of each message.

- id: DELIVERY-DUPLICATE-002
  role: channel
  level: MUST
  basis: derived
  title: A crash does not bring back an old message
  statement: >-
    Under at-most-once, no message is handed to the receiver's application twice, although a process is killed and started again on its store, or
    the broker is paused. Only a message that was being handed over when the receiver was killed may come once more. If the receiver has a store,
    no effect is in it twice, without exception. Among competing workers without a store, no message is started twice.
  kind: safety
  source: SUBSTRATE-DEDUPE-002, SUBSTRATE-DEDUPE-008, SUBSTRATE-OUTBOX-003
  check: Deliver some messages and let the receiver rest, send more, kill the process, start it again, and count the deliveries of each message.

- id: DELIVERY-ORDER-001
  role: channel
  level: MUST
  basis: derived
  title: Messages are delivered in the order in which they were sent
  statement: >-
    Under ordered, the first deliveries of messages are in the order in which they were sent, whatever happens to connections and processes. A
    message that failed has no place in that order.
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

- id: DELIVERY-ANSWER-001
  role: channel
  level: MUST
  basis: derived
  title: Every send is acknowledged or fails
  statement: >-
    Under answered, once the network is healthy the sender's library acknowledges each message or reports that it failed. No answer is due for what
    was sent before the sender was killed.
  kind: liveness
  source: SUBSTRATE-ANSWER-001
  check: Break a link at every byte of an exchange, and wait for the answer to each send.

- id: DELIVERY-CRASH-001
  role: channel
  level: MUST
  basis: derived
  title: No fault brings the library's process down
  statement: >-
    The library does not end its process, whatever happens to its connections, to its broker or to the other side. This holds under every guarantee.
    Nor does a broker that Assay has started crash.
  kind: safety
  source: SUBSTRATE-RECONNECT-001
  check: When a driver exits, play the schedules that it was serving again, each in a process of its own, and count equal exits.

- id: DELIVERY-KEEPALIVE-001
  role: channel
  level: MUST
  basis: derived
  title: A silent connection is given up in time
  statement: >-
    A library that promises a keepalive closes a connection on which nothing arrives any more, or opens another, within the time that it promises.
    Its own writes are no sign of life.
  kind: liveness
  source: SUBSTRATE-RECONNECT-001
  check: Drop all bytes of a link and keep both sockets open, while it is idle and while messages are sent.

- id: DELIVERY-ACCEPT-001
  role: channel
  level: MUST
  basis: derived
  title: No send fails because of a fault that heals
  statement: >-
    Under accepted, the sender's library reports no message as failed. It keeps what it cannot send during an outage, and sends it afterwards.
  kind: safety
  source: SUBSTRATE-RECONNECT-001
  check: Break a link at every byte of an exchange, send during the outage, restore the link, and count the sends that failed.

- id: DELIVERY-EXCLUSIVE-001
  role: channel
  level: MUST
  basis: derived
  title: One handler at a time works on a message
  statement: >-
    Under exclusive, no handler finishes a message after another has started it. One that is killed, or that gives up without its work being
    done, overlaps no other.
  kind: safety
  source: SUBSTRATE-DEDUPE-001
  check: Let workers compete with handlers that take time. Kill, stop, pause or cut off one of them, and compare the starts and ends of each message.

- id: DELIVERY-OUTBOX-001
  role: channel
  level: MUST
  basis: derived
  title: Only a committed send has an effect
  statement: >-
    If the sender has a store, each message that has an effect at the receiver is in that store once its send has been answered, or the sender has
    been killed. A send that was rolled back has no effect. This holds under every guarantee.
  kind: safety
  source: SUBSTRATE-OUTBOX-001, SUBSTRATE-OUTBOX-009
  check: Kill the sender, or have it fail, at each of its points, and break its links. Read the receiver's effects, and then the sender's store.

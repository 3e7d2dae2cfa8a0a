# The laws of four parts that messaging software is made of. Each derives from laws of the event bus or the substrate, and binds a
# part as far as its stated contract goes.
- id: PARTS-REPLAY-001
  role: replay-buffer
  level: MUST
  basis: derived
  title: A replay is exactly what followed its cursor
  statement: >-
    For the id of an event that the buffer promises to keep, a replay has every later event once, in order, with its id and data, and
    signals no gap. Any other replay has only events that were appended to its topic, in order. Events of another topic end no promise,
    unless the contract shares its limits. If the contract gives a replay to its caller, the buffer neither reads nor changes that list again.
  kind: safety
  source: EVENTBUS-REPLAY-001, EVENTBUS-REPLAY-009, EVENTBUS-RING-001
  check: Resume from the newest, recent and oldest promised ids while the buffer fills, wraps and ages.

- id: PARTS-REPLAY-002
  role: replay-buffer
  level: MUST
  basis: derived
  title: An incomplete replay is not passed off as complete
  statement: >-
    A buffer that signals gaps does so, or refuses the cursor, whenever an event that followed the cursor is missing, and for an id that it
    never gave out. For an id of a foreign form it may instead replay every event that was ever appended. A contract may limit this to
    ids that were given out, or extend it to those of an earlier instance.
  kind: safety
  source: EVENTBUS-RESYNC-001, EVENTBUS-RESYNC-005
  check: Resume from evicted ids, from an id that is yet to come, and from one of a foreign form.

- id: PARTS-REPLAY-003
  role: replay-buffer
  level: MUST
  basis: derived
  title: Each event has an id of its own
  statement: >-
    No two events of a buffer have the same id. Nothing else is demanded of an id.
  kind: safety
  source: EVENTBUS-ID-001
  check: Append 100,000 events and compare their ids.

- id: PARTS-QUEUE-001
  role: queues
  level: MUST
  basis: derived
  title: Nothing is lost below the cap
  statement: >-
    A subscriber whose queue has had room gets each event that is published during its subscription once, in order unless the contract
    says otherwise, and its subscription stays open. A reader that waits is woken. Another topic changes none of this, unless the contract
    shares its limits.
  kind: safety
  source: EVENTBUS-SUBSCRIBE-001, EVENTBUS-SUBSCRIBE-002, EVENTBUS-QUEUE-007, EVENTBUS-QUEUE-010
  check: Fill a queue to its cap, read some of it, fill it again and read all.

- id: PARTS-QUEUE-002
  role: queues
  level: MUST
  basis: derived
  title: The policy holds above the cap
  statement: >-
    No more events wait for a subscriber than the cap and those in flight. An event for a full queue ends the subscription, replaces the
    oldest, is dropped or makes the publisher wait, as the policy says. A publisher waits under no other policy, and no longer than until
    the full queues are empty or their subscribers have left.
  kind: safety
  source: EVENTBUS-QUEUE-001, EVENTBUS-EVICT-001, EVENTBUS-CONCURRENCY-003
  check: Publish beyond the cap, and read what is left.

- id: PARTS-QUEUE-003
  role: queues
  level: MUST
  basis: derived
  title: Other subscribers are unharmed
  statement: >-
    What one subscriber reads, fails to read or does by leaving costs no other an event or its subscription. A blocked publisher may delay
    them all.
  kind: safety
  source: EVENTBUS-SUBSCRIBE-006, EVENTBUS-EVICT-007
  check: Let the first, second and last of three subscribers read while the others overflow.

- id: PARTS-QUEUE-004
  role: queues
  level: MUST
  basis: derived
  title: Leaving frees the slot
  statement: >-
    A subscriber that has left gets no later event, waits in no read and holds no slot. A new one is refused exactly when the stated limit
    is reached; an evicted one may count until it leaves.
  kind: safety
  source: EVENTBUS-ABORT-005, EVENTBUS-LIMIT-001
  check: Subscribe and leave 11,000 times, also with a full queue, and subscribe beyond the limit.

- id: PARTS-SEQ-001
  role: sequencer
  level: MUST
  basis: derived
  title: Messages are released once, in order, as soon as possible
  statement: >-
    A message within the window is released by the call that brings the last of it and its predecessors, and by no other. Under a
    stated hold-back of n it may be released later, but no later than by the call that also completes its next n successors. If the contract
    gives the released list to its caller, the sequencer neither reads nor changes that list again.
  kind: safety
  source: SUBSTRATE-SEQ-002, SUBSTRATE-SEQ-003
  check: Push whole windows out of order, also across a wrap-around.

- id: PARTS-SEQ-002
  role: sequencer
  level: MUST
  basis: derived
  title: A duplicate changes nothing
  statement: >-
    A message whose number is held, or lies before the expected one, is never released.
  kind: safety
  source: SUBSTRATE-SEQ-005, SUBSTRATE-DEDUPE-006
  check: Repeat held and released numbers with other data, and go on for a window or a whole wrap-around.

- id: PARTS-SEQ-003
  role: sequencer
  level: MUST
  basis: derived
  title: A number beyond the window changes nothing
  statement: >-
    A message that arrives beyond the window is never released. Its number is accepted later as if it had not come.
  kind: safety
  source: SUBSTRATE-SEQ-004
  check: Push numbers just beyond the window and a power of two ahead, and then fill the gap.

- id: PARTS-DEDUPE-001
  role: dedupe-table
  level: MUST
  basis: derived
  title: A repeat is known for as long as promised
  statement: >-
    A claim of a key that is within the stated retention and capacity is a repeat. Under a window, no number comes first twice.
  kind: safety
  source: SUBSTRATE-DEDUPE-001, SUBSTRATE-DEDUPE-002
  check: Repeat keys a millisecond before their retention ends, at the capacity, and among 100,000 others.

- id: PARTS-DEDUPE-002
  role: dedupe-table
  level: MUST
  basis: derived
  title: Distinct keys never collide
  statement: >-
    The first claim of a scope and an id is never a repeat, unless it is a number before the window. A table may refuse a key that it does
    not allow.
  kind: safety
  source: SUBSTRATE-DEDUPE-001, SUBSTRATE-DEDUPE-005, SUBSTRATE-STORE-005
  check: Claim pairs of keys that are equal when joined, cut, folded, normalised or hashed.

- id: PARTS-DEDUPE-003
  role: dedupe-table
  level: MUST
  basis: derived
  title: A key is forgotten when promised
  statement: >-
    If a table states a time after which it forgets, a claim of an older key comes first again. A repeat renews a key only if the table says
    so. A key that was released comes first again at once.
  kind: safety
  source: SUBSTRATE-DEDUPE-003
  check: Claim a key, repeat it halfway, and claim it just after that time, also when another came a moment after it.

- id: PARTS-DEDUPE-004
  role: dedupe-table
  level: MUST
  basis: derived
  title: A durable table keeps its keys across a reopen
  statement: >-
    Closing and opening a durable table ends no promise. Nor does a kill, if the table promises to survive one.
  kind: safety
  source: SUBSTRATE-DEDUPE-002
  check: Reopen between a claim and its repeat, with plain and unusual keys.

- id: PARTS-CALL-001
  role: part
  level: MUST
  basis: derived
  title: A valid call returns
  statement: >-
    A call neither panics, hangs nor ends its process, and gives an error only where another law allows a refusal.
  kind: liveness
  source: EVENTBUS-CONCURRENCY-003, SUBSTRATE-STORE-001
  check: Watch every call of every sequence.

- id: PARTS-CALL-002
  role: part
  level: MUST
  basis: derived
  title: Concurrent calls are linearizable
  statement: >-
    If a part is safe for concurrent use, the results of concurrent calls are those of some order in which no call comes before one that had
    returned when it began. So of concurrent claims of a new key exactly one comes first. Of subscriber queues only the publishes are
    ordered, as delivery may be asynchronous. An error is a result too, unless the contract lets the caller repeat the call.
  kind: safety
  source: EVENTBUS-CONCURRENCY-002, SUBSTRATE-DEDUPE-007
  check: Call from four threads, and search for an order.

- id: PARTS-BOUND-001
  role: part
  level: MUST
  basis: derived
  title: A bounded part does not grow without end
  statement: >-
    Where a count, a size, a window, a cap or an expiry bounds what a part has to keep, what it retains stops growing with the traffic. It
    may keep many times what it promises, and clean up lazily, but no later than a time that it states for that.
  kind: safety
  source: EVENTBUS-RING-001, EVENTBUS-QUEUE-001, SUBSTRATE-SEQ-004, SUBSTRATE-DEDUPE-003
  check: Play ten times the traffic that fills the part, and 120 times if it has grown. Compare its answers, its size, the heap and goroutines, also after bursts have expired.

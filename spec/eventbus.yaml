# The laws of the qwen-code EventBus: the per-session bus, the SSE route that serves it, the SSE client that reads it and the
# reducer that applies its events. The role stream-server is any server of Server-Sent Events.
#
# source     a heading of the EventBus document (the seed, in Russian), or the qwen-code source where that text is silent; for
#            the group WHATWG, which binds any client of an event stream, a section of the HTML standard.
# basis      stated: the text of the source says so; derived: it follows from that text, or was read from code; assay: no source demands it.
# since      seed: stated by the seed, or a detail of a feature it describes that only the source spells out;
#            later: a feature newer than the seed, or behaviour that replaced the seed's, in qwen-code 0.21.2 to 0.24.4;
#            bounded: what qwen-code 0.35.1 has added to that.
#            A port of the seed dialect that differs in one of the details that docs/eventbus.md lists gets lax.
#
# versions   the dialects in which a law holds: seed, later or bounded. Two pairs exclude each other:
#            EVENTBUS-PUBLISH-007 and 008, EVENTBUS-LIMIT-004 and 005.
- id: EVENTBUS-ID-001
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: First event id is 1 and ids grow by exactly 1
  statement: On a fresh bus the first accepted publish gets id 1. Every later accepted publish gets the previous
    id plus exactly 1. Ids are JSON integers, positive and at most 2^53-1. Each session owns one bus; sequences
    of different buses are independent.
  source: 'EventBus document: Обязанности; EventBus document: Состояние и жизненный цикл'
  check: 'Publish N events on a new bus; the returned ids and the ids any subscriber sees are exactly 1..N. Interleave
    two buses: each yields its own 1..n.'
- id: EVENTBUS-ID-002
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: lastEventId is the highest id assigned so far
  statement: The lastEventId property is 0 before any publish and always equals the highest id assigned so far.
    Subscribing, draining, aborting and evicting do not change it.
  source: 'EventBus document: Состояние и жизненный цикл'
  check: Read lastEventId on a new bus (0), after N publishes (N), and after subscribe/abort/evict (still N).
- id: EVENTBUS-ID-003
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Every frame carries schema version 1
  statement: Every frame an iterator yields, real or synthetic, has the integer field v equal to 1.
  source: 'EventBus document: BridgeEvent'
  check: Assert v === 1 on every frame of every scenario, including all synthetic ones.
- id: EVENTBUS-ID-004
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Synthetic frames have no id key at all
  statement: 'client_evicted, slow_client_warning, state_resync_required and replay_complete are built without an
    id. The key is absent: not null, not 0.'
  source: 'EventBus document: Сетевой формат; EventBus document: Ограничения и известные нюансы'
  check: Serialise each synthetic frame and assert that the JSON object has no "id" member.
- id: EVENTBUS-ID-005
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Synthetic frames never consume a sequence number
  statement: Producing any number of synthetic frames for any subscriber leaves the id sequence untouched, so healthy
    subscribers see consecutive ids with no hole around another client's warning, eviction or resync.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления); EventBus document: Ограничения и известные
    нюансы'
  check: Warn and evict subscriber A, resume subscriber B, then publish; the next id is lastEventId + 1 and healthy
    C saw consecutive ids.
- id: EVENTBUS-ID-006
  role: bus
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  kind: record
  title: Caller-supplied id or v overrides the assigned one
  statement: The event is built as {id, v, ...input, _meta}, so an input object that smuggles its own id or v wins
    over the assigned values while the counter still advances by 1. Typed callers cannot do this; a fuzzer that
    sends raw input must not read it as an id-sequence bug.
  source: qwen-code source (seed text silent)
  check: 'Publish {id:77,v:9,type:"x"}: the frame says 77/9 and lastEventId still grew by 1. A port may instead
    ignore or reject such input.'
  notes: 'A record of the original: its reader is the suite, which must not take such an input for a fault. Go types cannot express the input.'
- id: EVENTBUS-ID-007
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Each bus instance has a fresh opaque epoch token
  statement: A bus exposes an epoch string, a random UUID generated at construction, constant for its life, never
    persisted and different for every instance.
  source: qwen-code source, later version
  check: Read epoch twice (equal); build two buses (different); it fits [A-Za-z0-9_-]{1,64}.
- id: EVENTBUS-RING-001
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Ring keeps the newest ringSize events, default 8000
  statement: 'After P accepted publishes with ring size R, exactly the events with ids max(1,P-R+1)..P are replayable.
    The default R is 8000: after 8001 publishes ids 2..8001 remain. Subscribers are not needed for retention. In the dialect
    bounded, RING-008 to RING-010 may leave fewer.'
  source: 'EventBus document: Обязанности; EventBus document: Состояние и жизненный цикл'
  check: Publish P>R events and subscribe with lastEventId 0; the id-bearing frames are exactly P-R+1..P, also when
    nobody was subscribed before.
- id: EVENTBUS-RING-002
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: The oldest event is dropped only when the ring exceeds ringSize
  statement: Trimming happens after append and only when length > R, removing exactly one oldest entry per publish.
    With P == R nothing has been evicted yet. In the dialect bounded, RING-008 to RING-010 may remove more.
  source: 'EventBus document: Состояние и жизненный цикл'
  check: 'R=3: after 3 publishes resume 0 replays 1,2,3 with no resync; after the 4th it yields ring_evicted with
    earliestAvailableId 2, then 2,3,4.'
- id: EVENTBUS-RING-003
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Synthetic frames never enter the ring
  statement: No subscriber ever receives by replay a warning, eviction, resync or replay_complete frame that was
    produced for another subscription.
  source: 'EventBus document: Ограничения и известные нюансы'
  check: 'Produce all four synthetic kinds, then resume from 0: apart from its own resync/replay_complete only published
    events appear.'
- id: EVENTBUS-RING-004
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A frame rejected for one subscriber is still in the ring
  statement: The ring append precedes the fan-out, so the event whose push evicted a subscriber is delivered to
    the others and is replayable.
  source: 'EventBus document: Терминальный поток исключения; EventBus document: Ограничения и известные нюансы'
  check: 'Evict A with event k; resubscribe with lastEventId k-1: event k is replayed.'
- id: EVENTBUS-RING-005
  role: sse-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Ring size option is an integer in [1, 1000000]
  statement: --event-ring-size (and the embedding option eventRingSize) accepts integers 1..1000000 only. 0, negatives,
    fractions, non-numbers and 1000001 stop the daemon at start with an error that names the value and the range.
  source: 'EventBus document: Конфигурация'
  check: 'Start with 0, -1, 1.5, abc, 1000001: process exits with an error; 1 and 1000000 are accepted.'
- id: EVENTBUS-RING-006
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Seeding history assigns ids and empties the ring
  statement: Seeding k historical events assigns the next k ids, stamps _meta, delivers nothing to subscribers and
    clears the whole ring, including events published before. On a closed bus or with an empty list it does nothing
    and returns an empty list.
  source: qwen-code source, later version
  check: 'Publish 2, seed 2 (ids 3,4), resume from 0: no id-bearing frame is replayed; lastEventId is 4.'
- id: EVENTBUS-RING-007
  role: bus
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  kind: record
  title: The bus itself does not validate ringSize or maxQueued
  statement: Range checks live in the daemon layer. A bus built with ringSize 0 keeps nothing; maxQueued 0 admits
    only directly delivered events and warns on each of them with queueSize 0.
  source: qwen-code source (seed text silent)
  check: Construct with 0 and record the behaviour; do not fail a port that rejects 0.
  notes: 'A record of the original: a port that refuses such sizes, as the one of this project does, is not at fault.'
- id: EVENTBUS-RING-008
  role: bus
  level: MUST
  basis: derived
  versions: [bounded]
  since: bounded
  title: The ring holds at most maxRingBytes, default 8388608
  statement: 'After an event is stored, the oldest events leave the ring while the sum of its sizes is greater than
    maxRingBytes. A sum equal to the bound is kept. The newest event stays whatever its size.'
  source: qwen-code source, 0.35.1
  check: 'Three events of size s: a bound of 3s keeps all, 3s-1 keeps the last two, and 1 keeps the last.'
  notes: 'The original stores an available_commands_update event without the bodies of its skills, and counts the newest
    whole one against this bound too. No case publishes such an event, and the law says nothing of it.'
- id: EVENTBUS-RING-009
  role: bus
  level: MUST
  basis: derived
  versions: [bounded]
  since: bounded
  title: Oversized events share maxOversizedRingBytes, default 2097152
  statement: 'An event is oversized if its size is at least oversizedFrameThresholdBytes, default 262144. After an event
    is stored, the oldest oversized event leaves the ring, with all events before it, while the oversized events together
    have more than maxOversizedRingBytes. The newest event stays, but only until another is stored. The default share is
    maxRingBytes if that is less than 2097152.'
  source: qwen-code source, 0.35.1
  check: 'Threshold s, share 2s, events small, s, small, s, s: the ring holds 3, 4, 5.'
- id: EVENTBUS-RING-010
  role: bus
  level: MUST
  basis: derived
  versions: [bounded]
  since: bounded
  title: An oversized event expires after oversizedFrameRetentionMs, default 60000
  statement: 'An oversized event that was stored that long ago or longer is not replayed, and neither is any event before
    it. Its age comes from the clock of the bus, and not from a serverTimestamp that the publisher gave. Other events do
    not expire, and a retention of 0 means that none does. If no event is left, a resume gives the frame of RESYNC-012.'
  source: qwen-code source, 0.35.1
  check: 'Events small, oversized, small: after 59999 ms a resume from 0 replays all; after 60000 ms it gives ring_evicted
    and 3.'
- id: EVENTBUS-RING-011
  role: bus
  level: MUST
  basis: derived
  versions: [bounded]
  since: bounded
  title: The bounds of the ring are validated
  statement: 'maxRingBytes is an integer from 1 to 268435456. oversizedFrameThresholdBytes and maxOversizedRingBytes are
    integers from 1 to 2^53-1, and oversizedFrameRetentionMs is one from 0. Any other number that JSON can carry raises
    TypeError.'
  source: qwen-code source, 0.35.1
  check: 'Construct with -1, 1.5 and the first integer beyond each range; 1 and 268435456 are accepted.'
- id: EVENTBUS-PUBLISH-001
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: publish returns the event as stored
  statement: 'On an open bus publish returns the event as stored: id, v, type, data, optional originatorClientId
    and _meta. Subscribers receive an equal object.'
  source: 'EventBus document: BridgeEvent; EventBus document: Публикация'
  check: Deep-compare the return value with what a live subscriber and a later replay yield.
- id: EVENTBUS-PUBLISH-002
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: publish on a closed bus returns undefined
  statement: After close, publish returns undefined, assigns no id and reaches nobody. It does not throw.
  source: 'EventBus document: Публикация; EventBus document: Состояние и жизненный цикл'
  check: 'close, publish: result undefined (null over JSON), lastEventId unchanged.'
- id: EVENTBUS-PUBLISH-003
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: publish never throws
  statement: 'No subscriber state (full, evicted, aborted, closed), diagnostic failure or payload (circular reference,
    big integer, throwing serialiser inside data) makes publish throw. Out of scope: a null input and accessors
    that throw on the envelope itself.'
  source: 'EventBus document: Публикация; EventBus document: BoundedAsyncQueue'
  check: Fuzz payloads and subscriber states; any exception out of publish is a failure.
- id: EVENTBUS-PUBLISH-004
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: serverTimestamp is stamped once, at publish
  statement: If _meta.serverTimestamp is missing or is not a finite number, publish sets it to the wall clock in
    ms. A finite number (zero, negative and fractional included) is kept. Other _meta keys are kept as they are.
    Live and replayed copies carry the same value.
  source: 'EventBus document: BridgeEvent'
  check: Control the clock; publish with none, "nope", NaN, 5, -1.5 plus an extra key; compare the live copy with
    a replay taken after the clock moved.
- id: EVENTBUS-PUBLISH-005
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Envelope fields pass through unchanged
  statement: type, data and originatorClientId are carried verbatim; originatorClientId stays on the envelope, is
    absent when not given and is not copied into data.
  source: 'EventBus document: BridgeEvent'
  check: Publish with and without originatorClientId and with nested data; compare field by field.
- id: EVENTBUS-PUBLISH-006
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Fan-out reaches every live subscriber once
  statement: One publish enqueues the event exactly once to each subscriber registered at that moment, whatever
    happens to another one during the same call.
  source: 'EventBus document: Обязанности'
  check: 'Three subscribers, the middle one full: the first and third get the event once, the middle one is evicted.'
- id: EVENTBUS-PUBLISH-007
  role: bus
  level: MUST
  basis: stated
  versions: [seed]
  since: seed
  title: Unserialisable event is still delivered (seed behaviour)
  statement: 'Seed: when the byte estimate of an event cannot be computed, a best-effort diagnostic goes to stderr,
    the event skips byte accounting and still counts as one live frame; it has consumed an id. Conflicts with PUBLISH-008;
    a target profile selects one.'
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'Publish a circular payload to a non-waiting subscriber in seed profile: it gets an id, occupies one frame
    slot, adds 0 bytes.'
- id: EVENTBUS-PUBLISH-008
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Unserialisable event is rejected without consuming an id
  statement: 'Later: JSON serialisation is attempted before the id counter moves. On failure publish returns undefined,
    the event enters neither ring nor queues, the next good event takes the id it would have had, and one stderr
    line names only the event type. Supersedes PUBLISH-007.'
  source: qwen-code source, later version
  check: 'Publish good, circular, good: results are id k, undefined, id k+1.'
- id: EVENTBUS-PUBLISH-009
  role: bus
  level: MUST
  basis: derived
  versions: [bounded]
  since: bounded
  title: retain stores an event without delivering it
  statement: 'retain is publish without the fan-out: the event takes the next id, is stamped, enters the ring under its
    bounds and is returned. No current subscriber gets it, and it counts for no subscriber''s backlog, so their ids have a
    gap. A later resume replays it. What publish refuses, retain refuses.'
  source: qwen-code source, 0.35.1
  check: 'Subscribe, publish, retain, publish: the subscriber gets 1 and 3, and a resume from 0 gets 1, 2, 3.'
- id: EVENTBUS-SUBSCRIBE-001
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Registration completes before subscribe returns
  statement: Any publish after subscribe returned is delivered, even when the consumer has not asked for its first
    item.
  source: 'EventBus document: SubscribeOptions'
  check: 'subscribe, publish, then the first next: the event is there. subscriberCount grew by 1 right after subscribe.'
- id: EVENTBUS-SUBSCRIBE-002
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Without a cursor the stream is live-only
  statement: When lastEventId is absent nothing older is delivered and no synthetic frame (no resync, no replay_complete)
    opens the stream.
  source: 'EventBus document: Обратная совместимость'
  check: 'Publish 5, subscribe without cursor: next stays pending until a 6th event, which is the first item.'
- id: EVENTBUS-SUBSCRIBE-003
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Cursor 0 is a cursor, not an absent value
  statement: lastEventId 0 requests replay of everything retained and a replay_complete; it is distinct from leaving
    the field out.
  source: qwen-code source (seed text silent)
  check: Compare subscribe({}) with subscribe({lastEventId:0}) on a bus holding 3 events.
- id: EVENTBUS-SUBSCRIBE-004
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Default live cap is 256 frames
  statement: Without maxQueued a subscriber that never drains holds 256 live frames; publish 257 evicts it.
  source: 'EventBus document: SubscribeOptions'
  check: 'Publish 256 (still subscribed, one warning), then 1 more: evicted with maxQueued 256.'
- id: EVENTBUS-SUBSCRIBE-005
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'Byte cap is a bus option: default 2097152, else TypeError'
  statement: maxQueuedBytes is given to the constructor only and applies to every subscriber. The default is 2 MiB.
    Anything that is not a safe integer >= 1 (0, negatives, fractions, strings, 2^53) raises TypeError at construction.
  source: 'EventBus document: Конфигурация'
  check: Construct with each invalid value; also read maxQueuedBytes 2097152 in an eviction frame of a default bus.
- id: EVENTBUS-SUBSCRIBE-006
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Each subscriber has its own queue and position
  statement: Draining, stalling or losing one subscriber neither consumes nor delays items of another.
  source: 'EventBus document: Обязанности'
  check: 'Two subscribers, drain one only: the second still yields all events in order.'
- id: EVENTBUS-SUBSCRIBE-007
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: subscriberCount tracks attached subscribers exactly
  statement: It grows by 1 per successful subscribe and falls by 1 once per subscription on abort, eviction, iterator
    return, close, or when the iterator reports done.
  source: 'EventBus document: Терминальный поток исключения; EventBus document: Процесс прерывания'
  check: Drive every exit twice for one subscription and check the count after each step; it never goes below the
    true value.
- id: EVENTBUS-REPLAY-001
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Replay is exactly the retained events with id > cursor
  statement: With cursor N the ring events with id strictly greater than N are delivered in ascending id order,
    each once, before any live event.
  source: 'EventBus document: Протокол переподключения'
  check: 'P=10, cursors 0..9: the replayed ids are N+1..10.'
- id: EVENTBUS-REPLAY-002
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Every subscription with a cursor gets one replay_complete after its replay
  statement: 'Every subscription with a cursor yields exactly one replay_complete, after the last replayed frame
    and before the first live one: after a clean replay, after a resync and when nothing was replayed. Without a
    cursor none is sent.'
  source: 'EventBus document: Протокол переподключения; qwen-code source (seed text silent)'
  check: Count and locate replay_complete for cursors absent, 0, mid-ring, last, evicted and beyond the end.
- id: EVENTBUS-REPLAY-003
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Shape of replay_complete
  statement: '{"v":1,"type":"replay_complete","data":{"replayedCount":<int>,"lastReplayedEventId":<id>}} with no
    id. replayedCount is the number of frames really pushed, not an id difference.'
  source: 'EventBus document: Протокол переподключения'
  check: 'P=5, R=3, cursor 0: replayedCount is 3, not 5; lastReplayedEventId is 5.'
- id: EVENTBUS-REPLAY-004
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Empty replay omits lastReplayedEventId
  statement: When nothing was replayed data is {"replayedCount":0}; lastReplayedEventId (and its alias) is absent
    rather than null or 0.
  source: qwen-code source (seed text silent)
  check: 'Cursor equal to lastEventId: data deep-equals {"replayedCount":0}.'
- id: EVENTBUS-REPLAY-005
  role: bus
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: lastEventId is a deprecated alias in replay_complete
  statement: A non-empty replay_complete also carries data.lastEventId equal to data.lastReplayedEventId. The seed
    example omits it, so a strict shape check must allow it.
  source: qwen-code source (seed text silent)
  check: If the alias is present it equals lastReplayedEventId; its absence is not a failure.
- id: EVENTBUS-REPLAY-006
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Replayed frames bypass both live caps
  statement: Any number and size of replayed frames is queued whatever maxQueued and maxQueuedBytes are; replay
    alone never warns or evicts.
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'P=500, maxQueued 2, cursor 0: all 500 plus replay_complete arrive, no warning, no eviction.'
- id: EVENTBUS-REPLAY-007
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Unread replay frames do not reduce the live cap
  statement: With K undrained replay frames and cap M, exactly M live events are still admitted; event M+1 evicts,
    and all K replay frames are yielded before the live ones.
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'K=5, M=2: 3 live publishes give 5 replayed, replay_complete, 2 live, (warning), client_evicted.'
- id: EVENTBUS-REPLAY-008
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: No gap and no duplicate between replay and live
  statement: Over the boundary the id-bearing frames of one cursor subscription are strictly consecutive, starting
    at max(N+1, earliest retained id); after an epoch reset they start at the earliest retained id. A budget cut-off
    (REPLAY-010), and history that was seeded while the subscription was attached (RING-006), are the only permitted holes.
  source: 'EventBus document: Протокол переподключения'
  check: Resume repeatedly while a producer publishes; every captured id list has step 1.
  notes: 'The hole of seeding follows from RING-006: seeded events take ids and are delivered to nobody. The text named the budget
    alone, and exploring the machine of a bus showed the other.'
- id: EVENTBUS-REPLAY-009
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Up-to-date cursor yields only replay_complete
  statement: Cursor equal to lastEventId replays nothing and raises no resync. A new bus with cursor 0 behaves the
    same.
  source: 'EventBus document: Подписка + воспроизведение (с обнаружением исключения из кольца)'
  check: 'P=9, cursor 9, and P=0, cursor 0: the first item is replay_complete with replayedCount 0, then next stays
    pending.'
- id: EVENTBUS-REPLAY-010
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Replay burst is limited by a byte budget, default 8388608
  statement: Walking the ring in order, each candidate's UTF-8 JSON size is added to a running sum; if the sum is
    then greater than replayBudgetBytes and at least one frame was already replayed, this frame and all later ring
    frames are skipped. Sum equal to the budget is allowed; the first frame is always sent however large. Invalid
    budgets raise TypeError.
  source: qwen-code source, later version
  check: 'Three frames of size s: budgets 1, s and 2s-1 replay 1 frame, 2s and 3s-1 replay 2, 3s replays 3 with
    no resync.'
- id: EVENTBUS-REPLAY-011
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: 'Budget cut-off order: prefix, resync, replay_complete'
  statement: After a cut-off the replayed prefix comes first, then state_resync_required with reason replay_budget_exceeded,
    then replay_complete counting only the prefix, then live events. A leading ring_evicted or epoch_reset frame
    may also be present.
  source: qwen-code source, later version
  check: 'R=3, budget for 2 frames, 5 published, cursor 0: ring_evicted, 3, 4, replay_budget_exceeded, replay_complete{2}.'
- id: EVENTBUS-REPLAY-012
  role: bus
  level: MUST
  basis: derived
  versions: [bounded]
  since: bounded
  title: canReplayFrom says whether a resume would be complete
  statement: 'canReplayFrom(N) is true if and only if the bus is open and a subscription with cursor N would get no
    state_resync_required frame: N is at most lastEventId, every event after N is in the ring, and the replay budget cuts
    off none of them. It changes nothing.'
  source: qwen-code source, 0.35.1
  check: 'R=3, P=5: false for cursors 1 and 6, true for 2 to 5; false for 2 under a budget of two events; false after
    close.'
  notes: 'The original lets a timer remove expired events, and does not look at their age here. So the answer is not
    judged between an expiry and the next publish or resume.'
- id: EVENTBUS-RESYNC-001
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: ring_evicted iff earliest retained id > cursor + 1
  statement: Evaluated when no epoch reset applies and the ring is not empty. cursor + 1 equal to the earliest id
    means no gap and no frame; cursor + 2 equal to it is the smallest gap that reports.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления)'
  check: 'R=3, P=5 (ring 3,4,5): cursor 2 gives no resync, cursor 1 and 0 give one.'
- id: EVENTBUS-RESYNC-002
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Exact ring_evicted frame
  statement: '{"v":1,"type":"state_resync_required","data":{"reason":"ring_evicted","lastDeliveredId":<cursor>,"earliestAvailableId":<first
    ring id>}}; no id, no further data members.'
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления)'
  check: Deep-compare; the lost range is [lastDeliveredId+1, earliestAvailableId-1].
- id: EVENTBUS-RESYNC-003
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Leading resync frame precedes all replayed frames
  statement: At most one of epoch_reset, ring_evicted (later also seeded_replay_not_in_ring) is sent, as the very
    first item of the subscription.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления)'
  check: First item is the resync; no second leading one; replay and replay_complete follow.
- id: EVENTBUS-RESYNC-004
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Resync is not terminal
  statement: After state_resync_required the surviving suffix, replay_complete and later live events keep flowing
    on the same subscription, without reconnecting.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления)'
  check: 'After a resync publish one event: it arrives as the item after replay_complete.'
- id: EVENTBUS-RESYNC-005
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: epoch_reset iff cursor >= nextId
  statement: nextId is lastEventId + 1. Cursor == lastEventId is up to date; cursor == lastEventId + 1 already resets.
    On a new bus any cursor >= 1 resets. This test runs before the ring test and excludes it.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления)'
  check: 'P=3: cursor 3 no resync, cursor 4 epoch_reset; P=0: cursor 0 none, cursor 1 epoch_reset.'
- id: EVENTBUS-RESYNC-006
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: epoch_reset frame and its earliestAvailableId
  statement: data is {"reason":"epoch_reset","lastDeliveredId":<cursor>,"earliestAvailableId":<first ring id, or
    nextId if the ring is empty>}; no id.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления); qwen-code source (seed text
    silent)'
  check: 'New bus, cursor 7: earliestAvailableId 1. R=3, P=5, cursor 99: earliestAvailableId 3.'
- id: EVENTBUS-RESYNC-007
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: epoch_reset replays the whole ring, ignoring the cursor
  statement: After an epoch reset every retained event is replayed from the oldest, also those with id <= cursor.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления)'
  check: 'P=3, cursor 50: epoch_reset, 1, 2, 3, replay_complete{3}.'
- id: EVENTBUS-RESYNC-008
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Epoch token mismatch forces epoch_reset
  statement: With a cursor and an epoch string different from the bus epoch (exact, case-sensitive comparison) the
    subscription gets epoch_reset with data.detail "epoch_mismatch" and a full-ring replay, whatever the cursor
    value.
  source: qwen-code source, later version
  check: 'P=3, cursor 2, wrong epoch: detail present, 1,2,3 replayed. Right epoch: only 3, no resync. Upper-cased
    epoch: mismatch.'
- id: EVENTBUS-RESYNC-009
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Cursor >= nextId gives epoch_reset even with a matching epoch
  statement: Cursor >= nextId with the right epoch still gives epoch_reset, without detail; with a wrong epoch as
    well, detail is present.
  source: qwen-code source, later version
  check: 'P=3, cursor 9: compare right, wrong and absent epoch.'
- id: EVENTBUS-RESYNC-010
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Epoch without a cursor has no effect
  statement: A subscription that gives an epoch but no lastEventId is plain live-only, even when the epoch is wrong.
  source: qwen-code source, later version
  check: 'subscribe({epoch:"zzz"}): no synthetic frame.'
- id: EVENTBUS-RESYNC-011
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: replay_budget_exceeded frame fields
  statement: lastDeliveredId is the id of the last frame replayed before the cut; earliestAvailableId is the id
    of the first frame skipped; no id, no detail.
  source: qwen-code source, later version
  check: 'Ids 1..3, budget for 1 frame, cursor 0: lastDeliveredId 1, earliestAvailableId 2.'
- id: EVENTBUS-RESYNC-012
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: An empty ring and an outdated cursor give seeded_replay_not_in_ring
  statement: If no epoch reset applies, the ring is empty and cursor < lastEventId, data is {"reason":"seeded_replay_not_in_ring","lastDeliveredId":<cursor>,"earliestAvailableId":<nextId>}.
    Cursor == lastEventId reports nothing. Once a live event is in the ring, ring_evicted is used instead.
  source: qwen-code source, later version
  check: 'Seed 4, cursor 3: reported with earliestAvailableId 5; cursor 4: not. Publish 1 (id 5), cursor 0: ring_evicted,
    earliest 5.'
- id: EVENTBUS-QUEUE-001
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A live event is refused when maxQueued live frames are already buffered
  statement: A live event is refused when the number of buffered live frames is already >= maxQueued. So maxQueued
    undrained live frames fit, and event maxQueued+1 is the one rejected.
  source: 'EventBus document: BoundedAsyncQueue; EventBus document: Терминальный поток исключения'
  check: 'For caps 1,2,3,4,5,8,16,256 with no consumer: the frame droppedAfter is cap+1 and queueSize is cap.'
- id: EVENTBUS-QUEUE-002
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Replayed and synthetic frames do not count towards the caps
  statement: Replayed frames, replay_complete, resync, warning and eviction frames change neither live count nor
    live bytes when queued or when drained, at the front or in the middle.
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'Fill to the warning, drain past it, refill to exactly the cap: no early eviction; repeat with a replay
    at the front.'
- id: EVENTBUS-QUEUE-003
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: An event handed to a waiting consumer does not count
  statement: 'If a next call is pending the event resolves it directly and never enters the buffer: live count,
    live bytes and thresholds are unaffected. Only one event per pending call is handed over; the rest of a burst
    is buffered.'
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'maxQueued 1, one pending next, publish 3 in one go: 1 direct, 2 buffered (warning), 3 evicts with queueSize
    1.'
- id: EVENTBUS-QUEUE-004
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'Byte cap: reject only if liveCount > 0 and sum > cap'
  statement: A live event that would be buffered is refused when at least one live frame is buffered and liveBytes
    + eventBytes is strictly greater than maxQueuedBytes. Reaching the cap exactly is accepted. In the dialect bounded,
    QUEUE-012 makes one exception.
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'Four equal events of size s: cap 4s accepts all four, cap 4s-1 rejects the fourth.'
- id: EVENTBUS-QUEUE-005
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: One oversized event is admitted on an empty live queue
  statement: With no live frame buffered an event of any size is accepted, even if forced frames are buffered in
    front of it. Any next live event while it stays buffered is rejected with queue_bytes_overflow.
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'cap 10: first event accepted (and warns), second evicts; repeat with 3 undrained replay frames in front.'
- id: EVENTBUS-QUEUE-006
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Frame cap takes precedence over byte cap
  statement: When both caps would refuse the event the reason is queue_overflow and no eventBytes is reported.
  source: qwen-code source (seed text silent)
  check: 'maxQueued 2, maxQueuedBytes 2s, three events of size s: reason queue_overflow.'
- id: EVENTBUS-QUEUE-007
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Reading a live frame frees its slot and its recorded bytes
  statement: Each live item a consumer takes lowers the live count by 1 and live bytes by the size recorded when
    it was queued; forced items give back nothing.
  source: 'EventBus document: BoundedAsyncQueue'
  check: Alternate fills and drains with mixed sizes; queueSize/queuedBytes in the next warning or eviction equal
    a model sum.
- id: EVENTBUS-QUEUE-008
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Event size is the UTF-8 byte length of its JSON
  statement: The size covers the whole envelope (id, v, type, data, _meta, originatorClientId) in compact JSON as
    UTF-8 bytes, not UTF-16 units, and not the SSE text.
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'Payload with 2-, 3- and 4-byte characters: queuedBytes equals the UTF-8 length of the yielded frame as
    compact JSON.'
- id: EVENTBUS-QUEUE-009
  role: bus
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: When the size is computed differs between versions
  statement: 'Seed: only if the event is going to be buffered, so an event delivered directly to every subscriber
    is never sized. Later: once per publish, before the id is taken, shared by all subscribers.'
  source: 'EventBus document: BoundedAsyncQueue / qwen-code source, later version'
  check: 'In-process only: count calls of a custom toJSON for a direct delivery (seed 0, later 1) and for two full
    queues.'
- id: EVENTBUS-QUEUE-010
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: The queue is strictly first-in first-out
  statement: Live and forced frames leave in the order they were put in; forced frames are appended at the back,
    never moved to the front.
  source: 'EventBus document: BoundedAsyncQueue'
  check: Interleave replay, live, warning and eviction and compare with a plain list model.
- id: EVENTBUS-QUEUE-011
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Nothing is added to a closed queue
  statement: After abort, close or eviction neither live nor forced frames are added to that subscription.
  source: 'EventBus document: Процесс прерывания; EventBus document: Терминальный поток исключения'
  check: 'Abort or evict, publish more, drain: nothing newer appears.'
- id: EVENTBUS-QUEUE-012
  role: bus
  level: MUST
  basis: derived
  versions: [bounded]
  since: bounded
  title: An MCP app that exceeds the byte cap is queued without its HTML
  statement: 'This concerns an event of type session_update whose data.update has sessionUpdate tool_call or
    tool_call_update, and a rawOutput with type mcp_app and with html and fallbackText that are strings and not empty. If
    the byte cap would refuse it for a subscriber, a copy whose html is empty is offered to that subscriber in its place,
    and counts with its own size. If the cap refuses the copy too, the subscriber is evicted, and eventBytes is the size
    of the copy. The ring and all other subscribers get the whole event. No other event is changed, and the frame cap
    makes no such exception.'
  source: qwen-code source, 0.35.1
  check: 'Behind one queued event, publish an app that fits only without its HTML: that subscriber gets it with html "",
    and one who waits gets it whole.'
- id: EVENTBUS-WARN-001
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Warning fires when live count after push >= 0.75 * cap
  statement: 'The comparison uses the count including the event just buffered and the unrounded product. First warning
    counts: cap 1:1, 2:2, 3:3, 4:3, 5:4, 7:6, 8:6, 16:12, 17:13, 100:75, 256:192.'
  source: 'EventBus document: Обязанности'
  check: For each cap publish without draining; data.queueSize of the first warning equals the table, i.e. ceil(0.75*cap).
- id: EVENTBUS-WARN-002
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Byte warning fires when live bytes after push >= 0.75 * cap
  statement: Same rule on live bytes against maxQueuedBytes, inclusive; either dimension alone is enough.
  source: 'EventBus document: Обязанности'
  check: 'cap 4s: the warning comes with the third event of size s (3s == 0.75*4s), not the second.'
- id: EVENTBUS-WARN-003
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: No second warning until the warning is re-armed
  statement: After a warning no further one is sent until re-armed, however many events follow and even if the other
    dimension crosses its threshold later.
  source: 'EventBus document: Обязанности'
  check: 'cap 8, publish 8: exactly one warning. cap 4 with a byte cap: frames cross first, bytes later: still one.'
- id: EVENTBUS-WARN-004
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Re-arm needs both backlogs <= 0.375 * cap after a push
  statement: 'Inclusive comparison: live count <= 0.375*maxQueued and live bytes <= 0.375*maxQueuedBytes, both measured
    right after a publish was accepted for this subscriber. One dimension alone does not re-arm.'
  source: 'EventBus document: Обязанности; qwen-code source (seed text silent)'
  check: 'Drain frames but leave bytes above the reset line: refilling frames to 0.75 gives no second warning.'
- id: EVENTBUS-WARN-005
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Draining alone does not re-arm; the next publish decides
  statement: 'The test runs only inside publish and includes the event just buffered. cap 8 (reset line 3): drained
    to 3, the next publish makes 4 and does not re-arm; drained to 2, it makes 3 and re-arms.'
  source: qwen-code source (seed text silent)
  check: 'cap 8, fill 6, drain to 1,2,3,4, publish 1, refill to 8: warnings in the second episode are 1,1,0,0.'
- id: EVENTBUS-WARN-006
  role: bus
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Caps 1 and 2 re-arm only through a direct delivery
  statement: There 0.375*cap is below 1, so a buffered event can never satisfy the reset test; a publish handed
    to a waiting consumer leaves count 0 and does.
  source: qwen-code source (seed text silent)
  check: 'cap 2: fill, drain all, refill without a waiting consumer: no second warning; with one direct delivery
    between: a second warning.'
- id: EVENTBUS-WARN-007
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: The warning is queued directly after the event that triggered it
  statement: 'The frame is appended after the event that crossed the line: items already queued and that event come
    out first. It is never moved to the front.'
  source: 'EventBus document: BoundedAsyncQueue'
  check: 'cap 8, publish 7: order is 1,2,3,4,5,6,warning,7.'
- id: EVENTBUS-WARN-008
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Base fields of slow_client_warning
  statement: data has queueSize (live count including the trigger), maxQueued (the cap) and lastEventId (id of the
    trigger event); the frame has no id.
  source: qwen-code source (seed text silent)
  check: 'cap 8 on a new bus: queueSize 6, maxQueued 8, lastEventId 6.'
- id: EVENTBUS-WARN-009
  role: bus
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Byte fields and threshold of slow_client_warning
  statement: 'data also has queuedBytes, maxQueuedBytes and threshold: "frames" or "bytes" for the dimension that
    reached its line on this push, "frames_and_bytes" if both did.'
  source: qwen-code source, later version
  check: Build three fills, one per value; deep-compare data (six members in all).
- id: EVENTBUS-WARN-010
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A warning goes only to the slow subscriber and does not end its stream
  statement: Only the lagging subscriber gets it, its subscription keeps receiving events, and it may recover completely
    by draining.
  source: 'EventBus document: Ограничения и известные нюансы'
  check: 'A lags and warns, B drains: B sees no warning. A drains all and goes on receiving.'
- id: EVENTBUS-WARN-011
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A rejected push evicts without a new warning
  statement: The warning test runs only for accepted pushes, so the event that evicts never produces a warning.
  source: 'EventBus document: Терминальный поток исключения'
  check: Between the last live frame and client_evicted there is no additional warning for that event.
- id: EVENTBUS-WARN-012
  role: bus
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A byte eviction can come with no warning before it
  statement: 'Frame fills with cap >= 1 always pass the warning line first. Byte fills need not: one event of 70%
    followed by one of 40% of the byte cap goes from below the line straight to rejection.'
  source: qwen-code source (seed text silent)
  check: 'Byte cap 1000: events of about 700 and 400 bytes: items are event, client_evicted; zero warnings.'
- id: EVENTBUS-EVICT-001
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: First rejected push evicts, synchronously
  statement: 'The subscriber is removed during the publish that was refused: subscriberCount is already lower when
    publish returns, with no consumer action.'
  source: 'EventBus document: Терминальный поток исключения'
  check: 'cap 1, publish 2: subscriberCount 0 immediately.'
- id: EVENTBUS-EVICT-002
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: An evicted subscriber gets its buffered frames, then one client_evicted
  statement: The consumer still gets everything buffered before, then one client_evicted as the last item, then
    done for ever.
  source: 'EventBus document: Терминальный поток исключения'
  check: 'cap 2, publish 3: 1, 2, warning, client_evicted, done, done.'
- id: EVENTBUS-EVICT-003
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Reason and measurements in client_evicted
  statement: 'data.reason is "queue_overflow" for the frame cap and "queue_bytes_overflow" for the byte cap. Both
    carry the state before the refused event: queueSize (buffered live frames), maxQueued, queuedBytes, maxQueuedBytes.
    eventBytes, the size of the refused event, appears only with queue_bytes_overflow.'
  source: 'EventBus document: Терминальный поток исключения'
  check: 'queue_overflow: queueSize == maxQueued and no eventBytes. Bytes: queuedBytes + eventBytes > maxQueuedBytes.'
- id: EVENTBUS-EVICT-004
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: droppedAfter is the id of the refused event itself
  statement: Despite its name the field holds the id of the first event the subscriber did not get; the last one
    it got has a smaller id.
  source: qwen-code source (seed text silent)
  check: 'cap 2, publish 3 on a new bus: droppedAfter 3 while the last live id drained is 2.'
- id: EVENTBUS-EVICT-005
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: client_evicted has no id and no other members
  statement: The frame is {v, type, data}; data holds reason, droppedAfter, the four measurements, and eventBytes
    when applicable.
  source: 'EventBus document: Терминальный поток исключения; qwen-code source (seed text silent)'
  check: Compare the key sets exactly (7 data members at most).
- id: EVENTBUS-EVICT-006
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Eviction detaches the abort listener
  statement: 'After eviction an abort of the subscription signal has no effect: buffered frames and client_evicted
    can still be drained.'
  source: 'EventBus document: Терминальный поток исключения'
  check: 'In-process: the signal holds one abort listener before and none after the eviction. Black box: evict,
    abort, drain: the frames and client_evicted still come out.'
- id: EVENTBUS-EVICT-007
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Eviction is per subscriber and leaves the session usable
  statement: Other subscribers are unaffected, and the evicted client may subscribe again at once, taking the slot
    it freed.
  source: 'EventBus document: Ограничения и известные нюансы'
  check: 'maxSubscribers 1, evict, subscribe again with the last drained id: the refused event is the first one
    replayed.'
- id: EVENTBUS-EVICT-008
  role: bus
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Each eviction writes one diagnostic
  statement: 'One stderr line with the eviction data is written per eviction; a failing write is ignored. Later
    a per-subscriber callback may take it over: it gets the same data plus triggerEventType and triggerEventBytes,
    and the stderr line is skipped only if it returned exactly true.'
  source: 'EventBus document: Терминальный поток исключения; qwen-code source, later version'
  check: Capture stderr; with callbacks returning true, false or throwing the line appears 0, 1, 1 times; frames
    are identical.
- id: EVENTBUS-ABORT-001
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Abort ends the subscription at once and drops its buffer
  statement: After abort the next item is done; buffered live and forced frames are discarded; a pending next resolves
    as done.
  source: 'EventBus document: Процесс прерывания'
  check: '3 buffered, abort: done. Pending next, abort: done.'
- id: EVENTBUS-ABORT-002
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Abort releases the slot without consumer action
  statement: subscriberCount falls inside the abort call even if the consumer never asked for an item.
  source: 'EventBus document: Процесс прерывания'
  check: subscribe, abort, read subscriberCount before any next.
- id: EVENTBUS-ABORT-003
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Signal already aborted at subscribe yields a finished iterator
  statement: 'The subscription is torn down before subscribe returns: count unchanged, first next is done, no replay,
    resync or replay_complete even with a cursor.'
  source: 'EventBus document: Процесс прерывания'
  check: 'Abort first, subscribe with lastEventId 0 on a non-empty bus: done; count 0.'
- id: EVENTBUS-ABORT-004
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Teardown is idempotent
  statement: Any order and repetition of abort, iterator return, eviction and bus close releases the slot once and
    raises no error.
  source: 'EventBus document: Процесс прерывания'
  check: All ordered pairs of the four exits; the final count equals the number of other subscribers.
- id: EVENTBUS-ABORT-005
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Leaving the loop early releases the slot
  statement: When the consumer stops iterating, the iterator return closes the queue and removes the subscriber;
    later publishes do not reach it.
  source: qwen-code source (seed text silent)
  check: 'break after 1 item: count falls; publish more: no warning, no eviction.'
- id: EVENTBUS-ABORT-006
  role: bus
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Iterator return keeps what was buffered
  statement: Unlike abort, return closes the queue in draining mode, so a consumer that calls next again after return
    still gets the buffered items before done.
  source: qwen-code source (seed text silent)
  check: '3 buffered, return, next: record 1,2,3,done; a port that discards them is not a failure.'
- id: EVENTBUS-ABORT-007
  role: bus
  level: MUST
  basis: derived
  versions: [bounded]
  since: bounded
  title: closeClientSubscribers aborts the subscriptions of one client
  statement: 'closeClientSubscribers(clientId) ends every attached subscription that was made with that clientId as an
    abort does: its buffer is dropped, a pending next is told that the stream is over, and its slot is free. It returns
    how many it has ended. All other subscriptions go on, and the client may subscribe again.'
  source: qwen-code source, 0.35.1
  check: 'Two subscriptions of client a, one of b and one without a client: closing a returns 2, and the other two get the
    next event.'
- id: EVENTBUS-CLOSE-001
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: After close, subscribers get their buffered events and then done
  statement: On close every subscriber still yields what is buffered and then done. No synthetic terminal frame
    is added. A pending next resolves as done.
  source: 'EventBus document: Обязанности; EventBus document: Состояние и жизненный цикл'
  check: '3 buffered, close: 1,2,3,done. Pending next: done.'
- id: EVENTBUS-CLOSE-002
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: close empties the subscriber set and is idempotent
  statement: subscriberCount is 0 right after close; a second close does nothing.
  source: 'EventBus document: Состояние и жизненный цикл'
  check: close twice; count 0; no error.
- id: EVENTBUS-CLOSE-003
  role: bus
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: subscribe on a closed bus gives an empty iterable
  statement: 'The result ends at once: no replay, no resync, no replay_complete even with a cursor. It does not
    throw, not even when the limit had been reached.'
  source: 'EventBus document: Состояние и жизненный цикл'
  check: 'maxSubscribers 1, subscribe, close, subscribe with lastEventId 0: done at the first next.'
- id: EVENTBUS-CLOSE-004
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: The bus is closed before the agent channel is killed
  statement: During session shutdown late agent notifications meet a closed bus and are dropped without error.
  source: 'EventBus document: Публикация'
  check: 'Close a session while a prompt streams: no server error, and the stream ends normally.'
- id: EVENTBUS-CLOSE-005
  role: bus
  level: SHOULD
  basis: derived
  versions: [later, bounded]
  since: later
  title: close detaches abort listeners
  statement: close removes the abort listener of every subscription, so a long-lived signal keeps nothing of the
    bus alive. Frames still buffered survive a later abort, as in older versions.
  source: qwen-code source, later version
  check: 'In-process: the signal has no abort listener after close. Black box: 3 buffered, close, abort, drain:
    1,2,3,done.'
- id: EVENTBUS-LIMIT-001
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: At most maxSubscribers, default 64
  statement: 'subscribe throws when the current count is >= the limit: 64 subscriptions succeed, the 65th throws.'
  source: 'EventBus document: Подписка + воспроизведение (с обнаружением исключения из кольца)'
  check: Open 64 (ok) and a 65th (error).
- id: EVENTBUS-LIMIT-002
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: SubscriberLimitExceededError carries the limit
  statement: SubscriberLimitExceededError has that name, a numeric limit and the message "EventBus subscriber limit
    reached (<limit>)".
  source: 'EventBus document: Подписка + воспроизведение (с обнаружением исключения из кольца); qwen-code source (seed text silent)'
  check: Catch it and compare the three.
- id: EVENTBUS-LIMIT-003
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A refused subscribe changes nothing
  statement: No slot, queue or replay is created, existing subscribers keep running, and freeing one slot by abort,
    return or eviction lets the next subscribe succeed.
  source: 'EventBus document: Подписка + воспроизведение (с обнаружением исключения из кольца)'
  check: 'Limit 1: refuse, publish to the first, abort it, subscribe succeeds.'
- id: EVENTBUS-LIMIT-004
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed]
  since: seed
  title: 'Limit over HTTP, seed form: readable stream_error'
  statement: 'Seed: the rejected client gets an id-less stream_error frame instead of a silent empty stream. Superseded
    by LIMIT-005 in later daemons; a profile selects one.'
  source: 'EventBus document: Подписка + воспроизведение (с обнаружением исключения из кольца)'
  check: 'Open 65 streams in seed profile: the 65th body holds event: stream_error whose data.error is not empty.'
- id: EVENTBUS-LIMIT-005
  role: sse-server
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: 'Limit over HTTP, later form: 429'
  statement: 'The 65th stream of a session gets status 429, header Retry-After: 5 and JSON {"error":<message>,"code":"subscriber_limit_exceeded","limit":64};
    no event stream is opened.'
  source: qwen-code source, later version (also observed on npm 0.24.4)
  check: 'Open 65 streams: 64 times 200, then 429; close one, retry: 200.'
- id: EVENTBUS-SSE-001
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Frame layout
  statement: 'A frame is an optional line "id: <n>", then "event: <type>", then one "data: <json>" line, then an
    empty line, with LF. The id line is present exactly when the envelope has an id.'
  source: 'EventBus document: Сетевой формат'
  check: 'Parse the raw body bytes: line order, one data line, the id line absent for synthetic frames.'
  notes: 'In the dialect bounded, a server may join consecutive agent_message_chunk or agent_thought_chunk text events into one
    frame, which has the last of their ids. A case that meets such a gap in the ids is blocked, whatever its law.'
- id: EVENTBUS-SSE-002
  role: sse-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: data is the whole envelope and agrees with the field lines
  statement: The JSON has v, type, data, _meta and, if present, id, originatorClientId; its id equals the id line
    and its type equals the event line.
  source: 'EventBus document: Сетевой формат'
  check: Compare for every frame of a capture.
- id: EVENTBUS-SSE-003
  role: sse-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'The body opens with retry: 3000'
  statement: 'The first bytes of the body are the block "retry: 3000" and an empty line, before any replayed frame.'
  source: 'EventBus document: Правила валидации'
  check: Read the first 13 bytes of the body.
- id: EVENTBUS-SSE-004
  role: sse-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Every wire frame has a numeric _meta.serverTimestamp
  statement: Published events keep the publish-time value; synthetic frames get the time of writing.
  source: 'EventBus document: BridgeEvent; qwen-code source, later version'
  check: 'Replay the same id twice: equal timestamps. Two replay_complete frames: different ones allowed.'
- id: EVENTBUS-SSE-005
  role: sse-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Eviction reaches the client as the last frame and a clean end
  statement: After an overflow the client gets the frames queued before, then client_evicted without id line, then
    a normally terminated response. npm 0.21.2 does this (observed 10 of 10); npm 0.24.4 (observed 0 of 20; same
    code in 0.24.0) writes the frame and destroys the socket in the same tick, so it and the queued frames are lost
    and the chunked body is cut off.
  source: 'EventBus document: Терминальный поток исключения; EventBus document: Сетевой формат'
  check: '?maxQueued=16 and a burst of 300 events: the body ends with client_evicted and the chunked terminator.
    Known to fail on 0.24.4.'
- id: EVENTBUS-SSE-006
  role: sse-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: stream_error has no id and ends the response
  statement: If the event iterator fails after the stream was opened the server sends {"type":"stream_error","data":{"error":<text>}}
    (errorKind optional), without id, and ends the response.
  source: 'EventBus document: Сетевой формат; qwen-code source (seed text silent)'
  check: Inject an iterator failure at an embedding target; check frame and end.
- id: EVENTBUS-SSE-007
  role: sse-server
  level: SHOULD
  basis: derived
  versions: [later, bounded]
  since: later
  title: Heartbeat comment every 15 s
  statement: 'An idle stream gets the comment block ": heartbeat" every 15 s; it carries no event and never splits
    another frame.'
  source: qwen-code source, later version (also observed on npm 0.24.4)
  check: 'Idle for 31 s: comments at about 15 s and 30 s, nothing else.'
- id: EVENTBUS-SSE-008
  role: sse-server
  level: SHOULD
  basis: derived
  versions: [later, bounded]
  since: later
  title: Writer idle timeout evicts with its own reason
  statement: With --writer-idle-timeout-ms n, if no write completed for n ms the client gets client_evicted with
    data {reason:"writer_idle_timeout", errorKind:"writer_idle_timeout", idleForMs, timeoutMs} and a clean end.
    The check runs every clamp(n/4, 250, 5000) ms, so idleForMs >= n.
  source: qwen-code source, later version (also observed on npm 0.24.4)
  check: 'n=1000 on an idle stream: frame within about 1.0 to 1.5 s, then a clean end.'
- id: EVENTBUS-SSE-009
  role: sse-server
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A session ends with an event that has an id, then the response ends normally
  statement: session_closed (after DELETE) and session_died (agent killed, daemon shutdown) carry the next id and
    the response then terminates normally.
  source: qwen-code source (seed text silent) (also observed on npm 0.24.4)
  check: 'DELETE the session, kill the agent process, stop the daemon: last frame type and clean end in each case.'
- id: EVENTBUS-SSE-010
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Frame separators LF LF and CRLF CRLF, split anywhere
  statement: Both forms, also mixed between frames, and any split of bytes between reads (inside a separator or
    a UTF-8 character) give the same events.
  source: qwen-code source (seed text silent)
  check: Feed a capture in 1-byte pieces, as LF and as CRLF; equal event lists.
- id: EVENTBUS-SSE-011
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Comments, retry and unknown fields do not produce or suppress events
  statement: 'Blocks without a data line yield nothing; a block that mixes comment, retry or id lines with a data
    line still yields its event. id and event lines are not used: the JSON is authoritative.'
  source: qwen-code source (seed text silent)
  check: '": x", "retry: 5" and data in one block: one event. "id: 9" with JSON id 3: event id 3.'
- id: EVENTBUS-SSE-012
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: data lines join with LF; one leading space is dropped
  statement: Several data lines of a block are joined with a line feed; exactly one space after the colon is removed.
  source: qwen-code source (seed text silent)
  check: 'JSON split over two data lines parses; "data:{...}" and "data: {...}" parse too.'
- id: EVENTBUS-SSE-013
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Bad frames are skipped, the stream goes on
  statement: Non-JSON data, non-objects, arrays, v other than the number 1, a non-string type, or an id that is
    present but not a safe integer >= 1 (0, -1, 1.5, "3", null, 2^53) drop that frame only.
  source: qwen-code source (seed text silent)
  check: 'Interleave each bad frame with good ones: exactly the good ones are yielded.'
- id: EVENTBUS-SSE-014
  role: sse-client
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  kind: record
  title: End-of-stream and line-ending deviations from the SSE standard
  statement: The reference parser parses a last block that has no blank line (the standard discards it), ignores
    lone-CR line endings, and does not take LF CRLF as a blank line. Servers must not rely on either reading.
  source: qwen-code source (seed text silent)
  check: Record the behaviour for the three inputs; only report.
  notes: 'A record of the original: only what is seen is told.'
- id: EVENTBUS-SSE-015
  role: sse-client
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Unframed input is bounded at 16 Mi UTF-16 units
  statement: If the unread buffer is longer than 16777216 code units the parser fails instead of growing (later
    as SseFramingError). Exactly that length is still accepted. The test runs before complete frames are taken out.
  source: qwen-code source (seed text silent)
  check: '2^24 units without separator: no error; 2^24+1: error.'
- id: EVENTBUS-HTTP-001
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Last-Event-ID must be ASCII decimal digits only
  statement: '"42", "0" and "007" (=7) are cursors. "-1", "+5", "1.5", "abc", "5, 6" (also from a repeated header)
    and non-ASCII digits are not. Surrounding whitespace is already removed by HTTP parsing.'
  source: 'EventBus document: Правила валидации'
  check: Send each value; a cursor is recognised by replay_complete appearing.
- id: EVENTBUS-HTTP-002
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: An invalid Last-Event-ID gets a 200 without replay
  statement: 'The request is not rejected: status 200, no replay, no resync, no replay_complete; one line
    goes to the daemon log. A missing or empty header does the same without that line.'
  source: 'EventBus document: Правила валидации'
  check: 'Send "abc": body is only retry: 3000 until a live event; the log has one line. Empty header: no line.'
- id: EVENTBUS-HTTP-003
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Cursor upper bound is 2^53 - 1, inclusive
  statement: 9007199254740991 is accepted (and gives epoch_reset); 9007199254740992 and longer digit strings are
    invalid.
  source: 'EventBus document: Правила валидации'
  check: Send both values; compare with HTTP-002.
- id: EVENTBUS-HTTP-004
  role: sse-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: maxQueued query accepts integers 16..2048 inclusive
  statement: Out-of-range, empty, signed, fractional, exponent, space-padded or repeated values get 400 with JSON
    code "invalid_max_queued" before any stream is opened. Leading zeros are accepted ("016"). Absent means 256.
  source: 'EventBus document: Конфигурация; qwen-code source (seed text silent)'
  check: 15, 16, 2048, 2049, empty, abc, 016, 16.0, -16, 1e2, "%2016", two values.
- id: EVENTBUS-HTTP-005
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Clients cannot raise the byte cap
  statement: 'There is no maxQueuedBytes query parameter: it is ignored, and evictions and warnings still report
    maxQueuedBytes 2097152.'
  source: 'EventBus document: Конфигурация'
  check: 'Open with ?maxQueuedBytes=1 and 99999999: status 200, no effect on the reported cap.'
- id: EVENTBUS-HTTP-006
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Resume over HTTP equals resume on the bus
  statement: 'With header Last-Event-ID: N the frames are those of subscribe({lastEventId:N}): leading resync if
    any, replay, replay_complete, live.'
  source: 'EventBus document: Протокол переподключения'
  check: 'Small ring: check N inside, at the edge of and below the ring, at the last id and beyond it.'
- id: EVENTBUS-HTTP-007
  role: sse-server
  level: MUST
  basis: derived
  versions: [later, bounded]
  since: later
  title: Epoch header is advertised and honoured
  statement: Every event stream answers with X-Qwen-Event-Epoch, constant for one bus. A request header of that
    name matching [A-Za-z0-9_-]{1,64} is passed to the bus together with the cursor; other values are ignored,
    with one line in the daemon log.
  source: qwen-code source, later version (also observed on npm 0.24.4)
  check: 'Restart the daemon and resume with the old pair: epoch_reset. Send "bad epoch!": plain numeric resume.'
- id: EVENTBUS-HTTP-008
  role: sse-server
  level: SHOULD
  basis: derived
  versions: [later, bounded]
  since: later
  title: snapshot=1 adds one id-less session_snapshot
  statement: Only the literal value 1 enables it. Without a cursor it is the first frame; with a cursor it follows
    replay_complete. data has sessionId, currentModelId and currentApprovalMode (string or null) and recordingDegraded.
  source: qwen-code source, later version (also observed on npm 0.24.4)
  check: Open with snapshot=1 with and without Last-Event-ID, and with snapshot=true (no frame).
- id: EVENTBUS-HTTP-009
  role: sse-server
  level: SHOULD
  basis: derived
  versions: [later, bounded]
  since: later
  title: Status codes and headers of a stream request
  statement: 'Unknown session: 404 with code "session_not_found". A bad maxQueued is reported (400) before the session
    is looked up. Success: 200, Content-Type text/event-stream, Cache-Control no-cache, no-transform.'
  source: qwen-code source, later version (also observed on npm 0.24.4)
  check: Unknown session with and without maxQueued=1; headers of a good one.
- id: EVENTBUS-HTTP-010
  role: sse-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Capability tags announce the features
  statement: The features list of the capabilities document contains session_events, slow_client_warning and typed_event_schema.
  source: 'EventBus document: Конфигурация'
  check: GET the capabilities document and look up the three tags.
- id: EVENTBUS-HTTP-011
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Cursor is the largest id seen; id-less frames do not move it
  statement: On reconnect the client sends the largest id it received as Last-Event-ID; a client that never saw
    an id sends no header. Synthetic frames never change it.
  source: 'EventBus document: Ограничения и известные нюансы; EventBus document: Протокол переподключения'
  check: 'Fake server: frames 5, warning, 7, replay_complete, cut; the next request carries 7.'
- id: EVENTBUS-HTTP-012
  role: sse-client
  level: SHOULD
  basis: derived
  versions: [later, bounded]
  since: later
  title: Cursor advances only after the event was consumed
  statement: The reference client records an id after its consumer came back for the next event, so a crash while
    handling event k replays k. It sends the epoch header only together with a cursor.
  source: qwen-code source, later version
  check: 'Stop the consumer inside event 7: the next request carries the id before 7.'
- id: EVENTBUS-HTTP-013
  role: sse-client
  level: SHOULD
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: Ask for maxQueued only if slow_client_warning is advertised
  statement: A client checks the capability list first; older daemons ignore the parameter.
  source: 'EventBus document: Конфигурация'
  check: 'Fake server without the tag: the request has no maxQueued.'
- id: EVENTBUS-REDUCER-001
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: state_resync_required sets awaitingResync and keeps the stream alive
  statement: awaitingResync becomes true, resyncRequiredCount grows by 1, lastResyncRequired holds the data. alive,
    terminalEvent and pendingPermissions stay as they are.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления); qwen-code source (seed text
    silent)'
  check: Reduce one such frame on a fresh state and compare.
- id: EVENTBUS-REDUCER-002
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: While awaitingResync only the pass-through types are applied
  statement: 'Applied: state_resync_required, session_died, session_closed, client_evicted, stream_error and full-state
    snapshots (session_snapshot); later also history_truncated and session_recording_degraded. All other valid frames,
    slow_client_warning included, leave the state as it was apart from the cursor.'
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления); qwen-code source, later version'
  check: For every known type reduce one valid frame in awaiting state and compare with the set.
- id: EVENTBUS-REDUCER-003
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Skipped events still advance lastEventId
  statement: lastEventId becomes max(previous, id) for every id-bearing frame, applied, skipped, malformed or unknown;
    it never goes back; id-less frames leave it.
  source: qwen-code source (seed text silent)
  check: 'ids 5,3,9 in awaiting state: 5,5,9.'
- id: EVENTBUS-REDUCER-004
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Only reloading the session clears awaitingResync
  statement: 'No frame clears it: not replay_complete, not session_snapshot, not a second resync. A state newly
    created after loadSession starts with false.'
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления)'
  check: 'Reduce every known type after a resync: still true. New state: false.'
- id: EVENTBUS-REDUCER-005
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Terminal frames set alive to false
  statement: client_evicted, stream_error, session_died and session_closed set alive to false, record terminalEvent
    and clear pending permissions, also while awaitingResync.
  source: 'EventBus document: Исключение из кольца → state_resync_required (поток восстановления); qwen-code source (seed text
    silent)'
  check: Reduce each on a state with pending permissions.
- id: EVENTBUS-REDUCER-006
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: session_died and session_closed replace a stream-level terminalEvent
  statement: terminalEvent keeps the first terminal frame, except that session_died or session_closed replaces client_evicted
    or stream_error; never the other way round.
  source: qwen-code source (seed text silent)
  check: All ordered pairs of the four types.
- id: EVENTBUS-REDUCER-007
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: slow_client_warning is counted and recorded; alive stays true
  statement: slowClientWarningCount grows by 1 and lastSlowClientWarning holds the data; alive stays true.
  source: qwen-code source (seed text silent)
  check: Reduce two warnings; compare count and data.
- id: EVENTBUS-REDUCER-008
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Unknown types are ignored, malformed known types are counted
  statement: A type outside the known list changes only the cursor. A known type whose data fails validation raises
    unrecognizedKnownEventCount by 1 and is otherwise ignored. Neither throws.
  source: qwen-code source (seed text silent)
  check: 'type "totally_unknown": count unchanged. client_evicted with {}: count + 1, alive unchanged.'
- id: EVENTBUS-REDUCER-009
  role: reducer
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Validation of the stream-control payloads
  statement: 'state_resync_required: non-empty string reason (any value) and finite numeric lastDeliveredId, earliestAvailableId.
    client_evicted: non-empty reason, numeric members optional but finite. slow_client_warning: finite queueSize,
    maxQueued, lastEventId; threshold, if present, one of the three values.'
  source: qwen-code source (seed text silent)
  check: Mutate each member (missing, string, NaN, empty, extra) and compare accepted/rejected; unknown reasons
    are accepted.
- id: EVENTBUS-REDUCER-010
  role: reducer
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: replay_complete is a known type but counts as unrecognized
  statement: It is in the known-type list yet has no typed mapping, so the reference reducer raises unrecognizedKnownEventCount
    by 1 on every resume. The list had 47 types at seed time and 58 in SDK 0.1.14.
  source: qwen-code source (seed text silent)
  check: 'Reduce one replay_complete: record the counter; do not fail on either value.'
- id: EVENTBUS-CONCURRENCY-001
  role: bus
  level: REFERENCE
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: Concurrent next calls on one iterator are outside the contract
  statement: The reference queue serves pending calls in call order and gives each event to exactly one of them.
    A tester must serialise next per subscription.
  source: 'EventBus document: Ограничения и известные нюансы'
  check: 'Two pending calls, publish 2: the first gets 1, the second gets 2; no duplicate.'
- id: EVENTBUS-CONCURRENCY-002
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: publish and subscribe are atomic with respect to each other
  statement: For any interleaving an event is seen by a cursor subscription either in the replay or live, never
    both or neither; all subscribers see id order.
  source: 'EventBus document: SubscribeOptions; EventBus document: Протокол переподключения'
  check: Parallel publishers and resuming subscribers (race detector on for a Go port); id lists have step 1.
- id: EVENTBUS-CONCURRENCY-003
  role: bus
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A stalled subscriber never delays publish or others
  statement: publish does not wait for any consumer; with one subscriber that never reads, others get every event
    promptly and memory per stalled one is bounded by its caps.
  source: 'EventBus document: Обязанности'
  check: 'One stalled, one active, 10000 publishes: publish returns without blocking, the active one gets all, the
    stalled one is evicted.'
- id: SSE-WHATWG-001
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'Streams are UTF-8, whatever the headers say'
  statement: 'A body is decoded as UTF-8 always: a charset parameter changes nothing, and bytes that are not UTF-8
    become U+FFFD and do not end the stream.'
  source: 'HTML standard: 9.2.5 Parsing an event stream; HTML standard: 9.2.6 Interpreting an event stream'
  check: 'Send two-, three- and four-byte characters under charset=iso-8859-1, and the byte FF inside a data line:
    the same text, and U+FFFD in its place; the next event still comes.'
  notes: 'The standard allows the parameter no other value than utf-8, so that a client which refuses a stream with another is loose
    and not wrong; one that decodes by it is wrong.'
- id: SSE-WHATWG-002
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'One byte-order mark at the start is dropped'
  statement: 'One BOM (EF BB BF) before the first line is no part of it. A second one, or one anywhere else, is an
    ordinary character.'
  source: 'HTML standard: 9.2.5 Parsing an event stream; HTML standard: 9.2.6 Interpreting an event stream'
  check: 'BOM and a data line: the event comes. Two BOMs and a data line: the first line is an unknown field, so that
    only the second event comes. A BOM inside a value stays.'
  notes: 'The seed''s own client decodes with a decoder that drops one BOM as well.'
- id: SSE-WHATWG-003
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'Lines end with LF, CR LF or CR, in any mix'
  statement: 'Each of LF, CR LF and a lone CR ends a line; a stream may mix them, and CR LF is one ending, also when a
    read parts it. LF CR is two.'
  source: 'HTML standard: 9.2.5 Parsing an event stream'
  check: 'The same events with each ending, with the endings mixed, and with CR and LF in different packets: equal
    event lists without extra dispatches.'
  notes: 'The seed''s own client knows LF LF and CR LF CR LF only (SSE-010) and ignores a lone CR (SSE-014).'
- id: SSE-WHATWG-004
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'Chunk and read boundaries do not affect parsing'
  statement: 'Chunks of the transfer coding, segments of the connection and reads do not delimit anything: lines,
    fields, characters and line endings may be parted anywhere.'
  source: 'HTML standard: 9.2.5 Parsing an event stream; HTML standard: 9.2.6 Interpreting an event stream'
  check: 'The same body in one chunk, in chunks of one byte, and with each character cut in two: equal event lists.'
- id: SSE-WHATWG-005
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'A line that begins with a colon is ignored'
  statement: 'A comment yields nothing, ends nothing and resets nothing, be it between events or inside one; it may be
    a colon alone.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'Comments before, inside and behind a block, one of them looking like a field: exactly the event of the other
    lines.'
- id: SSE-WHATWG-006
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'The first colon separates name and value; one space after it is dropped'
  statement: 'The name is what stands before the first colon, the value all behind it; if the value begins with a
    space, that one space is removed. Further spaces, tabs, spaces at the end and further colons belong to the value.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'data:x, data: x, data:  x, data:<tab>x, data: x<space>, data:a:b: values x, x, <space>x, <tab>x, x<space>
    and a:b.'
- id: SSE-WHATWG-007
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'A line without a colon is a field with an empty value'
  statement: 'A line that is not empty and has no colon is processed as the field of that name with the empty string
    as its value.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'The line data alone gives an event with empty data; the line id alone resets the id; the line event alone
    the type.'
- id: SSE-WHATWG-008
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'Field names must match exactly; unknown fields are ignored'
  statement: 'Only event, data, id and retry in exactly this spelling mean something. Other letter case, spaces around
    the name and any other name make the line one that is ignored, and the block goes on.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'Data:, DATA:, <space>data:, data<space>:, datum:, dat: in a block with a good data line: the event has the
    good line only.'
- id: SSE-WHATWG-009
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'A blank line dispatches the event; events keep their order'
  statement: 'Each blank line ends a block; blocks yield their events in the order of the stream. Further blank lines
    yield nothing.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'Three blocks parted by one, two and five blank lines: three events, in order.'
- id: SSE-WHATWG-010
  role: sse-client
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'An event is delivered as soon as its blank line arrives'
  statement: 'The client does not wait for further bytes, a full buffer or the end of the stream before it delivers
    an event whose blank line has arrived.'
  source: 'HTML standard: 9.2.5 Parsing an event stream'
  check: 'Send one event and nothing more, with each line ending: it is delivered while the stream stays open and
    silent.'
  notes: 'The standard speaks of suitable buffering. A lone CR may be half of a CR LF: a client need not wait for the
    other half, since a LF behind it can be skipped later.'
- id: SSE-WHATWG-011
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'data lines are joined with LF and the last LF is removed'
  statement: 'Each data field appends its value and a LF to the data; at the dispatch exactly one LF is removed from
    the end. Empty data lines in between count.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'data: a, data:, data: b gives a LF LF b; data:, data: gives LF; data: a, data: gives a LF.'
  notes: "The standard prescribes the steps of a dispatch for browsers; Assay holds other clients to them too."
- id: SSE-WHATWG-012
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'A block without a data field yields no event'
  statement: 'If no data field was in the block nothing is dispatched; the collected type is dropped and is not that
    of the next event.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'A block with event alone, one with id alone, one with retry alone, a comment alone, then data: x: one event,
    of type message.'
  notes: "The standard prescribes the steps of a dispatch for browsers; Assay holds other clients to them too."
- id: SSE-WHATWG-013
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'A data field with an empty value yields an event'
  statement: 'data: or data with nothing behind it collects one LF, so that the block yields an event whose data is
    empty.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'data:, data: with one space, and data alone, each a block: three events with empty data.'
  notes: "The example of the standard has it, too. The standard prescribes the steps of a dispatch for browsers; Assay holds other clients to them too."
- id: SSE-WHATWG-014
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'The event field sets the type; the default is message'
  statement: 'The last event field of a block gives the type of its event, as text that means nothing to the client.
    An empty or absent one gives message.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'event: update; two event fields; event: with an empty value; none: types update, the second, message,
    message.'
  notes: "The standard prescribes the steps of a dispatch for browsers; Assay holds other clients to them too."
- id: SSE-WHATWG-015
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'The event type is reset after each event'
  statement: 'After each dispatch the collected type is empty again: an event without an event field is a message
    whatever came before.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'event: update with data, then data alone: types update and message.'
- id: SSE-WHATWG-016
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'An incomplete event at the end of the stream is discarded'
  statement: 'A block that is not followed by its blank line when the body ends is never dispatched, and nothing of it
    is left over for the next connection.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'data: a, blank, data: b, LF, end; and data: b cut inside the line: only a comes. The next connection sends
    data: c: c, not b LF c.'
  notes: 'The seed''s own client parses a last block that has no blank line (SSE-014).'
- id: SSE-WHATWG-017
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'The id field sets the last event id, which stays until it is set again'
  statement: 'An event carries the last id seen up to its dispatch on that stream, its own block included: one without
    an id field carries the one of earlier events.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'id: 1 with data, data alone, id: 2 with data: ids 1, 1 and 2.'
  notes: "The seed's own client ignores id lines: the JSON is authoritative (SSE-011). The standard prescribes the steps of a dispatch for browsers; Assay holds other clients to them too."
- id: SSE-WHATWG-018
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'An id that contains NUL is ignored'
  statement: 'An id field whose value contains U+0000 changes nothing: the last event id stays what it was.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'id: 1 with data, then id: 2<NUL>3 with data: both events carry 1, and so does the next request.'
- id: SSE-WHATWG-019
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'An empty id resets the last event id'
  statement: 'id with an empty value, or without a colon, sets the last event id to the empty string; the next request
    then carries no Last-Event-ID.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream; HTML standard: 9.2.3 Processing model'
  check: 'id: 1 with data, id: with data, the end: the second event has no id, the next request no Last-Event-ID.'
- id: SSE-WHATWG-020
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'An id takes effect at the blank line'
  statement: 'The id that a reconnecting client reports is the one of the last block that was ended by a blank line;
    an id in a block that was cut off is discarded with it.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'id: 1 with data, blank, id: 2, data: x, LF, end: the next request carries 1.'
  notes: "The standard prescribes the steps of a dispatch for browsers; Assay holds other clients to them too."
- id: SSE-WHATWG-021
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'An id without data still sets the last event id'
  statement: 'A block with an id field and no data yields no event, but its id is the last event id from its blank
    line on.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'id: 1 with data, then id: 7 alone, the end: the next request carries 7.'
  notes: "HTTP-011 has the cursor follow the events of the JSON instead. The standard prescribes the steps of a dispatch for browsers; Assay holds other clients to them too."
- id: SSE-WHATWG-022
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'An id is text, not a number'
  statement: 'Any text without NUL, CR and LF is an id and comes back byte for byte: letters, leading zeros, signs,
    spaces inside, long digits and characters outside ASCII, encoded as UTF-8. A smaller number behind a larger one is
    the newer id.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream; HTML standard: 9.2.4 The Last-Event-ID header'
  check: 'ids 007, -1, 9007199254740993, a b, and a snowman, each followed by the end: the next request carries the
    same bytes. ids 9, 5: it carries 5.'
  notes: 'The seed''s cursor is the largest id seen (HTTP-011). The standard leaves the space of header values open;
    spaces at an end of the value do not survive HTTP and are not tested.'
- id: SSE-WHATWG-023
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'retry with digits sets the reconnection time in milliseconds'
  statement: 'A retry field of ASCII digits only sets the time that the client waits before it reconnects. It needs no
    data beside it and no blank line behind it.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'retry: 2500 and the end: the next request does not come sooner than 2.5 s after it. retry: 1 after that:
    sooner.'
  notes: 'The client may wait longer (9.2.3), so that only the lower bound binds.'
- id: SSE-WHATWG-024
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'A retry value that is not all ASCII digits is ignored'
  statement: 'A value with a sign, a point, a unit, a space inside or behind, letters or digits outside ASCII leaves
    the reconnection time as it was.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'retry: 2000, then retry: 1x, +1, -1, 1.5, 1e0 and 1<space>: the next request does not come sooner than 2 s
    after the end.'
  notes: 'Whether the empty value consists of digits only is open; browsers return to their default there, others
    ignore it. Not tested.'
- id: SSE-WHATWG-025
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'The client reconnects to the same URL when the body ends'
  statement: 'The end of the body is no end of the source: after the reconnection time the client sends the same
    request anew, as often as that happens. It sends one request for each end, and never keeps two open.'
  source: 'HTML standard: 9.2.3 Processing model'
  check: 'End the body three times: three further requests with the same method and target; events of all connections
    are delivered.'
- id: SSE-WHATWG-026
  role: sse-client
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'The client reconnects after a broken connection'
  statement: 'A reset, a close inside a chunk and a close before the announced length make the client reconnect as the
    end of the body does.'
  source: "HTML standard: 9.2.2 The EventSource interface; HTML standard: 9.2.3 Processing model"
  check: 'Reset the connection, cut it inside a chunk, cut it before Content-Length is reached: a further request
    comes in each case.'
  notes: 'The standard reestablishes after a network error and after the end of a body; of an error inside a body it
    does not speak, and every browser reconnects.'
- id: SSE-WHATWG-027
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'A reconnecting client sends Last-Event-ID'
  statement: 'If the last event id is not the empty string the next request carries it as Last-Event-ID. It stays over
    connections that bring no id, and over several reconnects.'
  source: 'HTML standard: 9.2.3 Processing model; HTML standard: 9.2.4 The Last-Event-ID header'
  check: 'id: 4 with data, the end: Last-Event-ID: 4. End at once without any event: the third request carries 4
    again.'
  notes: 'The buffer of ids begins empty with each stream, read to the letter: an event without id on the second
    connection would then reset it. Browsers keep it; the choice is recorded, not judged.'
- id: SSE-WHATWG-028
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'A client without an id sends no Last-Event-ID'
  statement: 'The first request, and those after streams that had no id, carry no such header; an empty one is none
    either.'
  source: 'HTML standard: 9.2.3 Processing model'
  check: 'The first request, and the second after events without id: no Last-Event-ID.'
  notes: 'A client that was given a starting id by its user is not meant.'
- id: SSE-WHATWG-029
  role: sse-client
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'A reconnect that gets no response is retried'
  statement: 'A reconnect that is refused, reset or closed before a response is a network error: the client waits and
    tries again. It may wait longer each time.'
  source: "HTML standard: 9.2.2 The EventSource interface; HTML standard: 9.2.3 Processing model"
  check: 'After a first good connection accept the next one and reset it without an answer, twice: a further request
    comes, with the last event id.'
  notes: 'A client that knows that trying is futile may give up, so that it is a SHOULD here. What becomes of the very
    first attempt is recorded only.'
- id: SSE-WHATWG-030
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'A status other than 200 fails the connection without a reconnect'
  statement: 'After redirects, a response whose status is not 200 is not read as a stream, and the client does not
    reconnect. The user is told.'
  source: "HTML standard: 9.2.2 The EventSource interface; HTML standard: 9.2.3 Processing model"
  check: '201, 205, 400, 404, 500 and 503 with the right type and an event in the body: no event is delivered and no
    further request comes.'
  notes: 'Many clients retry after 5xx on purpose; the standard does not. One more request after a 401 is allowed, since
    Fetch repeats a request to authenticate.'
- id: SSE-WHATWG-031
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'Status 204 stops reconnecting'
  statement: 'A client that reconnects and gets 204 No Content does not ask again.'
  source: "HTML standard: 9.2.2 The EventSource interface; HTML standard: 9.2.1 Introduction"
  check: 'One good connection, its end, then 204: no further request.'
  notes: 'It follows from the rule about statuses; the standard names it as the way to stop clients.'
- id: SSE-WHATWG-032
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'A Content-Type other than text/event-stream fails the connection'
  statement: 'A 200 whose Content-Type is absent or has another essence fails the source for good. Letter case and
    parameters of the type do not matter.'
  source: "HTML standard: 9.2.2 The EventSource interface; HTML standard: 9.2.3 Processing model"
  check: 'text/plain, application/json, text/event-stream-x and no type: no event, no further request.
    Text/Event-Stream; charset=utf-8; x=y: the event is delivered.'
- id: SSE-WHATWG-033
  role: sse-client
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'Redirects are followed'
  statement: '301, 302, 303, 307 and 308 to another address lead to the stream there, with the last event id in the
    request.'
  source: "HTML standard: 9.2.2 The EventSource interface; HTML standard: 9.2.1 Introduction"
  check: 'Answer the first request, and later a reconnecting one, with each status and a Location: the stream there is
    read.'
  notes: 'The text names 301 and 307; the others follow from fetching. Whether the next reconnect goes to the first or
    to the last address is left open and recorded.'
- id: SSE-WHATWG-034
  role: sse-client
  level: MAY
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'The request may send Accept: text/event-stream'
  statement: 'A client may say Accept: text/event-stream; some servers answer with a stream only then.'
  source: 'HTML standard: 9.2.2 The EventSource interface'
  check: 'Look at the first request''s Accept header; only report.'
- id: SSE-WHATWG-035
  role: sse-client
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'The request sends Cache-Control: no-cache or no-store'
  statement: 'The request is made as one that no cache answers: Cache-Control: no-cache or no-store.'
  source: 'HTML standard: 9.2.2 The EventSource interface'
  check: 'Look at the first request''s Cache-Control header.'
  notes: 'The standard sets the request''s cache mode; in HTTP/1.1 that shows as Cache-Control: no-cache.'
- id: SSE-WHATWG-036
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'The state is open as soon as a valid response header arrives'
  statement: 'With a 200 of the right type the source is announced as open, before and without any event; while it
    waits to reconnect it is connecting; after a failure it is closed.'
  source: 'HTML standard: 9.2.3 Processing model'
  check: 'Send the head only: the state becomes open. End the body under a long reconnection time: connecting. 404:
    closed.'
- id: SSE-WHATWG-037
  role: sse-client
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: 'A closed client disconnects, delivers nothing and does not reconnect'
  statement: 'After its user has closed it a source ends its connection, delivers nothing more and does not
    reconnect.'
  source: 'HTML standard: 9.2.2 The EventSource interface'
  check: 'Close during an open stream: the connection is given up, and no further request comes. Close while it waits
    to reconnect: no further request comes.'
- id: SSE-WHATWG-038
  role: sse-client
  level: MAY
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'A client may limit event size but delivers no truncated event'
  statement: 'The standard knows no limit of lines and events, and lets software have limits against exhaustion. An
    event is delivered whole or not at all: what is cut short is not delivered as if it were complete.'
  source: 'HTML standard: 2.1.8 Conformance classes; HTML standard: 9.2.6 Interpreting an event stream'
  check: 'One data line of 64 KiB, 1 MiB and 8 MiB, and 10000 data lines: delivered whole, or not delivered and told.
    A shortened one breaks the law of the data lines. A limit that the user of a parser states has to be exact, and to
    hold before the rest of the event has come.'
  notes: 'Section numbers are those of 2025; SSE-015 bounds the seed''s own client at 16 Mi units.'
- id: SSE-WHATWG-039
  role: sse-client
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'A client object that is started again reads its new stream from the start'
  statement: 'If a library lets its user start a closed client again, the client sends a request and delivers the
    events of the new stream, with nothing of an unfinished event of the old one.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'Close the client inside an event and start it again, twice: each new stream yields exactly its own events.'
  notes: 'The standard parses each stream with empty buffers. Its own EventSource cannot be started again, hence SHOULD.'
- id: SSE-WHATWG-040
  role: sse-client
  level: SHOULD
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: 'An event that the application keeps stays as it was'
  statement: 'Unless a library says that an event is valid only during its callback, later events do not change the type,
    the data or the id of one that it has handed out.'
  source: 'HTML standard: 9.2.6 Interpreting an event stream'
  check: 'Keep the event objects of a burst, and read them again after its end: each reads as it did in its callback.'
  notes: 'The standard creates a new event for each dispatch. It does not bind other interfaces to that, hence SHOULD.'
- id: SSE-WHATWG-041
  role: sse-client
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: 'A client has no data race'
  statement: 'A library synchronises its own threads with each other, and with the calls that an application makes while
    events arrive.'
  source: 'decision; background: The Go Memory Model'
  check: 'An adapter in Go is built with the race detector. No report has both of its accesses in the library.'
  notes: 'The standard says nothing of threads, hence SHOULD. A race with the adapter''s own code is recorded as info.'
- id: SSE-WHATWG-042
  role: sse-client
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: 'A closed client leaves no thread behind'
  statement: 'Once its user has closed it, a library ends the threads of that client.'
  source: 'decision; background: the profile goroutineleak of Go'
  check: 'Close five clients each on an idle stream, while the application is behind with a burst, and after the end of the
    stream. No function of the library gains two goroutines that Go''s collector proves can never run again.'
  notes: 'The standard says nothing of threads, hence SHOULD. A goroutine that waits for a timer, a socket or something still
    in use is not counted.'
- id: SSE-STREAM-001
  role: stream-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A stream has status 200
  statement: "A GET that is answered with an event stream has status 200."
  source: "HTML standard: 9.2.2 The EventSource interface"
  check: "Read the status. Refusals and redirects are not judged."
  notes: "The standard binds the client, which refuses any other status."
- id: SSE-STREAM-002
  role: stream-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: The media type is text/event-stream
  statement: "A response that carries events has the media type text/event-stream."
  source: "HTML standard: 9.2.2 The EventSource interface"
  check: "Read Content-Type of a response whose body parses as events."
- id: SSE-STREAM-003
  role: stream-server
  level: MUST
  basis: stated
  versions: [seed, later, bounded]
  since: seed
  title: A stream is UTF-8
  statement: "Every line of an event stream is valid UTF-8."
  source: "HTML standard: 9.2.5 Parsing an event stream"
  check: "Read a stream, with non-ASCII text where it can be published. U+FFFD is recorded."
- id: SSE-STREAM-004
  role: stream-server
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: Every line is a comment or a valid data, event, id or retry field
  statement: "Each line is a comment or a data, event, id or retry field. An id has no NUL and a retry has only digits."
  source: "decision; background: HTML standard: 9.2.6 Interpreting an event stream"
  check: "Read a stream. Other lines are grammatical, but usually data that has lost its prefix."
- id: SSE-STREAM-005
  role: stream-server
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A stream does not end inside an event
  statement: "The body is framed as its headers say, and a response that ends in order ends its last event with a blank line."
  source: "HTML standard: 9.2.5 Parsing an event stream; RFC 9112: section 6"
  check: "Read a stream to its end, if it has one."
- id: SSE-STREAM-006
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: An event is sent without waiting for more output
  statement: "A published event is completed and sent without waiting for more output."
  source: "decision; background: HTML standard: 9.2.5 Parsing an event stream"
  check: "Publish one event, small or large. It counts as held back only if it stays away and then arrives as soon as more follow. Where nothing can be published, events that arrive over time pass, and events that arrive at once after a silence are inconclusive."
  notes: "The standard asks suitable buffering of clients only."
- id: SSE-STREAM-007
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: Compression does not delay events
  statement: "A client that accepts gzip, as browsers do, gets events as one does that does not."
  source: "decision; background: HTML standard: 9.2.5 Parsing an event stream; RFC 9110: section 8.4"
  check: "Compare a stream asked for with Accept-Encoding gzip with an uncompressed control. It passes only if its events are seen to arrive promptly."
- id: SSE-STREAM-008
  role: stream-server
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: An idle stream gets the keep-alives that are promised
  statement: "A server whose profile states a keep-alive interval sends a comment or an event at least that often."
  source: "decision; background: HTML standard: 9.2.7 Authoring notes"
  check: "Publish nothing and wait for two keep-alives. One that is only a little late is inconclusive."
  notes: "The standard suggests a comment every 15 seconds or so against proxies that drop idle connections, and does not require it."
- id: SSE-STREAM-009
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: The official SDKs can assemble a streamed answer
  statement: "A stream of OpenAI chat completions, Anthropic messages or OpenAI Responses has the events and fields that the stream helpers of the Python and JavaScript SDKs need, in the order that they need."
  source: "decision; background: the stream readers of the openai and anthropic SDKs"
  check: "Read a whole answer with the model of its format. A stream that tells of an error is judged up to there."
- id: SSE-STREAM-010
  role: stream-server
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A streamed answer keeps to the documentation of its format
  statement: "A streamed answer also has the events and fields that its format documents and the SDKs can do without, such as ids, sequence numbers, the end of each block and the usage that was asked for."
  source: "decision; background: the API references of OpenAI and Anthropic, and the Open Responses specification"
  check: "Read a whole answer with the model of its format. Fields that only repeat the request, or would be null, are recorded."
- id: SSE-STREAM-011
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: An answer that is cut at the limit of output tokens says so
  statement: "An answer that the request's limit of output tokens has cut ends with the format's reason for that: length, max_tokens, or the status incomplete."
  source: "decision; background: the API references of OpenAI and Anthropic"
  check: "Ask with a small limit. An answer that does not say that it is cut must not use up that limit and the next two."
- id: SSE-DELIVERY-001
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: Published text arrives unchanged, apart from line endings
  statement: "Text that a server accepts reaches a browser unchanged, except that CR LF and CR become LF."
  source: "decision; background: HTML standard: 9.2.6 Interpreting an event stream"
  check: "Publish line ends, leading spaces, non-ASCII and large text, and values that look like numbers, JSON or escapes. Compare live, second and resumed streams: a change on only one of them fails in any format. A lost final line feed is lax; refusing and escaping are recorded. Inside a format of the application only a stretch that is lost or overwritten, broken characters and new line breaks fail."
  notes: "The standard says how a stream is read, and nothing of publishing."
- id: SSE-DELIVERY-002
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: Published text cannot inject an id, a type or an event
  statement: "No published text sets the id or type of an event, or starts another event."
  source: "decision; background: HTML standard: 9.2.6 Interpreting an event stream"
  check: "Publish text that holds field lines and a blank line, and a type and an id that hold a line end."
- id: SSE-DELIVERY-003
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: Every subscriber gets every event in order
  statement: "An open stream that is being read brings each published event once, in the order of publishing."
  source: "decision; background: EventBus document: Обязанности"
  check: "Publish numbered events one after another, or record those of the feed on one stream, and compare each stream with that order."
  notes: "The standard promises no delivery. The rule is that of the EventBus document, applied to any server."
- id: SSE-DELIVERY-004
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: Resuming gives exactly the missed events
  statement: "A server that replays, or whose profile promises it, sends exactly the events after Last-Event-ID while it still keeps them."
  source: "decision; background: HTML standard: 9.2.4 The Last-Event-ID header; EventBus document: Обязанности"
  check: "Resume after missing events, after a cut, and during publishing; compare with the order of publishing, or with a stream that stayed open."
  notes: "The standard defines the header, and not what a server does with it."
- id: SSE-DELIVERY-005
  role: stream-server
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A server that sends ids replays missed events
  statement: "A server that gives its events ids replays what a client missed after one."
  source: "decision; background: HTML standard: 9.2.4 The Last-Event-ID header"
  check: "Miss events and resume. The standard does not require replay, so a profile can declare it unsupported."
- id: SSE-DELIVERY-006
  role: stream-server
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A stalled reader does not delay publishing or other streams
  statement: "A client that stops reading delays neither publishing nor other streams."
  source: "decision; background: EventBus document: Обязанности"
  check: "Stop reading one of two streams and publish 16 MB. It passes only if large events are accepted and arrive in full."
- id: SSE-DELIVERY-007
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A stalled reader does not lose events silently
  statement: "A client that falls behind gets every event, an event that tells it of the gap, or the end of its stream."
  source: "decision; background: EventBus document: Обязанности"
  check: "Stop reading, publish 16 MB and then small events up to a limit, and read on. It passes only if the queue was seen to overflow."
- id: SSE-DELIVERY-008
  role: stream-server
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A client is told when its replay is incomplete
  statement: "A server that cannot replay all events after Last-Event-ID says so with an event, refuses the request, or ends the stream."
  source: "decision; background: HTML standard: 9.2.3 Processing model"
  check: "Resume from ids at and beyond the end of the replay buffer, and from before a restart. It is a fail if the profile says how gaps are announced."
- id: SSE-DELIVERY-009
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: Clients that have left do not keep others out
  statement: "A server goes on serving new streams, however many clients have come and gone."
  source: "decision; background: HTML standard: 9.2.3 Processing model"
  check: "Open and close streams one after another, and after a refusal wait for a slot to be freed. Leave a stream and publish nothing for a while."
- id: SSE-DELIVERY-010
  role: stream-server
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A user gets no events of another user
  statement: "Where a profile names two users with events of their own, no stream of one brings an event of the other."
  source: "decision; background: HTML standard: 9.2.3 Processing model"
  check: "Publish as both. Read live, in a replay, and with the other user's Last-Event-ID."
- id: SSE-DELIVERY-011
  role: stream-server
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A server keeps nothing of clients that have left
  statement: "Within a bounded time, a server releases what it has held for a client, however that client has left."
  source: "decision; background: the event bus's rule that a subscriber which is evicted or aborts is disposed of"
  check: "Let clients come and leave in rounds of growing size, and read the server's gauges. It is a fail if the user has named the gauge or stated the time."
- id: SSE-DELIVERY-012
  role: stream-server
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: The queue of a stalled reader has a bound
  statement: "A server bounds what it keeps for a reader that has stopped reading, or ends that reader's stream within a bounded time."
  source: "decision; background: the event bus's rule that a subscriber whose queue is full is evicted"
  check: "Stall a reader, publish in rounds of growing size, and read the server's gauges. It is a fail if the user has named the gauge or stated the time."
- id: SSE-PROXY-001
  role: stream-proxy
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A relay passes on each event unchanged
  statement: "A client parses from the relayed stream the events that it would parse from the upstream's, with the same data, type and last event id, once and in order. Framing may change, and the relay may add comments and events of its own types. It may end the stream of a client that falls behind, but leaves no silent gap."
  source: "HTML standard: 9.2.6 Interpreting an event stream"
  check: "Play upstream and client. Vary line ends, fields, sizes, compression and the boundaries of writes, and compare what a browser would parse."
- id: SSE-PROXY-002
  role: stream-proxy
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A relay passes on an event without waiting for more
  statement: "An event reaches the client without the upstream having to send more or to end the stream."
  source: "decision; background: HTML standard: 9.2.7 Authoring notes"
  check: "Send nothing more until the client has the event, for every pair of line end, size, compression and payload format. If it stays away, see what releases it."
- id: SSE-PROXY-003
  role: stream-proxy
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A relay passes on the response head at once
  statement: "Status and headers reach the client before the first event has been sent."
  source: "decision; background: HTML standard: 9.2.2 The EventSource interface"
  check: "Send only the head, and wait for it at the client."
- id: SSE-PROXY-004
  role: stream-proxy
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A relay passes on comments and retry
  statement: "Comments reach the client promptly, since they keep an idle connection open, and so does the reconnection time of a retry field."
  source: "decision; background: HTML standard: 9.2.7 Authoring notes"
  check: "Send a comment and wait for one at the client. Send a retry field and parse the relayed stream."
- id: SSE-PROXY-005
  role: stream-proxy
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A relay does not complete half an event
  statement: "An event whose blank line the upstream never sent is not dispatched at the client."
  source: "HTML standard: 9.2.6 Interpreting an event stream"
  check: "Break or end the upstream's response inside a line and after a line."
- id: SSE-PROXY-006
  role: stream-proxy
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A relay passes on how the stream ended
  statement: "The client's response ends when the upstream's does. If the upstream's broke, the client's breaks too, or an event says so."
  source: "decision; background: RFC 9112: section 8"
  check: "End the upstream's response in order, and break it, and read the client's to its end."
- id: SSE-PROXY-007
  role: stream-proxy
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A relay closes the upstream request when the client leaves
  statement: "When the client closes its connection the upstream request is closed, whether or not events are flowing."
  source: "decision"
  check: "Close the client's connection, and wait for the upstream's to close."
- id: SSE-PROXY-008
  role: stream-proxy
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A relay passes on the status and Last-Event-ID
  statement: "The upstream's status reaches the client, 429 with a Retry-After, and the client's Last-Event-ID reaches the upstream. Status 204 is what stops a browser from reconnecting."
  source: "decision; background: HTML standard: 9.2.3 Processing model"
  check: "Answer with 204 and 429. Send the header, and look for it in the upstream request."
- id: SSE-PROXY-009
  role: stream-proxy
  level: MUST
  basis: derived
  versions: [seed, later, bounded]
  since: seed
  title: A relay keeps concurrent streams apart
  statement: "No client gets any part of the response to another client's request."
  source: "RFC 9110: section 7.5"
  notes: "RFC 9111, section 3, forbids a shared cache to store a response that is marked private or no-store."
  check: "Play several streams at once, with their writes interleaved inside events. Send one request twice, and answer with Cache-Control: private, no-store."
- id: SSE-PROXY-010
  role: stream-proxy
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: One stream holds up no other
  statement: "A stream that is open, or whose client has stopped reading, does not keep the relay from serving another."
  source: "decision"
  check: "Open several streams. Stop reading one, fill it, and play another."
- id: SSE-PROXY-011
  role: stream-proxy
  level: MUST
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A gateway passes on a whole answer, in a stream that the SDKs can read
  statement: "What the official SDKs assemble from a relayed stream of OpenAI chat completions, Anthropic messages or OpenAI Responses has the upstream's text, reasoning, refusal, tool calls, usage and reason for ending. An error is passed on, and an answer that broke off does not get a reason for ending."
  source: "decision; background: the stream readers of the openai and anthropic SDKs"
  check: "Play valid answers and ones that fail, and read both sides with the model of their format. What only the documentation asks for is lax, and what a translation cannot express is recorded. Chunks may be merged, split or translated."
- id: SSE-PROXY-012
  role: stream-proxy
  level: SHOULD
  basis: assay
  versions: [seed, later, bounded]
  since: seed
  title: A proxy keeps nothing of streams that have ended
  statement: "Within a bounded time, a proxy releases what it has held for a stream, whichever side has ended it."
  source: "decision; background: the event bus's rule that a subscriber which is evicted or aborts is disposed of"
  check: "End streams in rounds of growing size, and read the proxy's gauges. It is a fail if the user has named the gauge or stated the time."

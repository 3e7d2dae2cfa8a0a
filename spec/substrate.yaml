# The laws of the substrate: named durable coordination objects on both sides of a reconnecting WebSocket.
#
# source     a heading of the bridge-substrate document (the seed), or "decision" together with decision: true where the seed
#            is silent and this project fixes a number, a shape or an edge. A decision never contradicts a law of the seed.
# basis      stated: the text of the source says so; derived: it follows from that text, or was read from code; assay: no source demands it.
# kind       function: one input decides; invariant: any state; safety: a finite trace; limit: a number; liveness: only with
#            fair delivery and a bound.
#
# The order of checks on receive is fixed:
#   codec -> verb, address, fields -> authorize gate -> finality participant check -> ledger -> tombstone -> object lookup
#   -> caps -> sequencer -> atomic commit (ledger + inbox + object) -> ack -> handover.
- id: SUBSTRATE-WIRE-001
  role: codec
  level: MUST
  basis: derived
  title: One binary WebSocket message is one frame of envelope plus body
  statement: >-
    Every frame is exactly one binary WebSocket message whose payload is one CBOR data item: a map with key "env" (map) and, optionally, key "body" (byte
    string). The envelope carries at least the seed fields v, kind, obj, objKind, id, seq, receipt as the kind requires. No other top-level key is produced.
  kind: invariant
  source: Wiring
  check: >-
    Record all frames of every scenario; decode each with an independent CBOR reader; assert one item, top keys subset of {env, body}.

- id: SUBSTRATE-WIRE-002
  role: codec
  level: MUST
  basis: assay
  title: Envelope field names, CBOR types and ranges
  statement: >-
    v: uint (1). kind, obj, objKind, id, code, msg, level: text. seq, prev, fromSeq, base, label: uint. receipt, cap: byte string. obj 1..128 bytes; id
    1..64 characters of [A-Za-z0-9_-]; receipt 1..64 bytes; cap 0..4096 bytes; code [a-z0-9_]{1,64}; msg at most 256 bytes; seq 1..9007199254740991; prev
    0..seq-1; fromSeq and base 1..9007199254740991. A present field of another type or range makes the frame bad_frame.
  kind: function
  source: decision
  check: >-
    Table test: for each field, mutate type and each boundary +-1; expect accept or the error bad_frame as tabled.
  decision: true
  notes: >-
    A known field with a value of another type is decoded and keeps its bytes, so that CODEC-003 holds for it too; the frame is then bad_frame. A body that
    is no byte string, and a top-level key other than env and body, make no frame at all: 4004 (WIRE-006).

- id: SUBSTRATE-WIRE-003
  role: codec
  level: MUST
  basis: assay
  title: Required and forbidden fields per kind, and the fault reply
  statement: >-
    open, close, send, req, accept, reject, res, end and a DURABLE err: v, kind, obj, objKind, id, seq, receipt required; reject and err also code. ack: v,
    kind, obj, objKind, id, receipt required, seq forbidden. BOUNCE err: v, kind, id, code required, obj and objKind optional, seq and receipt forbidden.
    resync: v, kind, obj, objKind and exactly one of fromSeq or base. chunk as send; establish: v, kind, obj, objKind "stream", id; establish_ok adds label,
    establish_fail adds code. cap only on open and establish. prev optional, only next to seq. No id on resync; base and fromSeq on resync exclude each
    other. Order of checks: kind and objKind, address, fields. A field fault answers one terminal err bad_frame if the frame has a valid id and is not ack,
    err, resync, establish_ok or establish_fail; otherwise the frame is dropped.
  kind: function
  source: decision
  check: >-
    Exhaustive presence matrix (kind x field) against a validator; 100% of cells agree with the table.
  decision: true
  notes: >-
    establish_ok and establish_fail are dropped as BOUNCE-003 demands. What no sentence forbids is allowed and means nothing: a label on a send, a code on
    an open, a level on anything, fromSeq on an op, a seq on an establish. An establish whose objKind is session or queue is bad_frame. Frames of a feed are
    sequenced kinds without receipt that have a prev (FEED-005); a receiver takes them as such only if it follows feeds.

- id: SUBSTRATE-WIRE-004
  role: peer
  level: MUST
  basis: derived
  title: The body is an opaque byte string, never base64-encoded
  statement: >-
    The body is a CBOR byte string (major type 2) holding the application bytes verbatim. The substrate never parses, re-encodes, base64-codes or otherwise
    transforms it, and never routes on it. An absent body and a zero-length body are distinct and preserved.
  kind: invariant
  source: The four packages it composes
  check: >-
    Round-trip random bodies incl. 0 bytes, invalid UTF-8, CBOR-looking and base64-looking bytes; equality on both sides; overhead of a send is at most
    512 bytes.

- id: SUBSTRATE-WIRE-005
  role: peer
  level: MUST
  basis: derived
  title: There is no final flag on the wire; unknown envelope keys have no effect
  statement: >-
    There is no final flag on the wire. A decoder ignores unknown text keys in env (at most 8 of them); adding keys such as "final", "terminal" or "retryable"
    with any legal value never changes classification, routing, sequencing or the reply.
  kind: safety
  source: Futility / bounce laws
  check: >-
    Differential run: same trace with and without injected unknown keys; state digests and replies are identical.

- id: SUBSTRATE-WIRE-006
  role: receiver
  level: MUST
  basis: assay
  title: Malformed or premature messages close the connection with 4004
  statement: >-
    A text WebSocket message, a codec failure, env.v present and different from the negotiated version (a value of another type is different), or any
    operation frame received before ready, ends the connection with close code 4004 (protocol_error). Nothing from that message is committed, acked, bounced
    or delivered; durable state is untouched and resend follows on the next connection.
  kind: safety
  source: decision
  check: >-
    Inject each case; assert close code, unchanged state digest, and that a following reconnect completes all pending ops.
  decision: true
  notes: >-
    A v that is absent differs from nothing and is bad_frame (WIRE-003). The reference compares v before it looks at any other field. Before ready, bytes
    that are no strict CBOR and whole frames end with 4004; strict CBOR that is no frame and not the message of the stage ends with 4002 (HANDSHAKE-005).

- id: SUBSTRATE-WIRE-007
  role: sender
  level: SHOULD
  basis: assay
  title: Generated ids are ULIDs and are unique per producer
  statement: >-
    A producer mints id as a 26-character Crockford ULID (48-bit ms time, 80 random bits, monotonic within one ms). Receivers treat id as an opaque token
    compared bytewise.
  kind: function
  source: decision
  check: >-
    Mint 1e6 ids under a frozen and a stepping-back clock: no repeat; pattern holds; comparing is case-sensitive.
  decision: true

- id: SUBSTRATE-CODEC-001
  role: codec
  level: MUST
  basis: derived
  title: Encode then decode is the identity
  statement: >-
    decode(encode(f)) equals f for every valid frame f, and the codec plugs in as the WebSocket codec without any adaptation of the frame ({env, body} ->
    CBOR bytes -> {env, body}).
  kind: invariant
  source: The four packages it composes
  check: Property test over generated frames, at least 1e5 per run, plus corpus of golden vectors.

- id: SUBSTRATE-CODEC-002
  role: codec
  level: MUST
  basis: assay
  title: Encoding is RFC 8949 core deterministic
  statement: >-
    Encoders emit: shortest-form integers and lengths, definite lengths only, map keys sorted bytewise by their encoded form, no tags, no floats, no null/undefined,
    no negative integers, booleans only where a future field says so (none in v1). encode is a function: equal frames give equal bytes.
  kind: function
  source: decision
  check: >-
    Golden vectors; encode twice and compare; cross-check the key order with an independent sorter.
  decision: true

- id: SUBSTRATE-CODEC-003
  role: codec
  level: MUST
  basis: assay
  title: 'Decoding is strict: non-deterministic input is refused'
  statement: >-
    The decoder refuses duplicate map keys, indefinite lengths, non-shortest integers or lengths, unsorted keys, tags, floats, negative integers, simple
    values other than false/true, invalid UTF-8 text, non-text map keys, bytes after the item and truncated items. Therefore encode(decode(b)) == b for
    every accepted b without unknown keys.
  kind: safety
  source: decision
  check: >-
    One negative vector per rule (at least 14); fuzz: accepted inputs re-encode byte-identically.
  decision: true

- id: SUBSTRATE-CODEC-004
  role: codec
  level: MUST
  basis: assay
  title: Decoding is bounded before allocation
  statement: >-
    Input over 1048576 bytes is refused before parsing (close 4009, see LIMIT). A declared length larger than the remaining input is refused before allocating.
    Nesting deeper than 4 is refused. A map with more than 32 pairs is refused. Peak extra allocation is at most 2 x input length + 64 KiB.
  kind: limit
  source: decision
  check: >-
    Length bombs (5b ff.. , bb ff..), nesting bombs, allocation measured per decode; fuzz with a memory ceiling.
  decision: true

- id: SUBSTRATE-CODEC-005
  role: codec
  level: MUST
  basis: assay
  title: The decoder never panics, keeps no state and does not alias its input
  statement: >-
    For any byte string the decoder returns a frame or an error in time linear in the input, with no panic and no dependence on earlier inputs or map iteration
    order. Body and receipt stay unchanged when the caller later overwrites the input buffer.
  kind: safety
  source: decision
  check: >-
    Coverage-guided fuzz at least 60 s per target in CI; decode each input twice and compare; overwrite the input with 0xff and compare with a deep copy.
  decision: true

- id: SUBSTRATE-ADDR-001
  role: receiver
  level: MUST
  basis: stated
  title: Address charset is [a-z0-9._/-]{1,128}
  statement: >-
    env.obj is valid iff it is 1 to 128 bytes and every byte is in a-z, 0-9, ".", "_", "/", "-". The match is over the whole token; length is counted in
    bytes.
  kind: function
  source: Object model
  check: >-
    All 256 single-byte tokens; lengths 0, 1, 127, 128, 129; upper case, space, NUL, newline at the end, non-ASCII.

- id: SUBSTRATE-ADDR-002
  role: receiver
  level: MUST
  basis: stated
  title: An address that contains @ gets routing_not_supported
  statement: >-
    A frame whose obj contains at least one "@" yields one terminal err with code routing_not_supported, whatever else is wrong with the address; no object
    is created and the frontier does not move.
  kind: function
  source: Object model
  check: >-
    Addresses "a@b", "@", 200 bytes with @, "A@b": exactly one err, that code, state digest unchanged.

- id: SUBSTRATE-ADDR-003
  role: receiver
  level: MUST
  basis: assay
  title: Any other invalid address gets bad_address; local calls fail at once
  statement: >-
    A frame whose obj fails the charset or length without containing "@" yields one terminal err bad_address. A reply to an address fault carries the op id
    and omits obj and objKind; any other bounce carries both only if both are valid in an err. So an invalid address is never echoed, stored or used as a
    metric label. The local API refuses the same faults synchronously, with no row, seq or wire byte.
  kind: function
  source: decision
  check: >-
    Fault table; assert code, absence of obj in the reply, no label outside the charset; local calls leave outbox, seq and wire log unchanged.
  decision: true
  notes: >-
    An err with objKind "stream" would be refused by who receives it, so that the bounce of a frame with it names no object.

- id: SUBSTRATE-ADDR-004
  role: peer
  level: MUST
  basis: stated
  title: Addresses are compared byte for byte, never parsed
  statement: >-
    Two addresses denote the same object iff their bytes are equal within one peer scope. "a", "a/", "a/b", "./a", "a//b" are five different objects; no
    case folding, no Unicode normalization, no prefix, parent or wildcard semantics.
  kind: invariant
  source: Object model
  check: >-
    Open near-miss addresses pairwise; ops on one never reach another; policy sees the raw token.

- id: SUBSTRATE-ADDR-005
  role: peer
  level: MUST
  basis: stated
  title: objKind comes from the envelope, never from the name
  statement: >-
    objKind is the explicit envelope field (session or queue). A name such as "queue/x" opened with objKind session is a session.
  kind: function
  source: Object model
  check: Open "queue/x" as session and "session/x" as queue; each behaves by its objKind.

- id: SUBSTRATE-OBJ-001
  role: peer
  level: MUST
  basis: derived
  title: Object lifecycle is open, accept or reject, live, close or terminal err
  statement: >-
    States: idle -> opening -> live -> closed, or opening -> rejected. accept moves opening to live. reject moves opening to rejected, and so does an open
    that fails in another way (an op-scope terminal bounce or denial, an err answer, expiry). A close or an object-scope terminal err from a participant
    moves opening or live to closed, except that only the opener's close ends an opening object (OBJ-010). No other transition exists; closed and rejected
    are terminal for that incarnation.
  kind: invariant
  source: Object model
  check: >-
    State-machine property test over random verb sequences on both sides; any other observed edge is a failure.
  notes: >-
    The statement once knew only reject as the way to rejected: an open that is denied or expires would then leave the object opening for ever, and the name
    could not be opened again (TOMBSTONE-002).

- id: SUBSTRATE-OBJ-002
  role: peer
  level: MUST
  basis: derived
  title: The object exists on both sides and both track its participants
  statement: >-
    After accept is committed both endpoints hold a record (name, objKind, state, participants = {opener peer id, acceptor peer id}). Peer ids are the authenticated
    ids, never values asserted in a frame.
  kind: invariant
  source: Object model
  check: >-
    After open+accept compare both registries; spoof peer-like fields in env and body: participants unchanged.
  notes: >-
    Both peers are participants from the open on, since the acceptor can only be the authenticated peer of the connection. With the opener alone, a close or
    a durable err of the acceptor for an opening object would be dropped without ack (FINALITY-005) and its row would never be freed.

- id: SUBSTRATE-OBJ-003
  role: peer
  level: MUST
  basis: stated
  title: A session has req/res and send; a queue is send-oriented
  statement: >-
    On a live session either participant may req (end-to-end answer) and send (one-way). A queue uses the same machinery for open, send, close, sequencing,
    acks and dedupe, with one-way send plus ack.
  kind: function
  source: Object model
  check: >-
    Session scenario in both directions, interleaved; run the send suite with objKind queue: identical traces apart from objKind.

- id: SUBSTRATE-OBJ-004
  role: receiver
  level: MUST
  basis: assay
  title: req on a queue and a mismatched objKind are refused
  statement: >-
    A req whose object is a queue yields one terminal err unsupported; an op whose objKind differs from the kind of the known object yields one terminal
    err kind_mismatch. Nothing is committed or delivered.
  kind: function
  source: decision
  check: req to a queue; send with the other objKind; assert codes, ledger and frontier unchanged.
  decision: true
  notes: >-
    An open of a live name with another objKind is bounced kind_mismatch too. While an open of this side is unanswered the glare rule of OBJ-006 goes first,
    whatever the kinds.

- id: SUBSTRATE-OBJ-005
  role: receiver
  level: MUST
  basis: assay
  title: While an object is opening, send and req get not_accepted
  statement: >-
    While an object is opening, the only op honoured from the opener is close (cancel). send or req yields terminal err not_accepted. For local calls see
    OBJ-012.
  kind: function
  source: decision
  check: >-
    Withhold accept; send remote and local ops; assert codes and that a later accept still works.
  decision: true

- id: SUBSTRATE-OBJ-006
  role: receiver
  level: MUST
  basis: assay
  title: Opening a name that is in use, and simultaneous opens
  statement: >-
    An open with a fresh id is answered with reject already_exists if the name is live at the receiver, or is still opening from an earlier open by the same
    peer. If both sides have an unanswered open for one name, the open from the peer with the bytewise smaller id wins and the other is answered with reject
    open_conflict.
  kind: function
  source: decision
  check: >-
    Double open; simultaneous opens under both delivery orders; exactly one live object, both sides agree which.
  decision: true
  notes: >-
    The name is taken whoever opened it: an open by the other side on a live name is answered already_exists as well. The reject of such an open belongs to
    no incarnation, and dies with none (FINALITY-008).

- id: SUBSTRATE-OBJ-007
  role: peer
  level: MUST
  basis: assay
  title: A closed name can be opened again and its seq continues
  statement: >-
    After close or reject a new open (new id) of the same name starts a new incarnation. The per-direction seq counter of that name never restarts within
    one outbox epoch, so a seq is never reused for two ops. The receiver may drop sequencer state at close; the next open is then adopted as unsynced.
  kind: invariant
  source: decision
  check: >-
    Open/close/open 3 times with late duplicates of old frames; no old op is delivered in a new incarnation; seqs strictly increase.
  decision: true

- id: SUBSTRATE-OBJ-008
  role: acceptor
  level: MUST
  basis: stated
  title: acceptQueue gives a durable inbox in the chosen store
  statement: >-
    A queue accepted with acceptQueue() keeps its inbox rows in the store selected for that peer. The host can count, list and remove them with its own
    store handle, without the substrate.
  kind: function
  source: Storage is pluggable
  check: >-
    Accept, receive k sends, read k rows through the raw store; restart; still k; consume one; k-1.
  notes: >-
    The rows are sends only. A close of the queue leaves no row: it is in the record and in the event bridge/closed.

- id: SUBSTRATE-OBJ-009
  role: peer
  level: REFERENCE
  basis: stated
  title: The engine is host-agnostic and is driven from outside
  statement: >-
    The engine knows no broker, host or product; one Substrate sits on each side of one authenticated connection. A two-node driver (open, send, req, close,
    disconnect, connect) can show the lifecycle, both ack levels and exactly-once by hand.
  kind: document
  source: bridge-substrate (introduction)
  check: >-
    A scripted two-node scenario uses the public API only; engine packages import nothing host-specific.
  notes: >-
    It binds what the packages of a reference import and what its entry offers, which no dialogue shows. Held here by the test of the floors, the example of package substrate, and serve substrate.

- id: SUBSTRATE-OBJ-010
  role: receiver
  level: MUST
  basis: assay
  title: A peer's close has no effect while a local open is unanswered
  statement: >-
    While a local open is unanswered, a close from the peer for that name is committed and acked, and changes neither the object record nor a pending call.
    If the peer has opened an object and the application has not answered yet, the local API refuses close with not_live; the application uses reject
    instead.
  kind: safety
  source: decision
  check: >-
    Explore opens and closes of both sides under all delivery orders: both ends agree on the state, and every open is settled.
  decision: true
  notes: >-
    A close has no incarnation. The peer answers an open with accept or reject (VERB-001), so its close is about an incarnation before this one and was
    under way when the open was queued. If it counted, one side would end live and the other closed.

- id: SUBSTRATE-OBJ-011
  role: peer
  level: MUST
  basis: assay
  title: The losing open of two simultaneous opens resumes if the winner ends
  statement: >-
    If the open that won under OBJ-006 is closed, rejected or killed while the local open that lost is still unanswered, the record goes back to opening for
    the local open, as a new incarnation.
  kind: liveness
  source: decision
  check: >-
    Smaller peer id opens and closes at once while the other opens: the other's open reaches accept or reject, under all delivery orders.
  decision: true
  notes: >-
    The peer has cancelled before it saw the own open, or it would have rejected that first. Otherwise an accept would find no record, and the two sides
    would disagree.

- id: SUBSTRATE-OBJ-012
  role: sender
  level: MUST
  basis: assay
  title: Which local calls are allowed in each object state
  statement: >-
    send and req: on a name without a record they are queued (as objKind session unless the caller names another) and the peer accepts or refuses them; on
    an opening or rejected object they fail with not_live; on a closed object they fail with closed. open: on an opening or live object it fails with
    already_exists. close: it fails with not_live on a name without a record, on a rejected object and on an object that the peer is opening; it fails with
    closed on a closed object. A refused call creates no row, consumes no seq and sends nothing.
  kind: function
  source: decision
  check: >-
    Table of verb x state x opener; outbox, seq and wire log unchanged on each refusal; a send on an idle name is bounced no_such_object.
  decision: true
  notes: >-
    FINALITY-008 and TOMBSTONE-002 need sends on names that are not open. Their rows have incarnation 0.

- id: SUBSTRATE-VERB-001
  role: peer
  level: MUST
  basis: derived
  title: open is answered by accept or reject; close ends the object
  statement: >-
    open goes opener to acceptor with name and objKind; exactly one accept or reject keyed to its id answers it and settles the opener's promise. close from
    either participant moves the object to closed on both sides once committed (authorized finality): on the closing side by its own enqueue, on the other
    by the commit of the frame.
  kind: function
  source: Verbs (env.kind)
  check: >-
    accept, reject, accept after 3 reconnects: one settlement each; close from each side: both registries closed, later ops bounce closed.
  notes: >-
    On the closing side pending opens and reqs fail closed at once (ANSWER-006), rows that were queued before are still sent, and the close follows them.
    Only a death that the peer causes purges (FINALITY-008).

- id: SUBSTRATE-VERB-002
  role: peer
  level: MUST
  basis: stated
  title: send is one-way and completes on its hop ack
  statement: >-
    A send has no end-to-end answer. The sender's promise resolves when the hop ack frees the row.
  kind: function
  source: Verbs (env.kind)
  check: >-
    Send; observe one ack, no other inbound frame keyed to the id; promise resolves at the ack.

- id: SUBSTRATE-VERB-003
  role: peer
  level: MUST
  basis: stated
  title: 'req gets exactly one answer: res, err or end'
  statement: >-
    A req ends with exactly one of res (answer), err (terminal error from callee or substrate, class derived by the receiver from the code) or end (terminal
    end of answer; in v1, without chunk, an empty answer), keyed to its id.
  kind: invariant
  source: Verbs (env.kind)
  check: >-
    Random callee behaviours with faults; settlements per req == 1 at quiescence; end resolves empty, err rejects with the code.

- id: SUBSTRATE-VERB-004
  role: receiver
  level: MUST
  basis: derived
  title: chunk is reserved and answered with unsupported
  statement: >-
    An inbound chunk that passes validation and the gate yields one terminal err unsupported; it is never buffered, committed or delivered, and no API sends
    it.
  kind: function
  source: Verbs (env.kind)
  check: Inject chunk on live and unknown objects; one err; memory and frontier unchanged.

- id: SUBSTRATE-VERB-005
  role: peer
  level: MUST
  basis: derived
  title: 'resync is internal: never delivered, stored, acked or bounced'
  statement: >-
    resync never reaches application code, never enters the ledger or outbox, has no id and is never acked or bounced.
  kind: function
  source: Verbs (env.kind)
  check: Inject valid and invalid resync; app callbacks silent; no ack or err results.

- id: SUBSTRATE-VERB-006
  role: receiver
  level: MUST
  basis: assay
  title: An unknown kind or objKind gets one terminal err
  statement: >-
    A kind outside {open, accept, reject, close, send, ack, req, res, err, end, chunk, resync, establish, establish_ok, establish_fail} yields one terminal
    err bad_verb; an objKind outside session, queue (and stream on establish, establish_ok and establish_fail only) yields one terminal err unsupported.
    Both run before the gate. Kinds without an id are dropped. An establish the gate allows on a host without streams gets establish_fail{unsupported}.
  kind: function
  source: decision
  check: >-
    Unknown kinds ("propose", "state", "", 64 KiB text); objKind "state"; gate interceptor never called.
  decision: true
  notes: >-
    objKind is looked at right after kind and before the address. A kind that is "" is bad_verb; one that is absent, or no text, is bad_frame and found
    after the address.

- id: SUBSTRATE-SEQ-001
  role: sender
  level: MUST
  basis: stated
  title: The outbox assigns consecutive seqs per object and direction
  statement: >-
    The outbox is the only assigner of seq for (object, direction). Ops get 1, 2, 3, ... in enqueue order with no gap, no repeat and no sharing with the
    other direction or with another object.
  kind: invariant
  source: Per-object sequencing + strict FIFO
  check: >-
    Concurrent enqueuers (16 goroutines) on one object: seqs are exactly 1..n in commit order; directions independent.

- id: SUBSTRATE-SEQ-002
  role: receiver
  level: MUST
  basis: derived
  title: An op in sequence is committed; one ahead within the window is buffered
  statement: >-
    A fresh op whose predecessor is below the frontier and whose seq is at or above it is committed at once and nextExpected becomes seq+1. A fresh op ahead
    of that, with seq in [nextExpected, nextExpected+window] inclusive, is buffered and released in order when the gap fills.
  kind: function
  source: Per-object sequencing + strict FIFO
  check: >-
    In-order run: deferred stays 0. Deliver seqs 3,2,1 with frontier 1: order out is 1,2,3; boundaries +0 and +window accepted.

- id: SUBSTRATE-SEQ-003
  role: peer
  level: MUST
  basis: stated
  title: Delivery order per object equals enqueue order
  statement: >-
    For each (object, direction) ops are handed to the application in enqueue order, each once, and the non-futile ones among them form a prefix of the
    non-futile enqueued ops, under any drop, duplicate, redelivery, reorder, reconnect or restart.
  kind: invariant
  source: Per-object sequencing + strict FIFO
  check: >-
    Model invariant FIFO; simulation over at least 1e4 seeds; trace checker compares order per object.

- id: SUBSTRATE-SEQ-004
  role: receiver
  level: MUST
  basis: assay
  title: An op beyond the window of 64 gets out_of_seq
  statement: >-
    window = 64. A fresh frame with seq > nextExpected+64 is not buffered and yields one terminal err out_of_seq. At most 64 frames and 1048576 body bytes
    per object and direction, and 16777216 bytes per peer, are buffered; past a byte cap the frame is dropped without reply.
  kind: limit
  source: decision
  check: seq nextExpected+64 buffered, +65 refused; far-future seq 2^53-1 refused; heap bounded.
  decision: true

- id: SUBSTRATE-SEQ-005
  role: receiver
  level: MUST
  basis: stated
  title: A seq below nextExpected is a duplicate and is only re-acked
  statement: >-
    A frame whose seq is below nextExpected is acked with its own receipt and is neither committed nor delivered, even when its id is no longer in the ledger.
    (In relay form the re-ack comes from the sink, see RELAY.)
  kind: safety
  source: Per-object sequencing + strict FIFO
  check: 'Expire the ledger, redeliver an old frame: one ack, no delivery, frontier unchanged.'
  notes: >-
    A copy that waits in the gap buffer and is passed by, because another copy came under another prev or a base moved the frontier, is acked like every
    other copy below it.

- id: SUBSTRATE-SEQ-006
  role: receiver
  level: MUST
  basis: stated
  title: A gap older than 30 s triggers a resync
  statement: >-
    While a gap persists for longer than 30 s the receiver sends resync naming its nextExpected.
  kind: liveness
  source: Per-object sequencing + strict FIFO
  check: 'Virtual clock: open a gap, advance; exactly one resync with fromSeq == nextExpected.'

- id: SUBSTRATE-SEQ-007
  role: receiver
  level: MUST
  basis: assay
  title: resync repeats every 30 s; three unanswered ones close the connection
  statement: >-
    The gap age runs on a monotonic clock from the arrival of the first buffered frame of that gap. At age 30000 ms nothing is sent; at the first tick with
    age > 30000 ms one resync is sent; then one per further 30000 ms; after the third unanswered resync the connection is closed with 4008. Filling the
    gap cancels the timer; a new gap starts a new age.
  kind: function
  source: decision
  check: Ticks at 29999, 30000, 30001, 60001, 90001, 120001 ms; count resyncs 0,0,1,2,3 then close.
  decision: true
  notes: >-
    A frame that lets a buffered one pass fills the gap. What is then left waits in a new gap, whose age runs from the arrival of the first of what is left; if
    it is old by then it asks at the next tick, and two resyncs of one gap are at least 30000 ms apart.

- id: SUBSTRATE-SEQ-008
  role: sender
  level: MUST
  basis: assay
  title: A resync retransmits at most the one in-flight frame, unchanged
  statement: >-
    On resync{fromSeq} with 1 <= fromSeq <= lastAssigned+1 the sender retransmits at most its one in-flight frame, unchanged (same id, seq, receipt). If
    every row below the head is already freed and head.seq > fromSeq it first sends resync{base: head.seq} (lastAssigned+1 when the outbox is empty); the
    receiver then moves nextExpected up to base, never down. Out-of-range requests and more than one request per 10 s per object are ignored.
  kind: safety
  source: decision
  check: >-
    Resync storms of 1000 frames: at most 1 retransmission per 10 s; bytes identical; base never lowers a frontier.
  decision: true

- id: SUBSTRATE-SEQ-009
  role: peer
  level: MUST
  basis: assay
  title: prev lets the receiver skip a purged seq
  statement: >-
    prev = seq of the nearest earlier row of this object and direction that was freed by an ack or an answer (0 if none); absent means seq-1. A sender sets
    prev explicitly exactly when it differs from seq-1. The receiver treats a frame as in sequence iff prev < nextExpected <= seq. An ack or an answer makes
    its op a predecessor; a bounce, denial, expiry or object death never does.
  kind: function
  source: decision
  check: >-
    Deny op 2 of 3: op 3 carries prev=1 and is delivered at once; model mutants noprev and bounceprev must stall.
  decision: true
  notes: >-
    A durable err that is acked without commit (BOUNCE-004) is a predecessor too: for its sender it is freed by an ack.

- id: SUBSTRATE-SEQ-010
  role: receiver
  level: MUST
  basis: derived
  title: After a restart the first fresh op sets nextExpected
  statement: >-
    Sequencer state is volatile. After a restart the (object, direction) is unsynced: ledger duplicates are re-acked and leave it unsynced; the first fresh
    op is in sequence by definition and sets nextExpected = seq+1.
  kind: safety
  source: Deferred (clean seams, NOT built)
  check: >-
    Crash the receiver at every step of a 3-op run; never a stall, never a loss; mutant "frontier restarts at 1" must stall.
  notes: >-
    The first fresh op is the oldest unfreed one only because of OUTBOX-002. A sender that breaks that law and has a later op overtake an earlier one finds
    the earlier below the frontier: acked and never delivered. It harms itself alone, and the machine allows an ack below the frontier there.

- id: SUBSTRATE-SEQ-011
  role: peer
  level: MUST
  basis: assay
  title: A new outbox epoch resets nextExpected but not the dedupe ledger
  statement: >-
    hello carries an 8-byte random outbox epoch minted when the outbox store is created and persisted with it. If the remote epoch differs from the one
    the sequencer was built under, every (object, direction) of that peer becomes unsynced; ledger rows stay.
  kind: safety
  source: decision
  check: >-
    Volatile sender restarts and reuses seq 1 with new ids: ops are delivered, not silently re-acked; mutant noepoch loses ops.
  decision: true
  notes: >-
    An epoch of eight zero bytes stands for none: no side is configured with it. A hello names no peer that is proven, so a listener whose peers share a
    store sends the one epoch of that store, and a listener whose peers each have a store sends one that is fresh for the process: who only claims an id
    must not have that peer's store opened for it (AUTH-008). A fresh epoch costs the other side its frontiers, which it adopts anew, and nothing else. An
    edge (RELAY-001) has a fresh one too.

- id: SUBSTRATE-SEQ-012
  role: sender
  level: MUST
  basis: assay
  title: seq never wraps
  statement: >-
    The enqueue that would need seq 9007199254740992 fails locally with seq_exhausted; no wrap, reuse or reset happens in that epoch. A received seq of
    0 or above the maximum is bad_frame.
  kind: limit
  source: decision
  check: 'Start the counter at max-2: two ops pass, the third fails; wire log holds no wrapped seq.'
  decision: true

- id: SUBSTRATE-SEQ-013
  role: receiver
  level: MUST
  basis: assay
  title: Buffered frames are uncommitted, unacked and volatile
  statement: >-
    A frame in the gap buffer has no ledger row and no ack; a duplicate of it is dropped; the buffer is discarded when the connection ends or the process
    stops, and the sender resends.
  kind: safety
  source: decision
  check: 'Buffer a frame, drop the connection: no ack was seen, the op is later delivered once.'
  decision: true

- id: SUBSTRATE-SEQ-014
  role: peer
  level: MUST
  basis: derived
  title: Objects do not block each other
  statement: >-
    A gap, an unacked head, a slow handler or a failed store on one object never delays frames of another object.
  kind: liveness
  source: Per-object sequencing + strict FIFO
  check: Stall object A for 10 virtual minutes; object B completes 100 ops meanwhile.

- id: SUBSTRATE-OUTBOX-001
  role: sender
  level: MUST
  basis: stated
  title: Ops and answers are stored durably before they are sent
  statement: >-
    Every open, send, req, close and every answer (accept, reject, res, end, err answer) is durably queued, with its seq and id, before any of its bytes
    reach the link.
  kind: invariant
  source: Durable outbox + dedupe (exactly-once)
  check: >-
    Instrumented store and link: write-completed precedes first transmit for each row; crash between the two loses nothing.

- id: SUBSTRATE-OUTBOX-002
  role: sender
  level: MUST
  basis: stated
  title: At most one un-acked op in flight per object per direction
  statement: >-
    A row is transmitted only when it is the head of its object's outbox and no earlier row is unfreed. At every instant at most one transmitted row per
    (object, direction) is unfreed; it may be transmitted several times.
  kind: invariant
  source: The two acknowledgment levels
  check: >-
    Model invariant; wire-log checker: between first transmit of seq n+1 and the free of seq n there is no overlap.

- id: SUBSTRATE-OUTBOX-003
  role: sender
  level: MUST
  basis: stated
  title: An op's id is fixed at enqueue and reused on every retry
  statement: >-
    id is a producer-stable idempotency key: fixed at enqueue, stored with the row, reused on every resend, reconnect and restart, never per attempt.
  kind: invariant
  source: Durable outbox + dedupe (exactly-once)
  check: All transmissions of one row share one id; model mutant newid delivers twice.

- id: SUBSTRATE-OUTBOX-004
  role: sender
  level: MUST
  basis: derived
  title: A resend by the same process is byte-identical
  statement: >-
    Until the process restarts, every transmission of a row is byte-identical: same id, seq, prev, receipt, body.
  kind: invariant
  source: The two acknowledgment levels
  check: Hash each transmission per row across 5 forced reconnects; one distinct hash.
  notes: >-
    A cap of no bytes is kept apart from none, as a body is, so that a resend after a restart is the same too but for its receipt.

- id: SUBSTRATE-OUTBOX-005
  role: sender
  level: MUST
  basis: assay
  title: An unacked op is resent after 10, 20 and 40 s, then the connection closes
  statement: >-
    If the head is not freed it is retransmitted 10 s, then 20 s, then 40 s after the previous transmission; if still unfreed 60 s later the sender closes
    the connection with 4008 (ack_timeout) and reconnects. Any free or reconnect resets the schedule. Production timers add 0..10% jitter; virtual time
    adds none.
  kind: liveness
  source: decision
  check: >-
    Virtual clock: transmissions at 0, 10, 30, 70 s and close at 130 s; model mutant noescalate never terminates after a lost bounce.
  decision: true

- id: SUBSTRATE-OUTBOX-006
  role: sender
  level: MUST
  basis: assay
  title: Only an ack, an answer, a terminal failure or expiry removes an outbox row
  statement: >-
    A row is removed only by (1) a receipt-fenced ack, (2) an end-to-end answer to its id, (3) a terminal err for its id or the death of its object, (4)
    the 7-day horizon. Never by connection loss, timer, restart, queue pressure or peer release.
  kind: safety
  source: decision
  check: Trace checker classifies every removal; any other cause fails.
  decision: true

- id: SUBSTRATE-OUTBOX-007
  role: sender
  level: MUST
  basis: assay
  title: Restart restores rows in order with new receipts
  statement: >-
    On start the sender loads unfreed rows in seq order, keeps id, seq and body, mints new receipts and retransmits only the head. lastAssigned and the
    predecessor for prev are restored from durable counters, not from the remaining rows.
  kind: function
  source: decision
  check: >-
    Crash after rows 1..3 with 2 freed: next assigned seq is 4, head is 3, receipt differs, id same.
  decision: true

- id: SUBSTRATE-OUTBOX-008
  role: sender
  level: MUST
  basis: assay
  title: No resend once 7 days minus one hour have passed since the first transmission
  statement: >-
    A row first transmitted at T is never transmitted again when now - T >= 601200000 ms (7 d - 1 h). It is then purged as terminal, local code expired
    (outcome unknown), with one futile event. T is stored durably before the first transmission. Never-transmitted rows do not expire.
  kind: safety
  source: decision
  check: >-
    Partition of 8 days with the ack lost before it: no redelivery reaches the receiver; event expired; untransmitted rows are delivered.
  decision: true

- id: SUBSTRATE-OUTBOX-009
  role: sender
  level: MUST
  basis: assay
  title: A failed enqueue consumes nothing
  statement: >-
    If the store refuses the write the call fails, and no seq, row, gauge or wire byte results; the next successful enqueue gets that seq.
  kind: safety
  source: decision
  check: Fail the k-th write; seqs on the wire stay gapless without prev.
  decision: true

- id: SUBSTRATE-ACK-001
  role: receiver
  level: MUST
  basis: stated
  title: The ack follows the durable commit without waiting for the handler
  statement: >-
    The hop ack for a fresh op is sent after its ledger row is durable and without waiting for the application handler or any answer.
  kind: function
  source: The two acknowledgment levels
  check: >-
    Handler blocked for 1 virtual hour: ack still arrives; store commit delayed: ack delayed by as much.

- id: SUBSTRATE-ACK-002
  role: receiver
  level: MUST
  basis: derived
  title: No ack before the commit is durable
  statement: >-
    No ack for an id is on the wire unless that (peer, id) is in the durable ledger or its seq is below the frontier (sole exception: the unroutable durable
    err of the BOUNCE group). A failed or pending commit sends nothing.
  kind: invariant
  source: The two acknowledgment levels
  check: >-
    Model invariant "ack implies committed"; crash-injection between ack and commit must be impossible; mutant ackfirst caught.

- id: SUBSTRATE-ACK-003
  role: receiver
  level: MUST
  basis: stated
  title: The ack echoes the frame's receipt, also for a duplicate
  statement: >-
    ack carries the obj, objKind and id of the acked frame and the receipt bytes of the frame being acked. A duplicate is acked by the same path and shape
    as a fresh op: the echoed receipt is the one in the redelivered frame, whatever the first delivery carried.
  kind: function
  source: Exactly-once across a forced disconnect (the money flow)
  check: >-
    Random receipts of 1..64 bytes echoed exactly; redeliver with a new receipt after a sender restart: ack carries the new one.

- id: SUBSTRATE-ACK-004
  role: sender
  level: MUST
  basis: derived
  title: Only an ack with matching obj, id and receipt frees a row; others have no effect
  statement: >-
    An ack frees the in-flight row only if obj, id and receipt all equal those of that row. Any other ack (wrong receipt, queued but never transmitted,
    unknown or already freed id) is stale: StaleReceipt is recorded, no state changes, nothing is sent, the connection stays up; ops.acked counts a row
    once.
  kind: safety
  source: The two acknowledgment levels
  check: >-
    Mutate each of the three fields; replay every ack 3 times; ack untransmitted rows: digests equal the single-ack run.
  notes: >-
    A row that waits after a retryable code is still in flight for acks: a copy of it may have been taken.

- id: SUBSTRATE-ACK-005
  role: sender
  level: MUST
  basis: assay
  title: A receipt is 16 random bytes, stable until a restart
  statement: >-
    A receipt is the token with which one run of a process claims one outbox row: 16 CSPRNG bytes minted when the row becomes head, stable across resends
    and reconnects, re-minted when the row is claimed after a restart. It is opaque to the peer.
  kind: function
  source: decision
  check: >-
    Restart the sender while an old ack is held back; releasing it changes nothing; the resend's ack frees the row.
  decision: true

- id: SUBSTRATE-ACK-006
  role: peer
  level: MUST
  basis: stated
  title: A lost ack leads to resend, dedupe and re-ack
  statement: >-
    If the ack is lost with the connection, the sender resends the same frame on reconnect, the receiver dedupes it and re-acks, and the row is freed.
  kind: liveness
  source: The two acknowledgment levels
  check: Money-flow scenario; app count 1, acks 2 sent and 1 received, row freed.

- id: SUBSTRATE-ACK-007
  role: peer
  level: MUST
  basis: derived
  title: Acks are unsequenced, not stored, never acked and tied to one connection
  statement: >-
    An ack has no seq, is not stored, is not acked or bounced, and is sent only on the connection on which the acked frame arrived. An ack from a superseded
    connection is ignored.
  kind: invariant
  source: The two acknowledgment levels
  check: >-
    Swap connections between delivery and ack; nothing leaks to the new one; ack of ack never appears.

- id: SUBSTRATE-ANSWER-001
  role: peer
  level: MUST
  basis: derived
  title: Answers are matched by id on any connection; the first one decides
  statement: >-
    accept, reject, res, end and err answers carry the id of the op they answer and settle the caller's promise on whichever connection they arrive, after
    any number of reconnects. The first committed answer for an id decides; later ones are acked and ignored.
  kind: liveness
  source: The two acknowledgment levels
  check: >-
    Answer after 0..5 reconnects; duplicate, conflicting (res then err) and replayed answers: one settlement; mutant ansnodedupe settles twice.

- id: SUBSTRATE-ANSWER-002
  role: sender
  level: MUST
  basis: stated
  title: Answers go through the answering side's outbox like any op
  statement: >-
    Every answer is queued in the answerer's outbox for the same object with its own seq and receipt, obeys one-in-flight and FIFO in that direction, and
    is freed by a hop ack.
  kind: invariant
  source: Durable outbox + dedupe (exactly-once)
  check: 'Crash the answerer after handler return and before transmit: the answer still arrives.'

- id: SUBSTRATE-ANSWER-003
  role: receiver
  level: MUST
  basis: assay
  title: Answer and op share an id without colliding in the ledger
  statement: >-
    The ledger key is (peer, class, id) with class op or answer; class answer for accept, reject, res, end and err with seq, class op for open, close, send,
    req. Within a class the key is exactly (peer, id).
  kind: function
  source: decision
  check: 'Both sides use the same id string for own ops and answers: nothing is swallowed.'
  decision: true

- id: SUBSTRATE-ANSWER-004
  role: sender
  level: MUST
  basis: assay
  title: An answer frees the outbox row of its op as committed
  statement: >-
    If an answer for an id arrives while that op's row is unfreed, the row is freed as committed (it counts as a predecessor for prev); a later ack for
    it is stale.
  kind: safety
  source: decision
  check: 'Lose the ack, deliver the answer: row freed, no resend after it, next op in sequence.'
  decision: true

- id: SUBSTRATE-ANSWER-005
  role: receiver
  level: MUST
  basis: assay
  title: Answers that no caller is waiting for
  statement: >-
    An answer for an opening or live object whose id matches no call waiting in this process is committed, acked and reported once as event
    bridge/orphan-answer. It creates no object, causes no err and changes no object, with two exceptions: an object-scope err from a participant kills the
    object, and an accept, reject or err whose id is that of the local open of an opening object changes that object's state. For an unknown or dead object,
    an accept, reject, res or end that no call waits for may be bounced instead (no_such_object, closed), and an err is acked (BOUNCE-004). While a local
    open is unanswered, an object-scope err kills the object only if it carries the id of that open.
  kind: function
  source: decision
  check: >-
    Restart the caller before the answer; forge an accept for a never-sent id: no live object appears.
  decision: true
  notes: >-
    An answer counts for an op only if its row was transmitted at least once; before that it is an orphan. The record is the correlation after a restart:
    without it the object would stay opening for ever. The event is emitted all the same, since nobody waits. An err about another id may be about the
    incarnation before. For dead objects reference and machine bounce; to commit would be as good, which ANSWER-006 leaves open.

- id: SUBSTRATE-ANSWER-006
  role: peer
  level: MUST
  basis: assay
  title: Closing an object fails its pending calls
  statement: >-
    When an object closes, each pending open/req on it is rejected once with the terminal code, and answers that arrive later are handled as orphans or
    bounced closed.
  kind: function
  source: decision
  check: Close with 3 pending reqs from each side; 3 rejections, no hang, no second resolution.
  decision: true

- id: SUBSTRATE-ANSWER-007
  role: receiver
  level: MUST
  basis: assay
  title: An answer that a caller is waiting for is committed in any object state
  statement: >-
    An answer whose id matches a call that is waiting on that object is committed and acked and settles the call, even if the object's record is rejected,
    closed or gone.
  kind: function
  source: decision
  check: >-
    Glare: the winning open is rejected, then the reject open_conflict for the own open arrives: it settles the open, and is not bounced.
  decision: true
  notes: >-
    A bounce would rid the answerer of it, and the caller would wait for ever.

- id: SUBSTRATE-ANSWER-008
  role: sender
  level: MUST
  basis: assay
  title: Answering a delivery is refused once its object has ended, even if reopened
  statement: >-
    Once an incarnation of an object has ended, the local API refuses every answer to an op delivered in that incarnation (including an err for a send),
    even if the name has been opened again. The error code is closed, or not_pending for a req once the name is open again. Nothing is queued; the delivery
    can still be marked as handled.
  kind: function
  source: decision
  check: >-
    Deliver a req and a send, close, open again, answer both: refused, outbox unchanged, the new object lives.
  decision: true

- id: SUBSTRATE-DEDUPE-001
  role: receiver
  level: MUST
  basis: stated
  title: 'Exactly-once by (peer, id): a duplicate is acked and skips the app'
  statement: >-
    Each op is handed to the application at most once per (peer, id). admit = duplicate leads to exactly one ack per received frame and no handler call,
    inbox row or frontier move, also after the original was consumed. Together with the outbox each non-futile op is handed over exactly once.
  kind: invariant
  source: Durable outbox + dedupe (exactly-once)
  check: >-
    Model invariant; simulation 1e4 seeds with drops, dups, crashes; duplicate k times: k acks, 1 delivery.

- id: SUBSTRATE-DEDUPE-002
  role: receiver
  level: MUST
  basis: stated
  title: Ledger rows last at least 7 days, across consumption and restart
  statement: >-
    A ledger row outlives consumption of the op, freeing of the inbox row, close of the object, restart of the process and change of connection, for at
    least 7 days after commit.
  kind: safety
  source: Durable outbox + dedupe (exactly-once)
  check: >-
    Redeliver after each of: consume, close, restart, reconnect, 6 d 23 h 59 m: always a duplicate.

- id: SUBSTRATE-DEDUPE-003
  role: receiver
  level: MUST
  basis: assay
  title: Ledger rows expire only after 7 days and are never refreshed
  statement: >-
    age = max(0, now - committedAt) in ms of the store's wall clock. age <= 604800000 is a duplicate; age > 604800000 is unknown. A duplicate never refreshes
    committedAt. Rows are removed only when age > 604800000, never by count, memory pressure or release. A clock step backwards never expires a row.
  kind: function
  source: decision
  check: >-
    Ages 604799999, 604800000 (dup) and 604800001 (fresh); resend each day for 8 days; clock -1 day.
  decision: true
  notes: >-
    A store keeps the entry that is there, also one that is too old. So the receiver has the store expire entries until the old one is gone, and commits the
    fresh one after that. The document says at least 7 days, so a target that remembers for longer is lax.

- id: SUBSTRATE-DEDUPE-004
  role: receiver
  level: MUST
  basis: stated
  title: A duplicate is re-acked even if it is tombstoned or its object is gone
  statement: >-
    The ledger is consulted before tombstones and before object lookup: a known (peer, id) is re-acked even if the object is closed, unknown or the id is
    tombstoned, and never bounced.
  kind: safety
  source: Durable outbox + dedupe (exactly-once)
  check: >-
    Commit, lose the ack, close the object, redeliver: ack, no err; mutant tombfirst reports futile for a delivered op.

- id: SUBSTRATE-DEDUPE-005
  role: receiver
  level: MUST
  basis: stated
  title: Dedupe is scoped to the peer, not to the connection or the object
  statement: >-
    dedupeScope "peer": connId, object and objKind are not part of the key; the same id from another authenticated peer is independent.
  kind: invariant
  source: Durable outbox + dedupe (exactly-once)
  check: >-
    Same id: new connection (dup), other object (dup), other peer (fresh); mutant connledger delivers twice.

- id: SUBSTRATE-DEDUPE-006
  role: receiver
  level: SHOULD
  basis: assay
  title: Same id with another body is still a duplicate
  statement: >-
    Only the key decides. If obj, kind or body digest differ from the stored ones, event bridge/id-conflict is emitted at warn, and the frame is re-acked
    and dropped.
  kind: function
  source: decision
  check: 'Redeliver with a changed body: first body delivered once, event 1.'
  decision: true

- id: SUBSTRATE-DEDUPE-007
  role: receiver
  level: MUST
  basis: assay
  title: Commit is one atomic store transaction
  statement: >-
    The ledger row, the inbox row (op payload, undelivered) and any object state change (open, close) of one op are written in one transaction: all or none
    survive a crash.
  kind: invariant
  source: decision
  check: >-
    Fail or crash at every store step; on reload never a ledger row without its inbox row; mutant volinbox loses an acked op.
  decision: true

- id: SUBSTRATE-DEDUPE-008
  role: receiver
  level: MUST
  basis: assay
  title: Undelivered inbox rows are delivered first after a restart
  statement: >-
    On start, committed but undelivered rows are handed to the application in commit order before any new op of that object. Handover is marked after the
    handler returns; a crash inside that window repeats the call with redelivered=true, once per crash.
  kind: liveness
  source: decision
  check: >-
    Crash points commit / ack / handler / mark: handovers = 1 + crashes inside the handler window.
  decision: true
  notes: >-
    The mark need not be durable by itself: it rides with the next durable batch. A crash before that counts as one inside the handler window.

- id: SUBSTRATE-FINALITY-001
  role: receiver
  level: MUST
  basis: stated
  title: The receiver derives the error class from the code
  statement: >-
    Whoever receives err or reject classifies it as terminal or retryable from its code alone through one local table; nothing else on the wire influences
    the class.
  kind: function
  source: Futility / bounce laws
  check: Table test over all codes; unknown keys and msg text never change it.

- id: SUBSTRATE-FINALITY-002
  role: peer
  level: MUST
  basis: assay
  title: Class and scope of each error code
  statement: >-
    Terminal, op scope: bad_address, routing_not_supported, bad_verb, bad_frame, unsupported, unauthorized, not_participant, kind_mismatch, already_exists,
    open_conflict, not_accepted, out_of_seq, payload_too_large, app_error. Terminal, object scope: no_such_object, closed, object_failed. Retryable, op
    scope: queue_full, rate_limited, busy, store_unavailable. Any code not listed is terminal, op scope.
  kind: function
  source: decision
  check: >-
    The table is data in one place; golden test; a random unknown code purges and emits futile.
  decision: true

- id: SUBSTRATE-FINALITY-003
  role: receiver
  level: MUST
  basis: stated
  title: Only an authenticated participant can end an object
  statement: >-
    close, or an err with an object-scope code, changes an object only if the authenticated peer id of the connection is in that object's participants.
    Otherwise the object stays alive and usable.
  kind: safety
  source: Futility / bounce laws
  check: >-
    Third peer sends close and err for a name it can spell; object continues to carry ops both ways.

- id: SUBSTRATE-FINALITY-004
  role: receiver
  level: MUST
  basis: stated
  title: A close or err from a non-participant changes no state
  statement: >-
    A non-participant close or err is refused before dedupe, sequencer and commit: no ledger row, no frontier move, no ack, no buffer entry, no change of
    any timer.
  kind: safety
  source: Futility / bounce laws
  check: >-
    State digest before and after is equal, also with seq far ahead of and below the frontier; legitimate next op is in sequence.

- id: SUBSTRATE-FINALITY-005
  role: receiver
  level: MUST
  basis: assay
  title: A non-participant's close gets not_participant; its err is dropped
  statement: >-
    If a close names an object in the sender's scope and the sender is not a participant, it gets one terminal err not_participant under the bounce rules. A
    name known only in another peer's scope is an unknown object. An err from a non-participant is dropped silently, without an ack even if it carries a
    receipt.
  kind: function
  source: decision
  check: 'Count replies: 1 and 0; second copy on the same connection: 0.'
  decision: true
  notes: >-
    Dropped silently is an err about an object that is in the sender's scope and whose participants lack it. One about a name that is known in another
    scope alone is about an unknown object, and is acked (BOUNCE-004).

- id: SUBSTRATE-FINALITY-006
  role: sender
  level: MUST
  basis: stated
  title: A terminal answer or bounce purges the op and emits bridge/futile
  statement: >-
    On a terminal err, as bounce or as answer, for an op of this side its outbox row (if still there) is removed, its promise is rejected with the code
    and one bridge/futile event {obj, objKind, id, code} is emitted; the next row becomes head at once.
  kind: function
  source: Futility / bounce laws
  check: >-
    Bounce the middle of three ops: two delivered, one futile, outbox empty; mutant nopurge never drains.
  notes: >-
    An err that answers an op whose caller went with a restart emits the event if the row of the op is still there, which proves that nobody has been
    told; without the row it is an orphan.

- id: SUBSTRATE-FINALITY-007
  role: sender
  level: MUST
  basis: assay
  title: A retryable bounce keeps the op at the head of the outbox
  statement: >-
    On a retryable bounce the row stays head with the same id, seq and receipt and is retransmitted after 1, 2, 4, 8, 16, 30, 30, ... s; no futile event,
    no tombstone, FIFO holds. A reconnect resends at once and keeps the count. As an answer to a req the same code only rejects the promise as retryable.
  kind: liveness
  source: decision
  check: 'queue_full twice then success: delivered once in order; mutant retryterm loses the op.'
  decision: true
  notes: >-
    The one exception is LIMIT-008: an open, send or req that keeps too many answers waiting behind it gives way to them.

- id: SUBSTRATE-FINALITY-008
  role: peer
  level: MUST
  basis: assay
  title: A bounce acts only through the row it names; at most one bridge/futile per op
  statement: >-
    A bounce affects only the outbox row with its id, and only if that row is the head and was transmitted; otherwise it has no effect. An object-scope code
    in a bounce kills only that row's incarnation. When the peer ends an object (by close, object-scope err or bounce), the queued ops of that incarnation,
    including a close, are purged as futile with the code that ended the object, up to but not including the next queued open of the name. A purged op that
    was ever transmitted is flagged outcome-unknown. A queued reject of an open whose name was in use is never purged because the object ended. Each op
    emits at most one bridge/futile; a received reject or res never emits one.
  kind: safety
  source: decision
  check: >-
    Queue send, send, open, send on an unknown name: two futile, then open and send succeed; replay the bounce later: no effect; combine two causes in every
    order.
  decision: true
  notes: >-
    The statement once purged every row. Then an open can wait for ever: one side holds the object live, the other has lost its record and opens the name;
    the reject already_exists is queued behind a send, the bounce no_such_object of that send kills the incarnation, and the reject goes with it.
    Exploring the pair of peers found that. Of other answers of a dead incarnation nobody waits for any: they are purged like its ops, with an event each.
    A close of this side purges nothing (VERB-001). A bounce names an id and no class: if one id is both an op and an answer of one outbox (ANSWER-003),
    the row in flight is meant. Whether one id may stand for both is open: a bounce that comes late may then purge the other.

- id: SUBSTRATE-FINALITY-009
  role: peer
  level: MUST
  basis: assay
  title: Simultaneous closes leave both sides closed
  statement: >-
    A close from a participant for an object already closed is committed and acked, never bounced, while the closed record exists (at least 7 days). Both
    sides end closed with one close event each.
  kind: function
  source: decision
  check: Cross closes under all delivery orders; no err frames; both closed.
  decision: true
  notes: >-
    A close of an object that is closed or rejected, or whose open by this side is unanswered, is committed and acked, purges nothing and is not handed
    over.

- id: SUBSTRATE-TOMBSTONE-001
  role: receiver
  level: MUST
  basis: derived
  title: Tombstones are per op id, never per name
  statement: >-
    A bounce records a tombstone under (peer, class, id), the key of the ledger (ANSWER-003). Nothing is recorded against the object name.
  kind: safety
  source: Futility / bounce laws
  check: Bounce 100 ops on one name; a fresh op id on it is evaluated afresh.
  notes: >-
    Without the class an op of the peer and its answer to the same id string would swallow each other.

- id: SUBSTRATE-TOMBSTONE-002
  role: peer
  level: MUST
  basis: stated
  title: Bounces for a name do not block a later open of it
  statement: >-
    After any number of bounces for a name, an open of that name by an allowed peer proceeds to accept or reject.
  kind: liveness
  source: What this proves
  check: 'send (bounced), open, accept, send: delivered; mutant nametomb never goes live.'

- id: SUBSTRATE-TOMBSTONE-003
  role: receiver
  level: MUST
  basis: assay
  title: A tombstoned op is never delivered and gets its err once per connection
  statement: >-
    A redelivery of a tombstoned op id on the connection that carried its err is dropped without reply. On each later connection the identical err is sent
    once more, and further copies are dropped again. A tombstoned op is never committed or delivered, even if the object has been opened since.
  kind: safety
  source: decision
  check: >-
    Lose the err with the connection: the sender converges; bounce, open locally, redeliver the old copy: no delivery. Mutants tombforever, notomb, tombdeliver
    caught.
  decision: true

- id: SUBSTRATE-TOMBSTONE-004
  role: receiver
  level: MUST
  basis: assay
  title: Tombstones are kept in memory for 7 days, at most 4096 per peer
  statement: >-
    Tombstones are volatile (a restart forgets them, and the op is judged afresh on a new connection). Lifetime 604800000 ms, capacity 4096 per peer, oldest
    evicted first. Retryable codes, swallowed errs, acks and resyncs never create one.
  kind: limit
  source: decision
  check: 'Restart, 4097 bounces, 7 d + 1 ms: one new bounce each; memory bounded.'
  decision: true

- id: SUBSTRATE-BOUNCE-001
  role: receiver
  level: MUST
  basis: stated
  title: Unknown object or bad address yields exactly one terminal err
  statement: >-
    An op (other than open) for an object the receiver does not have, or any op with a bad address, yields exactly one terminal err keyed to the op id,
    and a per-op-id tombstone.
  kind: function
  source: Futility / bounce laws
  check: 'Inject each with 5 duplicates on one connection: one err; another op id: one more.'

- id: SUBSTRATE-BOUNCE-002
  role: peer
  level: MUST
  basis: stated
  title: An err is never answered with an err
  statement: >-
    No received err, whatever is wrong with it (unknown object, bad address, unknown id, denied, non-participant, tombstoned), causes any err to be sent.
  kind: safety
  source: Futility / bounce laws
  check: >-
    Fuzz err frames at both sides; outbound err count is 0; two nodes with no objects exchange at most 1 err per op.

- id: SUBSTRATE-BOUNCE-003
  role: receiver
  level: MUST
  basis: assay
  title: A bounce is not an op, and control frames are never bounced
  statement: >-
    A bounce has no seq and no receipt, is not stored, acked or retried by timer, moves no frontier in either direction and adds no ledger row. Unroutable
    or content-malformed ack, resync, establish_ok and establish_fail are dropped without err or tombstone.
  kind: invariant
  source: decision
  check: >-
    Digest of sequencer, ledger and outbox unchanged by any bounce; unroutable control frames of each kind: silence.
  decision: true
  notes: >-
    A bounce names an id and no class, and one side may use an id for an op and for an answer (ANSWER-003). What tells them apart is that frames of one
    connection are answered in their order: when a row is purged while it is in flight, the sender notes its id until the connection ends, and the next reply of
    that id that frees nothing, a bounce or a stale ack, is for that row and has no other effect. Without this the bounce of an answer that a close has purged
    ends an open of the same id that the other side accepts, which TOMBSTONE-002 forbids. If no reply comes (the frame waits in a gap, say), the row that
    follows is resent, and the next connection carries its bounce (TOMBSTONE-003). A class in the frame would change the wire, and ids that are never equal
    would take from ANSWER-003 what it allows.

- id: SUBSTRATE-BOUNCE-004
  role: receiver
  level: MUST
  basis: assay
  title: An unroutable durable err is acked, not answered
  statement: >-
    An err answer (with receipt) from the remote peer for an unknown or dead object is hop-acked and dropped, so the answerer's row is freed. This is the
    only op acked without commit; it moves an adopted frontier if it is in sequence.
  kind: liveness
  source: decision
  check: >-
    Caller closes the object while the callee answers err: callee outbox drains; without the rule it never does.
  decision: true
  notes: >-
    For its sender the err is freed by an ack, and so a predecessor (SEQ-009): with the frontier left behind, the next frame would wait for the gap timer.
    An err whose objKind is not that of the object is treated the same. One for a live object beyond the window is dropped.

- id: SUBSTRATE-BOUNCE-005
  role: receiver
  level: MUST
  basis: assay
  title: closed and no_such_object are distinguished
  statement: >-
    The bounce code is closed while a closed record of that name exists for the peer, otherwise no_such_object.
  kind: function
  source: decision
  check: Before and after the 7-day retention of the closed record.
  decision: true
  notes: >-
    A rejected record gives no_such_object, except to a close, which is committed and acked (FINALITY-009).

- id: SUBSTRATE-HANDSHAKE-001
  role: peer
  level: MUST
  basis: derived
  title: The handshake is hello, selection, auth, ready; no op before ready
  statement: >-
    The link passes hello, selection, auth and ready in that order; no op is transmitted or accepted before both sides are ready.
  kind: invariant
  source: Handshake (the full cross-layer tuple)
  check: 'Wire log: first op follows ready on both sides; op injected earlier closes 4004.'

- id: SUBSTRATE-HANDSHAKE-002
  role: peer
  level: MUST
  basis: stated
  title: The auth transcript covers every negotiated value
  statement: >-
    The auth transcript covers version, features, the chosen name of every slot (auth, e2eSeal, e2eSign, codec), dedupeScope and connId. Two sides that
    reach ready under a real auth method hold identical values for all of them.
  kind: safety
  source: Handshake (the full cross-layer tuple)
  check: >-
    For each of the 8 elements, a relay-in-the-middle alters it in one direction: ready is never reached; mutant that omits an element is caught.

- id: SUBSTRATE-HANDSHAKE-003
  role: peer
  level: MUST
  basis: derived
  title: connId agrees on both ends and is new per connection
  statement: >-
    Both ends expose the same negotiated tuple, connId and transcriptHash in their auth context; every reconnect has a different connId.
  kind: invariant
  source: Handshake (the full cross-layer tuple)
  check: '1000 reconnects: pairs equal, all distinct.'

- id: SUBSTRATE-HANDSHAKE-004
  role: peer
  level: MUST
  basis: assay
  title: connId derivation
  statement: >-
    connId = first 16 bytes of SHA-256(detCBOR(["substrate/1 connid", nonceDialer, nonceListener])), each nonce 16 CSPRNG bytes fresh per attempt. Equal
    nonces from both sides end the handshake with 4002.
  kind: function
  source: decision
  check: Golden vector; replaying one side's hello still yields a new connId.
  decision: true

- id: SUBSTRATE-HANDSHAKE-005
  role: peer
  level: MUST
  basis: assay
  title: hello layout
  statement: >-
    hello is a detCBOR map {t:"hello", v:[uint], features:[text sorted], slots:{auth, codec, e2eSeal, e2eSign: [text]}, peer:text (address charset without
    "/", 1..64), nonce: 16 bytes, epoch: 8 bytes}. The listener's reply {t:"hello_ok"} has the same fields with single chosen values. Handshake messages
    are always detCBOR, whatever the codec slot says.
  kind: function
  source: decision
  check: Golden vectors; field faults close 4002.
  decision: true
  notes: >-
    Strict CBOR that is not the message of the stage is such a fault: an unknown t, a field that is missing, unknown, of another type or size. A message is
    what its layout encodes to, so that unknown keys are refused here. Bytes that are no strict CBOR, and whole frames, end with 4004 (WIRE-006).

- id: SUBSTRATE-HANDSHAKE-006
  role: peer
  level: MUST
  basis: assay
  title: How version, slots and features are negotiated
  statement: >-
    version: highest common. Each slot: first name in the dialer's list that the listener offers. features: set intersection, bytewise sorted, unknown tokens
    dropped. An empty version or slot intersection, or a choice that was not offered, closes 4002. Exactly one "dedupeScope:" token ("dedupeScope:peer"
    in v1) must be common. Defaults: v [1], codec ["cbor"], e2eSeal ["none"], e2eSign ["none"].
  kind: function
  source: decision
  check: >-
    Pairwise table of offers; the dialer re-computes the selection and aborts on any difference.
  decision: true
  notes: >-
    The dialer does not know what the listener offers. It chooses from its own offer and the reply: any difference is 4002.

- id: SUBSTRATE-HANDSHAKE-007
  role: peer
  level: MUST
  basis: stated
  title: dedupeScope is negotiated as a feature token
  statement: dedupeScope is carried as one negotiated feature token and is part of the bound tuple.
  kind: function
  source: Handshake (the full cross-layer tuple)
  check: >-
    Token present in negotiated features on both ends; stripping it in transit fails the proof.

- id: SUBSTRATE-HANDSHAKE-008
  role: peer
  level: MUST
  basis: assay
  title: Time, message and connection limits before ready
  statement: >-
    A connection not ready 5000 ms after the transport opened is closed with 4001. Before ready at most 8 messages and 65536 bytes are read, and more ends
    with 4001 too; a listener keeps at most 64 not-ready connections and refuses more.
  kind: limit
  source: decision
  check: Silent, slow-drip and flooding dialers; timer edge 5000 not closed, 5001 closed.
  decision: true
  notes: >-
    A handshake that goes well has at most four messages each way, and any message out of place ends it at once, so that the budget of messages is never the
    one that is met. The link counts, not the machines of the handshake. At exactly 5000 ms the connection may still become ready.

- id: SUBSTRATE-AUTH-001
  role: peer
  level: MUST
  basis: stated
  title: auth is required; "none" is explicit and logged at warn
  statement: >-
    Dialer and listener constructors take auth: a provider factory or the literal "none"; there is no default and no third option. Omitting it fails at
    construction, before any socket exists. Each time "none" resolves one warn log entry is emitted.
  kind: function
  source: The auth choice is one value, and it is required
  check: >-
    Construct without auth, with nil, with "": error each; logger sink sees exactly one warn per resolution of none and none for a real provider.
  notes: >-
    In the reference the place of the warn entry is a function that "none" requires, called once for each handshake that is made.

- id: SUBSTRATE-AUTH-002
  role: peer
  level: MUST
  basis: stated
  title: The advertised auth names and the provider that runs come from one setting
  statement: >-
    The auth name list in hello and the provider that runs are both derived from the single auth value; no configuration makes them disagree.
  kind: invariant
  source: The auth choice is one value, and it is required
  check: For each auth value compare hello with the running provider; no second knob exists.

- id: SUBSTRATE-AUTH-003
  role: peer
  level: MUST
  basis: assay
  title: Auth none against a real method closes with 4002, without downgrade
  statement: >-
    "none" advertises only "none"; a real method never advertises "none". The intersection is empty and the link closes 4002 with no retry downgrade.
  kind: safety
  source: decision
  check: Both mixed pairs; also a middle man that injects "none" into the list.
  decision: true

- id: SUBSTRATE-AUTH-004
  role: peer
  level: MUST
  basis: stated
  title: A wrong key or a tampered negotiation fails before ready
  statement: >-
    Each side proves its key to the other by challenge/response. A wrong, missing or revoked key on either side, or any difference in the two sides' views
    of connId or a cross-layer element, fails verification before ready and leaves no object, ledger or outbox state.
  kind: safety
  source: What this proves
  check: >-
    Wrong key left, right, both; unknown peer; tamper matrix (element x direction): zero reach ready, stores byte-identical.

- id: SUBSTRATE-AUTH-005
  role: peer
  level: MUST
  basis: stated
  title: A proof names its sender's role, so a reflected proof fails
  statement: >-
    A proof names the absolute role of its maker (dialer or listener), so a proof reflected to its maker or replayed on the other direction fails.
  kind: safety
  source: The four packages it composes
  check: Reflection and cross-session splice attacks; mutant with me/you labels is caught.

- id: SUBSTRATE-AUTH-006
  role: peer
  level: MUST
  basis: assay
  title: Transcript and proof layout
  statement: >-
    T = detCBOR([v, features, auth, e2eSeal, e2eSign, codec, dedupeScope, connId]). th = SHA-256(detCBOR(["substrate/1 transcript", helloDialerBytes, helloListenerBytes,
    T])). proof(role) = HMAC-SHA-256(key, detCBOR(["substrate/1 proof", role, th, challengeDialer, challengeListener])), role "dialer" or "listener", key
    32 bytes, slot name "mka-hmac-sha256", compared in constant time. With "none", ready carries th in clear and a difference closes 4002.
  kind: function
  source: decision
  check: Golden vectors; any one-bit change of any input changes the proof.
  decision: true
  notes: >-
    In T dedupeScope is the value without its prefix ("peer"), and connId a byte string. T stands in the hashed array as its encoded bytes, a byte string
    too. With "none" there is no challenge, response or proof: hello_ok is followed by ready{th} of the listener and then ready{th} of the dialer. With a
    real method ready has no th.

- id: SUBSTRATE-AUTH-007
  role: peer
  level: MUST
  basis: assay
  title: Challenges are fresh, single-use and bound to the connection
  statement: >-
    Each challenge is 32 CSPRNG bytes per attempt; a proof is accepted once, on the connection whose transcript it covers. Messages after hello and hello_ok:
    challenge{c} from dialer, response{c, proof} from listener, proof{proof} from dialer, ready from listener, ready from dialer. Unknown peer and wrong
    key give the same close code 4003 and no detail.
  kind: safety
  source: decision
  check: Replay a recorded handshake; reuse a proof; compare failure replies bytewise.
  decision: true
  notes: >-
    A proof that has not 32 bytes is malformed and ends with 4002; 4003 is for 32 bytes that are not the right ones. An unknown peer and a wrong key
    look the same either way.

- id: SUBSTRATE-AUTH-008
  role: acceptor
  level: MUST
  basis: stated
  title: A claimed peer id selects the key and is trusted only after the proof
  statement: >-
    The listener looks up one key record per peer by the id claimed in hello; only after the proof verifies is that id the authenticated peer id used for
    scoping, rebind and participants.
  kind: function
  source: The authorize gate is required too
  check: 'Claim A with the key of B: fails; claimed id is never used before proof.'

- id: SUBSTRATE-AUTHZ-001
  role: peer
  level: MUST
  basis: stated
  title: authorize is required with no default
  statement: >-
    Dialer and listener constructors require an interceptor (ctx) -> denial or nothing; omission is a construction error. ALLOW_ALL is the only named opt-out
    and allows every op of any authenticated peer.
  kind: function
  source: The authorize gate is required too
  check: 'Construct without it: error; ALLOW_ALL: full suite passes.'

- id: SUBSTRATE-AUTHZ-002
  role: receiver
  level: MUST
  basis: stated
  title: Authorization runs after validation and before lookup, commit and ack
  statement: >-
    Each inbound operation is offered to the chain after address and verb validation and before object lookup, sequencer, durable commit and hop ack.
  kind: invariant
  source: The authorize gate is required too
  check: Instrumented pipeline records the step order for every kind; any other order fails.

- id: SUBSTRATE-AUTHZ-003
  role: receiver
  level: MUST
  basis: stated
  title: A denied op changes no state and does not reveal whether the object exists
  statement: >-
    A denied op creates no object, ledger row, inbox row or buffer entry, does not move the receive frontier, sends no ack and does not reveal whether the
    object exists.
  kind: safety
  source: The authorize gate is required too
  check: >-
    Deny ops on existing and unknown names, with seq in, above and below the frontier: equal digests, equal replies.

- id: SUBSTRATE-AUTHZ-004
  role: receiver
  level: MUST
  basis: assay
  title: A denied op gets one terminal err with the denial's code
  statement: >-
    A denial answers one terminal err with the denial's code under the bounce and tombstone rules (per op id, per connection). A denied answer, like a denied
    op, is purged at its sender.
  kind: function
  source: decision
  check: 'Deny 3 copies of one op: one err; reconnect and resend: one more.'
  decision: true
  notes: >-
    A denial with a retryable code is sent each time and leaves no tombstone (TOMBSTONE-004).

- id: SUBSTRATE-AUTHZ-005
  role: receiver
  level: MUST
  basis: stated
  title: Interceptors run in order until the first denial; returning nothing allows
  statement: >-
    Members run in order; a member that returns nothing allows; the first denial ends the chain and later members are not called. Observing members before
    it have run.
  kind: function
  source: The authorize gate is required too
  check: Chain of 4 with each position denying; call counts.

- id: SUBSTRATE-AUTHZ-006
  role: receiver
  level: MUST
  basis: stated
  title: The shipped scope policy is deny-by-default
  statement: >-
    scopeAuthorizer allows an op only if some scope of the peer maps to the verb or to "*" in the matrix. An unknown peer, a peer without scopes, an unknown
    scope or a verb not listed is refused with code unauthorized.
  kind: function
  source: The authorize gate is required too
  check: Matrix {producer:[open,send,close], admin:[*]} x peers x verbs, full table.

- id: SUBSTRATE-AUTHZ-007
  role: peer
  level: MUST
  basis: stated
  title: The auth layer and scopeAuthorizer share one scope check
  statement: >-
    The rule "these scopes allow this verb" exists as one function used by the auth layer and by scopeAuthorizer; both give the same result for every input.
  kind: invariant
  source: The authorize gate is required too
  check: Differential property test; static check that there is one definition.

- id: SUBSTRATE-AUTHZ-008
  role: receiver
  level: MUST
  basis: assay
  title: Which frames are passed to the interceptors
  statement: >-
    ctx = {peer, verb, obj, objKind, id, cap, connId}. Offered: open, close, send, req, chunk, accept, reject, res, end, establish, and a resync that starts
    or resumes a feed (verb "resync"). Not offered: ack, err, gap-repair resync. scopeAuthorizer allows accept, reject, res and end without a scope, because
    they can only settle an op of this side; it checks the others against the matrix.
  kind: function
  source: decision
  check: Per-kind call counters; a producer without scopes can answer a req but not send.
  decision: true

- id: SUBSTRATE-AUTHZ-009
  role: receiver
  level: MUST
  basis: stated
  title: A stream establish is authorized by the same interceptors
  statement: >-
    An inbound stream establish is offered to the chain and, when denied, is refused with establish_fail{unauthorized} before a label is allocated. objKind
    "stream" on any frame is not a way around the gate.
  kind: safety
  source: The authorize gate is required too
  check: 'Deny establish 100 times: label counter unchanged; allowed establish then gets label 1.'

- id: SUBSTRATE-AUTHZ-010
  role: peer
  level: MUST
  basis: stated
  title: The capability token is passed on unchanged and never parsed
  statement: >-
    A cap given to open reaches the remote chain as ctx.cap byte-identical; the substrate never inspects, stores in metrics or logs it.
  kind: function
  source: The authorize gate is required too
  check: Random 0..4096 bytes; equality; log and metric scan for the token.
  notes: >-
    The source says the same of openStream, but does not describe the streams that it opens. The reference has no such call: it authorizes an inbound
    establish (AUTHZ-009) and then refuses it as unsupported (VERB-006).

- id: SUBSTRATE-AUTHZ-011
  role: receiver
  level: MUST
  basis: assay
  title: A failing interceptor denies
  statement: >-
    An interceptor that panics or returns an unusable value is a denial with code unauthorized; later members are not called; the connection and other ops
    continue.
  kind: safety
  source: decision
  check: Panic and invalid denial in each chain position.
  decision: true

- id: SUBSTRATE-AUTHZ-012
  role: receiver
  level: MUST
  basis: assay
  title: A redelivery that is now denied gets the denial, not a re-ack
  statement: >-
    If policy changes after a commit whose ack was lost, the redelivery is denied, not re-acked: the sender learns unauthorized although the op was delivered
    once. Delivery count stays 1.
  kind: function
  source: decision
  check: 'Commit, drop ack, revoke, redeliver: err, count 1.'
  decision: true

- id: SUBSTRATE-E2E-001
  role: peer
  level: MUST
  basis: stated
  title: Advertised suites are exactly the implemented ones
  statement: >-
    Each of e2eSeal and e2eSign has one registry; the advertised list is its key set and the chosen name is resolved through the same map.
  kind: invariant
  source: The end-to-end crypto seam
  check: 'Compare hello with the registry; add an entry: both change.'

- id: SUBSTRATE-E2E-002
  role: peer
  level: MUST
  basis: derived
  title: A negotiated name without implementation is refused at ready
  statement: >-
    If a chosen name resolves to nothing the connection fails at ready (close 4002); it is never skipped or replaced by none.
  kind: safety
  source: The end-to-end crypto seam
  check: Force an unknown chosen name on each slot; never ready.

- id: SUBSTRATE-E2E-003
  role: peer
  level: MUST
  basis: stated
  title: The shipped suite is none and leaves bodies untouched
  statement: >-
    Only "none" is shipped for both slots; with it body bytes and envelope are unchanged. Adding a suite is two registry entries and no change to negotiation.
  kind: function
  source: The end-to-end crypto seam
  check: Byte equality; register a toy suite in a test and negotiate it without other edits.

- id: SUBSTRATE-RECONNECT-001
  role: model
  level: MUST
  basis: stated
  title: Exactly-once across a forced disconnect and reconnect
  statement: >-
    For any set of connection drops at any point, followed by a stable connection, each enqueued non-futile op is delivered exactly once and its row is
    freed.
  kind: liveness
  source: What this proves
  check: Drop at every step of the money flow (exhaustive) and by random schedule.

- id: SUBSTRATE-RECONNECT-002
  role: peer
  level: MUST
  basis: stated
  title: State survives a reconnect by the same peer under a new connId
  statement: >-
    Outbox, ledger, objects, pending promises and in-memory frontiers survive a drop; a reconnect by the same authenticated peer rebinds them to the new
    connection and connId.
  kind: function
  source: Exactly-once across a forced disconnect (the money flow)
  check: 10 drops; object identity, frontier and pending calls continue.

- id: SUBSTRATE-RECONNECT-003
  role: sender
  level: MUST
  basis: assay
  title: Unacked in-flight frames are resent as soon as the connection is ready
  statement: >-
    When ready, for each object with an unfreed transmitted head that frame is sent first, oldest first-transmission first; then untransmitted heads. Resend
    needs no app action and no timer.
  kind: liveness
  source: decision
  check: 20 objects in flight; order and absence of other frames in between.
  decision: true

- id: SUBSTRATE-RECONNECT-004
  role: peer
  level: MUST
  basis: assay
  title: A new connection supersedes the old one
  statement: >-
    When the same peer becomes ready on a second connection, the first is closed with 4005 and its later frames are dropped before the gate; timers and
    bounce memory of the old connection end. A failed handshake never disturbs the live connection.
  kind: safety
  source: decision
  check: >-
    Half-open old link delivers late ops and acks: no effect; abandoned second handshake: first keeps working.
  decision: true
  notes: >-
    Which connection is the newer is decided where it becomes ready, and not where the engine hears of it: two goroutines may bring them in the other
    order.

- id: SUBSTRATE-RECONNECT-005
  role: peer
  level: MUST
  basis: derived
  title: Calls made while disconnected are queued durably and in order
  statement: >-
    Calls made while disconnected are durably queued and keep their order; nothing is refused for lack of a link below the depth cap.
  kind: function
  source: Durable outbox + dedupe (exactly-once)
  check: '100 ops offline, then connect: delivered in order.'

- id: SUBSTRATE-RECONNECT-006
  role: peer
  level: MUST
  basis: assay
  title: A different peer never inherits state
  statement: >-
    If the authenticated remote id on reconnect differs from the one bound, the connection is closed with 4006 (dialer) or bound to that peer's own scope
    (listener); no row of the first peer is sent to the second.
  kind: safety
  source: decision
  check: Swap the listener identity behind one URL; wire log to the new peer is empty of old rows.
  decision: true

- id: SUBSTRATE-RECONNECT-007
  role: peer
  level: REFERENCE
  basis: assay
  title: Reconnect backoff
  statement: >-
    The dialer waits a uniformly random time in [0, min(30 s, 250 ms x 2^n)] before attempt n = 0, 1, ...; n resets after 10 s of ready. There is no attempt
    limit and at most one attempt runs at a time.
  kind: limit
  source: decision
  check: 'Virtual clock and seeded RNG: bounds per attempt; never two sockets.'
  decision: true

- id: SUBSTRATE-STORE-001
  role: peer
  level: MUST
  basis: stated
  title: One store holds outbox, inbox, ledger and registry
  statement: >-
    Outbox, inbox, dedupe ledger and object registry of a peer all live in the one Store chosen for it.
  kind: invariant
  source: Storage is pluggable
  check: 'Run with a recording store: all four tables are used; no other file or global holds state.'
  notes: >-
    LastAssigned, the predecessor and the highest commit number outlive the rows that they come from, and counters outlive the record of their object
    (OBJ-007).

- id: SUBSTRATE-STORE-002
  role: peer
  level: MUST
  basis: stated
  title: The substrate closes only the stores that it opened
  statement: >-
    A file given by dbPath or dbPathFor is opened and closed by the substrate; a Store given by storage or storageFor is never closed by it, also on error,
    release and shutdown.
  kind: function
  source: Storage is pluggable
  check: Close counters after normal stop, failed start, peer release.

- id: SUBSTRATE-STORE-003
  role: acceptor
  level: MUST
  basis: stated
  title: Precedence is storageFor, storage, dbPathFor, dbPath; default is memory
  statement: >-
    An acceptor with several options uses the first present of storageFor, storage, dbPathFor, dbPath; the others are not opened or called. With none the
    state is in memory, not durable: a restart starts empty and exactly-once across restart is not claimed.
  kind: function
  source: Storage is pluggable
  check: >-
    All 16 option subsets: which store was touched; memory restart is empty and the expected-duplicate scenario is asserted as such.

- id: SUBSTRATE-STORE-004
  role: acceptor
  level: MUST
  basis: assay
  title: storageFor returning nothing is an error
  statement: >-
    If storageFor or dbPathFor yields no store or an empty path for a peer, that peer's connection is refused (store_unavailable, logged at error); it never
    falls through to the next option or to memory.
  kind: safety
  source: decision
  check: 'Nil for one peer: refused; other peers unaffected; no memory state.'
  decision: true
  notes: >-
    The close code is 1011 with the reason store_unavailable, after ready: before it the id is only claimed.

- id: SUBSTRATE-STORE-005
  role: peer
  level: MUST
  basis: stated
  title: Keys are scoped by peer; one store serves all
  statement: >-
    Every durable key contains the peer id. Peers sharing one store never see, free, dedupe or count each other's rows, even with equal object names and
    op ids. In a host database only tables with the given prefix are touched.
  kind: invariant
  source: Storage is pluggable
  check: 'Two peers, same names and ids, one store: traces equal two separate stores.'

- id: SUBSTRATE-STORE-006
  role: acceptor
  level: MUST
  basis: stated
  title: Releasing a peer leaves its rows
  statement: >-
    Release ends the in-memory engine of a peer and changes no row; a later accept of that peer resumes from them.
  kind: function
  source: Storage is pluggable
  check: Row dump equal before and after release; pending op is delivered after re-accept.

- id: SUBSTRATE-STORE-007
  role: peer
  level: MUST
  basis: stated
  title: The client entry builds without database, socket or OS modules
  statement: >-
    There is one engine used by every entry. The client entry builds for a target without database, sockets or OS modules, and that build is a test; the
    other entry is the same engine plus dbPath.
  kind: document
  source: 'Two entries: Bun and browser'
  check: Dependency listing of the core and a js/wasm build in CI.
  notes: >-
    It binds what the packages of a reference import, which no dialogue shows. Held here by the test of the floors, which also builds the core for js/wasm.

- id: SUBSTRATE-STORE-008
  role: peer
  level: MUST
  basis: assay
  title: A failed write is reported, rolled back and never acked
  statement: >-
    If a commit fails, the receiver sends no ack, rolls back, and answers retryable err store_unavailable; if an enqueue write fails the call fails. In-memory
    state equals durable state after every failure.
  kind: safety
  source: decision
  check: Fail every n-th store call; digest(memory) == digest(reload) at each step.
  decision: true
  notes: >-
    In a host's database a write that need not be durable goes into the transaction of the host, which may roll back what was said to be accepted: nothing
    tells the store of it. An err whose commit fails is not answered, since no err begets an err; its sender sends it again. When the write that fails is
    that of a frame which a base has let pass, the base is rolled back with it, nothing is answered, and the gap asks again.

- id: SUBSTRATE-STORE-009
  role: peer
  level: MUST
  basis: assay
  title: Only one substrate at a time can open a database file
  statement: >-
    A database file given by dbPath or dbPathFor is opened by at most one substrate at a time, of any process. The second open fails as locked and reads
    nothing; peers of one substrate that name the same file share it. The lock goes with the process, and other programs may read the file.
  kind: safety
  source: decision
  check: >-
    Open twice in one process and from two: the second fails; kill the owner, open: succeeds.
  decision: true
  notes: >-
    Two engines on one file would each keep frontiers and counters of their own. In a host's database (storage, storageFor) the host sees to it.

- id: SUBSTRATE-STORE-010
  role: peer
  level: MUST
  basis: assay
  title: 'Store contract: empty values, crash loss, counters and expiry limits'
  statement: >-
    A store distinguishes an empty body or cap from an absent one. A crash may lose batches that were not required to be durable, but only the most recent
    ones: if a batch is lost, so is every later batch. The highest commit number is kept after its inbox row is removed, and an object's counters are kept
    after its record is removed. An expiry limit below one means no limit. The limit applies separately to ledger entries and to object records, and expiry
    returns the total number removed.
  kind: function
  source: decision
  check: >-
    One contract suite over every store: memory, file, host database, journal; random batches beside a plain twin; crash and reopen.
  decision: true

- id: SUBSTRATE-RELAY-001
  role: relay
  level: MUST
  basis: derived
  title: 'The edge is stateless: any replica can serve any session'
  statement: >-
    A relay edge writes nothing but sink.store; any replica can serve any session. An edge with no record of an object accepts the browser's ops for it
    after the gate, with a volatile record (participants = browser, edge) and the frontier adopted from the first accepted op.
  kind: invariant
  source: The asynchronous durable-store profile (relay + browser)
  check: >-
    Swap the edge at every step of a 3-op run: sink content and browser outcomes equal the no-swap run; fresh replica at seq 41 stores and acks without
    open.
  notes: >-
    The record and the frontier last as long as the connection. When it ends, what waits in a chain is dropped, the call that is out goes on and is not
    acked, and records and frontiers are forgotten, as on another replica.

- id: SUBSTRATE-RELAY-002
  role: relay
  level: MUST
  basis: stated
  title: sink.store is called for one op at a time per object, in order
  statement: >-
    For one object at most one store call is pending and calls are made in arrival (seq) order; different objects run concurrently.
  kind: invariant
  source: The asynchronous durable-store profile (relay + browser)
  check: Sink with random delays; max concurrency 1 per object; B not delayed by A.

- id: SUBSTRATE-RELAY-003
  role: relay
  level: MUST
  basis: stated
  title: The ack (level stored) is sent only after sink.store succeeds
  statement: >-
    The hop ack, level "stored", is sent only after store resolved; never on call, timeout or failure.
  kind: safety
  source: The asynchronous durable-store profile (relay + browser)
  check: 'Hold the promise: no ack; resolve: ack; mutant early-ack caught by crash after ack.'

- id: SUBSTRATE-RELAY-004
  role: relay
  level: MUST
  basis: stated
  title: A failed sink.store sends no ack and drops the ops queued behind it
  statement: >-
    If store rejects, that op gets no ack and no err, and all ops already queued behind it on that object's chain are dropped without store call, ack or
    err; the browser resends.
  kind: safety
  source: The asynchronous durable-store profile (relay + browser)
  check: >-
    Three ops in the chain, first fails: 0 acks, 1 store call; after resend order in the sink is 1,2,3.

- id: SUBSTRATE-RELAY-005
  role: relay
  level: MUST
  basis: assay
  title: After a failed sink.store the edge expects the first unstored seq
  statement: >-
    On failure of seq n the edge clears its buffer for that object and sets nextExpected to 1 + the highest seq stored for it on this connection, or to
    n if there is none. Higher seqs that arrive first are ahead of the frontier and are not stored before it; rolling back to a replayed, already stored
    n is wrong (the object would stall).
  kind: safety
  source: decision
  check: >-
    Pipelining driver sends n+1 right after the failure of n: sink order stays 1..k; failing replay of a stored op: no stall. Mutants continue, norollback,
    rollmin caught.
  decision: true

- id: SUBSTRATE-RELAY-006
  role: relay
  level: MUST
  basis: derived
  title: The sink deduplicates a resent op, which is then re-acked
  statement: >-
    store is idempotent by (peer, id) and returns {seq, duplicate}; a duplicate result is acked like a first one and stored once. Frames below the frontier
    also go through the chain and the sink: an edge never re-acks from its own memory, because such a seq may be accepted but not yet stored. The in-memory
    sink and feed fakes obey the same contract.
  kind: function
  source: The asynchronous durable-store profile (relay + browser)
  check: >-
    Lose the ack, reconnect to another replica: one sink entry, ack arrives; run the contract suite on the fakes.

- id: SUBSTRATE-RELAY-007
  role: relay
  level: MUST
  basis: assay
  title: The sink must deduplicate ids for at least 7 days
  statement: >-
    A sink's idempotency must hold for at least 604800000 ms. A sink that declares a shorter window (a stream with a 2-minute duplicate window, for example)
    is refused at construction of the relay.
  kind: safety
  source: decision
  check: 'Sink fake with a 120 s window: refused; contract test replays an id after 6 days.'
  decision: true

- id: SUBSTRATE-RELAY-008
  role: relay
  level: MUST
  basis: assay
  title: sink.store times out after 30 s; at most 64 ops wait per object
  statement: >-
    A store call unresolved after 30000 ms counts as failed; its late result is ignored. No ack is ever sent on another connection than the one that carried
    the op. A chain holds at most 64 waiting ops per object; beyond that retryable err queue_full.
  kind: limit
  source: decision
  check: 'Late success then resend: duplicate true, one entry; 65th waiting op refused.'
  decision: true
  notes: >-
    A call fails at 30001 ms, as the gap (SEQ-007) and the handshake (HANDSHAKE-008) do at the first ms past theirs.

- id: SUBSTRATE-RELAY-009
  role: relay
  level: MUST
  basis: stated
  title: Without relay or journal options the base behaviour is unchanged
  statement: >-
    Without relay or journal options every trace, state and reply of the base profile is the same as if the forms did not exist; the gate precedes the sink
    in relay form.
  kind: invariant
  source: The asynchronous durable-store profile (relay + browser)
  check: Golden traces of the base suite; denied op never reaches sink.store.

- id: SUBSTRATE-FEED-001
  role: relay
  level: MUST
  basis: derived
  title: Frames to the browser carry the stream's own seq and prev
  statement: >-
    In relay form frames to the browser carry the stream's own seq, and prev = seq of the previous frame of that object's stream (0 before the first).
  kind: invariant
  source: The asynchronous durable-store profile (relay + browser)
  check: Memory stream with interleaved objects; prev chain per object is unbroken.
  notes: >-
    What an edge feeds may be of any kind, so that answers reach a browser too; an id that the stream does not give is made of the seq.

- id: SUBSTRATE-FEED-002
  role: receiver
  level: MUST
  basis: derived
  title: prev distinguishes a lost frame from a gap in the stream's seqs
  statement: >-
    With last = seq of the last accepted frame: seq <= last is a duplicate and is ignored; seq > last with prev <= last is in order even if seq > last+1;
    prev > last means frames were lost.
  kind: function
  source: The asynchronous durable-store profile (relay + browser)
  check: 'Sparse stream 5(prev 0), 9(prev 5), 12(prev 9): no resync; drop 9: loss detected at 12.'

- id: SUBSTRATE-FEED-003
  role: receiver
  level: MUST
  basis: stated
  title: Resume with resync{fromSeq} on any replica
  statement: >-
    The browser resumes with resync{fromSeq}; the edge calls resume(target, fromSeq) and pushes the object's stream from fromSeq inclusive, whichever replica
    it is.
  kind: liveness
  source: The asynchronous durable-store profile (relay + browser)
  check: >-
    Disconnect at each frame, resume on another replica: received set equals the stream, in order, once.

- id: SUBSTRATE-FEED-004
  role: receiver
  level: MUST
  basis: assay
  title: A lost feed frame triggers an immediate resync; last advances only on delivery
  statement: >-
    On a loss the browser drops the frame and sends resync{fromSeq: last+1} at once, one outstanding per object, repeated every 10 s until an in-order frame
    arrives; the 30 s gap timer does not apply. last starts at 0 and advances only after handover to the application or its inbox.
  kind: safety
  source: decision
  check: >-
    Burst of 50 frames after a loss: one resync; +10 s: second. Crash between receive and handover: the frame comes again.
  decision: true
  notes: >-
    last is volatile and moves when the frame is in the (volatile) inbox. Where to resume after a restart is what the application has handled, which the
    application keeps. A frame that finds the inbox full counts as lost and is asked for 10 s later. A frame that the gate denies is bounced like any other;
    last does not move, so that the next frame shows a loss.

- id: SUBSTRATE-FEED-005
  role: relay
  level: MUST
  basis: assay
  title: Feed frames are not hop-acked and not in the outbox
  statement: >-
    Feed frames have no receipt, are not acked, are exempt from one-in-flight and are deduplicated by stream seq, not by the ledger.
  kind: function
  source: decision
  check: No ack in the wire log for feed frames; edge memory does not grow with them.
  decision: true
  notes: >-
    A receiver that follows feeds takes a sequenced kind without receipt as a frame of a feed if it has prev, and drops one of a stream that it does not
    follow; any other receiver finds it bad_frame (WIRE-003).

- id: SUBSTRATE-FEED-006
  role: relay
  level: MUST
  basis: assay
  title: A trimmed stream is reported with resync{base} and bridge/feed-gap
  statement: >-
    If an entry of that object at or above fromSeq was trimmed, and f is the first that is retained, the edge sends resync{base: f} and continues from f;
    the browser emits bridge/feed-gap{obj, from, to: f-1} once and sets last = f-1.
  kind: safety
  source: decision
  check: 'Trim the memory stream, resume: event with exact range.'
  decision: true
  notes: >-
    The statement once compared fromSeq with f alone. That is a false gap in a sparse stream of which nothing is missing: its first seq may be 5. The prev
    of the first retained frame tells: it is at or above fromSeq only if something is gone.

- id: SUBSTRATE-FEED-007
  role: relay
  level: MUST
  basis: assay
  title: resumeFeeds resyncs each feed after ready; a resume is authorized
  statement: >-
    A client built with resumeFeeds sends resync for each known feed object right after ready. A feed resync is offered to the gate; a denial pushes nothing,
    is counted, and sends no reply (a resync has no id).
  kind: function
  source: decision
  check: 'Deny verb resync for one object: no frame of it; others flow.'
  decision: true

- id: SUBSTRATE-FEED-008
  role: relay
  level: MUST
  basis: assay
  title: An edge that drops a feed frame sends a later one or ends the connection
  statement: >-
    If an edge skips a frame of a stream that a connection is following, it either sends a later frame of that object or ends the connection.
  kind: liveness
  source: decision
  check: >-
    Peer that reads nothing: no frame of a stream is skipped without an end; the received set equals the stream after it reads again.
  decision: true
  notes: >-
    FEED-002 finds a loss by the frame after it. That of the newest frame shows only with a later frame, an outstanding resync or a reconnect with
    resumeFeeds; the machine loses only what can be noticed. The reference sheds nothing: while too many frames wait to be written it does not read the
    stream.

- id: SUBSTRATE-JOURNAL-001
  role: journal
  level: MUST
  basis: stated
  title: Each op is journaled in one strict-durability transaction before it is sent
  statement: >-
    Each op is written to the journal in one awaited strict-durability transaction before it can reach the wire.
  kind: invariant
  source: The asynchronous durable-store profile (relay + browser)
  check: 'Delay the commit: no byte on the link until it completes.'

- id: SUBSTRATE-JOURNAL-002
  role: journal
  level: MUST
  basis: assay
  title: A write is durable only when its transaction completes
  statement: >-
    The write counts as done at the transaction's completion, not at the success of the single put; an abort after a successful put is a failure.
  kind: safety
  source: decision
  check: >-
    Fake journal: put ok then abort at commit: send rejected, nothing on the wire; mutant caught.
  decision: true

- id: SUBSTRATE-JOURNAL-003
  role: journal
  level: MUST
  basis: stated
  title: A failed write rejects the send
  statement: A failed write (quota) rejects the caller's send with the cause.
  kind: function
  source: The asynchronous durable-store profile (relay + browser)
  check: 'Quota failure on k-th write: that call rejects, others succeed.'

- id: SUBSTRATE-JOURNAL-004
  role: journal
  level: MUST
  basis: assay
  title: A rejected send leaves no row and consumes no seq
  statement: >-
    After a rejected write there is no row, no seq consumed, no wire byte and no depth change; the writer is serial, so the next op takes that seq and FIFO
    holds.
  kind: safety
  source: decision
  check: 'Fail op 2 of 3: wire shows seqs 1,2 for ops 1,3 without prev.'
  decision: true

- id: SUBSTRATE-JOURNAL-005
  role: journal
  level: MUST
  basis: stated
  title: A journal row is deleted after its hop ack
  statement: >-
    The journal row is deleted after the receipt-fenced ack; a crash before the deletion only causes a duplicate that the receiver re-acks.
  kind: function
  source: The asynchronous durable-store profile (relay + browser)
  check: 'Lose the delete: after reload resend, dup ack, row gone, count 1.'

- id: SUBSTRATE-JOURNAL-006
  role: journal
  level: MUST
  basis: stated
  title: Remaining journal rows are resent after a reload
  statement: >-
    After a reload all remaining rows are restored in seq order before any new op is accepted, and are resent with the same ids.
  kind: liveness
  source: The asynchronous durable-store profile (relay + browser)
  check: Reload at each step; new op issued during restore goes after them.

- id: SUBSTRATE-JOURNAL-007
  role: journal
  level: MUST
  basis: stated
  title: acceptQueue is not supported in journal form
  statement: >-
    acceptQueue on a journal substrate fails immediately with unsupported; nothing is sent, stored or accepted.
  kind: function
  source: The asynchronous durable-store profile (relay + browser)
  check: 'Call it: error; digest unchanged.'

- id: SUBSTRATE-JOURNAL-008
  role: journal
  level: MUST
  basis: assay
  title: Only one substrate at a time can open a journal
  statement: >-
    A journal name is opened by at most one substrate at a time; the second open fails with journal_locked and does not read rows. Names are chosen per
    (self, edge) pair.
  kind: safety
  source: decision
  check: 'Open twice: second fails; after close it succeeds.'
  decision: true

- id: SUBSTRATE-OBSERVE-001
  role: peer
  level: MUST
  basis: stated
  title: Logger, Metrics, Events and Tracer default to no-ops and can be combined
  statement: >-
    Logger, Metrics, Events and Tracer each have a null default with zero cost (the default bag is NO_OBSERVABILITY) and a composite that forwards each
    call to all N members in order. Console adapters and inMemoryMetrics exist; snapshot() is a consistent copy to filter by name. No sink is a dependency
    of the engine.
  kind: function
  source: Observability (pluggable, vendor-neutral)
  check: >-
    Null: no allocation caused by observers; composite of 3: 3 equal recordings; filter gauges by substrate.outbox.depth; mutate the copy; dependency listing.

- id: SUBSTRATE-OBSERVE-002
  role: peer
  level: MUST
  basis: assay
  title: Observers never change behaviour
  statement: >-
    With any bag, including members that panic, the wire trace, state digests and results equal the uninstrumented run; a panicking member is isolated and
    later members still run.
  kind: invariant
  source: decision
  check: Differential run per scenario.
  decision: true

- id: SUBSTRATE-OBSERVE-003
  role: sender
  level: MUST
  basis: derived
  title: substrate.ops.enqueued and substrate.ops.acked
  statement: >-
    Counters: enqueued +1 per durable enqueue (never on resend or failed write); acked +1 per row freed by a receipt-fenced ack (never on duplicate or stale
    ack).
  kind: function
  source: Observability (pluggable, vendor-neutral)
  check: Compare with trace counts under faults.

- id: SUBSTRATE-OBSERVE-004
  role: sender
  level: MUST
  basis: derived
  title: substrate.outbox.depth{obj} is the per-object backlog
  statement: >-
    Gauge = number of unfreed rows of that object, updated on every enqueue, free and purge, restored after restart, 0 when drained.
  kind: invariant
  source: Observability (pluggable, vendor-neutral)
  check: At every step gauge == row count in the store.

- id: SUBSTRATE-OBSERVE-005
  role: sender
  level: MUST
  basis: derived
  title: substrate.ack.latency_ms and substrate.answer.latency_ms
  statement: >-
    Histograms: first transmission to free by ack; enqueue of req/open to its answer. One sample per op, across resends and reconnects, in ms of the monotonic
    clock.
  kind: function
  source: Observability (pluggable, vendor-neutral)
  check: 'Virtual clock: exact values incl. a reconnect in between.'

- id: SUBSTRATE-OBSERVE-006
  role: receiver
  level: MUST
  basis: derived
  title: substrate.ingress.op{verb}
  statement: >-
    Counter +1 per inbound frame that passed codec, address and verb validation, labelled by its kind, before the gate.
  kind: function
  source: Observability (pluggable, vendor-neutral)
  check: Mixed trace incl. duplicates and denied ops; invalid frames not counted.

- id: SUBSTRATE-OBSERVE-007
  role: receiver
  level: MUST
  basis: derived
  title: substrate.dedupe.duplicate and substrate.seq.deferred
  statement: >-
    duplicate +1 per frame found in the ledger or below the frontier; deferred +1 per frame placed in the gap buffer.
  kind: function
  source: Observability (pluggable, vendor-neutral)
  check: Scripted counts.

- id: SUBSTRATE-OBSERVE-008
  role: receiver
  level: MUST
  basis: derived
  title: substrate.authorize.denied{verb,objKind,code}
  statement: Counter +1 per denial with exactly these three labels.
  kind: function
  source: Observability (pluggable, vendor-neutral)
  check: Deny across verbs and kinds; no other label, no obj or cap value.

- id: SUBSTRATE-OBSERVE-009
  role: peer
  level: MUST
  basis: derived
  title: substrate.bounce and substrate.futile{code}
  statement: >-
    bounce +1 per err sent as a bounce or denial (swallowed redeliveries not counted); futile +1 per bridge/futile event, labelled by code.
  kind: function
  source: Observability (pluggable, vendor-neutral)
  check: >-
    Receiver bounce count == sender futile count in a loss-free run without err answers and without retryable codes.
  notes: >-
    The code is chosen by the peer, which can make a new label with each answer (OBSERVE-013).

- id: SUBSTRATE-OBSERVE-010
  role: peer
  level: MUST
  basis: derived
  title: substrate.conn.ready and substrate.conn.ended
  statement: >-
    ready +1 when a connection becomes ready; ended +1 when a ready connection ends, once each; a failed handshake counts neither.
  kind: invariant
  source: Observability (pluggable, vendor-neutral)
  check: ready - ended is the number of live connections at all times.

- id: SUBSTRATE-OBSERVE-011
  role: model
  level: MUST
  basis: assay
  title: Rows enqueued equal rows freed, purged and still queued
  statement: >-
    At every step, per sender: rows enqueued = rows freed by ack + rows freed by answer + rows purged (bounce, object death, expiry) + outbox depth; depth
    = 0 after a fair run with a reachable peer.
  kind: invariant
  source: decision
  check: Computed from metrics and from the trace; both agree.
  decision: true
  notes: >-
    Rows freed by an answer and rows purged have counters of their own (OBSERVE-012), since the others do not tell them apart.

- id: SUBSTRATE-OBSERVE-012
  role: sender
  level: MUST
  basis: assay
  title: substrate.ops.answered and substrate.ops.purged
  statement: >-
    Counters without labels: answered +1 per row freed by an answer; purged +1 per row that left by bounce, object death or expiry.
  kind: function
  source: decision
  check: >-
    Compare with trace counts under faults; enqueued = acked + answered + purged + depth at each step.
  decision: true

- id: SUBSTRATE-OBSERVE-013
  role: peer
  level: MUST
  basis: assay
  title: Built-in metrics sinks bound their label cardinality
  statement: >-
    The peer controls the object names and codes that are used as labels. Each shipped metrics sink keeps a bounded number of series or label sets, whatever
    the peer sends.
  kind: limit
  source: decision
  check: >-
    20000 codes and 20000 names into each sink: memory bounded; what is dropped is counted or handed on.
  decision: true
  notes: >-
    inMemoryMetrics keeps 16384 series: gauges at 0 make room, and what finds none is dropped and counted. The OpenTelemetry sink remembers 4096 sets; how
    many series there are behind it is the host's matter.

- id: SUBSTRATE-LIMIT-001
  role: peer
  level: MUST
  basis: assay
  title: Frame, body and message size
  statement: >-
    Frame at most 1048576 bytes, body at most 983040 bytes. A local send above it fails with payload_too_large before enqueue. An inbound frame above the
    cap closes 4009; a decodable op with a larger body gets terminal err payload_too_large.
  kind: limit
  source: decision
  check: 983040 ok, 983041 refused; 1048576 read, 1048577 closed.
  decision: true

- id: SUBSTRATE-LIMIT-002
  role: peer
  level: MUST
  basis: assay
  title: Outbox and inbox depth caps
  statement: >-
    At most 1024 unfreed outbox rows per object: the next local open/send/req fails with queue_full and leaves no trace; answers and close are exempt and
    stored rows are never dropped. At most 1024 undelivered inbox rows per object: a further fresh op gets retryable err queue_full with no commit, ack
    or frontier move; close and answers are always admitted.
  kind: limit
  source: decision
  check: >-
    1024 ok, 1025th refused on each side; after one is freed or consumed the refused one passes, in order.
  decision: true
  notes: >-
    What an exempt answer costs is bounded from the other end: LIMIT-008 takes no more ops while too many answers are unfreed.

- id: SUBSTRATE-LIMIT-003
  role: acceptor
  level: MUST
  basis: assay
  title: At most 256 opening or live objects per peer
  statement: >-
    At most 256 objects per peer are opening or live; a further open is answered with reject rate_limited, and a local open fails with the same code. An
    edge (RELAY-001) has no outbox to hold a reject, so it bounces any op for a further name with rate_limited. Closed records do not count.
  kind: limit
  source: decision
  check: 256 opens ok, 257th rejected; closing one allows one.
  decision: true

- id: SUBSTRATE-LIMIT-004
  role: model
  level: MUST
  basis: assay
  title: The model passes exhaustive exploration and each listed mutant is detected
  statement: >-
    The reference model passes exhaustive exploration of all its scenarios with no violation, and each listed mutant is detected by at
    least one scenario or unit law.
  kind: document
  source: decision
  check: CI job runs the explorer and the mutant matrix; a surviving mutant fails the build.
  decision: true
  notes: >-
    It binds this project: assay explore substrate runs all scenarios, the tests of package substratemodel every seeded bug, and both are part of CI.

- id: SUBSTRATE-LIMIT-005
  role: peer
  level: MUST
  basis: assay
  title: Memory stays bounded under a hostile authenticated peer
  statement: >-
    One authenticated peer that sends arbitrary valid frames can hold at most: 16 MiB of gap-buffered bodies (64 frames per object) + 256 live object
    records + 262144 names + 4096 tombstones + 64 chain entries per object in memory, apart from durable rows under their caps.
  kind: limit
  source: decision
  check: Hostile-sender simulation for 1e6 frames; heap ceiling asserted.
  decision: true
  notes: >-
    A name that was opened is never forgotten, since its counters continue (OBJ-007): names are the one thing that grows with time, up to LIMIT-006. Rejects
    that are not acked are durable rows, under LIMIT-007, and answers that are not acked are under LIMIT-008.

- id: SUBSTRATE-LIMIT-006
  role: receiver
  level: MUST
  basis: assay
  title: New names are refused once 262144 are remembered for a peer
  statement: >-
    While 262144 or more object names are remembered for a peer, including those of dead objects, that peer's open of a new name is bounced with
    rate_limited (retryable): nothing is committed or acked. Known names are not affected.
  kind: limit
  source: decision
  check: >-
    Lower the limit to 4: open and close 4 names, a fifth is bounced rate_limited and leaves no trace; the first opens again.
  decision: true

- id: SUBSTRATE-LIMIT-007
  role: receiver
  level: MUST
  basis: assay
  title: At most 1024 unacked automatic rejects per peer
  statement: >-
    At most 1024 automatic rejects (already_exists, open_conflict, rate_limited) may be unfreed per peer. At that limit, an open that would be rejected is
    bounced with busy (retryable) instead: nothing is committed or acked. The same applies to an open whose reject would need a seq above the maximum
    (SEQ-012).
  kind: limit
  source: decision
  check: >-
    Open a live name again and again without acking: after 1024 rejects the opens are bounced busy; ack one: the next is rejected.
  decision: true
  notes: >-
    A reject is a durable row of this side, and answers are exempt from the depth cap of LIMIT-002: a peer that opens and never acks would fill the outbox.
    These are counted per peer; LIMIT-008 counts all answers, rejects too, per object.

- id: SUBSTRATE-LIMIT-008
  role: receiver
  level: MUST
  basis: assay
  title: New ops are bounced busy while unacked answers fill the outbox
  statement: >-
    While the unfreed answers on an object reach the outbox cap of LIMIT-002, an open, send or req from the peer for that object is bounced with busy
    (retryable): nothing is committed or acked and the frontier does not move. A duplicate of an op in the ledger is still acked, and close and answers are
    still admitted. In this state, a retryable bounce of the local open, send or req at the head of that outbox is terminal for that op: its row is purged
    and reported as futile with that code. It is flagged outcome-unknown if another copy of it was sent on that connection and has not been bounced.
  kind: limit
  source: decision
  check: >-
    Send 1025 reqs, ack none of the answers: the last is bounced busy; ack one: it is taken. Queue a req before the answers of a full object and bounce it busy:
    it is futile, and the answers follow. Two peers under a cap of 1 that ask each other all at once: every call is settled.
  decision: true
  notes: >-
    Answers are durable rows and exempt from the depth cap of LIMIT-002: a peer that asks and never acks the answers would fill the outbox. The check is one of
    the caps in the order of checks, before the inbox cap. Were the head kept as FINALITY-007 says, two sides whose answers wait behind ops that the other
    refuses would wait for each other for ever. A close is no such op, since it is not refused, and keeps its place. There is no tombstone of a retryable
    bounce, so that a further copy of the op may yet be taken. To a side that follows a stream (FEED-004) an open, send or req of it counts as lost
    meanwhile.

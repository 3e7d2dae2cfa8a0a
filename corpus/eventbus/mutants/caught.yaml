- mutant: abort-beforehand-is-an-error
  hash: 981d8b3ba8ee
  law: EVENTBUS-ABORT-003
  by: case eventbus/bus/abort/signal-aborted-before-frees-its-slot@later
- mutant: abort-beforehand-still-says-replay-complete
  hash: f5289208b37f
  law: EVENTBUS-ABORT-003
  by: case eventbus/bus/abort/signal-aborted-before@later
- mutant: abort-keeps-forced-frames
  hash: 472787f4ce00
  law: EVENTBUS-ABORT-001
  by: case eventbus/bus/abort/drops-forced-frames@bounded
- mutant: abort-keeps-the-slot
  hash: 7c2eba9dcd2d
  law: EVENTBUS-ABORT-002
  by: case eventbus/bus/abort/releases-the-slot-at-once@bounded
- mutant: abort-leaves-a-parked-ask-waiting
  hash: 296b3b2459f6
  law: EVENTBUS-ABORT-001
  by: case eventbus/bus/abort/ends-a-pending-ask@later
- mutant: abort-leaving-the-loop-drops-the-buffer
  hash: 51e23533b050
  law: EVENTBUS-ABORT-006
  by: case eventbus/bus/abort/return-keeps-the-buffer@later
- mutant: abort-leaving-the-loop-keeps-the-slot
  hash: 3bccb357fede
  law: EVENTBUS-ABORT-005
  by: case eventbus/bus/abort/return-is-no-eviction@later
- mutant: abort-leaving-the-loop-keeps-the-slot
  hash: 3bccb357fede
  law: EVENTBUS-SUBSCRIBE-007
  by: case eventbus/bus/subscribe/count-at-random@later
- mutant: abort-lets-the-buffer-drain
  hash: c4a5b740d9fd
  law: EVENTBUS-ABORT-001
  by: case eventbus/bus/abort/drops-forced-frames@later
- mutant: abort-twice-takes-the-slot-of-another
  hash: f2fae36e1261
  law: EVENTBUS-ABORT-004
  by: case eventbus/bus/abort/all-exits-in-a-row@later
- mutant: abort-twice-takes-the-slot-of-another
  hash: f2fae36e1261
  law: EVENTBUS-SUBSCRIBE-007
  by: case eventbus/bus/subscribe/count-at-random@later
- mutant: age-is-by-the-given-timestamp
  hash: 2e8de73a291f
  law: EVENTBUS-RING-010
  by: case eventbus/bus/ring/age-is-by-the-clock-of-the-bus@bounded
- mutant: answer-begins-without-its-role
  hash: a1000cd7c2b4
  law: SSE-STREAM-009
  by: case sse/server/llm/readable
- mutant: answer-cut-at-the-limit-ends-as-usual
  hash: 198b32503305
  law: SSE-STREAM-011
  by: case sse/server/llm/limit
- mutant: answer-is-not-closed-by-done
  hash: d19b7519d7ed
  law: SSE-STREAM-010
  by: case sse/server/llm/documented
- mutant: app-has-no-fallback
  hash: ccc061ebec82
  law: EVENTBUS-QUEUE-012
  by: case eventbus/bus/queue/app-is-queued-without-html@bounded
- mutant: app-without-text-has-a-fallback
  hash: bcad3050f06a
  law: EVENTBUS-QUEUE-012
  by: case eventbus/bus/queue/only-an-app-has-a-fallback@bounded
- mutant: can-replay-ignores-the-budget
  hash: 2c1ad13e8026
  law: EVENTBUS-REPLAY-012
  by: case eventbus/bus/replay/can-replay-from-every-cursor@bounded
- mutant: can-replay-needs-the-cursor-event
  hash: 996f7a77e1fe
  law: EVENTBUS-REPLAY-012
  by: case eventbus/bus/replay/can-replay-after-expiry@bounded
- mutant: can-replay-when-closed
  hash: 0bee6e5f00a3
  law: EVENTBUS-REPLAY-012
  by: case eventbus/bus/replay/closed-bus-cannot-replay@bounded
- mutant: client-asks-for-max-queued-of-anybody
  hash: f201ba6cc6c5
  law: EVENTBUS-HTTP-013
  by: case sse/client/reconnect/asks-for-max-queued
- mutant: client-cursor-goes-back
  hash: daaab0611095
  law: EVENTBUS-HTTP-011
  by: case sse/client/id/cursor-of-a-smaller-id
- mutant: client-cursor-moves-before-the-event-is-consumed
  hash: 1b5ec1727c97
  law: EVENTBUS-HTTP-012
  by: case sse/client/id/cursor-of-an-event-in-work
- mutant: client-resumes-behind-what-it-got
  hash: 06712cce9c94
  law: EVENTBUS-HTTP-011
  by: case sse/client/id/cursor
- mutant: client-sends-the-epoch-without-a-cursor
  hash: a142879e927a
  law: EVENTBUS-HTTP-012
  by: case sse/client/id/no-epoch-without-a-cursor
- mutant: client-synthetic-frames-reset-the-cursor
  hash: a1b056d67cd3
  law: EVENTBUS-HTTP-011
  by: case sse/client/id/cursor
- mutant: close-adds-a-frame
  hash: 2f3a2ba139d1
  law: EVENTBUS-CLOSE-001
  by: case eventbus/bus/close/buffered-events-drain@later
- mutant: close-drops-what-is-buffered
  hash: 318412501c55
  law: EVENTBUS-CLOSE-001
  by: case eventbus/bus/close/buffered-events-drain@later
- mutant: close-keeps-the-abort-listeners
  hash: e71444cacf03
  law: EVENTBUS-CLOSE-005
  by: case eventbus/bus/close/detaches-listeners@bounded
- mutant: close-leaves-a-parked-ask-waiting
  hash: 243963ceeb58
  law: EVENTBUS-CLOSE-001
  by: case eventbus/bus/close/pending-ask-ends@later
- mutant: close-leaves-one-attached
  hash: 9a163d16f7db
  law: EVENTBUS-CLOSE-001
  by: case eventbus/bus/close/empty-subscription-ends@later
- mutant: close-leaves-one-attached
  hash: 9a163d16f7db
  law: EVENTBUS-CLOSE-002
  by: case eventbus/bus/close/empties-the-set-and-is-idempotent@later
- mutant: close-limit-is-asked-first
  hash: b434e742c0e8
  law: EVENTBUS-CLOSE-003
  by: case eventbus/bus/close/subscribe-afterwards-is-empty@later
- mutant: close-resuming-afterwards-says-replay-complete
  hash: 1c4e3daccf78
  law: EVENTBUS-CLOSE-003
  by: case eventbus/bus/close/subscribe-afterwards-is-empty@later
- mutant: close-streams-break-off-with-the-session
  hash: fa680771a0b8
  law: EVENTBUS-CLOSE-004
  by: case eventbus/server/end/in-the-middle-of-a-burst@later
- mutant: close-subscribing-afterwards-is-an-error
  hash: 74072cb62a90
  law: EVENTBUS-CLOSE-003
  by: case eventbus/bus/close/subscribe-afterwards-is-empty@later
- mutant: close-twice-is-an-error
  hash: 3ffa59085c73
  law: EVENTBUS-CLOSE-002
  by: case eventbus/bus/close/empties-the-set-and-is-idempotent@later
- mutant: closed-client-keeps-its-backlog
  hash: d6f701ad8e52
  law: EVENTBUS-ABORT-007
  by: case eventbus/bus/abort/client-is-closed@bounded
- mutant: closing-a-client-closes-all-clients
  hash: 8456642d1923
  law: EVENTBUS-ABORT-007
  by: case eventbus/bus/abort/client-is-closed@bounded
- mutant: concurrency-ask-is-served-twice
  hash: 4210e89c4529
  law: EVENTBUS-CONCURRENCY-001
  by: case eventbus/bus/concurrency/one-ask-takes-one-event@later
- mutant: concurrency-eviction-stops-the-fan-out
  hash: d492de1fd963
  law: EVENTBUS-CONCURRENCY-003
  by: case eventbus/bus/concurrency/many-stalled@later
- mutant: concurrency-stalled-subscriber-is-never-evicted
  hash: 30a46241fd6b
  law: EVENTBUS-CONCURRENCY-003
  by: case eventbus/bus/concurrency/many-stalled@later
- mutant: evict-abort-drops-what-is-left
  hash: 5a1d89e036bc
  law: EVENTBUS-EVICT-006
  by: case eventbus/bus/evict/abort-comes-too-late@later
- mutant: evict-always-tells-event-bytes
  hash: bcb5f8e53e57
  law: EVENTBUS-EVICT-003
  by: case eventbus/bus/evict/queue-overflow-measures@later
- mutant: evict-always-tells-event-bytes
  hash: bcb5f8e53e57
  law: EVENTBUS-EVICT-005
  by: case eventbus/bus/evict/exact-frames@later
- mutant: evict-callback-is-not-told-the-octets
  hash: 373cf15b2467
  law: EVENTBUS-EVICT-008
  by: case eventbus/bus/evict/callback-may-take-the-diagnostic@later
- mutant: evict-callback-takes-nothing-over
  hash: 2285e9ab4220
  law: EVENTBUS-EVICT-008
  by: case eventbus/bus/evict/callback-may-take-the-diagnostic@later
- mutant: evict-callback-takes-over-whatever-it-says
  hash: 34c7a0b61e20
  law: EVENTBUS-EVICT-008
  by: case eventbus/bus/evict/callback-may-take-the-diagnostic@later
- mutant: evict-counts-octets-of-the-refused-event
  hash: b3e23d1c053c
  law: EVENTBUS-EVICT-003
  by: case eventbus/bus/evict/measures-behind-a-drain@later
- mutant: evict-counts-the-refused-event
  hash: 2a28b00438eb
  law: EVENTBUS-EVICT-003
  by: case eventbus/bus/evict/measures-behind-a-drain@later
- mutant: evict-dropped-after-is-the-last-delivered
  hash: b9ccb74ba408
  law: EVENTBUS-EVICT-004
  by: case eventbus/bus/evict/dropped-after-is-the-refused-event@later
- mutant: evict-drops-what-is-buffered
  hash: e75d008f29f1
  law: EVENTBUS-EVICT-002
  by: case eventbus/bus/evict/buffered-then-evicted-then-done@later
- mutant: evict-has-an-id
  hash: e916fae44122
  law: EVENTBUS-EVICT-005
  by: case eventbus/bus/evict/exact-frames@later
- mutant: evict-has-an-id
  hash: e916fae44122
  law: EVENTBUS-ID-004
  by: case eventbus/bus/id/evictions-by-octets-take-none@later
- mutant: evict-has-its-frame-twice
  hash: 8ddc59f7a6eb
  law: EVENTBUS-EVICT-002
  by: case eventbus/bus/evict/buffered-then-evicted-then-done@later
- mutant: evict-has-no-last-frame
  hash: fdf2aee5cc4d
  law: EVENTBUS-EVICT-002
  by: case eventbus/bus/evict/buffered-then-evicted-then-done@later
- mutant: evict-has-one-reason-for-both
  hash: 269c210d9287
  law: EVENTBUS-EVICT-003
  by: case eventbus/bus/evict/queue-bytes-overflow-measures@later
- mutant: evict-keeps-the-abort-listener
  hash: c35bf7afce23
  law: EVENTBUS-EVICT-006
  by: case eventbus/bus/evict/listener-is-detached@later
- mutant: evict-leaves-no-diagnostic
  hash: 067434c73239
  law: EVENTBUS-EVICT-008
  by: case eventbus/bus/evict/callback-may-take-the-diagnostic@later
- mutant: evict-never-tells-event-bytes
  hash: 7a30e9ce373e
  law: EVENTBUS-EVICT-003
  by: case eventbus/bus/evict/measures-behind-a-drain@later
- mutant: evict-slot-stays-taken
  hash: 7c8ab0075866
  law: EVENTBUS-EVICT-007
  by: case eventbus/bus/evict/subscribe-again-at-once@later
- mutant: evict-slot-stays-taken
  hash: 7c8ab0075866
  law: EVENTBUS-LIMIT-003
  by: case eventbus/bus/limit/every-exit-frees-a-slot@later
- mutant: evict-tells-the-refused-type
  hash: ecd41ab8cc85
  law: EVENTBUS-EVICT-005
  by: case eventbus/bus/evict/exact-frames@later
- mutant: evict-waits-for-the-consumer
  hash: 3e0616d4fbe7
  law: EVENTBUS-EVICT-001
  by: case eventbus/bus/evict/first-refusal-is-enough@later
- mutant: fallback-counts-as-the-whole-app
  hash: 878c4eade0fa
  law: EVENTBUS-QUEUE-012
  by: case eventbus/bus/queue/fallback-counts-with-its-own-size@bounded
- mutant: fallback-passes-the-byte-cap
  hash: 30f9177832d2
  law: EVENTBUS-QUEUE-012
  by: case eventbus/bus/queue/fallback-at-the-byte-cap@bounded
- mutant: http-any-snapshot-will-do
  hash: ff5ac219a4bc
  law: EVENTBUS-HTTP-008
  by: case eventbus/server/snapshot/only-one@later
- mutant: http-bad-cursor-is-0
  hash: 05e38eef93d7
  law: EVENTBUS-HTTP-002
  by: vector cursor-largest-and-one
- mutant: http-bad-cursor-is-refused
  hash: 8906ad21a168
  law: EVENTBUS-HTTP-002
  by: vector cursor-largest-and-one
- mutant: http-bad-epoch-is-passed-on
  hash: 8313d75d304c
  law: EVENTBUS-HTTP-007
  by: case eventbus/server/epoch/malformed@later
- mutant: http-cursor-0-is-bad
  hash: 9673194d74e7
  law: EVENTBUS-HTTP-001
  by: vector cursor-zero
- mutant: http-cursor-0-is-bad
  hash: 9673194d74e7
  law: EVENTBUS-SUBSCRIBE-003
  by: vector cursor-zero
- mutant: http-cursor-has-no-leading-zeros
  hash: 2444e22eedf2
  law: EVENTBUS-HTTP-001
  by: vector cursor-leading-zeros
- mutant: http-cursor-is-not-passed-on
  hash: b44f589437d5
  law: EVENTBUS-HTTP-006
  by: case eventbus/server/resume/header-name-in-any-case@later
- mutant: http-cursor-is-one-too-large
  hash: 722a74dfc002
  law: EVENTBUS-HTTP-006
  by: case eventbus/server/query/with-a-cursor@later
- mutant: http-cursor-may-be-2-to-the-53
  hash: ff0043a932b0
  law: EVENTBUS-HTTP-003
  by: vector cursor-largest-and-one
- mutant: http-cursor-may-have-a-sign
  hash: c9365fb97bfb
  law: EVENTBUS-HTTP-001
  by: vector cursor-plus
- mutant: http-cursor-may-not-be-the-largest
  hash: 238d3651c55b
  law: EVENTBUS-HTTP-003
  by: vector cursor-largest
- mutant: http-epoch-is-not-advertised
  hash: 4567bf8e9b3f
  law: EVENTBUS-HTTP-007
  by: case eventbus/server/epoch/advertised@later
- mutant: http-epoch-is-not-honoured
  hash: 5c661a580022
  law: EVENTBUS-HTTP-007
  by: case eventbus/server/epoch/longest@later
- mutant: http-epoch-of-64-is-bad
  hash: 41c311abad9e
  law: EVENTBUS-HTTP-007
  by: case eventbus/server/epoch/longest@later
- mutant: http-epoch-of-65-is-good
  hash: 96e4feb303ed
  law: EVENTBUS-HTTP-007
  by: case eventbus/server/epoch/malformed@later
- mutant: http-first-of-repeated-cursors-counts
  hash: 61bf8f99e843
  law: EVENTBUS-HTTP-001
  by: vector cursor-repeated
- mutant: http-max-queued-begins-at-15
  hash: 07d7be2f3eb0
  law: EVENTBUS-HTTP-004
  by: vector max-queued-below-the-least
- mutant: http-max-queued-begins-at-17
  hash: 6107d678fffa
  law: EVENTBUS-HTTP-004
  by: vector max-queued-least
- mutant: http-max-queued-bytes-is-refused
  hash: dadcb3cca56a
  law: EVENTBUS-HTTP-005
  by: vector max-queued-byte-cap-is-ignored
- mutant: http-max-queued-ends-at-2047
  hash: 7b4ec64c9a33
  law: EVENTBUS-HTTP-004
  by: vector max-queued-most
- mutant: http-max-queued-ends-at-2049
  hash: 60576dc31519
  law: EVENTBUS-HTTP-004
  by: vector max-queued-above-the-most
- mutant: http-max-queued-has-another-code
  hash: aff109095dcf
  law: EVENTBUS-HTTP-004
  by: vector max-queued-below-the-least
- mutant: http-max-queued-is-not-applied
  hash: 70b69197a44a
  law: EVENTBUS-HTTP-004
  by: vector max-queued-least
- mutant: http-max-queued-may-be-empty
  hash: 2190b8bdbe15
  law: EVENTBUS-HTTP-004
  by: vector max-queued-empty
- mutant: http-max-queued-may-be-padded
  hash: ec42d3affb9e
  law: EVENTBUS-HTTP-004
  by: vector max-queued-plus-as-a-space
- mutant: http-max-queued-may-be-repeated
  hash: b2a3759967ab
  law: EVENTBUS-HTTP-004
  by: vector max-queued-two-values
- mutant: http-schema-is-no-capability
  hash: c55b0fec8bf6
  law: EVENTBUS-HTTP-010
  by: case eventbus/server/header/capability-tags@later
- mutant: http-session-is-looked-up-first
  hash: 741f071d7565
  law: EVENTBUS-HTTP-009
  by: case eventbus/server/header/query-before-session@later
- mutant: http-snapshot-comes-before-the-replay
  hash: b54418cf0565
  law: EVENTBUS-HTTP-008
  by: case eventbus/server/snapshot/behind-the-replay@later
- mutant: http-snapshot-lacks-what-is-not-known
  hash: 199363798d1d
  law: EVENTBUS-HTTP-008
  by: case eventbus/server/snapshot/members@later
- mutant: http-stream-may-be-transformed
  hash: 27f5b6a49ecc
  law: EVENTBUS-HTTP-009
  by: case eventbus/server/header/opens-a-stream@later
- mutant: http-unknown-session-is-400
  hash: ba0f2800ce36
  law: EVENTBUS-HTTP-009
  by: case eventbus/server/end/no-stream-afterwards@later
- mutant: http-warnings-are-no-capability
  hash: 95a662bc45d0
  law: EVENTBUS-HTTP-010
  by: case eventbus/server/header/capability-tags@later
- mutant: id-epoch-changes
  hash: db34855b059f
  law: EVENTBUS-ID-007
  by: case eventbus/bus/id/epoch-is-fresh-and-constant@later
- mutant: id-epoch-has-braces
  hash: e6916398de7f
  law: EVENTBUS-ID-007
  by: case eventbus/bus/id/epoch-is-fresh-and-constant@later
- mutant: id-epoch-is-the-same-for-all
  hash: 47efdffd20a9
  law: EVENTBUS-ID-007
  by: case eventbus/bus/id/epoch-is-fresh-and-constant@later
- mutant: id-events-have-version-2
  hash: b8007efafe17
  law: EVENTBUS-ID-003
  by: case eventbus/bus/id/every-frame-is-version-1@later
- mutant: id-first-is-0
  hash: 3b951af7d83a
  law: EVENTBUS-ID-001
  by: case eventbus/bus/id/first-after-a-cursor@later
- mutant: id-grows-by-2
  hash: 94bb4e1061d2
  law: EVENTBUS-ID-001
  by: case eventbus/bus/id/first-after-a-cursor@later
- mutant: id-is-taken-by-a-warning
  hash: 6080d4e63d0d
  law: EVENTBUS-ID-005
  by: case eventbus/bus/id/evictions-by-octets-take-none@later
- mutant: id-is-taken-by-an-eviction
  hash: 3542017b2527
  law: EVENTBUS-ID-005
  by: case eventbus/bus/id/evictions-by-octets-take-none@later
- mutant: id-is-taken-by-the-end-of-a-replay
  hash: e1de54faa40b
  law: EVENTBUS-ID-005
  by: case eventbus/bus/id/evictions-by-octets-take-none@later
- mutant: id-last-event-id-falls-back-to-the-oldest-lag
  hash: 7822c6091616
  law: EVENTBUS-ID-002
  by: case eventbus/bus/id/grows-by-one@later
- mutant: id-last-event-id-is-the-next-one
  hash: 21c8f1750d24
  law: EVENTBUS-ID-002
  by: case eventbus/bus/id/first-after-a-cursor@later
- mutant: id-synthetic-frames-have-0
  hash: c146fc195056
  law: EVENTBUS-ID-004
  by: case eventbus/bus/id/evictions-by-octets-take-none@later
- mutant: id-synthetic-frames-have-null
  hash: 1eedb95200ff
  law: EVENTBUS-ID-004
  by: case eventbus/bus/id/evictions-by-octets-take-none@later
- mutant: id-synthetic-frames-have-version-0
  hash: bf9a4ea1d5c1
  law: EVENTBUS-ID-003
  by: case eventbus/bus/id/every-frame-is-version-1@later
- mutant: id-version-is-a-string
  hash: b5a7bc1c3c2c
  law: EVENTBUS-ID-003
  by: case eventbus/bus/id/every-frame-is-version-1@later
- mutant: limit-error-carries-the-count
  hash: 90be74ecd5c6
  law: EVENTBUS-LIMIT-002
  by: case eventbus/bus/limit/typed-error@later
- mutant: limit-is-65-by-default
  hash: 75336e708b9b
  law: EVENTBUS-LIMIT-001
  by: case eventbus/bus/limit/default-is-64@later
- mutant: limit-lets-one-more-in
  hash: 9c602bd106ec
  law: EVENTBUS-LIMIT-001
  by: case eventbus/bus/limit/default-is-64@later
- mutant: limit-message-has-no-number
  hash: cca7e277b432
  law: EVENTBUS-LIMIT-002
  by: case eventbus/bus/limit/typed-error@later
- mutant: limit-over-http-does-not-name-the-limit
  hash: 5caea9fd0223
  law: EVENTBUS-LIMIT-005
  by: case eventbus/server/limit/status-429@later
- mutant: limit-over-http-ends-in-silence
  hash: 621bef202928
  law: EVENTBUS-LIMIT-004
  by: case eventbus/server/limit/stream-error@seed
- mutant: limit-over-http-has-no-retry-after
  hash: 39ac58510a6f
  law: EVENTBUS-LIMIT-005
  by: case eventbus/server/limit/status-429@later
- mutant: limit-over-http-is-429-in-seed
  hash: 00e6aadfff6e
  law: EVENTBUS-LIMIT-004
  by: case eventbus/server/limit/stream-error@seed
- mutant: limit-over-http-is-503
  hash: a628adb7f23c
  law: EVENTBUS-LIMIT-005
  by: case eventbus/server/limit/status-429@later
- mutant: limit-over-http-is-a-stream-in-later
  hash: f57b6310384c
  law: EVENTBUS-LIMIT-005
  by: case eventbus/server/limit/status-429@bounded
- mutant: limit-over-http-says-nothing
  hash: 7ee69522a72e
  law: EVENTBUS-LIMIT-004
  by: case eventbus/server/limit/stream-error@seed
- mutant: limit-refused-takes-an-attached-one-off
  hash: 08312bf4c8a7
  law: EVENTBUS-LIMIT-003
  by: case eventbus/bus/limit/every-exit-frees-a-slot@later
- mutant: oversized-begins-above-the-threshold
  hash: 3b3b6c7fcff4
  law: EVENTBUS-RING-009
  by: case eventbus/bus/ring/default-oversized-share@bounded
- mutant: oversized-expire-a-moment-late
  hash: 10e88811777e
  law: EVENTBUS-RING-010
  by: case eventbus/bus/ring/age-is-by-the-clock-of-the-bus@bounded
- mutant: oversized-expire-only-at-a-publish
  hash: f3afa091ec25
  law: EVENTBUS-RING-010
  by: case eventbus/bus/ring/age-is-by-the-clock-of-the-bus@bounded
- mutant: oversized-have-no-share
  hash: 1ef83cc37a92
  law: EVENTBUS-RING-009
  by: case eventbus/bus/ring/default-oversized-share@bounded
- mutant: oversized-never-expire
  hash: 2056e4a120fa
  law: EVENTBUS-RING-010
  by: case eventbus/bus/ring/age-is-by-the-clock-of-the-bus@bounded
- mutant: oversized-share-drops-the-newest
  hash: a41a4b10c545
  law: EVENTBUS-RING-009
  by: case eventbus/bus/ring/oversized-share@bounded
- mutant: parts-gap-of-one-is-silent
  hash: 6dc9b9ef15ec
  law: PARTS-REPLAY-002
  by: case parts/replay-buffer/gaps
- mutant: parts-id-is-taken-before-the-lock
  hash: 8b40458c2dae
  law: PARTS-CALL-002
  by: case parts/replay-buffer/concurrent
- mutant: parts-ids-wrap-at-1024
  hash: f351949d73bb
  law: PARTS-REPLAY-003
  by: case parts/replay-buffer/volume
- mutant: parts-publish-fails-on-a-full-ring
  hash: 89b8d0826fdc
  law: PARTS-CALL-001
  by: case parts/queues/generated
- mutant: parts-queue-evicts-early
  hash: 46c5f4250588
  law: PARTS-QUEUE-001
  by: case parts/queues/below-cap
- mutant: parts-queue-evicts-late
  hash: 39406d428d8c
  law: PARTS-QUEUE-002
  by: case parts/queues/generated
- mutant: parts-queue-evicts-the-newest-subscriber
  hash: d16cec5f4d61
  law: PARTS-QUEUE-003
  by: case parts/queues/isolation
- mutant: parts-replay-includes-the-cursor
  hash: e02b85a111a2
  law: PARTS-REPLAY-001
  by: case parts/replay-buffer/generated
- mutant: parts-ring-never-evicts
  hash: de48042d9bb5
  law: PARTS-BOUND-001
  by: case parts/replay-buffer/bounded
- mutant: parts-slot-is-never-freed
  hash: 60d9a03a51ce
  law: PARTS-QUEUE-004
  by: case parts/queues/generated
- mutant: proxy-changes-the-finish-reason
  hash: 151f7cd5ac4f
  law: SSE-PROXY-011
  by: case sse/proxy/llm/openai/compact
- mutant: proxy-destroys-non-ascii-and-ends-the-last-event
  hash: fcee443c3367
  law: SSE-PROXY-001
  by: case sse/proxy/crossed/unicode
- mutant: proxy-destroys-non-ascii-and-ends-the-last-event
  hash: fcee443c3367
  law: SSE-PROXY-005
  by: case sse/proxy/end/broken-before-the-blank-line
- mutant: proxy-drops-last-event-id-and-serves-one-at-a-time
  hash: 6dd3d3b0b8bf
  law: SSE-PROXY-008
  by: case sse/proxy/forward/last-event-id
- mutant: proxy-drops-last-event-id-and-serves-one-at-a-time
  hash: 6dd3d3b0b8bf
  law: SSE-PROXY-010
  by: case sse/proxy/isolation/concurrent-streams
- mutant: proxy-keeps-reading-after-the-client-has-left
  hash: 1b11def57a79
  law: SSE-PROXY-007
  by: case sse/proxy/end/client-leaves-while-idle
- mutant: proxy-looks-for-two-line-feeds
  hash: 8d8af6a8e3f7
  law: SSE-PROXY-002
  by: case sse/proxy/crossed/prompt-cr-40kb-identity
- mutant: proxy-reads-the-whole-response-first
  hash: cfc10868d4f1
  law: SSE-PROXY-002
  by: case sse/proxy/crossed/prompt-cr-40kb-identity
- mutant: proxy-reads-the-whole-response-first
  hash: cfc10868d4f1
  law: SSE-PROXY-003
  by: case sse/proxy/prompt/head
- mutant: proxy-reads-the-whole-response-first
  hash: cfc10868d4f1
  law: SSE-PROXY-004
  by: case sse/proxy/prompt/comment
- mutant: proxy-reads-the-whole-response-first
  hash: cfc10868d4f1
  law: SSE-PROXY-006
  by: case sse/proxy/end/broken-upstream
- mutant: proxy-repeats-the-last-read-of-any-stream
  hash: 546d6d8235b3
  law: SSE-PROXY-009
  by: case sse/proxy/isolation/concurrent-streams
- mutant: publish-always-writes-an-originator
  hash: 16fc8ecfb043
  law: EVENTBUS-PUBLISH-005
  by: case eventbus/bus/publish/absent-stays-absent@later
- mutant: publish-counts-octets-of-what-has-no-text
  hash: fe6b59c3f5dc
  law: EVENTBUS-PUBLISH-007
  by: case eventbus/bus/publish/unencodable-adds-no-octets@seed
- mutant: publish-diagnostic-names-the-originator
  hash: 3b1ee0916dc7
  law: EVENTBUS-PUBLISH-008
  by: case eventbus/bus/publish/refusal-names-the-type@later
- mutant: publish-drops-a-lone-meta-member
  hash: 9d854026de59
  law: EVENTBUS-PUBLISH-004
  by: case eventbus/bus/publish/keeps-other-meta@later
- mutant: publish-forgets-one-that-waits
  hash: 92d041f17925
  law: EVENTBUS-PUBLISH-006
  by: case eventbus/bus/publish/to-64-subscribers@later
- mutant: publish-gives-twice-to-one-that-waits
  hash: f162bbf69886
  law: EVENTBUS-PUBLISH-006
  by: case eventbus/bus/publish/to-64-subscribers@later
- mutant: publish-gives-twice-to-one-that-waits
  hash: f162bbf69886
  law: EVENTBUS-QUEUE-003
  by: case eventbus/bus/queue/one-event-for-one-ask@later
- mutant: publish-loses-the-originator
  hash: b410157c4ae7
  law: EVENTBUS-PUBLISH-005
  by: case eventbus/bus/publish/absent-stays-absent@later
- mutant: publish-on-a-closed-bus-returns-an-event
  hash: cfa285d9fde7
  law: EVENTBUS-PUBLISH-002
  by: case eventbus/bus/publish/on-a-bus-closed-unused@later
- mutant: publish-on-a-closed-bus-takes-an-id
  hash: bff08f3047eb
  law: EVENTBUS-PUBLISH-002
  by: case eventbus/bus/publish/on-a-bus-closed-unused@later
- mutant: publish-panics-at-what-has-no-text
  hash: 54489a9011c4
  law: EVENTBUS-PUBLISH-003
  by: case eventbus/bus/publish/never-throws@seed
- mutant: publish-panics-with-a-diagnostic
  hash: a0e968145fd0
  law: EVENTBUS-PUBLISH-003
  by: case eventbus/bus/publish/throws-for-no-diagnostic@later
- mutant: publish-refused-burns-an-id
  hash: 91b90f3a13c6
  law: EVENTBUS-PUBLISH-008
  by: case eventbus/bus/publish/unencodable-burns-no-id@later
- mutant: publish-refuses-what-has-no-text-early
  hash: 7ccf11818026
  law: EVENTBUS-PUBLISH-007
  by: case eventbus/bus/publish/unencodable-adds-no-octets@seed
- mutant: publish-replaces-negative-timestamps
  hash: 7620da9c949b
  law: EVENTBUS-PUBLISH-004
  by: case eventbus/bus/publish/keeps-finite-stamps@later
- mutant: publish-replaces-timestamp-0
  hash: 1bef7869b5c7
  law: EVENTBUS-PUBLISH-004
  by: case eventbus/bus/publish/keeps-finite-stamps@later
- mutant: publish-returns-it-without-id
  hash: c1580293df98
  law: EVENTBUS-PUBLISH-001
  by: case eventbus/bus/publish/large-data@later
- mutant: publish-returns-it-without-originator
  hash: ff8fa673fe1a
  law: EVENTBUS-PUBLISH-001
  by: case eventbus/bus/publish/returned-live-and-replayed-are-equal@later
- mutant: publish-rounds-timestamps
  hash: 8eb2bb8709cf
  law: EVENTBUS-PUBLISH-004
  by: case eventbus/bus/publish/keeps-finite-stamps@later
- mutant: publish-says-nothing-of-what-has-no-text
  hash: 16533d959c36
  law: EVENTBUS-PUBLISH-007
  by: case eventbus/bus/publish/unencodable-is-diagnosed@seed
- mutant: publish-skips-one-behind-an-evicted
  hash: 25bc18336f09
  law: EVENTBUS-PUBLISH-006
  by: case eventbus/bus/publish/many-are-full@later
- mutant: publish-stamps-again-when-taken
  hash: 1cdfa66a3c7d
  law: EVENTBUS-PUBLISH-004
  by: case eventbus/bus/publish/keeps-finite-stamps@later
- mutant: publish-stamps-in-seconds
  hash: db1a42e5e90a
  law: EVENTBUS-PUBLISH-004
  by: case eventbus/bus/publish/keeps-other-meta@later
- mutant: publish-takes-what-has-no-text
  hash: fb297a87ef36
  law: EVENTBUS-PUBLISH-008
  by: case eventbus/bus/publish/refusal-names-the-type@later
- mutant: publish-writes-null-for-no-data
  hash: f00d1a1f6d00
  law: EVENTBUS-PUBLISH-005
  by: case eventbus/bus/publish/absent-stays-absent@later
- mutant: queue-byte-cap-binds-behind-forced-frames
  hash: 9e205faf7734
  law: EVENTBUS-QUEUE-005
  by: case eventbus/bus/queue/oversized-behind-a-replay@later
- mutant: queue-byte-cap-binds-the-first-frame
  hash: 19db3d8208f5
  law: EVENTBUS-QUEUE-005
  by: case eventbus/bus/queue/oversized-again-once-taken@later
- mutant: queue-byte-cap-goes-first
  hash: 70b6fd48532d
  law: EVENTBUS-QUEUE-006
  by: case eventbus/bus/queue/frame-cap-goes-first@later
- mutant: queue-byte-cap-is-asked-before-the-event
  hash: 5f98dcd1d561
  law: EVENTBUS-QUEUE-004
  by: case eventbus/bus/queue/byte-cap-in-every-size@later
- mutant: queue-byte-cap-may-not-be-used-up
  hash: 344ccc190e45
  law: EVENTBUS-QUEUE-004
  by: case eventbus/bus/queue/byte-cap-in-every-size@later
- mutant: queue-counts-forced-frames
  hash: f2c8f188cf95
  law: EVENTBUS-QUEUE-002
  by: case eventbus/bus/queue/budget-resync-takes-no-room@later
- mutant: queue-counts-octets-of-replayed-events
  hash: 30f8e7928a84
  law: EVENTBUS-QUEUE-002
  by: case eventbus/bus/queue/forced-frames-use-no-octets@later
- mutant: queue-eviction-goes-to-the-front
  hash: 7d8db109ec86
  law: EVENTBUS-EVICT-002
  by: case eventbus/bus/evict/buffered-then-evicted-then-done@later
- mutant: queue-eviction-goes-to-the-front
  hash: 7d8db109ec86
  law: EVENTBUS-QUEUE-010
  by: case eventbus/bus/queue/first-in-first-out@later
- mutant: queue-frames-are-not-given-back
  hash: d65944839aa4
  law: EVENTBUS-QUEUE-007
  by: case eventbus/bus/queue/draining-all-makes-the-queue-empty@later
- mutant: queue-handed-over-event-uses-up-a-place
  hash: e4a6651a651d
  law: EVENTBUS-QUEUE-003
  by: case eventbus/bus/queue/one-event-for-one-ask@later
- mutant: queue-octets-are-not-given-back
  hash: 82cb18eaab76
  law: EVENTBUS-QUEUE-007
  by: case eventbus/bus/queue/draining-all-makes-the-queue-empty@later
- mutant: queue-size-is-computed-at-once-in-seed
  hash: 1b3fb64520a0
  law: EVENTBUS-QUEUE-009
  by: case eventbus/bus/queue/direct-delivery-is-not-sized@seed
- mutant: queue-size-is-computed-twice
  hash: 8d7a95771508
  law: EVENTBUS-QUEUE-009
  by: case eventbus/bus/queue/direct-delivery-is-not-sized@later
- mutant: queue-size-is-in-characters
  hash: cf9d97abd361
  law: EVENTBUS-QUEUE-008
  by: case eventbus/bus/queue/size-is-octets-of-utf8@later
- mutant: queue-size-is-that-of-the-data
  hash: 16887be24829
  law: EVENTBUS-QUEUE-008
  by: case eventbus/bus/queue/size-grows-with-the-id@later
- mutant: queue-size-leaves-the-id-out
  hash: 7848c64a9d09
  law: EVENTBUS-QUEUE-008
  by: case eventbus/bus/queue/size-grows-with-the-id@later
- mutant: queue-size-leaves-the-originator-out
  hash: e1df74acbf80
  law: EVENTBUS-QUEUE-008
  by: case eventbus/bus/queue/size-of-the-envelope@later
- mutant: queue-takes-one-less
  hash: 5361257c0d27
  law: EVENTBUS-QUEUE-001
  by: case eventbus/bus/queue/cap-applies-to-each-subscriber@later
- mutant: queue-takes-one-more
  hash: 00ca8461f94b
  law: EVENTBUS-QUEUE-001
  by: case eventbus/bus/queue/cap-applies-to-each-subscriber@later
- mutant: queue-takes-one-more
  hash: 00ca8461f94b
  law: EVENTBUS-SUBSCRIBE-004
  by: case eventbus/bus/subscribe/default-cap-is-256@later
- mutant: queue-takes-the-refused-event-as-well
  hash: 61afbd202f4c
  law: EVENTBUS-QUEUE-011
  by: case eventbus/bus/queue/evicted-takes-nothing@later
- mutant: queue-warning-goes-to-the-front
  hash: 6fc9788c3794
  law: EVENTBUS-QUEUE-010
  by: case eventbus/bus/queue/first-in-first-out@later
- mutant: queue-warning-goes-to-the-front
  hash: 6fc9788c3794
  law: EVENTBUS-WARN-007
  by: case eventbus/bus/warn/behind-everything-that-was-queued@later
- mutant: reducer-any-threshold-will-do
  hash: be87057e4ca7
  law: EVENTBUS-REDUCER-009
  by: vector reduce-warning-with-a-bad-threshold
- mutant: reducer-everything-passes
  hash: dd326ed399f2
  law: EVENTBUS-REDUCER-002
  by: vector reduce-awaiting-skips-a-permission-request
- mutant: reducer-evicted-may-have-text-for-numbers
  hash: 018a381f9935
  law: EVENTBUS-REDUCER-009
  by: vector reduce-evicted-with-bad-numbers
- mutant: reducer-evicted-needs-its-numbers
  hash: 9b2ad268615d
  law: EVENTBUS-REDUCER-009
  by: vector reduce-evicted-with-a-reason-alone
- mutant: reducer-first-terminal-counts
  hash: 3d17904957aa
  law: EVENTBUS-REDUCER-006
  by: vector reduce-terminal-client-evicted-then-session-died
- mutant: reducer-id-goes-back
  hash: 32710960fa55
  law: EVENTBUS-REDUCER-003
  by: vector reduce-cursor-is-the-largest
- mutant: reducer-last-terminal-counts
  hash: 7d3f586f9f9d
  law: EVENTBUS-REDUCER-006
  by: vector reduce-terminal-session-died-then-session-closed
- mutant: reducer-malformed-is-applied
  hash: 639b6ee1b4a5
  law: EVENTBUS-REDUCER-008
  by: vector reduce-awaiting-counts-malformed-types
- mutant: reducer-malformed-is-not-counted
  hash: b477bd9e9e79
  law: EVENTBUS-REDUCER-008
  by: vector reduce-awaiting-counts-malformed-types
- mutant: reducer-new-view-awaits-a-resync
  hash: b98d29971c71
  law: EVENTBUS-REDUCER-004
  by: vector reduce-fresh
- mutant: reducer-reason-may-be-empty
  hash: 7a6e637f50a6
  law: EVENTBUS-REDUCER-009
  by: vector reduce-resync-with-a-bad-reason
- mutant: reducer-replay-complete-ends-the-waiting
  hash: 81f1c95f6cbe
  law: EVENTBUS-REDUCER-004
  by: vector reduce-replay-complete-does-not-end-the-waiting
- mutant: reducer-replay-complete-is-remembered
  hash: 362f6b81bb7c
  law: EVENTBUS-REDUCER-010
  by: case eventbus/reducer/type/replay-complete-is-not-modelled@later
- mutant: reducer-replay-complete-moves-the-id
  hash: e7d9e776a974
  law: EVENTBUS-REDUCER-010
  by: case eventbus/reducer/type/replay-complete-is-not-modelled@later
- mutant: reducer-resync-drops-permissions
  hash: b08574d5c539
  law: EVENTBUS-REDUCER-001
  by: vector reduce-resync-keeps-pending-permissions
- mutant: reducer-resync-ends-the-view
  hash: 49d41e0b77b3
  law: EVENTBUS-REDUCER-001
  by: vector reduce-resync
- mutant: reducer-resync-is-not-awaited
  hash: be8aa6e2196d
  law: EVENTBUS-REDUCER-001
  by: vector reduce-resync
- mutant: reducer-resync-is-not-counted
  hash: 254c16c24f73
  law: EVENTBUS-REDUCER-001
  by: vector reduce-resync-twice
- mutant: reducer-resync-needs-one-number
  hash: 1e0b4d94e897
  law: EVENTBUS-REDUCER-009
  by: vector reduce-resync-with-bad-numbers
- mutant: reducer-resync-reasons-are-a-list
  hash: 21560f92e5ba
  law: EVENTBUS-REDUCER-009
  by: vector reduce-resync-with-an-unknown-reason
- mutant: reducer-second-resync-ends-the-waiting
  hash: b90d81340d2f
  law: EVENTBUS-REDUCER-004
  by: vector reduce-resync-twice
- mutant: reducer-skipped-events-do-not-move-the-id
  hash: 3011736dd02e
  law: EVENTBUS-REDUCER-003
  by: vector reduce-awaiting-skips-a-permission-request
- mutant: reducer-snapshot-does-not-pass
  hash: 79a131233321
  law: EVENTBUS-REDUCER-002
  by: vector reduce-awaiting-applies-a-snapshot
- mutant: reducer-snapshot-ends-the-waiting
  hash: dd259a2760bc
  law: EVENTBUS-REDUCER-004
  by: vector reduce-awaiting-applies-a-snapshot
- mutant: reducer-stream-outranks-session
  hash: a8881c5881ca
  law: EVENTBUS-REDUCER-006
  by: vector reduce-terminal-client-evicted-then-session-died
- mutant: reducer-terminal-keeps-permissions
  hash: 0d88cf887432
  law: EVENTBUS-REDUCER-005
  by: vector reduce-client-evicted-ends-the-view
- mutant: reducer-terminal-leaves-it-alive
  hash: d71753c2935b
  law: EVENTBUS-REDUCER-005
  by: vector reduce-stream-error-ends-the-view
- mutant: reducer-truncation-does-not-pass
  hash: 96f1640fa394
  law: EVENTBUS-REDUCER-002
  by: vector reduce-awaiting-applies-degraded-recording
- mutant: reducer-unknown-events-do-not-move-the-id
  hash: 0b261dda3857
  law: EVENTBUS-REDUCER-003
  by: vector reduce-cursor-is-the-largest
- mutant: reducer-unknown-is-counted
  hash: c48f9b911a3c
  law: EVENTBUS-REDUCER-008
  by: vector reduce-fresh
- mutant: reducer-warning-ends-the-view
  hash: 7fd31861df9c
  law: EVENTBUS-REDUCER-007
  by: vector reduce-warnings-are-counted
- mutant: reducer-warning-is-counted-once
  hash: f025f4462d5a
  law: EVENTBUS-REDUCER-007
  by: vector reduce-warnings-are-counted
- mutant: reducer-warning-needs-no-last-id
  hash: 2e7ed9f6b352
  law: EVENTBUS-REDUCER-009
  by: vector reduce-warning-with-missing-numbers
- mutant: reducer-warning-passes
  hash: ee04038511e2
  law: EVENTBUS-REDUCER-002
  by: vector reduce-awaiting-skips-a-warning
- mutant: replay-alias-is-the-next-id
  hash: 734f3dae9bb8
  law: EVENTBUS-REPLAY-005
  by: case eventbus/bus/replay/complete-alias@later
- mutant: replay-begins-one-too-late
  hash: 9bcf00376bc6
  law: EVENTBUS-REPLAY-001
  by: case eventbus/bus/publish/unencodable-is-kept@seed
- mutant: replay-begins-one-too-late
  hash: 9bcf00376bc6
  law: EVENTBUS-REPLAY-008
  by: case eventbus/bus/replay/is-as-old-as-the-subscription@later
- mutant: replay-begins-with-the-cursor
  hash: 4df5987e5519
  law: EVENTBUS-REPLAY-001
  by: case eventbus/bus/publish/unencodable-is-kept@seed
- mutant: replay-begins-with-the-cursor
  hash: 4df5987e5519
  law: EVENTBUS-REPLAY-009
  by: case eventbus/bus/replay/up-to-date-cursor@later
- mutant: replay-budget-binds-the-first-frame
  hash: ba43f12c80f7
  law: EVENTBUS-REPLAY-010
  by: case eventbus/bus/replay/budget-at-its-limits@later
- mutant: replay-budget-is-8000000
  hash: b77cc9d45e60
  law: EVENTBUS-REPLAY-010
  by: case eventbus/bus/replay/budget-by-default@later
- mutant: replay-budget-lets-one-more-through
  hash: 5c2ecbc9dcde
  law: EVENTBUS-REPLAY-010
  by: case eventbus/bus/replay/budget-at-its-limits@later
- mutant: replay-budget-may-be-negative
  hash: bb32ff9bd6b4
  law: EVENTBUS-REPLAY-010
  by: case eventbus/bus/replay/budget-out-of-range@later
- mutant: replay-budget-may-not-be-used-up
  hash: 55d56d32ffec
  law: EVENTBUS-REPLAY-010
  by: case eventbus/bus/replay/budget-at-its-limits@later
- mutant: replay-count-is-a-difference-of-ids
  hash: 6ae09e122c83
  law: EVENTBUS-REPLAY-003
  by: case eventbus/bus/replay/complete-counts-frames@later
- mutant: replay-counts-as-live
  hash: 7d73fd4e14bd
  law: EVENTBUS-REPLAY-007
  by: case eventbus/bus/replay/leaves-the-frame-cap-whole@later
- mutant: replay-cut-off-comes-with-no-resync
  hash: 7f9f9f289eff
  law: EVENTBUS-REPLAY-011
  by: case eventbus/bus/replay/cut-off-after-a-wrong-epoch@later
- mutant: replay-cut-off-counts-all
  hash: b769bebc1a98
  law: EVENTBUS-REPLAY-011
  by: case eventbus/bus/replay/cut-off-count@later
- mutant: replay-cut-off-goes-on-behind-the-resync
  hash: 2cdf740e2bb6
  law: EVENTBUS-REPLAY-010
  by: case eventbus/bus/replay/budget-at-its-limits@later
- mutant: replay-cut-off-goes-on-behind-the-resync
  hash: 2cdf740e2bb6
  law: EVENTBUS-REPLAY-011
  by: case eventbus/bus/replay/cut-off-after-a-wrong-epoch@later
- mutant: replay-end-names-the-last-id-wrongly
  hash: 398c8bc50432
  law: EVENTBUS-REPLAY-003
  by: case eventbus/bus/replay/complete-counts-frames@later
- mutant: replay-ends-behind-the-first-live-event
  hash: 8f6dfcdebb1c
  law: EVENTBUS-REPLAY-002
  by: case eventbus/bus/replay/complete-in-every-cursor-case@later
- mutant: replay-has-no-end-behind-a-resync
  hash: e138c0d66a1f
  law: EVENTBUS-REPLAY-002
  by: case eventbus/bus/replay/complete-in-every-cursor-case@later
- mutant: replay-has-no-end-if-it-is-empty
  hash: b7ff09a00f80
  law: EVENTBUS-REPLAY-002
  by: case eventbus/bus/replay/complete-in-every-cursor-case@later
- mutant: replay-has-no-end-if-it-is-empty
  hash: b7ff09a00f80
  law: EVENTBUS-REPLAY-009
  by: case eventbus/bus/replay/cursor-0-on-a-new-bus@later
- mutant: replay-is-cut-at-the-cap
  hash: fc72de036945
  law: EVENTBUS-REPLAY-006
  by: case eventbus/bus/replay/bypasses-the-frame-cap@later
- mutant: replay-last-event-comes-twice
  hash: 101f34ca25df
  law: EVENTBUS-CONCURRENCY-002
  by: case eventbus/bus/concurrency/random-interleaving@later
- mutant: replay-last-event-comes-twice
  hash: 101f34ca25df
  law: EVENTBUS-REPLAY-008
  by: case eventbus/bus/replay/is-as-old-as-the-subscription@later
- mutant: replay-loses-the-first-live-event
  hash: 9b316109ea37
  law: EVENTBUS-CONCURRENCY-002
  by: case eventbus/bus/concurrency/random-interleaving@later
- mutant: replay-loses-the-first-live-event
  hash: 9b316109ea37
  law: EVENTBUS-REPLAY-008
  by: case eventbus/bus/replay/is-as-old-as-the-subscription@later
- mutant: replay-of-nothing-has-a-last-id
  hash: 31e6228de88d
  law: EVENTBUS-REPLAY-004
  by: case eventbus/bus/replay/complete-of-an-empty-ring@later
- mutant: resync-budget-frame-names-the-cursor
  hash: 5388b6d9469d
  law: EVENTBUS-RESYNC-011
  by: case eventbus/bus/resync/budget-frame-after-a-wrong-epoch@later
- mutant: resync-budget-frame-names-the-next-but-one
  hash: dffeefa461a1
  law: EVENTBUS-RESYNC-011
  by: case eventbus/bus/resync/budget-frame-after-a-wrong-epoch@later
- mutant: resync-comes-behind-the-replay
  hash: e08ab104ca83
  law: EVENTBUS-RESYNC-003
  by: case eventbus/bus/resync/comes-first@later
- mutant: resync-comes-twice
  hash: 5c2440e2c408
  law: EVENTBUS-RESYNC-003
  by: case eventbus/bus/resync/comes-first@later
- mutant: resync-cursor-at-the-end-is-taken-for-beyond
  hash: 8e1040ee1f2c
  law: EVENTBUS-REPLAY-009
  by: case eventbus/bus/replay/up-to-date-cursor@later
- mutant: resync-cursor-at-the-end-is-taken-for-beyond
  hash: 8e1040ee1f2c
  law: EVENTBUS-RESYNC-005
  by: case eventbus/bus/resync/reset-ends-when-ids-catch-up@later
- mutant: resync-cursor-one-beyond-is-not-noticed
  hash: e97cffdf2e27
  law: EVENTBUS-RESYNC-005
  by: case eventbus/bus/resync/reset-ends-when-ids-catch-up@later
- mutant: resync-epoch-alone-is-a-cursor
  hash: 68a202bdf013
  law: EVENTBUS-RESYNC-010
  by: case eventbus/bus/resync/epoch-without-a-cursor@later
- mutant: resync-epoch-mismatch-is-not-told
  hash: 0a40bb15e755
  law: EVENTBUS-RESYNC-008
  by: case eventbus/bus/resync/almost-the-epoch@later
- mutant: resync-epoch-mismatch-replays-from-the-cursor
  hash: b7c3464ba82c
  law: EVENTBUS-RESYNC-008
  by: case eventbus/bus/resync/wrong-epoch-on-a-ring-with-a-gap@later
- mutant: resync-epoch-reset-names-0-for-an-empty-ring
  hash: 267fbf50c0b1
  law: EVENTBUS-RESYNC-006
  by: case eventbus/bus/resync/reset-frame@later
- mutant: resync-epoch-reset-replays-nothing
  hash: fcf4e3f944e0
  law: EVENTBUS-RESYNC-007
  by: case eventbus/bus/resync/reset-replays-everything@later
- mutant: resync-epochs-are-compared-by-length
  hash: 2eb9f6ec4111
  law: EVENTBUS-RESYNC-008
  by: case eventbus/bus/resync/almost-the-epoch@later
- mutant: resync-gap-of-one-is-missed
  hash: e1570cc519a1
  law: EVENTBUS-RESYNC-001
  by: case eventbus/bus/resync/gap-in-the-default-ring@later
- mutant: resync-gap-where-there-is-none
  hash: 6daba81cb17c
  law: EVENTBUS-RESYNC-001
  by: case eventbus/bus/resync/gap-in-every-ring@later
- mutant: resync-is-the-end
  hash: 3ae0d8792943
  law: EVENTBUS-RESYNC-004
  by: case eventbus/bus/resync/is-not-terminal@later
- mutant: resync-right-epoch-stands-for-the-cursor
  hash: cb4b809255ed
  law: EVENTBUS-RESYNC-009
  by: case eventbus/bus/resync/epoch-does-not-lift-the-numeric-rule@bounded
- mutant: resync-ring-evicted-counts-what-is-lost
  hash: 146762ab8d73
  law: EVENTBUS-RESYNC-002
  by: case eventbus/bus/resync/gap-frame-does-not-age@later
- mutant: resync-ring-evicted-names-the-first-lost
  hash: 98c36517a86f
  law: EVENTBUS-RESYNC-002
  by: case eventbus/bus/resync/gap-frame-does-not-age@later
- mutant: resync-seeded-history-is-called-evicted
  hash: f2b81e041f46
  law: EVENTBUS-RESYNC-012
  by: case eventbus/bus/resync/history-behind-the-cursor@later
- mutant: resync-seeded-history-is-told-to-who-has-it
  hash: 71718c9ffa51
  law: EVENTBUS-RESYNC-012
  by: case eventbus/bus/resync/history-behind-the-cursor@later
- mutant: retain-counts-against-a-subscriber
  hash: b37f2d8f95dc
  law: EVENTBUS-PUBLISH-009
  by: case eventbus/bus/publish/retain-fills-no-queue@bounded
- mutant: retain-delivers
  hash: 2a3b98824695
  law: EVENTBUS-PUBLISH-009
  by: case eventbus/bus/publish/retain-fills-no-queue@bounded
- mutant: ring-bytes-have-no-upper-limit
  hash: ce385fec67f9
  law: EVENTBUS-RING-011
  by: case eventbus/bus/ring/bounds-out-of-range@bounded
- mutant: ring-drops-at-its-byte-bound
  hash: 2264dfb94046
  law: EVENTBUS-RING-008
  by: case eventbus/bus/ring/bytes-at-their-bound@bounded
- mutant: ring-drops-one-event-for-its-bytes
  hash: e3e2f03e76e6
  law: EVENTBUS-RING-008
  by: case eventbus/bus/ring/bytes-at-their-bound@bounded
- mutant: ring-drops-two-at-a-time
  hash: 5fcb68a871a8
  law: EVENTBUS-RING-002
  by: case eventbus/bus/ring/burst-beyond-its-size@later
- mutant: ring-has-no-byte-bound
  hash: 7ed309a239d9
  law: EVENTBUS-RING-008
  by: case eventbus/bus/ring/bytes-at-their-bound@bounded
- mutant: ring-holds-warnings
  hash: 5918ceebc0d2
  law: EVENTBUS-RING-003
  by: case eventbus/bus/ring/frames-of-those-attached@later
- mutant: ring-is-seeded-when-closed
  hash: 845bfc5333ec
  law: EVENTBUS-RING-006
  by: case eventbus/bus/ring/seeding-a-closed-bus@later
- mutant: ring-keeps-nothing-without-subscribers
  hash: e4d2d8658a1e
  law: EVENTBUS-RING-001
  by: case eventbus/bus/publish/unencodable-is-kept@seed
- mutant: ring-keeps-one-less
  hash: 5f556729d03e
  law: EVENTBUS-RING-002
  by: case eventbus/bus/ring/burst-beyond-its-size@later
- mutant: ring-keeps-one-more
  hash: 895e3cec7a0f
  law: EVENTBUS-RING-001
  by: case eventbus/bus/publish/unencodable-is-kept@seed
- mutant: ring-keeps-one-more
  hash: 895e3cec7a0f
  law: EVENTBUS-RING-002
  by: case eventbus/bus/ring/burst-beyond-its-size@later
- mutant: ring-keeps-what-was-published-before-the-seeded
  hash: 6bdce7309c06
  law: EVENTBUS-RING-006
  by: case eventbus/bus/ring/fills-again-after-seeding@later
- mutant: ring-loses-what-evicted-somebody
  hash: 949dc15ed4b3
  law: EVENTBUS-RING-004
  by: case eventbus/bus/ring/keeps-what-evicted-by-frames@later
- mutant: ring-of-10000-by-default
  hash: 43f7b75263c6
  law: EVENTBUS-RING-001
  by: case eventbus/bus/ring/default-drops-at-8001@later
- mutant: ring-of-16-mib-by-default
  hash: bdc780f2dde7
  law: EVENTBUS-RING-008
  by: case eventbus/bus/ring/default-bytes-are-8-mib@bounded
- mutant: ring-replays-frames-of-others
  hash: 336572b14978
  law: EVENTBUS-RING-003
  by: case eventbus/bus/ring/frames-of-those-attached@later
- mutant: ring-seeded-events-are-published
  hash: a263730de3e9
  law: EVENTBUS-RING-006
  by: case eventbus/bus/ring/fills-again-after-seeding@later
- mutant: ring-seeded-events-share-an-id
  hash: 8b1c3bea28ea
  law: EVENTBUS-RING-006
  by: case eventbus/bus/ring/fills-again-after-seeding@later
- mutant: ring-size-0-is-accepted
  hash: b6775ad76375
  law: EVENTBUS-RING-005
  by: case eventbus/server/ring/size-option
- mutant: ring-size-error-does-not-name-the-range
  hash: 1e5d7f1cc7df
  law: EVENTBUS-RING-005
  by: case eventbus/server/ring/size-option
- mutant: ring-size-may-be-larger
  hash: 9ebbb5d303eb
  law: EVENTBUS-RING-005
  by: case eventbus/server/ring/size-option
- mutant: ring-size-may-have-a-sign
  hash: efd0531c6fed
  law: EVENTBUS-RING-005
  by: case eventbus/server/ring/size-option
- mutant: sse-any-version-is-taken
  hash: 15b647ee480f
  law: EVENTBUS-SSE-013
  by: vector envelope-with-v-2
- mutant: sse-bad-frame-ends-the-stream
  hash: d154cefc4f8e
  law: EVENTBUS-SSE-013
  by: vector envelopes-bad-ones-are-skipped
- mutant: sse-body-has-no-retry
  hash: 1f448aa94c2b
  law: EVENTBUS-SSE-003
  by: case eventbus/server/frame/retry-before-the-replay@later
- mutant: sse-comment-hides-its-block
  hash: 6c7aba14bd7c
  law: EVENTBUS-SSE-011
  by: case eventbus/parser/frame/lines-beside-data@later
- mutant: sse-comment-hides-its-block
  hash: 6c7aba14bd7c
  law: SSE-WHATWG-005
  by: vector field-comment-inside-a-block
- mutant: sse-cr-lf-is-two-ends
  hash: b122553aa407
  law: EVENTBUS-SSE-010
  by: vector chunk-of-frames-with-crlf
- mutant: sse-cr-lf-is-two-ends
  hash: b122553aa407
  law: SSE-WHATWG-003
  by: vector dispatch-incomplete-with-crlf
- mutant: sse-data-is-the-payload
  hash: e3064c825361
  law: EVENTBUS-SSE-002
  by: case eventbus/server/frame/characters-beyond-ascii@later
- mutant: sse-data-lines-join-without-lf
  hash: a087709bd754
  law: EVENTBUS-SSE-012
  by: vector dispatch-lines-joined
- mutant: sse-data-lines-join-without-lf
  hash: a087709bd754
  law: SSE-WHATWG-011
  by: vector dispatch-lines-joined
- mutant: sse-event-line-comes-first
  hash: bf6e922c2873
  law: EVENTBUS-SSE-001
  by: case eventbus/server/frame/characters-beyond-ascii@later
- mutant: sse-event-line-is-message
  hash: 20a819b3f602
  law: EVENTBUS-SSE-002
  by: case eventbus/server/frame/characters-beyond-ascii@later
- mutant: sse-events-have-no-id-lines
  hash: 709753ca84b7
  law: EVENTBUS-SSE-001
  by: case eventbus/server/frame/characters-beyond-ascii@later
- mutant: sse-eviction-destroys-the-connection
  hash: 604aac2c100a
  law: EVENTBUS-SSE-005
  by: case eventbus/server/evict/clean-end@later
- mutant: sse-eviction-is-not-written
  hash: eece10842e6b
  law: EVENTBUS-SSE-005
  by: case eventbus/server/evict/last-frame@later
- mutant: sse-fraction-of-an-id-is-dropped
  hash: a5f525e0792b
  law: EVENTBUS-SSE-013
  by: vector envelope-with-a-fractional-id
- mutant: sse-heartbeat-is-no-comment
  hash: 23a509debe1b
  law: EVENTBUS-SSE-007
  by: case eventbus/server/idle/heartbeat@later
- mutant: sse-id-0-is-taken
  hash: 48e01aff058b
  law: EVENTBUS-SSE-013
  by: vector envelope-with-id-0
- mutant: sse-id-2-to-the-53-is-taken
  hash: 1cce8f2c9fd4
  law: EVENTBUS-SSE-013
  by: vector envelope-with-an-id-above-the-largest
- mutant: sse-id-line-goes-before-the-json
  hash: b49027d08c21
  law: EVENTBUS-SSE-011
  by: vector envelopes-json-beats-the-field-lines
- mutant: sse-id-line-is-the-next-id
  hash: efe31b284b1a
  law: EVENTBUS-SSE-002
  by: case eventbus/server/frame/characters-beyond-ascii@later
- mutant: sse-id-null-is-none
  hash: 35fb02579ea5
  law: EVENTBUS-SSE-013
  by: vector envelope-with-id-null
- mutant: sse-idle-reader-has-the-reason-of-a-slow-one
  hash: aee8961b0d48
  law: EVENTBUS-SSE-008
  by: case eventbus/server/idle/writer-timeout@later
- mutant: sse-idle-reader-is-given-up-early
  hash: 6eb4d5f05789
  law: EVENTBUS-SSE-008
  by: case eventbus/server/idle/writer-timeout@later
- mutant: sse-idle-reader-is-told-no-limit
  hash: e2178be4e74d
  law: EVENTBUS-SSE-008
  by: case eventbus/server/idle/writer-timeout@later
- mutant: sse-line-is-bounded-too-early
  hash: 26d8000c1e75
  law: EVENTBUS-SSE-015
  by: vector limit-by-default-exactly
- mutant: sse-line-is-not-bounded
  hash: 1a9e84779059
  law: EVENTBUS-SSE-015
  by: vector limit-by-default-and-one
- mutant: sse-lines-end-with-crlf
  hash: 07de03ff1b02
  law: EVENTBUS-SSE-001
  by: case eventbus/server/frame/characters-beyond-ascii@later
- mutant: sse-replayed-events-are-stamped-anew
  hash: a893205132c8
  law: EVENTBUS-SSE-004
  by: case eventbus/server/stamp/kept-in-the-replay@later
- mutant: sse-retry-has-no-blank-line
  hash: ddcd62381d42
  law: EVENTBUS-SSE-003
  by: case eventbus/server/frame/retry-before-the-replay@later
- mutant: sse-retry-is-in-seconds
  hash: aa75505e2f33
  law: EVENTBUS-SSE-003
  by: case eventbus/server/frame/retry-before-the-replay@later
- mutant: sse-session-ends-as-if-it-had-died
  hash: a8a43c6ba7e8
  law: EVENTBUS-SSE-009
  by: case eventbus/server/end/every-stream@later
- mutant: sse-session-ends-without-an-event
  hash: 96bb990fd616
  law: EVENTBUS-SSE-009
  by: case eventbus/server/end/every-stream@later
- mutant: sse-space-is-required
  hash: 3e89b9591cf5
  law: EVENTBUS-SSE-012
  by: vector envelopes-json-over-several-lines
- mutant: sse-stream-error-has-an-id
  hash: 29038a44b7b2
  law: EVENTBUS-SSE-006
  by: case eventbus/server/limit/stream-error@seed
- mutant: sse-stream-error-is-not-the-end
  hash: 620af844dd3c
  law: EVENTBUS-SSE-006
  by: case eventbus/server/limit/stream-error@seed
- mutant: sse-synthetic-frames-have-id-lines
  hash: a6bd5d452ca5
  law: EVENTBUS-SSE-001
  by: case eventbus/server/frame/layout-of-replayed-events@later
- mutant: sse-synthetic-frames-have-no-timestamp
  hash: 60ed50e1f8a1
  law: EVENTBUS-SSE-004
  by: case eventbus/server/stamp/every-frame@later
- mutant: sse-type-may-be-absent
  hash: ff9e8f5d8aa5
  law: EVENTBUS-SSE-013
  by: vector envelope-with-type-in-capitals-only
- mutant: sse-version-may-be-text
  hash: d3c43f5e71ed
  law: EVENTBUS-SSE-013
  by: vector envelope-with-v-in-quotes
- mutant: subscribe-begins-at-the-first-ask
  hash: a8e1ace936cd
  law: EVENTBUS-SUBSCRIBE-001
  by: case eventbus/bus/subscribe/registers-at-once@later
- mutant: subscribe-byte-cap-may-be-negative
  hash: e80506e03c06
  law: EVENTBUS-SUBSCRIBE-005
  by: case eventbus/bus/subscribe/octets-out-of-range@later
- mutant: subscribe-byte-cap-may-be-too-large
  hash: 2c02ad10e0f6
  law: EVENTBUS-SUBSCRIBE-005
  by: case eventbus/bus/subscribe/octets-out-of-range@later
- mutant: subscribe-count-never-falls
  hash: 6c8cd856308f
  law: EVENTBUS-SUBSCRIBE-007
  by: case eventbus/bus/subscribe/count-at-random@later
- mutant: subscribe-counts-from-the-first-ask
  hash: 4ec067e700f1
  law: EVENTBUS-SUBSCRIBE-001
  by: case eventbus/bus/subscribe/registers-at-once@later
- mutant: subscribe-counts-from-the-first-ask
  hash: 4ec067e700f1
  law: EVENTBUS-SUBSCRIBE-007
  by: case eventbus/bus/subscribe/count-at-random@later
- mutant: subscribe-cursor-0-is-none
  hash: 4a84d103f228
  law: EVENTBUS-SUBSCRIBE-003
  by: vector cursor-zero
- mutant: subscribe-default-byte-cap-is-2000000
  hash: f8886819d39b
  law: EVENTBUS-SUBSCRIBE-005
  by: case eventbus/bus/subscribe/default-octets@later
- mutant: subscribe-default-cap-is-255
  hash: a35780314af2
  law: EVENTBUS-SUBSCRIBE-004
  by: vector max-queued-absent
- mutant: subscribe-default-cap-is-257
  hash: 42fdb224e874
  law: EVENTBUS-SUBSCRIBE-004
  by: vector max-queued-absent
- mutant: subscribe-draining-takes-from-others
  hash: ffbcb911915a
  law: EVENTBUS-SUBSCRIBE-006
  by: case eventbus/bus/subscribe/draining-one-leaves-the-other@later
- mutant: subscribe-without-cursor-replays
  hash: ede2bd0f0807
  law: EVENTBUS-SUBSCRIBE-002
  by: case eventbus/bus/subscribe/live-only-behind-history@later
- mutant: subscribe-without-cursor-says-replay-complete
  hash: 4e011f2d9f72
  law: EVENTBUS-REPLAY-002
  by: case eventbus/bus/replay/complete-in-every-cursor-case@later
- mutant: subscribe-without-cursor-says-replay-complete
  hash: 4e011f2d9f72
  law: EVENTBUS-SUBSCRIBE-002
  by: case eventbus/bus/subscribe/live-only-behind-history@later
- mutant: text-stream-announces-no-gap
  hash: 362ec60cbc47
  law: SSE-DELIVERY-008
  by: case sse/server/session/evicted-id
- mutant: text-stream-drops-every-17th
  hash: a2257376e823
  law: SSE-DELIVERY-003
  by: case sse/server/delivery/after-another-leaves
- mutant: text-stream-ends-inside-an-event
  hash: c3e64f07b53c
  law: SSE-STREAM-005
  by: case sse/server/stream/complete
- mutant: text-stream-goes-on-after-eviction
  hash: 1503d8dc03f0
  law: SSE-DELIVERY-007
  by: case sse/server/stall/no-silent-gap
- mutant: text-stream-gzip-sends-only-its-header
  hash: f738fb9e2fe6
  law: SSE-STREAM-007
  by: case sse/server/stream/events-arrive-with-gzip
- mutant: text-stream-ignores-last-event-id
  hash: e5894965a292
  law: SSE-DELIVERY-005
  by: case sse/server/resume/ids-are-honoured
- mutant: text-stream-keeps-the-slots-of-clients-that-left
  hash: 08293b01ce37
  law: SSE-DELIVERY-009
  by: case sse/server/departure/churn
- mutant: text-stream-latin-1
  hash: f9ba07b6a200
  law: SSE-STREAM-003
  by: case sse/server/stream/utf-8
- mutant: text-stream-never-flushes
  hash: cfc31c851bbf
  law: SSE-STREAM-006
  by: case sse/server/stream/events-arrive
- mutant: text-stream-one-data-prefix
  hash: 01438d89e584
  law: SSE-DELIVERY-002
  by: case sse/server/data/cannot-forge-with-cr
- mutant: text-stream-plain-type
  hash: 1d92b0ae9319
  law: SSE-STREAM-002
  by: case sse/server/stream/media-type
- mutant: text-stream-replays-one-too-many
  hash: fdedba2a4b4b
  law: SSE-DELIVERY-004
  by: case sse/server/resume/after-a-cut
- mutant: text-stream-retry-with-a-unit
  hash: 3e46e4ef4686
  law: SSE-STREAM-004
  by: case sse/server/stream/no-ignored-lines
- mutant: text-stream-status-201
  hash: 6c07d04c5a1c
  law: SSE-STREAM-001
  by: case sse/server/stream/status
- mutant: text-stream-trims
  hash: 6bf233fa054b
  law: SSE-DELIVERY-001
  by: case sse/server/data/leading-spaces
- mutant: text-stream-writes-numbers-anew
  hash: aef721ee7eee
  law: SSE-DELIVERY-001
  by: case sse/server/crossed/numbers
- mutant: text-stream-writes-under-one-lock
  hash: ce7190add32d
  law: SSE-DELIVERY-006
  by: case sse/server/stall/holds-up-nobody
- mutant: text-streams-of-two-users-share-a-bus
  hash: ef4c8886a7ae
  law: SSE-DELIVERY-010
  by: case sse/server/deployment/two-users
- mutant: warn-0.75-is-rounded-down
  hash: d5a6f4da5455
  law: EVENTBUS-WARN-001
  by: case eventbus/bus/warn/first-warning-in-every-size@later
- mutant: warn-again-by-the-other-dimension
  hash: 5813820b7a72
  law: EVENTBUS-WARN-003
  by: case eventbus/bus/warn/second-dimension-is-silent@later
- mutant: warn-again-with-an-eviction
  hash: d95bc30505fb
  law: EVENTBUS-WARN-011
  by: case eventbus/bus/warn/none-for-the-event-that-evicts@later
- mutant: warn-at-every-event
  hash: 8890103c54d7
  law: EVENTBUS-WARN-003
  by: case eventbus/bus/warn/hovering-at-the-line@later
- mutant: warn-before-every-eviction
  hash: bdfc06722888
  law: EVENTBUS-WARN-012
  by: case eventbus/bus/warn/byte-eviction-without-a-warning@later
- mutant: warn-beyond-0.75-only
  hash: 8dbe314afbd0
  law: EVENTBUS-WARN-001
  by: case eventbus/bus/warn/count-is-of-what-is-buffered-now@later
- mutant: warn-beyond-0.75-only
  hash: 8dbe314afbd0
  law: EVENTBUS-WARN-002
  by: case eventbus/bus/warn/bytes-line-to-the-octet@later
- mutant: warn-by-both-only
  hash: b8dd28c0ff9c
  law: EVENTBUS-WARN-001
  by: case eventbus/bus/warn/count-is-of-what-is-buffered-now@later
- mutant: warn-by-both-only
  hash: b8dd28c0ff9c
  law: EVENTBUS-WARN-002
  by: case eventbus/bus/queue/oversized-on-an-empty-queue@later
- mutant: warn-by-frames-only
  hash: f92e4de0cc37
  law: EVENTBUS-WARN-002
  by: case eventbus/bus/queue/oversized-on-an-empty-queue@later
- mutant: warn-direct-delivery-does-not-re-arm
  hash: 73baad638488
  law: EVENTBUS-WARN-006
  by: case eventbus/bus/warn/caps-1-and-2-re-arm-by-direct-delivery@later
- mutant: warn-goes-to-all
  hash: d1ba257e541c
  law: EVENTBUS-WARN-010
  by: case eventbus/server/warn/is-private@later
- mutant: warn-has-byte-fields-in-seed
  hash: 461d89bcf430
  law: EVENTBUS-WARN-008
  by: case eventbus/server/warn/base-members@seed
- mutant: warn-has-no-byte-fields
  hash: 1cb7fccbfca9
  law: EVENTBUS-WARN-009
  by: case eventbus/bus/warn/byte-fields-and-threshold@bounded
- mutant: warn-in-front-of-its-trigger
  hash: 6dd7e41e763e
  law: EVENTBUS-WARN-007
  by: case eventbus/bus/warn/behind-everything-that-was-queued@later
- mutant: warn-is-the-end
  hash: 5e77f4624eac
  law: EVENTBUS-WARN-010
  by: case eventbus/bus/warn/not-terminal@later
- mutant: warn-names-the-event-before
  hash: 280b4e83598f
  law: EVENTBUS-WARN-008
  by: case eventbus/bus/warn/base-fields-of-a-byte-warning@later
- mutant: warn-octets-without-the-trigger
  hash: 1fd4820a8929
  law: EVENTBUS-WARN-009
  by: case eventbus/bus/warn/byte-fields-and-threshold@later
- mutant: warn-queue-size-without-the-trigger
  hash: 68c627823062
  law: EVENTBUS-WARN-008
  by: case eventbus/bus/warn/base-fields-of-a-byte-warning@later
- mutant: warn-re-armed-at-half
  hash: b055bc7c3a99
  law: EVENTBUS-WARN-004
  by: case eventbus/bus/warn/frames-keep-it-armed-off@later
- mutant: warn-re-armed-below-0.375-only
  hash: 6e0aeffea794
  law: EVENTBUS-WARN-004
  by: case eventbus/bus/warn/frames-keep-it-armed-off@later
- mutant: warn-re-armed-by-draining
  hash: a2fd127bd708
  law: EVENTBUS-WARN-005
  by: case eventbus/bus/warn/draining-all-re-arms-with-the-next-publish@later
- mutant: warn-re-armed-by-either-dimension
  hash: abc452b26b8c
  law: EVENTBUS-WARN-004
  by: case eventbus/bus/warn/frames-keep-it-armed-off@later
- mutant: warn-re-armed-by-one-dimension
  hash: 11353a909a23
  law: EVENTBUS-WARN-004
  by: case eventbus/bus/warn/frames-keep-it-armed-off@later
- mutant: warn-re-armed-without-the-event
  hash: c7d65d295737
  law: EVENTBUS-WARN-005
  by: case eventbus/bus/warn/re-arms-at-the-reset-line@later
- mutant: warn-threshold-is-one-of-two
  hash: 7b057fc1243e
  law: EVENTBUS-WARN-009
  by: case eventbus/bus/warn/byte-fields-and-threshold@later
- mutant: warn-threshold-is-the-other
  hash: b61516ee1a52
  law: EVENTBUS-WARN-009
  by: case eventbus/bus/warn/byte-fields-and-threshold@later
- mutant: warn-without-the-event
  hash: c9403d939e8e
  law: EVENTBUS-WARN-001
  by: case eventbus/bus/warn/count-is-of-what-is-buffered-now@later
- mutant: warn-without-the-octets-of-the-event
  hash: 78adb2462cef
  law: EVENTBUS-WARN-002
  by: case eventbus/bus/queue/oversized-on-an-empty-queue@later
- mutant: whatwg-201-is-a-stream
  hash: c0506e7f97a3
  law: SSE-WHATWG-030
  by: case sse/client/status/201
- mutant: whatwg-204-is-tried-again
  hash: 78e06e8bf314
  law: SSE-WHATWG-031
  by: case sse/client/status/204-on-reconnect
- mutant: whatwg-500-is-tried-again
  hash: 7f4b4d570f56
  law: SSE-WHATWG-030
  by: case sse/client/status/500-on-reconnect
- mutant: whatwg-all-spaces-are-dropped
  hash: ba6c99f0a820
  law: SSE-WHATWG-006
  by: vector dispatch-type-is-any-text
- mutant: whatwg-block-with-a-type-is-an-event
  hash: 97686625454b
  law: SSE-WHATWG-012
  by: vector dispatch-nothing-without-data
- mutant: whatwg-bom-is-dropped-from-each-line
  hash: d3ea72079cbb
  law: SSE-WHATWG-002
  by: vector bom-on-the-second-line
- mutant: whatwg-bom-stays
  hash: a55948edfc7f
  law: SSE-WHATWG-002
  by: vector bom-at-start
- mutant: whatwg-broken-body-is-the-end
  hash: 17183ddb0e26
  law: SSE-WHATWG-026
  by: case sse/client/deviant/bad-chunk
- mutant: whatwg-caches-may-answer
  hash: 93752fc2de9b
  law: SSE-WHATWG-035
  by: case sse/client/reconnect/no-caches
- mutant: whatwg-closing-cuts-the-waiting-short
  hash: ab0b8e4ca9b1
  law: SSE-WHATWG-037
  by: case sse/client/reconnect/shut-while-waiting
- mutant: whatwg-closing-is-seen-after-one-more-connection
  hash: 6657e85a16b2
  law: SSE-WHATWG-037
  by: case sse/client/reconnect/shut-while-open
- mutant: whatwg-comes-back-once-only
  hash: 287b6f904d19
  law: SSE-WHATWG-025
  by: case sse/client/reconnect/empty-body
- mutant: whatwg-comment-resets-the-type
  hash: 7589a7f92197
  law: SSE-WHATWG-005
  by: vector field-comment-inside-a-block
- mutant: whatwg-cr-waits-for-its-lf
  hash: 4c62609e2be9
  law: SSE-WHATWG-010
  by: case sse/client/parse/prompt-cr
- mutant: whatwg-each-client-leaves-a-goroutine
  hash: 9e5d5eada310
  law: SSE-WHATWG-042
  by: case sse/client/application/leaves-nothing
- mutant: whatwg-empty-data-is-none
  hash: cd91619f5605
  law: SSE-WHATWG-013
  by: vector dispatch-data-without-a-colon-behind-several-lines
- mutant: whatwg-empty-data-lines-do-not-count
  hash: ae0ab4875c1e
  law: SSE-WHATWG-011
  by: vector dispatch-empty-lines-between
- mutant: whatwg-empty-id-is-ignored
  hash: 8f0d6cad299b
  law: SSE-WHATWG-019
  by: vector id-empty-resets
- mutant: whatwg-end-of-the-body-is-the-end
  hash: 5c0d1b86be99
  law: SSE-WHATWG-025
  by: case sse/client/reconnect/after-the-end
- mutant: whatwg-error-status-is-tried-again
  hash: ec9d6a748550
  law: SSE-WHATWG-030
  by: case sse/client/status/404-on-reconnect
- mutant: whatwg-failed-connection-is-the-end
  hash: 85965c807e6a
  law: SSE-WHATWG-029
  by: case sse/client/reconnect/cut-head
- mutant: whatwg-first-type-counts
  hash: 769f8f3a92dd
  law: SSE-WHATWG-014
  by: vector dispatch-last-type-wins
- mutant: whatwg-further-blank-lines-yield-it-again
  hash: ad1005d46b0c
  law: SSE-WHATWG-009
  by: vector dispatch-data-does-not-leak
- mutant: whatwg-id-ends-at-a-nul
  hash: 13ae4f4a19c9
  law: SSE-WHATWG-018
  by: vector id-with-nul
- mutant: whatwg-id-holds-for-one-event
  hash: 6cba8645459b
  law: SSE-WHATWG-017
  by: vector id-persists
- mutant: whatwg-id-is-a-number
  hash: 5fba694606e8
  law: SSE-WHATWG-022
  by: vector id-is-text
- mutant: whatwg-id-is-escaped-in-the-header
  hash: 12d97a3e7bb2
  law: SSE-WHATWG-022
  by: case sse/client/deviant/split-header-injection
- mutant: whatwg-id-is-forgotten-on-a-silent-connection
  hash: 764ef9e0e3f2
  law: SSE-WHATWG-027
  by: case sse/client/reconnect/keeps-the-id
- mutant: whatwg-id-may-hold-a-nul
  hash: c25dd539b044
  law: SSE-WHATWG-018
  by: vector id-with-nul
- mutant: whatwg-id-takes-effect-at-once
  hash: e6a287e29a55
  law: SSE-WHATWG-020
  by: vector id-of-a-block-cut-off
- mutant: whatwg-id-without-data-is-ignored
  hash: 05b315bc6f0b
  law: SSE-WHATWG-021
  by: vector bom-before-id-and-retry
- mutant: whatwg-last-block-needs-no-blank-line
  hash: 7db4cfc8f5c0
  law: SSE-WHATWG-016
  by: vector chunk-behind-the-body
- mutant: whatwg-last-colon-parts
  hash: 5e476286d43e
  law: SSE-WHATWG-006
  by: vector dispatch-type-is-any-text
- mutant: whatwg-last-lf-of-the-data-stays
  hash: 21148ae4008d
  law: SSE-WHATWG-011
  by: vector dispatch-lines-joined
- mutant: whatwg-line-that-is-not-utf-8-is-ignored
  hash: 8c5bf66ddf92
  law: SSE-WHATWG-001
  by: vector envelopes-octets-that-are-not-utf-8
- mutant: whatwg-line-without-colon-is-ignored
  hash: 62bc7c24a628
  law: SSE-WHATWG-007
  by: vector dispatch-data-without-a-colon-behind-several-lines
- mutant: whatwg-lone-cr-is-no-end
  hash: d796dc4a0a72
  law: SSE-WHATWG-003
  by: vector line-cr
- mutant: whatwg-messages-share-the-buffer-of-the-parser
  hash: d8966d160cae
  law: SSE-WHATWG-040
  by: case sse/client/application/keeps-events
- mutant: whatwg-names-are-read-in-any-case
  hash: d21f2a075584
  law: SSE-WHATWG-008
  by: vector field-names-in-capitals
- mutant: whatwg-names-are-trimmed
  hash: 88cabd2c97ed
  law: SSE-WHATWG-008
  by: vector field-names-with-spaces
- mutant: whatwg-no-id-is-sent-as-0
  hash: 2c7ae2fa84e4
  law: SSE-WHATWG-028
  by: case sse/client/reconnect/no-id-at-first
- mutant: whatwg-no-space-is-dropped
  hash: c308769a3c41
  law: SSE-WHATWG-006
  by: vector bom-at-the-start-of-a-value
- mutant: whatwg-octets-that-are-not-utf-8-are-dropped
  hash: 3dd4050624bf
  law: SSE-WHATWG-001
  by: vector bom-cut-short
- mutant: whatwg-open-is-not-announced
  hash: 35a1605e0b28
  law: SSE-WHATWG-036
  by: case sse/client/reconnect/state-connecting
- mutant: whatwg-open-stays-while-it-waits
  hash: 5a75c2768758
  law: SSE-WHATWG-036
  by: case sse/client/reconnect/state-connecting
- mutant: whatwg-parted-cr-lf-is-two-ends
  hash: 2259fe3e2f88
  law: SSE-WHATWG-003
  by: vector dispatch-incomplete-with-crlf
- mutant: whatwg-parted-cr-lf-is-two-ends
  hash: 2259fe3e2f88
  law: SSE-WHATWG-004
  by: vector chunk-whole
- mutant: whatwg-parted-line-loses-its-start
  hash: 31bb3f7df3a3
  law: SSE-WHATWG-004
  by: vector bom-split-in-single-octets
- mutant: whatwg-reconnects-without-its-id
  hash: 846289cd255c
  law: SSE-WHATWG-027
  by: case sse/client/reconnect/id-after-a-reset
- mutant: whatwg-redirects-are-not-followed
  hash: 5c21c705ccef
  law: SSE-WHATWG-033
  by: case sse/client/status/301
- mutant: whatwg-redirects-lose-the-id
  hash: 624eb3d342e5
  law: SSE-WHATWG-033
  by: case sse/client/status/307-on-reconnect
- mutant: whatwg-retry-is-in-microseconds
  hash: a44eec6a6f36
  law: SSE-WHATWG-023
  by: vector bom-before-id-and-retry
- mutant: whatwg-retry-is-not-heeded
  hash: e52842851f76
  law: SSE-WHATWG-023
  by: case sse/client/retry/waits
- mutant: whatwg-retry-may-begin-with-digits
  hash: f621ce9112cc
  law: SSE-WHATWG-024
  by: vector retry-with-signs
- mutant: whatwg-retry-may-end-in-spaces
  hash: 13c58cdf581c
  law: SSE-WHATWG-024
  by: vector retry-with-spaces
- mutant: whatwg-retry-may-have-a-sign
  hash: 4ebe003c564e
  law: SSE-WHATWG-024
  by: vector retry-with-signs
- mutant: whatwg-tab-is-a-space
  hash: 64760a9050c5
  law: SSE-WHATWG-006
  by: vector field-tab-behind-the-colon
- mutant: whatwg-two-boms-are-dropped
  hash: 8fb93e803ca8
  law: SSE-WHATWG-002
  by: vector bom-double
- mutant: whatwg-type-holds-for-all-that-follows
  hash: 4bbdcf8098d9
  law: SSE-WHATWG-015
  by: vector dispatch-type-of-an-empty-block-is-dropped
- mutant: whatwg-type-is-compared-by-its-start
  hash: 88ae456c002d
  law: SSE-WHATWG-032
  by: case sse/client/status/longer-type
- mutant: whatwg-type-is-compared-in-case
  hash: 76749eaa47a3
  law: SSE-WHATWG-032
  by: case sse/client/status/type-with-letter-case
- mutant: whatwg-type-may-be-absent
  hash: b5c864ff77fd
  law: SSE-WHATWG-032
  by: case sse/client/status/no-type
- mutant: whatwg-type-may-have-no-parameters
  hash: fdaabdd846c0
  law: SSE-WHATWG-032
  by: case sse/client/status/type-with-padded
- mutant: whatwg-type-without-a-field-is-empty
  hash: 02bceda3ac23
  law: SSE-WHATWG-014
  by: vector dispatch-empty-type-is-message
- mutant: whatwg-type-without-data-is-that-of-the-next
  hash: a7cb3c6bc572
  law: SSE-WHATWG-012
  by: vector dispatch-nothing-without-data
- mutant: whatwg-unknown-field-drops-the-block
  hash: 5cd6a360732c
  law: SSE-WHATWG-008
  by: vector field-unknown-without-a-colon

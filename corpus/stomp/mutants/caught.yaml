- mutant: a-lost-connection-forgets-its-deliveries
  hash: 48d52fe78040
  law: STOMP-DISCONNECT-009
  by: case stomp/server/leaving/redelivered-flag
- mutant: ack-in-1.0-is-read-as-in-1.2
  hash: 5100eb7c6ae5
  law: STOMP-SUBSCRIBE-005
  by: case stomp/server/ack/settles-in-1.0@1.0
- mutant: ack-in-order-only
  hash: a767036e9582
  law: STOMP-SUBSCRIBE-007
  by: case stomp/server/ack/individual-out-of-order@1.1
- mutant: ack-settles-later-messages-too
  hash: 33f7a62441fb
  law: STOMP-SUBSCRIBE-006
  by: case stomp/server/ack/client-mode-is-cumulative@1.1
- mutant: ack-settles-the-oldest-only
  hash: aeff8c21b4be
  law: STOMP-SUBSCRIBE-006
  by: case stomp/server/ack/client-mode-is-cumulative@1.1
- mutant: body-counted-ends-at-a-nul
  hash: 2d43fd4294a8
  law: STOMP-BODY-003
  by: vector counted-any-octets
- mutant: body-counted-ends-at-a-nul
  hash: 2d43fd4294a8
  law: STOMP-BODY-008
  by: vector counted-nul-inside-1.0
- mutant: body-counted-ends-in-lf
  hash: e989a012d6bd
  law: STOMP-BODY-004
  by: vector counted-then-lf
- mutant: body-empty-is-counted-by-the-encoder
  hash: e00f8d1afc1e
  law: STOMP-BODY-012
  by: vector encode-auto-length-none-for-empty-body
- mutant: body-ends-at-the-last-nul
  hash: 002f795c49df
  law: STOMP-BODY-005
  by: vector place-0-nul-in-body
- mutant: body-ends-at-the-last-nul
  hash: 002f795c49df
  law: STOMP-FRAME-012
  by: vector chunk-large-bodies-in-pieces
- mutant: body-forbidden-in-1.0-too
  hash: 1322243ff48f
  law: STOMP-BODY-002
  by: case stomp/server/body/of-subscribe-is-ignored-in-1.0@1.0
- mutant: body-is-counted-in-characters
  hash: 5b875c365a5e
  law: STOMP-BODY-008
  by: vector encode-auto-length-in-octets
- mutant: body-is-not-counted-by-the-encoder
  hash: 789a5f2817a9
  law: STOMP-BODY-006
  by: vector encode-nul-in-body-gets-length
- mutant: body-is-not-counted-by-the-encoder
  hash: 789a5f2817a9
  law: STOMP-BODY-007
  by: vector encode-auto-length-last
- mutant: body-is-not-counted-by-the-encoder
  hash: 789a5f2817a9
  law: STOMP-BODY-012
  by: vector encode-1.0-subscribe-with-body
- mutant: body-length-0-is-no-length
  hash: 3c7ba3c8c8f0
  law: STOMP-BODY-011
  by: vector counted-zero-then-octet
- mutant: body-length-is-put-first
  hash: 6e96439ef56b
  law: STOMP-BODY-012
  by: vector encode-1.0-subscribe-with-body
- mutant: body-length-is-refused-where-no-body-may-be
  hash: d2763b26e58d
  law: STOMP-BODY-009
  by: vector body-length-zero-on-ack
- mutant: body-length-is-refused-where-no-body-may-be
  hash: d2763b26e58d
  law: STOMP-BODY-011
  by: vector body-length-zero-on-ack
- mutant: body-length-may-be-padded
  hash: ab6ef45a1a40
  law: STOMP-BODY-010
  by: vector length-syntax-bad-space-before
- mutant: body-length-may-be-too-large
  hash: 207ea705004a
  law: STOMP-BODY-013
  by: vector encode-length-one-on-ack
- mutant: body-length-may-have-a-sign
  hash: 23d0b04127ad
  law: STOMP-BODY-010
  by: vector length-syntax-bad-plus
- mutant: body-length-may-have-a-sign
  hash: 23d0b04127ad
  law: STOMP-BODY-013
  by: vector encode-own-length-bad-plus
- mutant: body-length-may-have-a-sign
  hash: 23d0b04127ad
  law: STOMP-INTEROP-010
  by: vector lenient-signed-length
- mutant: body-line-ends-are-converted
  hash: a715b8924396
  law: STOMP-BODY-014
  by: vector eol-crlf-body-is-not-touched
- mutant: body-on-1.0-receipt
  hash: 73935595d6b5
  law: STOMP-BODY-015
  by: vector encode-1.0-receipt-with-body
- mutant: body-on-ack
  hash: 0084d02d12d3
  law: STOMP-BODY-001
  by: vector body-forbidden-ack
- mutant: client-end-bodies-are-made-text
  hash: f00df335b0f6
  law: STOMP-SEND-006
  by: case stomp/client/own/send/body-is-not-inspected
- mutant: client-end-connecting-takes-as-long-as-a-receipt
  hash: e1f3bda67c74
  law: STOMP-CLOCK-007
  by: case stomp/client/own/connect/times
- mutant: client-end-disconnect-aborts-what-is-open
  hash: 5b7193d9924b
  law: STOMP-DISCONNECT-002
  by: case stomp/client/disconnect/no-frame-after-the-receipt@1.1
- mutant: client-end-disconnect-asks-for-no-receipt
  hash: b17c6810fe78
  law: STOMP-DISCONNECT-001
  by: case stomp/client/disconnect/with-receipt@1.1
- mutant: client-end-disconnect-does-not-wait
  hash: b4a3736b304b
  law: STOMP-DISCONNECT-001
  by: case stomp/client/disconnect/waits-for-the-receipt@1.1
- mutant: client-end-disconnect-hangs-when-the-broker-has-gone
  hash: 2668757864d3
  law: STOMP-ERROR-013
  by: case stomp/client/disconnect/closed-without-the-receipt@1.0
- mutant: client-end-disconnect-waits-out-its-time
  hash: 2ba8123a44f6
  law: STOMP-ERROR-005
  by: case stomp/client/own/disconnect/does-not-hang-for-the-last-frame
- mutant: client-end-each-session-leaves-a-goroutine
  hash: 93f4a3742019
  law: STOMP-DISCONNECT-011
  by: case stomp/client/disconnect/leaves-nothing
- mutant: client-end-failed-write-is-ignored
  hash: a25f94b31a2d
  law: STOMP-CLIENT-004
  by: case stomp/client/own/failure/of-a-write-alone
- mutant: client-end-failed-write-is-tried-again
  hash: ddd17f337815
  law: STOMP-CLIENT-004
  by: case stomp/client/own/failure/of-a-write-alone
- mutant: client-end-longest-tick-is-too-long
  hash: a644c28e77ed
  law: STOMP-CLOCK-007
  by: case stomp/client/own/connect/times
- mutant: client-end-lost-connection-is-replaced
  hash: e8f68416af35
  law: STOMP-CLIENT-010
  by: case stomp/client/own/failure/no-reconnect
- mutant: client-end-refused-connection-is-tried-again
  hash: e2141cc66a39
  law: STOMP-CLIENT-010
  by: case stomp/client/own/failure/no-second-try
- mutant: client-end-sends-go-on-while-disconnecting
  hash: f6231228ce6a
  law: STOMP-DISCONNECT-002
  by: case stomp/client/own/disconnect/nothing-after-it
- mutant: client-end-ticks-are-slow
  hash: 8733e5105128
  law: STOMP-CLOCK-007
  by: case stomp/client/own/connect/times
- mutant: client-end-unanswered-disconnect-leaves-it-open
  hash: 78b6ba0ce2c4
  law: STOMP-DISCONNECT-007
  by: case stomp/client/own/disconnect/always-stops
- mutant: client-error-arguments-are-invalid
  hash: 3d426e51142d
  law: STOMP-ERROR-010
  by: case stomp/client/own/error/codes
- mutant: client-error-body-is-not-kept
  hash: cdcef539ab20
  law: STOMP-ERROR-009
  by: case stomp/client/own/error/broker-error-has-the-frame
- mutant: client-error-body-is-not-kept
  hash: cdcef539ab20
  law: STOMP-ERROR-012
  by: case stomp/client/error/is-shown@1.0
- mutant: client-error-closed-client-is-an-argument
  hash: d81d8234630c
  law: STOMP-ERROR-010
  by: case stomp/client/own/error/codes
- mutant: client-error-end-is-invalid
  hash: e5395c676406
  law: STOMP-ERROR-011
  by: case stomp/client/own/error/kinds-of-end
- mutant: client-error-fault-of-a-frame-has-no-operation
  hash: 388e0d624d5d
  law: STOMP-ERROR-010
  by: case stomp/client/own/error/codes
- mutant: client-error-frame-is-not-kept
  hash: 9dc63b5f2233
  law: STOMP-ERROR-009
  by: case stomp/client/own/error/broker-error-has-the-frame
- mutant: client-error-is-for-nobody
  hash: 99cba5afb3f6
  law: STOMP-ERROR-008
  by: case stomp/client/own/error/waiter-gets-it-first
- mutant: client-error-is-invalid
  hash: 0394446b8609
  law: STOMP-ERROR-009
  by: case stomp/client/own/error/broker-error-has-the-frame
- mutant: client-error-refused-connection-has-a-code
  hash: f9a311c980e7
  law: STOMP-ERROR-011
  by: case stomp/client/own/error/kinds-of-end
- mutant: client-error-that-is-taken-closes-in-good-order
  hash: fa53c03f3782
  law: STOMP-ERROR-009
  by: case stomp/client/own/error/waiter-gets-it-first
- mutant: client-error-timeout-is-an-argument
  hash: 1d0bd1b70036
  law: STOMP-ERROR-011
  by: case stomp/client/own/error/kinds-of-end
- mutant: client-error-truncation-is-an-end
  hash: 3710b890fe13
  law: STOMP-ERROR-011
  by: case stomp/client/own/error/kinds-of-end
- mutant: client-frames-commit-names-nothing
  hash: 8a21cb9393f8
  law: STOMP-TX-009
  by: case stomp/client/transaction/commit@1.0
- mutant: client-frames-send-drops-the-headers-of-the-user
  hash: 4354106acc02
  law: STOMP-SEND-008
  by: case stomp/client/send/content-type-of-the-user@1.1
- mutant: client-frames-send-goes-elsewhere
  hash: 1d7de168fb43
  law: STOMP-SEND-007
  by: case stomp/client/send/destination@1.0
- mutant: client-frames-send-leaves-its-transaction
  hash: 708b25d7e39f
  law: STOMP-TX-010
  by: case stomp/client/transaction/abort@1.0
- mutant: client-frames-subscribe-is-always-auto
  hash: 71cb04844b15
  law: STOMP-SUBSCRIBE-018
  by: case stomp/client/subscribe/ack-client-individual@1.1
- mutant: client-frames-subscribe-to-a-wildcard
  hash: ecee4755fd79
  law: STOMP-SUBSCRIBE-017
  by: case stomp/client/subscribe/destination-and-id@1.1
- mutant: client-frames-unsubscribe-names-nothing
  hash: 3a864348dae5
  law: STOMP-UNSUBSCRIBE-010
  by: case stomp/client/subscribe/unsubscribe-names-each@1.0
- mutant: client-tls-address-is-verified-for-the-name
  hash: b37d8558e01b
  law: STOMP-TLS-006
  by: case stomp/client/own/tls/server-name
- mutant: client-tls-addresses-are-not-verified
  hash: a5b35bc8a077
  law: STOMP-TLS-005
  by: case stomp/client/own/tls/strangers-get-no-credentials
- mutant: client-tls-login-is-always-sent
  hash: 30adfb03b601
  law: STOMP-TLS-001
  by: case stomp/client/own/connect/credentials
- mutant: client-tls-no-roots-no-handshake
  hash: ca3142fa77e8
  law: STOMP-TLS-004
  by: case stomp/client/own/tls/connect-waits-for-the-handshake
- mutant: client-tls-own-connection-is-looked-at-after-connect
  hash: 0ea96c873dd8
  law: STOMP-TLS-003
  by: case stomp/client/own/tls/no-unverified-connection
- mutant: client-tls-own-connection-need-not-verify
  hash: 722326de30ca
  law: STOMP-TLS-003
  by: case stomp/client/own/tls/no-unverified-connection
- mutant: client-tls-passcode-is-escaped
  hash: 7b8682bb6f46
  law: STOMP-TLS-001
  by: case stomp/client/own/connect/credentials
- mutant: client-tls-plain-login-without-passcode-goes-anywhere
  hash: 91996de93150
  law: STOMP-TLS-007
  by: case stomp/client/own/connect/plain-login-stays-on-this-machine
- mutant: client-tls-private-addresses-are-this-machine
  hash: 9d0d1993825c
  law: STOMP-TLS-007
  by: case stomp/client/own/connect/plain-login-stays-on-this-machine
- mutant: client-tls-this-machine-is-127.0.0.1
  hash: 9d588ed0e264
  law: STOMP-TLS-007
  by: case stomp/client/own/connect/plain-login-stays-on-this-machine
- mutant: client-tls-verification-can-be-switched-off
  hash: 4b2b2443f208
  law: STOMP-TLS-002
  by: case stomp/client/own/tls/verification-cannot-be-switched-off
- mutant: client-tls-websockets-are-secure
  hash: 5deeab425b9f
  law: STOMP-TLS-007
  by: case stomp/client/own/connect/plain-login-stays-on-this-machine
- mutant: client-wait-awaited-events-must-fit-the-queue
  hash: 0b5fa227d857
  law: STOMP-WAIT-003
  by: case stomp/client/own/limit/json-is-not-body
- mutant: client-wait-bad-frames-are-skipped
  hash: 6f40548a53ae
  law: STOMP-WAIT-016
  by: case stomp/client/own/failure/closes-everything
- mutant: client-wait-bodies-cost-as-base64
  hash: ad48579166cc
  law: STOMP-WAIT-003
  by: case stomp/client/own/limit/json-is-not-body
- mutant: client-wait-budget-is-not-used-up
  hash: 3736f1a4ae72
  law: STOMP-WAIT-002
  by: case stomp/client/own/limit/event-octets
- mutant: client-wait-end-is-looked-at-before-the-time
  hash: 8bdb80e77d6e
  law: STOMP-WAIT-014
  by: case stomp/client/own/wait/times
- mutant: client-wait-error-behind-connected-is-not-seen
  hash: d561f80205c3
  law: STOMP-WAIT-018
  by: case stomp/client/own/connect/fails-clean
- mutant: client-wait-expired-waiters-still-count
  hash: e10616c1cb6d
  law: STOMP-WAIT-013
  by: case stomp/client/own/wait/timeout-removes-the-waiter
- mutant: client-wait-failed-predicate-closes
  hash: 007199d9ad89
  law: STOMP-WAIT-011
  by: case stomp/client/own/wait/predicate-fails-on-queued
- mutant: client-wait-failed-predicate-ends-its-wait-alone
  hash: 25838c7d73cf
  law: STOMP-WAIT-012
  by: case stomp/client/own/wait/predicate-fails-on-arrival
- mutant: client-wait-failed-predicate-says-no-on-arrival
  hash: a74c2dabe0d1
  law: STOMP-WAIT-012
  by: case stomp/client/own/wait/predicate-fails-on-arrival
- mutant: client-wait-failed-predicate-takes-the-event
  hash: 39a93fdd6b51
  law: STOMP-WAIT-011
  by: case stomp/client/own/wait/predicate-fails-on-queued
- mutant: client-wait-full-queue-drops-what-comes
  hash: 366fcbb26fc3
  law: STOMP-WAIT-001
  by: case stomp/client/limit/queue
- mutant: client-wait-full-queue-drops-what-comes
  hash: 366fcbb26fc3
  law: STOMP-WAIT-008
  by: case stomp/client/limit/queue
- mutant: client-wait-full-queue-drops-what-is-oldest
  hash: f6589f2c965f
  law: STOMP-WAIT-008
  by: case stomp/client/limit/queue
- mutant: client-wait-full-write-buffer-refuses
  hash: 3de9314f256a
  law: STOMP-WAIT-005
  by: case stomp/client/own/limit/write-buffer
- mutant: client-wait-handshake-that-is-given-up-leaves-its-socket
  hash: aa4edeb0a627
  law: STOMP-WAIT-018
  by: case stomp/client/own/connect/fails-clean
- mutant: client-wait-heart-beats-are-for-nobody
  hash: 634bd260bbab
  law: STOMP-WAIT-007
  by: case stomp/client/own/wait/beats-are-not-queued
- mutant: client-wait-heart-beats-are-queued
  hash: c6bb89027251
  law: STOMP-WAIT-007
  by: case stomp/client/own/wait/beats-are-not-queued
- mutant: client-wait-host-may-be-blank
  hash: 9fa78081a315
  law: STOMP-WAIT-017
  by: case stomp/client/own/connect/bad-configuration-does-no-io
- mutant: client-wait-last-waiter-takes
  hash: 93ec3af9434d
  law: STOMP-WAIT-006
  by: case stomp/client/own/wait/first-waiter-takes
- mutant: client-wait-late-receipts-are-swallowed
  hash: 4fea367509be
  law: STOMP-WAIT-013
  by: case stomp/client/own/wait/timeout-removes-the-waiter
- mutant: client-wait-limits-may-be-0
  hash: d7aad1712dc7
  law: STOMP-WAIT-017
  by: case stomp/client/own/connect/bad-configuration-does-no-io
- mutant: client-wait-microseconds-can-be-waited
  hash: de157bd57dd1
  law: STOMP-WAIT-014
  by: case stomp/client/own/wait/times
- mutant: client-wait-no-predicate-accepts-all
  hash: 838fc2512568
  law: STOMP-WAIT-010
  by: case stomp/client/own/wait/no-predicate
- mutant: client-wait-no-predicate-is-not-looked-at
  hash: 8a47584f55ae
  law: STOMP-WAIT-010
  by: case stomp/client/own/wait/no-predicate
- mutant: client-wait-octets-of-bodies-have-no-commas
  hash: 80e0311eed39
  law: STOMP-WAIT-003
  by: case stomp/client/own/limit/json-is-not-body
- mutant: client-wait-octets-on-their-way-do-not-count
  hash: e549f842a593
  law: STOMP-WAIT-005
  by: case stomp/client/own/limit/write-buffer
- mutant: client-wait-one-event-too-many
  hash: 77f18b1ce428
  law: STOMP-LIMIT-023
  by: case stomp/client/limit/queue
- mutant: client-wait-one-event-too-many
  hash: 77f18b1ce428
  law: STOMP-WAIT-001
  by: case stomp/client/limit/queue
- mutant: client-wait-one-event-too-many
  hash: 77f18b1ce428
  law: STOMP-WAIT-008
  by: case stomp/client/limit/queue
- mutant: client-wait-one-waiter-too-many-closes
  hash: 7b490bc8d681
  law: STOMP-WAIT-004
  by: case stomp/client/limit/waiters
- mutant: client-wait-one-waiter-too-many
  hash: 94d4b2cac3e4
  law: STOMP-WAIT-004
  by: case stomp/client/limit/waiters
- mutant: client-wait-port-may-be-0
  hash: e2c72fa4ab4b
  law: STOMP-WAIT-017
  by: case stomp/client/own/connect/bad-configuration-does-no-io
- mutant: client-wait-queue-is-looked-at-after-the-waiters
  hash: ae23c3a5e3ce
  law: STOMP-WAIT-004
  by: case stomp/client/own/wait/queued-needs-no-waiter
- mutant: client-wait-queue-outlives-the-client
  hash: 98fe74f1da79
  law: STOMP-ERROR-008
  by: case stomp/client/own/error/nobody-keeps-it
- mutant: client-wait-queue-outlives-the-client
  hash: 98fe74f1da79
  law: STOMP-WAIT-016
  by: case stomp/client/own/failure/closes-everything
- mutant: client-wait-queued-receipt-is-no-obstacle
  hash: 9b6ea053ee64
  law: STOMP-WAIT-015
  by: case stomp/client/own/wait/receipt-is-checked-before-it-is-sent
- mutant: client-wait-receipt-of-the-frame-is-kept
  hash: 4db4797d3ca8
  law: STOMP-WAIT-015
  by: case stomp/client/own/wait/receipt-is-checked-before-it-is-sent
- mutant: client-wait-receipt-waiters-are-counted-after-sending
  hash: 9eb6ed37e66a
  law: STOMP-WAIT-015
  by: case stomp/client/own/wait/receipt-is-checked-before-it-is-sent
- mutant: client-wait-receipts-are-for-anybody
  hash: dd494db07947
  law: STOMP-WAIT-009
  by: case stomp/client/own/wait/receipts-come-first
- mutant: client-wait-receipts-cost-nothing-but-their-id
  hash: e0bf2d20e916
  law: STOMP-WAIT-002
  by: case stomp/client/own/limit/event-octets
- mutant: client-wait-refused-frames-leave-it-open
  hash: 539c2887356e
  law: STOMP-WAIT-016
  by: case stomp/client/own/failure/closes-everything
- mutant: client-wait-taken-events-still-cost
  hash: 944a4553fd40
  law: STOMP-WAIT-002
  by: case stomp/client/own/limit/event-octets
- mutant: client-wait-timeout-closes
  hash: 66ecd1902bc2
  law: STOMP-WAIT-013
  by: case stomp/client/own/wait/timeout-removes-the-waiter
- mutant: client-wait-waiters-outlive-a-fatal-error
  hash: 1ad04d5a7ffb
  law: STOMP-LIMIT-024
  by: case stomp/client/limit/waiters
- mutant: client-wait-what-is-taken-is-queued-too
  hash: ae31bd7d7790
  law: STOMP-WAIT-006
  by: case stomp/client/own/wait/first-waiter-takes
- mutant: client-wait-write-buffer-is-not-used-up
  hash: cf3132afad74
  law: STOMP-WAIT-005
  by: case stomp/client/own/limit/write-buffer
- mutant: client-wire-ack-of-1.0-has-an-id
  hash: e67d8dc5d3ba
  law: STOMP-ACK-001
  by: case stomp/client/ack/cumulative@1.0
- mutant: client-wire-ack-of-1.1-does-not-name-the-subscription
  hash: cb3f87100df6
  law: STOMP-ACK-002
  by: case stomp/client/ack/cumulative@1.1
- mutant: client-wire-ack-of-1.2-names-the-message-id
  hash: f993cb316416
  law: STOMP-ACK-003
  by: case stomp/client/ack/cumulative@1.2
- mutant: client-wire-acks-are-those-of-1.2
  hash: 7e5f7bf4bdd2
  law: STOMP-ACK-001
  by: case stomp/client/ack/cumulative@1.0
- mutant: client-wire-acks-are-those-of-1.2
  hash: 7e5f7bf4bdd2
  law: STOMP-ACK-002
  by: case stomp/client/ack/cumulative@1.1
- mutant: client-wire-beats-are-not-looked-after
  hash: 0cbde9be191b
  law: STOMP-HEARTBEAT-005
  by: case stomp/client/heart-beat/keeps-its-promise@1.1
- mutant: client-wire-beats-wait-for-something-to-write
  hash: fb1773f10031
  law: STOMP-HEARTBEAT-005
  by: case stomp/client/heart-beat/keeps-its-promise@1.1
- mutant: client-wire-bodies-are-text-by-default
  hash: 3f3f58e382be
  law: STOMP-HDR-015
  by: case stomp/client/decode/no-content-type@1.1
- mutant: client-wire-connect-asks-for-a-receipt
  hash: c3cdbee06f16
  law: STOMP-CONNECT-003
  by: case stomp/client/connect/no-receipt@1.0
- mutant: client-wire-connect-has-no-host
  hash: e19e68b4fbee
  law: STOMP-CONNECT-001
  by: case stomp/client/connect/carries-version-and-host@1.1
- mutant: client-wire-connect-is-sent-twice
  hash: 4a8123ebb81f
  law: STOMP-CONNECT-019
  by: case stomp/client/connect/nothing-before-connected@1.0
- mutant: client-wire-connect-is-stomp
  hash: f198cdc2d687
  law: STOMP-CONNECT-006
  by: case stomp/client/connect/command-by-default
- mutant: client-wire-connect-lists-the-highest-version-first
  hash: bef7c6487b96
  law: STOMP-NEGOTIATE-001
  by: case stomp/client/connect/accept-version-increases
- mutant: client-wire-connect-lists-versions-with-spaces
  hash: f0bd24909c95
  law: STOMP-NEGOTIATE-001
  by: case stomp/client/connect/accept-version-increases
- mutant: client-wire-connected-has-known-headers-only
  hash: a162115dcd9d
  law: STOMP-HDR-012
  by: case stomp/client/connect/extra-headers-on-connected@1.1
- mutant: client-wire-connected-needs-a-session-header
  hash: 3f888e7d8027
  law: STOMP-CONNECT-018
  by: case stomp/client/connect/bare-connected@1.1
- mutant: client-wire-crossing-message-ends-all-in-1.0
  hash: 0e1587a8c65b
  law: STOMP-SUBSCRIBE-019
  by: case stomp/client/fuzz/orders@1.0
- mutant: client-wire-error-has-known-headers-only
  hash: 04f6e5c8e7c7
  law: STOMP-HDR-012
  by: case stomp/client/error/unknown-headers@1.1
- mutant: client-wire-error-is-a-session
  hash: bb81c6e2c864
  law: STOMP-CONNECT-018
  by: case stomp/client/connect/error-is-told@1.0
- mutant: client-wire-escapes-by-1.2-before-it-is-chosen
  hash: a358b4ae0770
  law: STOMP-NEGOTIATE-009
  by: vector session-sends-by-the-rules-of-1.0
- mutant: client-wire-messages-go-by-destination
  hash: eb594dccf7f5
  law: STOMP-SUBSCRIBE-016
  by: case stomp/client/own/subscribe/each-gets-its-own
- mutant: client-wire-messages-of-another-destination-are-nobodys
  hash: e48ce542b368
  law: STOMP-SUBSCRIBE-016
  by: case stomp/client/subscribe/message-goes-where-it-names@1.1
- mutant: client-wire-nack-in-1.0
  hash: b03be501a512
  law: STOMP-NACK-001
  by: vector session-nack-in-1.0
- mutant: client-wire-one-id-for-each-destination
  hash: 5047e6668987
  law: STOMP-SUBSCRIBE-003
  by: case stomp/client/own/subscribe/one-id-at-a-time
- mutant: client-wire-reads-by-the-highest-version
  hash: 0c0ce6698c8a
  law: STOMP-NEGOTIATE-009
  by: case stomp/client/own/connect/reads-by-the-version
- mutant: client-wire-receipts-are-not-awaited
  hash: d69779d265bc
  law: STOMP-RECEIPT-007
  by: case stomp/client/error/is-no-receipt@1.0
- mutant: client-wire-receipts-come-in-order
  hash: 94a9cdf73cba
  law: STOMP-RECEIPT-007
  by: case stomp/client/receipt/any-order@1.0
- mutant: client-wire-single-acks-are-left-to-the-server
  hash: e3421d5ee356
  law: STOMP-ACK-004
  by: case stomp/client/ack/every-one@1.1
- mutant: client-wire-slow-connected-is-not-awaited
  hash: a33a7bb8d737
  law: STOMP-CONNECT-018
  by: case stomp/client/own/connect/waits-for-connected
- mutant: client-wire-transaction-begins-again-when-nothing-is-staged
  hash: 88b1bf97b7c6
  law: STOMP-TX-002
  by: case stomp/client/own/transaction/one-name-at-a-time
- mutant: client-wire-unsubscribe-by-destination
  hash: f36bf63934d8
  law: STOMP-UNSUBSCRIBE-001
  by: case stomp/client/own/subscribe/ends-what-is-open
- mutant: connect-is-answered-twice
  hash: 891921a46011
  law: STOMP-CONNECT-007
  by: case stomp/server/connect/connected@1.0
- mutant: connect-is-not-needed
  hash: 3041aa73ae2a
  law: STOMP-CONNECT-007
  by: case stomp/server/connect/nothing-before-connect@1.0
- mutant: connect-refusal-is-not-told
  hash: 6e4b041d2585
  law: STOMP-CONNECT-008
  by: case stomp/server/connect/wrong-passcode@1.1
- mutant: connect-refuses-some-of-many-connections
  hash: 6799ff1c2643
  law: STOMP-CONNECT-013
  by: case stomp/server/connect/rapid-connections@1.1
- mutant: connect-stomp-gets-fewer-headers
  hash: 110e78474381
  law: STOMP-CONNECT-004
  by: case stomp/server/connect/stomp-command@1.2
- mutant: connect-stomp-gets-fewer-headers
  hash: 110e78474381
  law: STOMP-CONNECT-005
  by: case stomp/server/connect/stomp-command-in-1.1@1.1
- mutant: connect-stomp-is-no-connect
  hash: ee3bf582abb4
  law: STOMP-CONNECT-004
  by: case stomp/server/connect/stomp-command@1.2
- mutant: connect-stomp-is-no-connect
  hash: ee3bf582abb4
  law: STOMP-CONNECT-005
  by: case stomp/server/connect/stomp-command-in-1.1@1.1
- mutant: connect-wrong-passcode-is-refused-in-1.0-only
  hash: c298f25f8333
  law: STOMP-CONNECT-008
  by: case stomp/server/connect/wrong-passcode@1.1
- mutant: connected-names-the-best-version
  hash: 129530ed93fd
  law: STOMP-CONNECT-010
  by: case stomp/server/connect/version-header
- mutant: connected-server-header-without-version
  hash: bb23363f47cc
  law: STOMP-CONNECT-012
  by: case stomp/server/connect/server-header-grammar@1.1
- mutant: connected-session-is-that-of-the-broker
  hash: ca1403925144
  law: STOMP-CONNECT-011
  by: case stomp/server/connect/session-is-unique@1.0
- mutant: connected-without-version
  hash: 5ce7d9442125
  law: STOMP-CONNECT-010
  by: case stomp/server/connect/version-header
- mutant: disconnect-gets-no-receipt
  hash: 528ac0ea6ae9
  law: STOMP-RECEIPT-001
  by: case stomp/server/receipt/disconnect@1.0
- mutant: error-before-1.2-leaves-the-connection-open
  hash: d7d1323c3b95
  law: STOMP-ERROR-002
  by: case stomp/server/error/failed-send-disconnects-in-1.1@1.1
- mutant: error-before-1.2-leaves-the-connection-open
  hash: d7d1323c3b95
  law: STOMP-SEND-001
  by: case stomp/server/send/destination-is-required@1.1
- mutant: error-before-1.2-leaves-the-connection-open
  hash: d7d1323c3b95
  law: STOMP-SUBSCRIBE-001
  by: case stomp/server/subscribe/destination-is-required@1.1
- mutant: error-does-not-name-the-receipt
  hash: ff0997422356
  law: STOMP-ERROR-004
  by: case stomp/server/error/names-the-receipt@1.1
- mutant: error-of-a-commit-leaves-the-connection-open
  hash: ed1474f01b91
  law: STOMP-ERROR-001
  by: case stomp/server/error/closes-the-connection@1.2
- mutant: error-of-a-subscribe-does-not-name-the-receipt
  hash: faa59e9a1b22
  law: STOMP-ERROR-004
  by: case stomp/server/error/names-the-receipt-of-subscribe@1.1
- mutant: error-without-message-header
  hash: 1f1058b13509
  law: STOMP-ERROR-003
  by: case stomp/server/error/describes-the-problem@1.0
- mutant: escape-1.0-is-written-escaped
  hash: 9fe693819a54
  law: STOMP-ESC-010
  by: vector encode-1.0-backslash
- mutant: escape-1.0-is-written-escaped
  hash: 9fe693819a54
  law: STOMP-ESC-011
  by: vector encode-1.0-backslash
- mutant: escape-1.0-value-may-hold-lf
  hash: 73f2e2d2661a
  law: STOMP-ESC-011
  by: vector encode-1.0-lf-in-value
- mutant: escape-backslash-at-the-end-is-data
  hash: d3ba1870b805
  law: STOMP-ESC-004
  by: vector escape-octet-cr-1.2
- mutant: escape-connect-is-read-with-escapes
  hash: 46bb63f52772
  law: STOMP-ESC-007
  by: vector connect-raw-backslash-t
- mutant: escape-connect-is-read-with-escapes
  hash: 46bb63f52772
  law: STOMP-ESC-010
  by: case stomp/server/connect/verbatim-headers-in-1.0@1.0
- mutant: escape-connect-may-hold-cr
  hash: 9117f39876bb
  law: STOMP-ESC-008
  by: vector encode-connect-cr-in-value
- mutant: escape-connected-is-escaped
  hash: f30630b59171
  law: STOMP-ESC-007
  by: vector connected-raw-dangling-value
- mutant: escape-connected-is-escaped
  hash: f30630b59171
  law: STOMP-ESC-008
  by: vector encode-connected-only-colons-in-value
- mutant: escape-cr-is-not-read-in-1.2
  hash: b01b519948fb
  law: STOMP-ESC-001
  by: vector escape-table-1.2
- mutant: escape-cr-is-read-in-1.1
  hash: 169618b3709e
  law: STOMP-ESC-002
  by: vector escape-cr-in-1.1
- mutant: escape-cr-is-written-escaped-in-1.1
  hash: 38fc9b465fa0
  law: STOMP-ESC-006
  by: vector encode-1.1-cr-is-raw
- mutant: escape-cr-is-written-raw-in-1.2
  hash: 7d32e066ed4f
  law: STOMP-ESC-005
  by: vector encode-1.2-table
- mutant: escape-first-colon-is-written-raw
  hash: 8c731bff9e92
  law: STOMP-ESC-005
  by: vector encode-place-0-colon
- mutant: escape-first-colon-is-written-raw
  hash: 8c731bff9e92
  law: STOMP-ESC-006
  by: vector encode-place-0-colon
- mutant: escape-in-any-letter-case
  hash: bcf99aee11b6
  law: STOMP-ESC-003
  by: vector escape-undefined-upper-n
- mutant: escape-stomp-is-verbatim-like-connect
  hash: 39caccb5fee5
  law: STOMP-ESC-009
  by: vector stomp-unescapes
- mutant: escape-stomp-is-verbatim-like-connect
  hash: 39caccb5fee5
  law: STOMP-HDR-005
  by: vector raw-colon-in-stomp
- mutant: escape-t-is-a-tab
  hash: b208ad9ffecf
  law: STOMP-ESC-003
  by: vector escape-undefined-t
- mutant: escape-value-is-unescaped-twice
  hash: a861ab2d1f38
  law: STOMP-ESC-012
  by: vector escape-single-pass
- mutant: frame-1.0-has-the-stomp-command
  hash: d03792c82632
  law: STOMP-FRAME-002
  by: vector command-stomp-is-not-1.0
- mutant: frame-1.0-has-the-stomp-command
  hash: d03792c82632
  law: STOMP-FRAME-022
  by: vector encode-command-stomp-is-not-1.0
- mutant: frame-body-in-pieces-loses-its-beginning
  hash: 403a80d4fc2d
  law: STOMP-FRAME-012
  by: vector chunk-large-counted-body-in-pieces
- mutant: frame-body-refers-to-the-chunk
  hash: e49ab1576255
  law: STOMP-FRAME-025
  by: vector chunk-large-bodies-in-pieces
- mutant: frame-borrowed-value-refers-to-an-old-chunk
  hash: f800d61469a3
  law: STOMP-FRAME-025
  by: vector chunk-large-counted-body-in-pieces
- mutant: frame-colon-before-the-header-count
  hash: 4b81795d0195
  law: STOMP-FRAME-016
  by: vector order-header-limit-before-colon
- mutant: frame-colon-of-a-cut-line-is-misplaced
  hash: eba270d51266
  law: STOMP-FRAME-012
  by: vector chunk-byte-at-a-time
- mutant: frame-command-in-any-letter-case
  hash: a3b3d987a642
  law: STOMP-FRAME-005
  by: vector command-case-lower
- mutant: frame-command-in-any-letter-case
  hash: a3b3d987a642
  law: STOMP-FRAME-013
  by: vector command-case-lower
- mutant: frame-command-is-trimmed
  hash: b4a2ee3b59db
  law: STOMP-FRAME-013
  by: vector command-untrimmed-space-after
- mutant: frame-counted-body-may-be-cut-short
  hash: 5dd2d004c7ed
  law: STOMP-FRAME-020
  by: vector counted-one-too-many-at-end
- mutant: frame-cr-may-begin-a-line
  hash: 08a37975c774
  law: STOMP-FRAME-008
  by: vector cr-at-line-start
- mutant: frame-crlf-between-frames-is-a-command
  hash: 261b545695d4
  law: STOMP-FRAME-006
  by: vector eol-mixed-between-frames
- mutant: frame-crlf-between-frames-is-a-command
  hash: 261b545695d4
  law: STOMP-FRAME-010
  by: vector eol-mixed-between-frames
- mutant: frame-crlf-between-frames-is-a-command
  hash: 261b545695d4
  law: STOMP-FRAME-011
  by: vector limit-line-1-heartbeats
- mutant: frame-encoder-adds-an-eol
  hash: 82b7a6d95feb
  law: STOMP-FRAME-021
  by: vector encode-own-length-keeps-its-place
- mutant: frame-encoder-asks-message-for-its-headers
  hash: 1dc25a57bad3
  law: STOMP-FRAME-024
  by: vector encode-message-without-headers
- mutant: frame-encoder-checks-utf8-of-names-only
  hash: 015f1bdb92bd
  law: STOMP-FRAME-014
  by: vector encode-utf8-bad-value-overlong
- mutant: frame-encoder-writes-commands-of-other-versions
  hash: 8d5eaa69ed4a
  law: STOMP-FRAME-002
  by: vector encode-command-nack-is-not-1.0
- mutant: frame-encoder-writes-commands-of-other-versions
  hash: 8d5eaa69ed4a
  law: STOMP-FRAME-022
  by: vector encode-command-nack-is-not-1.0
- mutant: frame-encoder-writes-the-first-of-repeats-only
  hash: a9662e13ba6b
  law: STOMP-FRAME-021
  by: vector encode-keeps-order-and-repeats
- mutant: frame-encoder-writes-the-first-of-repeats-only
  hash: a9662e13ba6b
  law: STOMP-FRAME-023
  by: vector encode-keeps-order-and-repeats
- mutant: frame-end-succeeds-twice
  hash: 18a1a50ff84c
  law: STOMP-FRAME-019
  by: vector spent-after-end-fresh
- mutant: frame-failed-decoder-goes-on
  hash: cab25cc7ab6f
  law: STOMP-FRAME-018
  by: vector spent-after-command-error
- mutant: frame-failed-decoder-keeps-its-line
  hash: 4e39746e9466
  law: STOMP-FRAME-018
  by: vector spent-after-truncation
- mutant: frame-failing-feed-returns-events
  hash: e907f1728fb2
  law: STOMP-FRAME-017
  by: vector nul-twice-after-a-frame
- mutant: frame-header-line-ends-in-crlf-in-1.1
  hash: e501976eec58
  law: STOMP-FRAME-007
  by: vector eol-cr-is-value-before-1.2
- mutant: frame-header-line-never-ends-in-crlf
  hash: b872aa0ecf8b
  law: STOMP-FRAME-006
  by: vector counted-crlf-1.2
- mutant: frame-header-refers-to-the-chunk
  hash: deab992182aa
  law: STOMP-FRAME-025
  by: vector chunk-large-counted-body-in-pieces
- mutant: frame-length-before-nul
  hash: 911bbe187b7a
  law: STOMP-FRAME-009
  by: vector nul-beats-line-limit-in-command
- mutant: frame-lone-cr-at-the-end-is-no-truncation
  hash: abcc8485361b
  law: STOMP-FRAME-020
  by: vector truncated-in-command
- mutant: frame-nack-is-unknown
  hash: 576ab28d4183
  law: STOMP-FRAME-003
  by: vector command-client-nack
- mutant: frame-needs-a-header
  hash: 8232826f84f0
  law: STOMP-FRAME-015
  by: vector frame-empty-body
- mutant: frame-nul-may-stand-for-the-blank-line
  hash: 319d5144a6cb
  law: STOMP-FRAME-001
  by: vector frame-printed-disconnect-without-blank-line
- mutant: frame-nul-may-stand-for-the-blank-line
  hash: 319d5144a6cb
  law: STOMP-FRAME-009
  by: vector frame-printed-disconnect-without-blank-line
- mutant: frame-receipt-is-unknown
  hash: d903baa2ca80
  law: STOMP-FRAME-004
  by: vector command-server-receipt
- mutant: frame-run-of-eols-is-one-heart-beat
  hash: 33aa537fbf56
  law: STOMP-FRAME-011
  by: vector beat-1.1-two-lf-are-two
- mutant: frame-run-of-eols-is-one-heart-beat
  hash: 33aa537fbf56
  law: STOMP-LIMIT-006
  by: vector limit-1024-events
- mutant: frame-stray-cr-before-utf8
  hash: 69a2b448dab6
  law: STOMP-FRAME-016
  by: vector order-utf8-before-cr
- mutant: frame-utf8-is-not-checked-in-1.1
  hash: 9c383408b28d
  law: STOMP-FRAME-014
  by: vector utf8-value-bad-overlong-slash
- mutant: header-1.0-frame-is-read-as-1.1
  hash: c660cd28ae04
  law: STOMP-ESC-010
  by: vector escape-none-in-1.0
- mutant: header-1.0-frame-is-read-as-1.1
  hash: c660cd28ae04
  law: STOMP-HDR-004
  by: vector header-colon-in-1.0-value
- mutant: header-1.0-value-may-be-empty
  hash: 786b219c9ec3
  law: STOMP-HDR-003
  by: vector encode-empty-value-in-1.0
- mutant: header-1.0-value-of-any-octets
  hash: 27c2b10d7021
  law: STOMP-HDR-003
  by: vector encode-non-ascii-value-in-1.0
- mutant: header-content-length-in-any-letter-case
  hash: d60cc502c543
  law: STOMP-HDR-006
  by: case stomp/server/header/content-length-is-case-sensitive@1.1
- mutant: header-content-type-is-no-mime-type
  hash: 7624af70ca3d
  law: STOMP-HDR-014
  by: case stomp/server/body/server-content-type@1.2
- mutant: header-content-type-is-no-mime-type
  hash: 7624af70ca3d
  law: STOMP-NEGOTIATE-005
  by: case stomp/server/negotiate/no-common-version-lists-versions
- mutant: header-encoder-writes-empty-names
  hash: 0b7e0dd203f1
  law: STOMP-HDR-013
  by: vector encode-empty-name-send
- mutant: header-last-content-length-wins
  hash: e99ec6259da5
  law: STOMP-HDR-011
  by: vector repeat-content-length-zero-first
- mutant: header-last-destination-wins
  hash: b1e825ac24cb
  law: STOMP-HDR-009
  by: case stomp/server/header/first-destination-wins@1.1
- mutant: header-last-of-repeats-wins
  hash: 251fc44accbf
  law: STOMP-HDR-009
  by: vector repeat-first-wins
- mutant: header-last-of-repeats-wins
  hash: 251fc44accbf
  law: STOMP-HDR-010
  by: vector repeat-order-kept
- mutant: header-look-up-in-any-letter-case
  hash: 4e500131311e
  law: STOMP-HDR-006
  by: vector case-content-length
- mutant: header-name-may-be-empty
  hash: 42439a711898
  law: STOMP-HDR-001
  by: vector header-without-name
- mutant: header-repeats-are-handed-on-in-reverse
  hash: 1d841d7de2d8
  law: STOMP-HDR-009
  by: case stomp/server/header/first-user-header-wins@1.1
- mutant: header-second-colon-passes-in-1.2
  hash: ee10cb5376b7
  law: STOMP-HDR-005
  by: vector raw-colon-inner
- mutant: header-value-is-trimmed
  hash: 54769f63c5be
  law: STOMP-HDR-007
  by: case stomp/server/body/length-has-no-sign@1.1
- mutant: header-without-value-is-dropped
  hash: f4625573927c
  law: STOMP-HDR-002
  by: case stomp/server/header/empty-value@1.1
- mutant: heartbeat-dead-at-the-tolerance
  hash: 9c0d259d0417
  law: STOMP-HEARTBEAT-011
  by: vector clock-dead-only-beyond
- mutant: heartbeat-directions-are-swapped
  hash: 89024dd8581c
  law: STOMP-HEARTBEAT-003
  by: case stomp/server/heart-beat/server-keeps-its-promise@1.1
- mutant: heartbeat-directions-are-swapped
  hash: 89024dd8581c
  law: STOMP-HEARTBEAT-004
  by: case stomp/server/heart-beat/server-keeps-its-promise@1.1
- mutant: heartbeat-header-with-a-space
  hash: dccc7c0ec4b1
  law: STOMP-HEARTBEAT-001
  by: vector format-0-0
- mutant: heartbeat-interval-is-the-smaller
  hash: de946a565644
  law: STOMP-HEARTBEAT-003
  by: vector negotiate-10-20-30-40
- mutant: heartbeat-is-crlf
  hash: a17391f8bfb2
  law: STOMP-HEARTBEAT-006
  by: case stomp/server/heart-beat/beat-is-one-lf-in-1.1@1.1
- mutant: heartbeat-is-due-late
  hash: 6c3515399aae
  law: STOMP-HEARTBEAT-010
  by: vector clock-due-at-exactly-the-interval
- mutant: heartbeat-is-due-to-the-dead
  hash: 387c722437c0
  law: STOMP-HEARTBEAT-013
  by: vector clock-dead-though-due
- mutant: heartbeat-leaves-late
  hash: "517701820360"
  law: STOMP-HEARTBEAT-004
  by: case stomp/server/heart-beat/server-keeps-its-promise@1.1
- mutant: heartbeat-missing-header-means-the-servers
  hash: a4be99d324f7
  law: STOMP-HEARTBEAT-002
  by: case stomp/server/heart-beat/missing-means-none@1.1
- mutant: heartbeat-negative-pair-is-negotiated
  hash: e92109af1beb
  law: STOMP-HEARTBEAT-012
  by: vector negotiate-negative-cx
- mutant: heartbeat-none-for-a-client-that-beats
  hash: d52df6a8a734
  law: STOMP-HEARTBEAT-004
  by: case stomp/server/heart-beat/server-keeps-its-promise@1.1
- mutant: heartbeat-only-frames-are-signs-of-life
  hash: 5ce488f6b270
  law: STOMP-HEARTBEAT-007
  by: case stomp/server/heart-beat/any-octet-is-a-sign-of-life@1.1
- mutant: heartbeat-part-may-be-empty
  hash: ce4864ce038c
  law: STOMP-HEARTBEAT-009
  by: vector value-bad-only-comma
- mutant: heartbeat-poll-counts-as-sent
  hash: 48f3a5d3d872
  law: STOMP-HEARTBEAT-015
  by: vector clock-poll-does-not-send
- mutant: heartbeat-sending-proves-life
  hash: 938918ea9be6
  law: STOMP-HEARTBEAT-014
  by: vector clock-send-does-not-prove-life
- mutant: heartbeat-tolerance-is-not-checked
  hash: b58e022071f6
  law: STOMP-HEARTBEAT-012
  by: vector clock-tolerance-negative
- mutant: heartbeat-value-is-trimmed
  hash: bf3df50b633a
  law: STOMP-HEARTBEAT-009
  by: vector value-bad-space-after-comma
- mutant: heartbeat-zero-does-not-disable
  hash: 499747ff37f1
  law: STOMP-HEARTBEAT-003
  by: vector negotiate-client-cannot-server-cannot
- mutant: limit-129-headers
  hash: c945705fb524
  law: STOMP-LIMIT-003
  by: vector limit-129-headers
- mutant: limit-automatic-length-is-no-header
  hash: aadfa080a372
  law: STOMP-LIMIT-010
  by: vector bound-128-headers-and-body
- mutant: limit-body-fails-an-octet-late
  hash: 94e5ed11d025
  law: STOMP-LIMIT-004
  by: vector limit-body-1048577
- mutant: limit-crlf-beyond-the-events
  hash: 7e2a63d98be0
  law: STOMP-LIMIT-006
  by: vector limit-1025-crlf
- mutant: limit-declared-length-may-be-twice-the-limit
  hash: 8c152fe0ca1e
  law: STOMP-LIMIT-005
  by: vector limit-counted-body-1048577
- mutant: limit-declared-length-wraps
  hash: efacc47e9586
  law: STOMP-LIMIT-005
  by: vector limit-counted-body-2147483648
- mutant: limit-encoder-has-bounds-of-its-own
  hash: f55d6075a7e7
  law: STOMP-LIMIT-012
  by: vector unbounded-200-headers
- mutant: limit-exceeded-is-not-told
  hash: 757d706a03b3
  law: STOMP-LIMIT-019
  by: case stomp/server/limit/100000-headers@1.1
- mutant: limit-line-0-is-a-limit
  hash: 5fea0161b7f1
  law: STOMP-LIMIT-007
  by: vector limits-line-0
- mutant: limit-line-is-one-short
  hash: 20787a4748e2
  law: STOMP-LIMIT-001
  by: vector limit-header-line-8192
- mutant: limit-line-is-one-short
  hash: 20787a4748e2
  law: STOMP-LIMIT-021
  by: case stomp/client/limit/line
- mutant: limit-line-waits-for-its-end
  hash: ba0cb8fe2791
  law: STOMP-LIMIT-002
  by: vector limit-line-without-lf-8193
- mutant: limit-line-waits-for-its-end
  hash: ba0cb8fe2791
  law: STOMP-LIMIT-022
  by: case stomp/client/limit/line
- mutant: limit-outgoing-body-is-one-long
  hash: 479f968cd829
  law: STOMP-LIMIT-011
  by: vector bound-body-1048577
- mutant: limit-pair-is-one-short
  hash: 1353725e6028
  law: STOMP-LIMIT-009
  by: vector bound-pair-2047
- mutant: nack-covers-later-messages
  hash: 938b8fb9207a
  law: STOMP-NACK-002
  by: case stomp/server/nack/cumulative-in-client-mode@1.1
- mutant: nack-discards-the-named-message-alone
  hash: 982bd16d5654
  law: STOMP-NACK-002
  by: case stomp/server/nack/discards-earlier-messages-too@1.1
- mutant: nack-is-never-cumulative
  hash: 9047c82c5d35
  law: STOMP-NACK-002
  by: case stomp/server/nack/cumulative-in-client-mode@1.1
- mutant: nack-is-no-command-of-the-broker
  hash: 6498032ee8f9
  law: STOMP-NACK-002
  by: case stomp/server/nack/a-valid-nack-is-accepted@1.1
- mutant: negotiate-connected-without-version-changes-nothing
  hash: 8da11df93f32
  law: STOMP-NEGOTIATE-006
  by: vector switch-missing-version-is-1.0
- mutant: negotiate-error-lists-no-versions
  hash: 62d431d79113
  law: STOMP-NEGOTIATE-005
  by: case stomp/server/negotiate/no-common-version-lists-versions
- mutant: negotiate-first-common-version
  hash: 4f3e60de4d02
  law: STOMP-NEGOTIATE-003
  by: case stomp/server/negotiate/highest-common-version
- mutant: negotiate-lowest-common-version
  hash: ba1dd6a54b13
  law: STOMP-NEGOTIATE-003
  by: case stomp/server/negotiate/highest-common-version
- mutant: negotiate-missing-accept-version-means-all
  hash: b1160eda9845
  law: STOMP-NEGOTIATE-002
  by: case stomp/server/negotiate/missing-accept-version-is-1.0
- mutant: negotiate-no-common-version-is-not-told
  hash: 68af502280f0
  law: STOMP-NEGOTIATE-004
  by: case stomp/server/negotiate/no-common-version
- mutant: negotiate-no-common-version-is-not-told
  hash: 68af502280f0
  law: STOMP-NEGOTIATE-005
  by: case stomp/server/negotiate/no-common-version-lists-versions
- mutant: negotiate-no-common-version-opens-the-best
  hash: 52aac214f659
  law: STOMP-NEGOTIATE-004
  by: case stomp/server/negotiate/no-common-version
- mutant: negotiate-no-common-version-opens-the-best
  hash: 52aac214f659
  law: STOMP-NEGOTIATE-005
  by: case stomp/server/negotiate/no-common-version-lists-versions
- mutant: negotiate-rules-never-switch
  hash: 12b72c5347ed
  law: STOMP-NEGOTIATE-006
  by: vector switch-to-1.1-escape-cr
- mutant: negotiate-unknown-version-ends-the-list
  hash: 24c389442e57
  law: STOMP-NEGOTIATE-003
  by: case stomp/server/negotiate/unknown-versions-are-passed-over
- mutant: receipt-id-is-trimmed
  hash: 56d56ed7649b
  law: STOMP-RECEIPT-001
  by: case stomp/server/receipt/id-is-kept-octet-for-octet@1.1
- mutant: receipt-is-ahead-of-buffered-sends
  hash: 47e96c2a57b7
  law: STOMP-DISCONNECT-003
  by: case stomp/server/disconnect/in-the-same-packet@1.1
- mutant: receipt-is-ahead-of-buffered-sends
  hash: 47e96c2a57b7
  law: STOMP-RECEIPT-002
  by: case stomp/server/receipt/covers-earlier-frames@1.2
- mutant: receipt-is-ahead-of-the-error
  hash: c3da82b8ef2c
  law: STOMP-RECEIPT-001
  by: case stomp/server/transaction/must-be-in-progress@1.0
- mutant: receipt-of-a-transactional-send-is-lost
  hash: 5157673a6e7a
  law: STOMP-RECEIPT-001
  by: case stomp/server/transaction/receipt-of-a-send@1.0
- mutant: receipt-of-nack-is-forgotten
  hash: 29bf733a3430
  law: STOMP-RECEIPT-001
  by: case stomp/server/receipt/nack@1.1
- mutant: robustness-bad-frame-takes-good-ones-along
  hash: f701b37c073f
  law: STOMP-FRAME-012
  by: case stomp/server/frame/good-frame-before-a-bad-one@1.0
- mutant: robustness-end-of-stream-ends-a-frame
  hash: 1868d7604178
  law: STOMP-DISCONNECT-004
  by: case stomp/server/disconnect/abrupt-close-leaves-others-alone@1.0
- mutant: robustness-end-of-stream-ends-a-frame
  hash: 1868d7604178
  law: STOMP-FRAME-001
  by: case stomp/server/robustness/close-in-each-state@1.0
- mutant: send-body-is-cut-at-65535-octets
  hash: 893981ffad4b
  law: STOMP-SEND-004
  by: case stomp/server/limit/1-mib-body@1.1
- mutant: send-content-type-is-lost
  hash: cfd11ba2d60f
  law: STOMP-SEND-004
  by: case stomp/server/send/content-type-is-kept@1.1
- mutant: send-destination-in-lower-case
  hash: e03c1429d3d2
  law: STOMP-SEND-002
  by: case stomp/server/send/destinations-are-opaque@1.1
- mutant: send-header-names-in-lower-case
  hash: f50daa84d428
  law: STOMP-SEND-003
  by: case stomp/server/send/user-headers-pass-through@1.1
- mutant: send-without-destination-is-dropped
  hash: 8540ffdc745b
  law: STOMP-ERROR-002
  by: case stomp/server/error/failed-send-disconnects-in-1.1@1.1
- mutant: send-without-destination-is-dropped
  hash: 8540ffdc745b
  law: STOMP-SEND-001
  by: case stomp/server/send/destination-is-required@1.1
- mutant: session-ack-by-message-id-in-1.2
  hash: 9a3aced26c40
  law: STOMP-ACK-010
  by: vector session-ack-key-1.2
- mutant: session-ack-cumulative-settles-later-ones-too
  hash: 05b1921c20b3
  law: STOMP-ACK-007
  by: vector session-ack-cumulative-leaves-later-ones
- mutant: session-ack-cumulative-settles-one
  hash: 56a22672d2ec
  law: STOMP-ACK-007
  by: vector session-ack-cumulative-in-one-subscription
- mutant: session-ack-cumulative-settles-one
  hash: 56a22672d2ec
  law: STOMP-UNSUBSCRIBE-008
  by: vector session-unsubscribe-keeps-the-cumulative-mode
- mutant: session-ack-in-a-transaction-settles-at-once
  hash: 5d2360bdec04
  law: STOMP-ACK-008
  by: vector session-ack-staged
- mutant: session-ack-individual-overlaps
  hash: 3a85dc3a8a59
  law: STOMP-ACK-009
  by: vector session-ack-individual-knows-no-overlap
- mutant: session-ack-individual-settles-all-before
  hash: f0ab4d44a5b0
  law: STOMP-ACK-007
  by: vector session-ack-individual
- mutant: session-ack-key-of-1.0-has-a-subscription
  hash: 4ba7dc880eda
  law: STOMP-ACK-010
  by: vector session-ack-key-1.0
- mutant: session-ack-key-of-1.1-is-joined
  hash: 939b1a241f21
  law: STOMP-ACK-010
  by: vector session-ack-key-1.1
- mutant: session-ack-key-of-1.1-is-the-message-id
  hash: 9c80adbca542
  law: STOMP-ACK-010
  by: vector session-ack-key-1.1
- mutant: session-ack-nack-in-a-transaction-settles-at-once
  hash: 42e94a4bb79e
  law: STOMP-NACK-005
  by: vector session-nack-staged
- mutant: session-ack-nack-may-overlap
  hash: 53b46c2f4e84
  law: STOMP-ACK-009
  by: vector session-nack-overlap
- mutant: session-ack-nack-settles-one
  hash: aa6b324df253
  law: STOMP-NACK-005
  by: vector session-nack-cumulative
- mutant: session-ack-names-are-looked-at-before-the-transaction
  hash: 588967449b4a
  law: STOMP-ACK-006
  by: vector session-ack-transaction-first
- mutant: session-ack-overlap-in-the-same-transaction
  hash: 424b35457d07
  law: STOMP-ACK-009
  by: vector session-ack-overlap
- mutant: session-ack-staged-can-be-settled
  hash: d1e7ae1af8ed
  law: STOMP-ACK-008
  by: vector session-ack-staged
- mutant: session-ack-unknown-is-ignored
  hash: 782f78129e5f
  law: STOMP-ACK-006
  by: vector session-ack-unknown
- mutant: session-client-body-is-measured-before-headers
  hash: b6df05b6e679
  law: STOMP-CLIENT-003
  by: vector session-checks-in-order
- mutant: session-client-close-keeps-deliveries
  hash: 5c6e6f37ac1d
  law: STOMP-CLIENT-005
  by: vector session-fail-clears
- mutant: session-client-close-keeps-deliveries
  hash: 5c6e6f37ac1d
  law: STOMP-ERROR-006
  by: vector session-error-in-active
- mutant: session-client-close-keeps-intervals
  hash: 8d1038e3f3e6
  law: STOMP-CLIENT-005
  by: vector session-fail-clears
- mutant: session-client-close-keeps-receipts
  hash: de622143dc93
  law: STOMP-CLIENT-005
  by: vector session-fail-clears
- mutant: session-client-close-keeps-receipts
  hash: de622143dc93
  law: STOMP-CLIENT-006
  by: vector session-close-by-syntax
- mutant: session-client-closed-is-looked-at-first
  hash: f44a05337a4c
  law: STOMP-CLIENT-003
  by: vector session-checks-in-closed
- mutant: session-client-end-does-not-see-truncation
  hash: 68a823f3f1fe
  law: STOMP-CLIENT-009
  by: vector session-end-inside-a-command-line
- mutant: session-client-end-keeps-records
  hash: 28bd7e939e32
  law: STOMP-CLIENT-009
  by: vector session-end-between-frames
- mutant: session-client-end-of-a-closed-session-succeeds
  hash: 98a824ebb938
  law: STOMP-CLIENT-009
  by: vector session-end-between-frames
- mutant: session-client-end-of-a-whole-stream-leaves-it-open
  hash: 4c5598a47ddb
  law: STOMP-CLIENT-009
  by: vector session-end-between-frames
- mutant: session-client-fail-is-not-final
  hash: 412b56dfdf69
  law: STOMP-CLIENT-004
  by: vector session-write-error
- mutant: session-client-fail-is-not-final
  hash: 412b56dfdf69
  law: STOMP-CLIENT-005
  by: vector session-fail-clears
- mutant: session-client-failed-chunk-returns-events
  hash: 2fde862ac995
  law: STOMP-CLIENT-006
  by: vector session-close-by-sequence
- mutant: session-client-failed-receive-leaves-it-open
  hash: 4583574945d6
  law: STOMP-CLIENT-006
  by: vector session-close-by-syntax
- mutant: session-client-fails-when-active-only
  hash: f924c08d4169
  law: STOMP-CLIENT-005
  by: vector session-fail-in-fresh
- mutant: session-client-receipt-is-looked-at-last
  hash: 5165a55bc29c
  law: STOMP-CLIENT-003
  by: vector session-checks-in-order
- mutant: session-client-receipt-is-looked-at-last
  hash: 5165a55bc29c
  law: STOMP-RECEIPT-003
  by: vector session-receipt-twice
- mutant: session-client-receive-in-fresh-changes-nothing
  hash: 79b1f62bd12d
  law: STOMP-CLIENT-007
  by: vector session-receive-in-fresh
- mutant: session-client-receives-client-frames
  hash: d509e0188fda
  law: STOMP-CLIENT-008
  by: vector session-receive-of-send
- mutant: session-client-receives-in-fresh
  hash: 75571cf1b96e
  law: STOMP-CLIENT-007
  by: vector session-receive-in-fresh
- mutant: session-client-second-life
  hash: f8219d50bfd8
  law: STOMP-CLIENT-010
  by: vector session-states-after-an-error
- mutant: session-client-sends-messages
  hash: 4967c8810416
  law: STOMP-CLIENT-008
  by: vector session-send-of-other-commands
- mutant: session-clock-closed-session-checks-the-time-of-ticks
  hash: 62321102df82
  law: STOMP-CLOCK-004
  by: vector session-clock-tick-advances-connecting
- mutant: session-clock-empty-chunk-has-no-time
  hash: 5f7361e9ba51
  law: STOMP-CLOCK-003
  by: vector session-clock-empty-chunk-in-the-past
- mutant: session-clock-handshake-has-a-deadline
  hash: 564fe2aaf535
  law: STOMP-CLOCK-006
  by: vector session-clock-no-deadline-of-the-handshake
- mutant: session-clock-negative-time-is-zero
  hash: c1afdc911544
  law: STOMP-CLOCK-001
  by: vector session-clock-send-below-0
- mutant: session-clock-refused-time-is-taken
  hash: cf446c4cc78b
  law: STOMP-CLOCK-002
  by: vector session-clock-send-in-the-past
- mutant: session-clock-sends-do-not-advance
  hash: 89d8bbfd78b7
  law: STOMP-CLOCK-003
  by: vector session-clock-tick-back-in-connecting
- mutant: session-clock-sends-do-not-advance
  hash: 89d8bbfd78b7
  law: STOMP-CLOCK-005
  by: vector session-clock-refused-send-advances
- mutant: session-clock-size-is-looked-at-before-the-time
  hash: 737462cb6755
  law: STOMP-CLIENT-003
  by: vector session-checks-in-order
- mutant: session-clock-size-is-looked-at-before-the-time
  hash: 737462cb6755
  law: STOMP-CLOCK-005
  by: vector session-clock-refused-size-advances
- mutant: session-clock-tick-in-the-past-is-ignored
  hash: 9c8c9f5626fc
  law: STOMP-CLOCK-003
  by: vector session-clock-tick-back-in-fresh
- mutant: session-clock-tick-in-the-past-leaves-it-open
  hash: 8e5878e1f0d2
  law: STOMP-CLIENT-006
  by: vector session-close-by-time-of-tick
- mutant: session-clock-tick-in-the-past-leaves-it-open
  hash: 8e5878e1f0d2
  law: STOMP-CLOCK-003
  by: vector session-clock-tick-back-in-fresh
- mutant: session-clock-ticks-advance-active-sessions-only
  hash: a03e92cc919b
  law: STOMP-CLOCK-004
  by: vector session-clock-tick-advances-connecting
- mutant: session-clock-ticks-do-not-advance
  hash: 140ac1197f18
  law: STOMP-CLOCK-004
  by: vector session-clock-tick-advances-connecting
- mutant: session-clock-time-must-grow
  hash: c2014f0a2f5f
  law: STOMP-CLOCK-001
  by: vector session-clock-equal-times
- mutant: session-connect-accept-version-has-a-default
  hash: 74808ff5ddae
  law: STOMP-CONNECT-015
  by: vector session-connect-stomp-is-validated-alike
- mutant: session-connect-bad-heart-beat-is-none
  hash: ebc77e5ad1bd
  law: STOMP-CONNECT-015
  by: vector session-connect-stomp-is-validated-alike
- mutant: session-connect-bad-heart-beat-is-none
  hash: ebc77e5ad1bd
  law: STOMP-HEARTBEAT-009
  by: vector session-connect-heart-beat-values
- mutant: session-connect-connected-twice
  hash: 02145d9a07a6
  law: STOMP-CLIENT-008
  by: vector session-receive-of-connected
- mutant: session-connect-connected-twice
  hash: 02145d9a07a6
  law: STOMP-CONNECT-017
  by: vector session-connected-twice
- mutant: session-connect-connecting-skips-other-frames
  hash: de7c5ac17dd1
  law: STOMP-CONNECT-017
  by: vector session-connecting-message
- mutant: session-connect-connects-twice
  hash: aaa3be42aab6
  law: STOMP-CONNECT-016
  by: vector session-connecting-sends-nothing
- mutant: session-connect-disconnects-while-connecting
  hash: cc963b8cf677
  law: STOMP-CONNECT-016
  by: vector session-connecting-sends-nothing
- mutant: session-connect-empty-receipt-is-none
  hash: 946643bc1743
  law: STOMP-CONNECT-003
  by: vector session-connect-receipt
- mutant: session-connect-heart-beat-defaults-to-a-wish
  hash: f3024bcfa42d
  law: STOMP-CONNECT-015
  by: vector session-connect-heart-beat-defaults-to-none
- mutant: session-connect-host-may-be-empty
  hash: 59d3cb264e50
  law: STOMP-CONNECT-015
  by: vector session-connect-retries
- mutant: session-connect-receipt-is-looked-at-before-the-version
  hash: b6c009050329
  law: STOMP-CONNECT-015
  by: vector session-connect-order
- mutant: session-connect-refused-first-frame-closes
  hash: 01a0a0315502
  law: STOMP-CONNECT-014
  by: vector session-connect-first-frame-must-connect
- mutant: session-connect-refused-heart-beat-keeps-the-offer
  hash: ac4e1fcf589d
  law: STOMP-CLIENT-002
  by: vector session-refused-connect-changes-nothing
- mutant: session-connect-stomp-is-no-connect
  hash: 087a99891482
  law: STOMP-CONNECT-014
  by: vector session-connect-stomp-command
- mutant: session-disconnect-acknowledges-while-disconnecting
  hash: 192fd379a3f7
  law: STOMP-DISCONNECT-005
  by: vector session-disconnect-refuses-every-send
- mutant: session-disconnect-any-receipt-closes
  hash: 7367198605d0
  law: STOMP-DISCONNECT-005
  by: vector session-disconnect-waits
- mutant: session-disconnect-receipt-does-not-close
  hash: 0eff5561d7d3
  law: STOMP-DISCONNECT-005
  by: vector session-disconnect-waits
- mutant: session-disconnect-receipt-is-not-awaited
  hash: 0fea22425f12
  law: STOMP-CLIENT-001
  by: vector session-states
- mutant: session-disconnect-receipt-is-not-awaited
  hash: 0fea22425f12
  law: STOMP-DISCONNECT-005
  by: vector session-disconnect-waits
- mutant: session-disconnect-without-receipt-waits
  hash: df318355f61c
  law: STOMP-DISCONNECT-006
  by: vector session-disconnect-at-once
- mutant: session-error-eols-behind-it-are-dropped
  hash: 2884e6c72be9
  law: STOMP-ERROR-007
  by: vector session-error-then-eol
- mutant: session-error-frames-behind-it-are-dropped
  hash: 57a170f578b6
  law: STOMP-DISCONNECT-005
  by: vector session-disconnect-then-frame
- mutant: session-error-frames-behind-it-are-dropped
  hash: 57a170f578b6
  law: STOMP-ERROR-007
  by: vector session-error-then-message
- mutant: session-error-frames-behind-it-are-returned
  hash: 8c27ecf0d8d2
  law: STOMP-ERROR-007
  by: vector session-error-then-message
- mutant: session-error-is-a-failure
  hash: 2a845db478b4
  law: STOMP-ERROR-006
  by: vector session-error-in-connecting
- mutant: session-error-leaves-the-session-open
  hash: 1d5910c04be8
  law: STOMP-ERROR-006
  by: vector session-error-in-connecting
- mutant: session-error-with-a-receipt-id-is-a-receipt
  hash: 73136dd9463b
  law: STOMP-ERROR-006
  by: vector session-error-in-active
- mutant: session-heartbeat-beat-stays-due
  hash: 83f7b5e966ba
  law: STOMP-HEARTBEAT-015
  by: vector session-beat-is-recorded
- mutant: session-heartbeat-beats-in-1.0
  hash: d4782bebf8b1
  law: STOMP-HEARTBEAT-016
  by: vector session-no-beat-in-1.0
- mutant: session-heartbeat-beats-while-disconnecting
  hash: 0d47006e5f3b
  law: STOMP-HEARTBEAT-016
  by: vector session-no-beat-while-disconnecting
- mutant: session-heartbeat-clock-starts-at-zero
  hash: 6d3c076a17ef
  law: STOMP-HEARTBEAT-010
  by: vector session-beat-from-connected
- mutant: session-heartbeat-empty-chunk-is-a-sign-of-life
  hash: b688cb503f7b
  law: STOMP-HEARTBEAT-014
  by: vector session-empty-chunk-is-no-life
- mutant: session-heartbeat-intervals-are-swapped
  hash: 16dbb634edaf
  law: STOMP-HEARTBEAT-010
  by: vector session-beat-due
- mutant: session-heartbeat-intervals-are-swapped
  hash: 16dbb634edaf
  law: STOMP-HEARTBEAT-011
  by: vector session-peer-alive-at-the-margin
- mutant: session-heartbeat-last-beat-of-a-dead-session
  hash: 093139618eb8
  law: STOMP-HEARTBEAT-013
  by: vector session-timeout-wins-over-a-beat
- mutant: session-heartbeat-late-beat-is-two
  hash: 1a1280eb4588
  law: STOMP-HEARTBEAT-013
  by: vector session-one-beat-a-tick
- mutant: session-heartbeat-no-clock-without-beats-of-its-own
  hash: a10d3cccef19
  law: STOMP-HEARTBEAT-011
  by: vector session-peer-alive-at-the-margin
- mutant: session-heartbeat-only-frames-are-signs-of-life
  hash: 353127f889d7
  law: STOMP-HEARTBEAT-014
  by: vector session-part-of-a-frame-is-life
- mutant: session-heartbeat-refused-send-is-a-sign-of-life
  hash: 69886da47567
  law: STOMP-HEARTBEAT-014
  by: vector session-refused-send-does-not-move-the-beat
- mutant: session-heartbeat-send-is-no-sign-of-life
  hash: a723fb9e55af
  law: STOMP-HEARTBEAT-014
  by: vector session-send-moves-the-beat
- mutant: session-heartbeat-timeout-leaves-the-session-open
  hash: 63fa50e1208e
  law: STOMP-CLIENT-006
  by: vector session-close-by-timeout
- mutant: session-heartbeat-timeout-leaves-the-session-open
  hash: 63fa50e1208e
  law: STOMP-HEARTBEAT-011
  by: vector session-peer-alive-at-the-margin
- mutant: session-heartbeat-tolerance-has-no-bounds
  hash: 0ba0868be6be
  law: STOMP-HEARTBEAT-012
  by: vector session-tolerance-2147483648
- mutant: session-heartbeat-tolerance-is-fixed
  hash: f7a52f945b78
  law: STOMP-HEARTBEAT-011
  by: vector session-peer-tolerance
- mutant: session-limit-128-headers-are-too-many
  hash: 35ef2c29a5e8
  law: STOMP-LIMIT-010
  by: vector session-limit-128-headers-with-their-length
- mutant: session-limit-automatic-length-is-not-counted
  hash: e1749207d4bb
  law: STOMP-LIMIT-010
  by: vector session-limit-128-headers-and-a-length
- mutant: session-limit-automatic-length-is-not-counted
  hash: e1749207d4bb
  law: STOMP-LIMIT-013
  by: vector session-limit-128-headers-and-a-length
- mutant: session-limit-body-has-no-limit
  hash: 293033f07930
  law: STOMP-LIMIT-011
  by: vector session-limit-sent-body-1048577
- mutant: session-limit-body-has-no-limit
  hash: 293033f07930
  law: STOMP-LIMIT-013
  by: vector session-limit-sent-body-1048577
- mutant: session-limit-capacity-may-be-zero
  hash: 0baf94bc5245
  law: STOMP-LIMIT-018
  by: vector session-limit-no-subscriptions
- mutant: session-limit-capacity-of-transactions-is-that-of-subscriptions
  hash: bb1242091d8e
  law: STOMP-LIMIT-018
  by: vector session-limit-capacities-are-apart
- mutant: session-limit-decoder-takes-as-many-events-as-deliveries
  hash: 8d685c699448
  law: STOMP-LIMIT-008
  by: vector session-limit-events-1024
- mutant: session-limit-decoder-takes-larger-bodies
  hash: 846736691b27
  law: STOMP-LIMIT-008
  by: vector session-limit-body-1048577
- mutant: session-limit-default-of-deliveries
  hash: f081ef693bdd
  law: STOMP-LIMIT-017
  by: vector session-limit-1024-deliveries
- mutant: session-limit-default-of-receipts
  hash: 8dce3f18ce7c
  law: STOMP-LIMIT-016
  by: vector session-limit-256-receipts
- mutant: session-limit-deliveries-are-counted-by-subscription
  hash: b9e079247ff2
  law: STOMP-LIMIT-017
  by: vector session-limit-deliveries-over-all-subscriptions
- mutant: session-limit-delivery-too-many
  hash: 190578d7dd01
  law: STOMP-LIMIT-017
  by: vector session-limit-1024-deliveries
- mutant: session-limit-disconnect-needs-no-slot
  hash: d7020aee24fe
  law: STOMP-LIMIT-016
  by: vector session-limit-256-receipts
- mutant: session-limit-given-length-counts-twice
  hash: 66c587d5d3f1
  law: STOMP-LIMIT-010
  by: vector session-limit-128-headers-with-their-length
- mutant: session-limit-largest-body-is-too-large
  hash: 7563bff02bc8
  law: STOMP-LIMIT-011
  by: vector session-limit-sent-body-1048576
- mutant: session-limit-leaving-frees-its-slot
  hash: 951ceb5745c1
  law: STOMP-LIMIT-014
  by: vector session-limit-subscription-slot-until-the-receipt
- mutant: session-limit-only-the-first-pair-is-measured
  hash: dae5d6b085b2
  law: STOMP-LIMIT-009
  by: vector session-limit-pair-2048
- mutant: session-limit-pair-counts-its-colon
  hash: 82b5da64a9dd
  law: STOMP-LIMIT-009
  by: vector session-limit-pair-2047
- mutant: session-limit-pair-is-counted-in-characters
  hash: 0eb7728fca32
  law: STOMP-LIMIT-009
  by: vector session-limit-pair-counts-octets
- mutant: session-limit-pair-is-its-value
  hash: 074a9927766d
  law: STOMP-LIMIT-009
  by: vector session-limit-pair-2048
- mutant: session-limit-receipt-too-many
  hash: 7a723087d803
  law: STOMP-LIMIT-016
  by: vector session-limit-256-receipts
- mutant: session-limit-staged-deliveries-do-not-count
  hash: e0658761e533
  law: STOMP-ACK-008
  by: vector session-limit-staged-deliveries-count
- mutant: session-limit-staged-deliveries-do-not-count
  hash: e0658761e533
  law: STOMP-LIMIT-017
  by: vector session-limit-staged-deliveries-count
- mutant: session-limit-subscription-too-many
  hash: dd22da542030
  law: STOMP-LIMIT-014
  by: vector session-limit-256-subscriptions
- mutant: session-limit-transaction-too-many
  hash: 8708ab706698
  law: STOMP-LIMIT-015
  by: vector session-limit-256-transactions
- mutant: session-limit-transactions-count-subscriptions
  hash: 2cb502876fcd
  law: STOMP-LIMIT-018
  by: vector session-limit-one-of-each
- mutant: session-negotiate-empty-version-is-missing
  hash: 65dd0ccad75f
  law: STOMP-NEGOTIATE-008
  by: vector session-multi-empty-version-is-not-missing
- mutant: session-negotiate-missing-version-is-the-highest
  hash: 69f419ffa325
  law: STOMP-NEGOTIATE-008
  by: vector session-multi-missing-version-is-1.0
- mutant: session-negotiate-offers-in-any-order
  hash: 7d2c0457c727
  law: STOMP-NEGOTIATE-008
  by: vector session-multi-offers-refused
- mutant: session-negotiate-offers-repeat
  hash: 93bd85e22c4a
  law: STOMP-NEGOTIATE-008
  by: vector session-multi-offers-refused
- mutant: session-negotiate-offers-with-spaces
  hash: 87acdfe6a769
  law: STOMP-NEGOTIATE-008
  by: vector session-multi-offers-refused
- mutant: session-negotiate-reads-connected-by-1.2
  hash: 2acafe4abbe6
  law: STOMP-NEGOTIATE-006
  by: vector session-rules-before-connected
- mutant: session-negotiate-strict-does-not-read-the-answer
  hash: aca2d31a02e8
  law: STOMP-NEGOTIATE-007
  by: vector session-strict-connected-without-version
- mutant: session-negotiate-strict-takes-lists
  hash: 23ee58081b53
  law: STOMP-NEGOTIATE-007
  by: vector session-strict-offers
- mutant: session-negotiate-takes-any-version-up-to-the-offer
  hash: 0f223d7b12e9
  law: STOMP-NEGOTIATE-008
  by: vector session-multi-1.1-was-not-offered
- mutant: session-negotiate-unknown-offers-are-skipped
  hash: 9e10e104a40d
  law: STOMP-NEGOTIATE-008
  by: vector session-multi-offers-refused
- mutant: session-negotiate-writes-by-the-highest-offer
  hash: b32cf42a7052
  law: STOMP-NEGOTIATE-009
  by: vector session-sends-by-the-rules-of-1.0
- mutant: session-receipt-answers-all
  hash: 2505cead1762
  law: STOMP-RECEIPT-004
  by: vector session-receipts-in-any-order
- mutant: session-receipt-empty-one-is-ignored
  hash: b97b2b3dea93
  law: STOMP-RECEIPT-005
  by: vector session-receipt-without-id
- mutant: session-receipt-is-asked-for-twice
  hash: 24d751c72ce1
  law: STOMP-RECEIPT-003
  by: vector session-padding-does-not-count-in-1.0
- mutant: session-receipt-may-be-empty
  hash: e9e4dabb69d0
  law: STOMP-RECEIPT-003
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-receipt-of-a-refused-frame-is-pending
  hash: 4038a38a55e4
  law: STOMP-CLIENT-002
  by: vector session-refused-sends-change-nothing
- mutant: session-receipt-of-a-refused-frame-is-pending
  hash: 4038a38a55e4
  law: STOMP-TX-007
  by: vector session-send-in-an-unknown-transaction
- mutant: session-receipt-stays-pending
  hash: 6993c37a7300
  law: STOMP-RECEIPT-003
  by: vector session-padding-does-not-count-in-1.0
- mutant: session-receipt-stays-pending
  hash: 6993c37a7300
  law: STOMP-RECEIPT-004
  by: vector session-receipts-in-any-order
- mutant: session-receipt-unknown-is-ignored
  hash: 29689685a6f2
  law: STOMP-RECEIPT-005
  by: vector session-receipt-without-id
- mutant: session-subscribe-auto-is-recorded
  hash: fa36c16fcae0
  law: STOMP-ACK-006
  by: vector session-ack-on-auto
- mutant: session-subscribe-auto-is-recorded
  hash: fa36c16fcae0
  law: STOMP-SUBSCRIBE-015
  by: vector session-message-on-auto
- mutant: session-subscribe-auto-needs-an-ack
  hash: 89293c873878
  law: STOMP-SUBSCRIBE-015
  by: vector session-message-on-auto
- mutant: session-subscribe-destination-may-be-empty
  hash: 5204351d48ca
  law: STOMP-SUBSCRIBE-012
  by: vector session-subscribe-without-id-or-destination
- mutant: session-subscribe-destination-of-send-may-be-empty
  hash: 0e31a046d97c
  law: STOMP-SEND-005
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-subscribe-duplicate-before-capacity
  hash: 37783fadc928
  law: STOMP-SUBSCRIBE-015
  by: vector session-limit-capacity-before-duplicate
- mutant: session-subscribe-empty-mode-is-auto
  hash: ce0de579e088
  law: STOMP-SUBSCRIBE-012
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-subscribe-id-is-free-with-unsettled-deliveries
  hash: 24921e41dabc
  law: STOMP-SUBSCRIBE-013
  by: vector session-subscribe-while-unsettled
- mutant: session-subscribe-id-is-optional-in-1.0
  hash: 4b24f365886b
  law: STOMP-SUBSCRIBE-012
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-subscribe-individual-mode-in-1.0
  hash: 62879d0cc83a
  law: STOMP-SUBSCRIBE-012
  by: vector session-subscribe-client-individual-in-1.0
- mutant: session-subscribe-json-bodies-must-be-utf-8
  hash: 9ab55d5aceb2
  law: STOMP-SEND-006
  by: vector session-send-body-is-opaque
- mutant: session-subscribe-message-by-destination-of-several
  hash: b6d73019557d
  law: STOMP-SUBSCRIBE-014
  by: vector session-message-by-destination-of-two-in-1.0
- mutant: session-subscribe-message-for-any-subscription
  hash: 5f33d38f0610
  law: STOMP-SUBSCRIBE-014
  by: vector session-message-without-subscription
- mutant: session-subscribe-message-for-any-subscription
  hash: 5f33d38f0610
  law: STOMP-UNSUBSCRIBE-007
  by: vector session-unsubscribe-at-once
- mutant: session-subscribe-message-id-may-be-empty
  hash: 82c1fd07a065
  law: STOMP-SUBSCRIBE-014
  by: vector session-message-with-an-empty-message-id
- mutant: session-subscribe-message-without-destination
  hash: bc841e6b4723
  law: STOMP-SUBSCRIBE-014
  by: vector session-message-without-destination
- mutant: session-subscribe-missing-ack-is-the-message-id
  hash: b81791b7edec
  law: STOMP-SUBSCRIBE-015
  by: vector session-message-without-ack
- mutant: session-subscribe-mode-in-capitals
  hash: 5c0d489178ae
  law: STOMP-SUBSCRIBE-012
  by: vector session-subscribe-ack-modes
- mutant: session-subscribe-one-ack-for-two-subscriptions
  hash: 4be3c3098343
  law: STOMP-SUBSCRIBE-015
  by: vector session-message-with-the-ack-of-another-subscription
- mutant: session-subscribe-second-one-replaces-the-first
  hash: f20e359078e9
  law: STOMP-SUBSCRIBE-012
  by: vector session-padding-does-not-count-in-1.0
- mutant: session-subscribe-send-does-not-look-at-its-transaction
  hash: 2694bfba8533
  law: STOMP-SEND-005
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-subscribe-send-does-not-look-at-its-transaction
  hash: 2694bfba8533
  law: STOMP-TX-007
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-transaction-abort-leaves-it-staged
  hash: 16ac05585271
  law: STOMP-ACK-009
  by: vector session-ack-overlap
- mutant: session-transaction-abort-leaves-it-staged
  hash: 16ac05585271
  law: STOMP-TX-008
  by: vector session-commit-of-one-of-two
- mutant: session-transaction-abort-restores-other-transactions-too
  hash: cb7c4c133fbc
  law: STOMP-TX-008
  by: vector session-abort-of-one-of-two
- mutant: session-transaction-abort-restores-the-last-one-only
  hash: 2a7a2f96127c
  law: STOMP-TX-008
  by: vector session-abort-is-complete
- mutant: session-transaction-abort-settles
  hash: edac2b01a55f
  law: STOMP-TX-008
  by: vector session-commit-of-one-of-two
- mutant: session-transaction-begin-of-an-open-one
  hash: beb380e1654d
  law: STOMP-TX-006
  by: vector session-padding-does-not-count-in-1.0
- mutant: session-transaction-begin-without-name
  hash: ca59291d415e
  law: STOMP-TX-006
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-transaction-commit-restores
  hash: 90930d82e891
  law: STOMP-ACK-008
  by: vector session-ack-staged
- mutant: session-transaction-commit-restores
  hash: 90930d82e891
  law: STOMP-TX-008
  by: vector session-commit-of-one-of-two
- mutant: session-transaction-empty-name-is-none
  hash: cf61a7a70741
  law: STOMP-SEND-005
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-transaction-empty-name-is-none
  hash: cf61a7a70741
  law: STOMP-TX-007
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-transaction-stays-open
  hash: ddd263a51cab
  law: STOMP-TX-006
  by: vector session-padding-does-not-count-in-1.0
- mutant: session-transaction-stays-open
  hash: ddd263a51cab
  law: STOMP-TX-007
  by: vector session-send-in-an-unknown-transaction
- mutant: session-transaction-unknown-name-begins-one
  hash: e9d0596b7f4c
  law: STOMP-TX-007
  by: vector session-ack-transaction-first
- mutant: session-transaction-unknown-one-is-concluded
  hash: 8164e798af69
  law: STOMP-TX-007
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-unsubscribe-any-receipt-completes-it
  hash: 62499f805ff5
  law: STOMP-UNSUBSCRIBE-006
  by: vector session-unsubscribe-another-receipt
- mutant: session-unsubscribe-deliveries-go-with-it
  hash: 4b7514e0b298
  law: STOMP-UNSUBSCRIBE-008
  by: vector session-unsubscribe-keeps-the-cumulative-mode
- mutant: session-unsubscribe-gone-forgets-its-mode
  hash: a8949427a38c
  law: STOMP-UNSUBSCRIBE-008
  by: vector session-unsubscribe-keeps-the-cumulative-mode
- mutant: session-unsubscribe-gone-is-unsubscribed-again
  hash: a6b0083510c0
  law: STOMP-UNSUBSCRIBE-009
  by: vector session-unsubscribe-gone-with-deliveries
- mutant: session-unsubscribe-gone-takes-messages
  hash: 074e608182d7
  law: STOMP-UNSUBSCRIBE-007
  by: vector session-unsubscribe-at-once-with-deliveries
- mutant: session-unsubscribe-leaving-is-auto
  hash: a219536c7ba6
  law: STOMP-UNSUBSCRIBE-004
  by: vector session-unsubscribe-message-before-the-receipt
- mutant: session-unsubscribe-leaving-takes-no-messages
  hash: c9c77a6faac2
  law: STOMP-UNSUBSCRIBE-004
  by: vector session-unsubscribe-message-before-the-receipt
- mutant: session-unsubscribe-leaving-takes-no-messages
  hash: c9c77a6faac2
  law: STOMP-UNSUBSCRIBE-006
  by: vector session-unsubscribe-another-receipt
- mutant: session-unsubscribe-receipt-is-not-awaited
  hash: 456120fcfea4
  law: STOMP-UNSUBSCRIBE-004
  by: vector session-unsubscribe-message-before-the-receipt
- mutant: session-unsubscribe-receipt-takes-it-back
  hash: 134bb563567a
  law: STOMP-UNSUBSCRIBE-006
  by: vector session-unsubscribe-another-receipt
- mutant: session-unsubscribe-subscribe-takes-it-back
  hash: cee8b8a1ec67
  law: STOMP-UNSUBSCRIBE-005
  by: vector session-unsubscribe-twice
- mutant: session-unsubscribe-twice-without-receipt
  hash: 0ad80be4d82e
  law: STOMP-UNSUBSCRIBE-005
  by: vector session-unsubscribe-twice
- mutant: session-unsubscribe-unknown-is-ignored
  hash: feb407681c12
  law: STOMP-UNSUBSCRIBE-009
  by: vector session-spaces-are-empty-in-1.0
- mutant: session-unsubscribe-without-receipt-it-stays
  hash: f8f39b2477ca
  law: STOMP-UNSUBSCRIBE-007
  by: vector session-message-by-destination-of-one-that-is-left-in-1.0
- mutant: subscribe-ack-covers-other-subscriptions
  hash: "591742623725"
  law: STOMP-SUBSCRIBE-006
  by: case stomp/server/ack/cumulative-ack-stays-on-its-subscription@1.1
- mutant: subscribe-ack-header-in-individual-mode-only
  hash: f1f586d27fda
  law: STOMP-SUBSCRIBE-011
  by: case stomp/server/subscribe/ack-header-in-client-modes@1.2
- mutant: subscribe-ack-is-never-cumulative
  hash: f2404d8027cb
  law: STOMP-SUBSCRIBE-006
  by: case stomp/server/ack/client-mode-is-cumulative@1.1
- mutant: subscribe-client-individual-is-cumulative
  hash: 41cde10ef841
  law: STOMP-NACK-002
  by: case stomp/server/nack/client-individual-is-not-cumulative@1.1
- mutant: subscribe-client-individual-is-cumulative
  hash: 41cde10ef841
  law: STOMP-SUBSCRIBE-007
  by: case stomp/server/ack/client-individual-is-not-cumulative@1.1
- mutant: subscribe-client-individual-since-1.2
  hash: bd4a6022f716
  law: STOMP-SUBSCRIBE-004
  by: case stomp/server/subscribe/every-ack-mode-is-accepted@1.1
- mutant: subscribe-client-mode-since-1.1
  hash: b5eec684b6f7
  law: STOMP-SUBSCRIBE-005
  by: case stomp/server/subscribe/ack-modes-of-1.0@1.0
- mutant: subscribe-default-mode-is-client
  hash: 11dc35dccd72
  law: STOMP-SUBSCRIBE-004
  by: case stomp/server/subscribe/ack-defaults-to-auto@1.1
- mutant: subscribe-id-is-not-told-in-1.0
  hash: 4150f04f928e
  law: STOMP-SUBSCRIBE-002
  by: case stomp/server/subscribe/message-names-the-subscription-in-1.0@1.0
- mutant: subscribe-is-refused-after-the-last-subscriber-of-a-topic-has-left
  hash: 70439ef33a6a
  law: STOMP-ERROR-014
  by: case stomp/server/subscribe/after-the-last-subscriber-left
- mutant: subscribe-message-ids-repeat
  hash: cd0a0d422ccf
  law: STOMP-SUBSCRIBE-010
  by: case stomp/server/subscribe/message-headers@1.0
- mutant: subscribe-queue-of-workers-fans-out
  hash: 4123c45b1f18
  law: DELIVERY-EXCLUSIVE-001
  by: case delivery/workers/cut
- mutant: subscribe-without-destination-is-dropped
  hash: 1cf4c0ee7393
  law: STOMP-ERROR-002
  by: case stomp/server/error/failed-subscribe-disconnects-in-1.1@1.1
- mutant: subscribe-without-destination-is-dropped
  hash: 1cf4c0ee7393
  law: STOMP-SUBSCRIBE-001
  by: case stomp/server/subscribe/destination-is-required@1.1
- mutant: subscribe-without-id-in-1.1
  hash: 6e9c1e5c0ee6
  law: STOMP-SUBSCRIBE-001
  by: case stomp/server/subscribe/id-is-required@1.1
- mutant: subscription-names-the-destination
  hash: ead4bf14a8e5
  law: STOMP-SUBSCRIBE-002
  by: case stomp/server/subscribe/message-names-the-subscription-in-1.0@1.0
- mutant: subscription-names-the-destination
  hash: ead4bf14a8e5
  law: STOMP-SUBSCRIBE-010
  by: case stomp/server/send/cannot-forge-the-subscription@1.1
- mutant: transaction-abort-publishes
  hash: 358b595b4fe9
  law: STOMP-TX-003
  by: case stomp/server/robustness/cut-abort@1.0
- mutant: transaction-ack-is-forgotten-at-commit
  hash: 763bd8aa68d9
  law: STOMP-TX-004
  by: case stomp/server/transaction/ack-takes-effect-at-commit@1.0
- mutant: transaction-ack-takes-effect-at-once
  hash: 1872d96116ce
  law: STOMP-TX-004
  by: case stomp/server/transaction/ack-joins@1.0
- mutant: transaction-commit-loses-the-last-send
  hash: 74608bb1d0be
  law: STOMP-TX-003
  by: case stomp/server/transaction/commit-makes-visible@1.0
- mutant: transaction-commit-takes-the-acks-of-others
  hash: 48e34fc8f572
  law: STOMP-TX-004
  by: case stomp/server/transaction/commit-leaves-other-acks@1.0
- mutant: transaction-does-not-hold-sends-to-topics
  hash: 192d9059a6f2
  law: STOMP-TX-003
  by: case stomp/server/robustness/cut-abort@1.0
- mutant: transaction-does-not-hold-sends-to-topics
  hash: 192d9059a6f2
  law: STOMP-TX-005
  by: case stomp/server/robustness/cut-abort@1.1
- mutant: transaction-header-is-not-required
  hash: 072064a5e363
  law: STOMP-TX-001
  by: case stomp/server/transaction/header-is-required@1.0
- mutant: transaction-is-committed-at-the-end
  hash: fc24e70df15b
  law: STOMP-TX-003
  by: case stomp/server/robustness/close-in-each-state@1.0
- mutant: transaction-is-committed-at-the-end
  hash: fc24e70df15b
  law: STOMP-TX-005
  by: case stomp/server/robustness/cut-abort@1.1
- mutant: transaction-send-is-published-at-once
  hash: 502da4e84ed7
  law: STOMP-TX-003
  by: case stomp/server/robustness/close-in-each-state@1.0
- mutant: transaction-send-is-published-at-once
  hash: 502da4e84ed7
  law: STOMP-TX-005
  by: case stomp/server/robustness/cut-abort@1.1
- mutant: unsubscribe-by-destination-does-nothing-in-1.0
  hash: 15f06eb16dc8
  law: STOMP-UNSUBSCRIBE-002
  by: case stomp/server/unsubscribe/by-id-or-destination-in-1.0@1.0
- mutant: unsubscribe-by-destination-is-refused-in-1.0
  hash: ade37a529310
  law: STOMP-UNSUBSCRIBE-002
  by: case stomp/server/unsubscribe/by-id-or-destination-in-1.0@1.0
- mutant: unsubscribe-forgets-the-id-only
  hash: 614e52528e71
  law: STOMP-UNSUBSCRIBE-002
  by: case stomp/server/unsubscribe/by-id-or-destination-in-1.0@1.0
- mutant: unsubscribe-forgets-the-id-only
  hash: 614e52528e71
  law: STOMP-UNSUBSCRIBE-003
  by: case stomp/server/unsubscribe/leaves-other-subscriptions@1.0
- mutant: unsubscribe-is-refused-beside-another-subscription
  hash: 656785b864ae
  law: STOMP-ERROR-014
  by: case stomp/server/unsubscribe/leaves-other-subscriptions@1.0
- mutant: unsubscribe-removes-the-newest
  hash: 9ed0c31e9416
  law: STOMP-UNSUBSCRIBE-003
  by: case stomp/server/unsubscribe/leaves-other-subscriptions@1.0
- mutant: unsubscribe-stays-on-the-topic
  hash: 6fd438b152e2
  law: STOMP-UNSUBSCRIBE-003
  by: case stomp/server/unsubscribe/topic-with-another-subscriber@1.0
- mutant: websocket-client-fails-at-binary
  hash: b7b1eb0be931
  law: STOMP-WS-005
  by: case stomp/client/websocket/binary-message
- mutant: websocket-client-ignores-the-subprotocol
  hash: b3eed3366bb2
  law: STOMP-WS-007
  by: case stomp/client/websocket/subprotocol-not-offered
- mutant: websocket-client-sends-no-close-frame
  hash: e9a152db8cdd
  law: STOMP-WS-006
  by: case stomp/client/websocket/close-is-answered
- mutant: websocket-ignores-pings
  hash: eb562518db26
  law: STOMP-WS-003
  by: case stomp/server/websocket/ping-between-fragments
- mutant: websocket-reads-one-fragment
  hash: 0ed3cacfd9e2
  law: STOMP-WS-001
  by: case stomp/server/websocket/fragmented-message
- mutant: websocket-sends-binary-as-text
  hash: 1a6073ecf7df
  law: STOMP-WS-002
  by: case stomp/server/websocket/text-is-utf-8
- mutant: websocket-takes-a-heart-beat-for-the-end
  hash: 7d9ddb659ce7
  law: STOMP-WS-004
  by: case stomp/server/websocket/heart-beat-message

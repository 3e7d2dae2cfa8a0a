# A seeded sample of STOMP mutants, each with the cases that reported a law which it breaks. Written by TestDrawSample.
- mutant: escape-connected-is-escaped
  cases:
  - stomp/client/connect/connected-verbatim
- mutant: error-before-1.2-leaves-the-connection-open
  cases:
  - stomp/server/error/failed-send-disconnects-in-1.1
  - stomp/server/error/failed-subscribe-disconnects-in-1.1
  - stomp/server/error/nothing-behind-a-fatal-error
  - stomp/server/send/destination-is-required
  - stomp/server/subscribe/destination-is-required
  - stomp/server/subscribe/id-is-required
- mutant: transaction-commit-loses-the-last-send
  cases:
  - stomp/server/transaction/commit-makes-visible
- mutant: client-end-disconnect-asks-for-no-receipt
  cases:
  - stomp/client/disconnect/with-receipt
- mutant: negotiate-error-lists-no-versions
  cases:
  - stomp/server/negotiate/no-common-version-lists-versions
- mutant: header-last-destination-wins
  cases:
  - stomp/server/header/first-destination-wins
- mutant: escape-cr-is-written-raw-in-1.2
  cases:
  - stomp/client/escape/carriage-return-in-value
  - stomp/server/escape/in-names
  - stomp/server/escape/in-values
- mutant: transaction-send-is-published-at-once
  cases:
  - stomp/server/robustness/close-in-each-state
  - stomp/server/robustness/cut-abort
  - stomp/server/robustness/cut-commit
  - stomp/server/robustness/reset-in-each-state
  - stomp/server/robustness/unfinished-transactions
  - stomp/server/transaction/abort-drops
  - stomp/server/transaction/aborted-by-a-lost-connection
  - stomp/server/transaction/aborted-by-disconnect
  - stomp/server/transaction/belongs-to-its-connection
  - stomp/server/transaction/commit-makes-visible
  - stomp/server/transaction/two-at-once
- mutant: header-name-may-be-empty
  cases:
  - stomp/client/deviant/empty-name
  - stomp/server/header/empty-name
- mutant: websocket-client-ignores-the-subprotocol
  cases:
  - stomp/client/websocket/subprotocol-not-offered
- mutant: escape-1.0-is-written-escaped
  cases:
  - stomp/client/ack/value-like-an-escape
  - stomp/client/ack/value-with-colon-and-backslash
  - stomp/client/escape/backslash-in-value
  - stomp/client/escape/colon-in-value
  - stomp/client/escape/destination
  - stomp/client/escape/destination-of-subscribe
  - stomp/client/escape/text-of-an-escape
  - stomp/server/escape/decoded-for-1.0
  - stomp/server/escape/none-in-1.0
- mutant: websocket-client-fails-at-binary
  cases:
  - stomp/client/websocket/binary-message
- mutant: error-without-message-header
  cases:
  - stomp/server/error/describes-the-problem
- mutant: connect-wrong-passcode-is-refused-in-1.0-only
  cases:
  - stomp/server/connect/wrong-passcode
- mutant: client-frames-send-goes-elsewhere
  cases:
  - stomp/client/send/destination
  - stomp/client/send/in-order
- mutant: heartbeat-leaves-late
  cases:
  - stomp/server/heart-beat/server-keeps-its-promise
- mutant: websocket-takes-a-heart-beat-for-the-end
  cases:
  - stomp/server/websocket/heart-beat-message
- mutant: client-end-disconnect-hangs-when-the-broker-has-gone
  cases:
  - stomp/client/disconnect/closed-without-the-receipt
  - stomp/client/disconnect/reset
- mutant: robustness-end-of-stream-ends-a-frame
  cases:
  - stomp/server/disconnect/abrupt-close-leaves-others-alone
  - stomp/server/robustness/close-in-each-state
  - stomp/server/robustness/cut-connect-send
  - stomp/server/robustness/cut-disconnect
  - stomp/server/robustness/cut-send
  - stomp/server/robustness/cut-two-sends
  - stomp/server/robustness/half-close
- mutant: frame-colon-of-a-cut-line-is-misplaced
  cases:
  - stomp/client/chunk/connected-in-two
  - stomp/client/chunk/crlf-message-in-two
  - stomp/client/chunk/crlf-octet-by-octet
  - stomp/client/chunk/error-in-pieces
  - stomp/client/chunk/full-message-in-two
  - stomp/client/chunk/octet-by-octet
  - stomp/client/chunk/packets-across-frames
  - stomp/client/chunk/receipt-in-two
  - stomp/client/chunk/short-message-in-two
  - stomp/server/frame/every-two-way-split
- mutant: client-wire-messages-of-another-destination-are-nobodys
  cases:
  - stomp/client/subscribe/message-goes-where-it-names
- mutant: frame-command-in-any-letter-case
  cases:
  - stomp/client/deviant/lower-case-command
  - stomp/server/frame/commands-are-case-sensitive
- mutant: unsubscribe-stays-on-the-topic
  cases:
  - stomp/server/unsubscribe/topic-with-another-subscriber
- mutant: transaction-is-committed-at-the-end
  cases:
  - stomp/server/robustness/close-in-each-state
  - stomp/server/robustness/cut-abort
  - stomp/server/robustness/cut-commit
  - stomp/server/robustness/reset-in-each-state
  - stomp/server/robustness/unfinished-transactions
  - stomp/server/transaction/aborted-by-a-lost-connection
  - stomp/server/transaction/aborted-by-disconnect
- mutant: negotiate-lowest-common-version
  cases:
  - stomp/server/negotiate/highest-common-version
  - stomp/server/negotiate/unknown-versions-are-passed-over
- mutant: receipt-of-a-transactional-send-is-lost
  cases:
  - stomp/server/transaction/receipt-of-a-send
- mutant: client-wire-ack-of-1.0-has-an-id
  cases:
  - stomp/client/ack/cumulative
  - stomp/client/ack/long-value
  - stomp/client/ack/names-the-message
  - stomp/client/ack/outside-transaction
  - stomp/client/ack/value-like-an-escape
  - stomp/client/ack/value-of-digits
  - stomp/client/ack/value-with-colon-and-backslash
- mutant: websocket-client-sends-no-close-frame
  cases:
  - stomp/client/websocket/close-is-answered
- mutant: client-frames-commit-names-nothing
  cases:
  - stomp/client/transaction/commit
  - stomp/client/transaction/empty
  - stomp/client/transaction/name-used-again
  - stomp/client/transaction/two-open-differ
- mutant: send-destination-in-lower-case
  cases:
  - stomp/server/send/destinations-are-opaque
- mutant: send-body-is-cut-at-65535-octets
  cases:
  - stomp/server/limit/1-mib-body
  - stomp/server/send/bodies-of-every-size
- mutant: heartbeat-header-with-a-space
  cases:
  - stomp/server/heart-beat/header-syntax
- mutant: escape-value-is-unescaped-twice
  cases:
  - stomp/client/ack/value-like-an-escape
  - stomp/client/decode/escapes-single-pass
  - stomp/server/escape/single-pass
- mutant: subscribe-ack-is-never-cumulative
  cases:
  - stomp/server/ack/client-mode-is-cumulative
- mutant: connect-refuses-some-of-many-connections
  cases:
  - stomp/server/connect/rapid-connections
- mutant: client-wire-ack-of-1.2-names-the-message-id
  cases:
  - stomp/client/ack/cumulative
  - stomp/client/ack/first-of-repeated-headers
  - stomp/client/ack/in-any-order
  - stomp/client/ack/long-value
  - stomp/client/ack/names-the-message
  - stomp/client/ack/names-the-message-individually
  - stomp/client/ack/of-two-subscriptions
  - stomp/client/ack/outside-transaction
  - stomp/client/ack/second-of-three
  - stomp/client/ack/value-in-utf8
  - stomp/client/ack/value-like-an-escape
  - stomp/client/ack/value-of-digits
  - stomp/client/ack/value-with-colon-and-backslash
  - stomp/client/ack/value-with-line-end
  - stomp/client/ack/value-with-spaces
- mutant: transaction-ack-takes-effect-at-once
  cases:
  - stomp/server/transaction/ack-joins
  - stomp/server/transaction/commit-leaves-other-acks
- mutant: frame-nul-may-stand-for-the-blank-line
  cases:
  - stomp/server/frame/blank-line-is-required
  - stomp/server/frame/disconnect-without-blank-line
- mutant: connect-is-answered-twice
  cases:
  - stomp/server/connect/connected
- mutant: heartbeat-interval-is-the-smaller
  cases:
  - stomp/client/heart-beat/interval-is-the-larger
  - stomp/client/heart-beat/interval-is-what-the-client-asked
- mutant: escape-cr-is-not-read-in-1.2
  cases:
  - stomp/client/decode/escapes-in-names
  - stomp/client/decode/escapes-in-values
  - stomp/server/escape/in-names
  - stomp/server/escape/in-receipt-ids
  - stomp/server/escape/in-values
- mutant: header-repeats-are-handed-on-in-reverse
  cases:
  - stomp/server/header/first-user-header-wins
- mutant: heartbeat-directions-are-swapped
  cases:
  - stomp/server/heart-beat/server-keeps-its-promise
- mutant: escape-cr-is-read-in-1.1
  cases:
  - stomp/client/deviant/r-in-1.1
  - stomp/server/escape/r-in-1.1
- mutant: limit-exceeded-is-not-told
  cases:
  - stomp/server/limit/100000-headers
  - stomp/server/limit/16-mib-command-line
  - stomp/server/limit/16-mib-header-line
  - stomp/server/limit/20-mib-body
  - stomp/server/limit/20-mib-counted-body
- mutant: client-wire-connect-lists-versions-with-spaces
  cases:
  - stomp/client/connect/accept-version-increases
- mutant: unsubscribe-by-destination-does-nothing-in-1.0
  cases:
  - stomp/server/unsubscribe/by-id-or-destination-in-1.0
- mutant: escape-in-any-letter-case
  cases:
  - stomp/client/deviant/undefined-escape
  - stomp/server/escape/every-octet-behind-a-backslash
  - stomp/server/escape/undefined-escape-in-name
- mutant: subscribe-client-individual-since-1.2
  cases:
  - stomp/server/subscribe/every-ack-mode-is-accepted
- mutant: client-wire-escapes-by-1.2-before-it-is-chosen
  cases:
  - stomp/client/connect/lower-version-is-taken
- mutant: transaction-abort-publishes
  cases:
  - stomp/server/robustness/cut-abort
  - stomp/server/transaction/abort-drops
  - stomp/server/transaction/two-at-once
- mutant: escape-cr-is-written-escaped-in-1.1
  cases:
  - stomp/client/escape/carriage-return-has-no-escape
  - stomp/server/escape/cr-from-1.2-for-1.1
  - stomp/server/escape/raw-cr-in-1.1
- mutant: websocket-reads-one-fragment
  cases:
  - stomp/server/websocket/fragmented-message
- mutant: transaction-header-is-not-required
  cases:
  - stomp/server/transaction/header-is-required
- mutant: frame-cr-may-begin-a-line
  cases:
  - stomp/client/deviant/bare-cr
  - stomp/server/frame/bare-cr
- mutant: body-ends-at-the-last-nul
  cases:
  - stomp/client/chunk/message-and-receipt-in-one-packet
  - stomp/client/chunk/nul-alone
- mutant: frame-crlf-between-frames-is-a-command
  cases:
  - stomp/client/decode/crlf-between-frames
  - stomp/server/frame/crlf-between-frames
- mutant: escape-t-is-a-tab
  cases:
  - stomp/client/deviant/undefined-escape
  - stomp/server/escape/every-octet-behind-a-backslash
  - stomp/server/escape/undefined-escape-in-any-command
  - stomp/server/escape/undefined-escape-in-name
- mutant: receipt-of-nack-is-forgotten
  cases:
  - stomp/server/receipt/nack
- mutant: client-wire-receipts-are-not-awaited
  cases:
  - stomp/client/error/is-no-receipt
  - stomp/client/receipt/any-order
  - stomp/client/receipt/not-before-it-comes
  - stomp/client/receipt/of-another-frame
  - stomp/client/receipt/of-subscribe

target: spring
entries:
- case: stomp/server/ack/each-copy-of-a-topic-message@1.2
  verdict: fail
  checks: "STOMP-SUBSCRIBE-011#missing:ack"
  reason: MESSAGE has no ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/ambiguity/disconnect-without-receipt@1.0
  verdict: lax
  fingerprint: cf05c81b1595
  checks: "STOMP-ERROR-014#1"
  reason: a valid DISCONNECT is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/ambiguity/disconnect-without-receipt@1.1
  verdict: lax
  fingerprint: cf05c81b1595
  checks: "STOMP-ERROR-014#1"
  reason: a valid DISCONNECT is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/ambiguity/disconnect-without-receipt@1.2
  verdict: lax
  fingerprint: cf05c81b1595
  checks: "STOMP-ERROR-014#1"
  reason: a valid DISCONNECT is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/body/length-has-no-sign@1.1
  verdict: lax
  fingerprint: 30bf3693af22
  checks: "STOMP-HDR-007#8 STOMP-HDR-007#8"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/server/body/length-has-no-sign@1.2
  verdict: lax
  fingerprint: 30bf3693af22
  checks: "STOMP-HDR-007#8 STOMP-HDR-007#8"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/server/body/length-is-not-negative@1.1
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#8 STOMP-BODY-003#8 STOMP-BODY-003#8"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/server/body/length-is-not-negative@1.2
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#8 STOMP-BODY-003#8 STOMP-BODY-003#8"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/server/body/length-wraps-around@1.1
  verdict: fail
  fingerprint: 89dbfea2939a
  checks: "STOMP-BODY-003#3 STOMP-BODY-003#4"
  reason: a body has exactly the counted octets, however large the number
  link: STOMP-BODY-003
- case: stomp/server/body/length-wraps-around@1.2
  verdict: fail
  fingerprint: 89dbfea2939a
  checks: "STOMP-BODY-003#3 STOMP-BODY-003#4"
  reason: a body has exactly the counted octets, however large the number
  link: STOMP-BODY-003
- case: stomp/server/body/of-subscribe-is-ignored-in-1.0@1.0
  verdict: fail
  fingerprint: 6a2081580dda
  checks: "STOMP-BODY-002#2"
  reason: a SUBSCRIBE with a body subscribes like one without
  link: STOMP-BODY-002
- case: stomp/server/error/failed-send-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: f3ef47619272
  checks: "STOMP-ERROR-002#2"
  reason: a SEND that cannot be processed is answered with ERROR
  link: STOMP-ERROR-002
- case: stomp/server/error/failed-subscribe-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: 21d053b4caf5
  checks: "STOMP-ERROR-002#2"
  reason: a SUBSCRIBE that cannot be processed is answered with ERROR
  link: STOMP-ERROR-002
- case: stomp/server/error/names-the-receipt-of-subscribe@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/subscribe/destination-is-required: a SUBSCRIBE without destination is not answered with ERROR: nothing"
- case: stomp/server/error/names-the-receipt-of-subscribe@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/subscribe/destination-is-required: a SUBSCRIBE without destination is not answered with ERROR: nothing"
- case: stomp/server/error/names-the-receipt@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/send/destination-is-required: a SEND without destination is not answered with ERROR: nothing"
- case: stomp/server/error/names-the-receipt@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/send/destination-is-required: a SEND without destination is not answered with ERROR: nothing"
- case: stomp/server/error/nothing-behind-a-fatal-error@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/send/destination-is-required: a SEND without destination is no fatal error here"
- case: stomp/server/error/nothing-behind-a-fatal-error@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/send/destination-is-required: a SEND without destination is no fatal error here"
- case: stomp/server/escape/cr-from-1.2-for-1.1@1.1
  verdict: fail
  fingerprint: 3b395729353d
  checks: "STOMP-ESC-006#4"
  reason: "1.1 has no escape for CR: it is written raw, never as \\r"
  link: STOMP-ESC-006
- case: stomp/server/escape/dangling-backslash@1.1
  verdict: inconclusive
  checks: "STOMP-SEND-001#closes:ERROR/lax"
  reason: now and then closes the connection without its ERROR after an undefined escape sequence
  link: STOMP-SEND-001
  intermittent: true
- case: stomp/server/escape/dangling-backslash@1.2
  verdict: inconclusive
  checks: "STOMP-SEND-001#closes:ERROR/lax"
  reason: now and then closes the connection without its ERROR after an undefined escape sequence
  link: STOMP-SEND-001
  intermittent: true
- case: stomp/server/escape/decoded-for-1.0@1.0
  verdict: fail
  fingerprint: 1d38ccf97bcb
  checks: "STOMP-ESC-010#10 STOMP-ESC-010#4 STOMP-ESC-010#5 STOMP-ESC-010#9"
  reason: a 1.0 session has no escapes, whatever the sender's version has
  link: STOMP-ESC-010
- case: stomp/server/escape/none-in-1.0@1.0
  verdict: fail
  fingerprint: 8a393b4dea84
  checks: "STOMP-ESC-010#5"
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/server/escape/r-in-1.1@1.1
  verdict: fail
  fingerprint: 6fbc48aef6ea
  checks: "STOMP-ESC-002#6 STOMP-ESC-002#6"
  reason: "the table of 1.1 has no escape for CR, so that \\r is undefined and fatal"
  link: STOMP-ESC-002
- case: stomp/server/frame/cr-is-data-before-1.2@1.0
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#5"
  reason: a line ends at LF alone; the CR before it is the last octet of the value
  link: STOMP-FRAME-007
- case: stomp/server/frame/cr-is-data-before-1.2@1.1
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#5"
  reason: a line ends at LF alone; the CR before it is the last octet of the value
  link: STOMP-FRAME-007
- case: stomp/server/frame/crlf-command-before-1.2@1.0
  verdict: lax
  fingerprint: a311a09cdfbe
  checks: "STOMP-FRAME-007#4"
  reason: the CR belongs to the command, and SEND with a CR behind it is not SEND
  link: STOMP-FRAME-007
- case: stomp/server/frame/crlf-command-before-1.2@1.1
  verdict: lax
  fingerprint: a311a09cdfbe
  checks: "STOMP-FRAME-007#4"
  reason: the CR belongs to the command, and SEND with a CR behind it is not SEND
  link: STOMP-FRAME-007
- case: stomp/server/frame/no-headers@1.0
  verdict: lax
  fingerprint: cf05c81b1595
  checks: "STOMP-ERROR-014#3"
  reason: a valid DISCONNECT is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/no-headers@1.1
  verdict: lax
  fingerprint: cf05c81b1595
  checks: "STOMP-ERROR-014#3"
  reason: a valid DISCONNECT is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/no-headers@1.2
  verdict: lax
  fingerprint: cf05c81b1595
  checks: "STOMP-ERROR-014#3"
  reason: a valid DISCONNECT is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-commands-are-not-for-clients@1.1
  verdict: lax
  fingerprint: 5eb65cac8042
  checks: "STOMP-FRAME-003#10"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-003
- case: stomp/server/frame/server-commands-are-not-for-clients@1.2
  verdict: lax
  fingerprint: 5eb65cac8042
  checks: "STOMP-FRAME-003#10"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-003
- case: stomp/server/header/ascii-for-1.0@1.0
  verdict: lax
  fingerprint: 14bb20c99def
  checks: "STOMP-HDR-003#3 STOMP-HDR-003#3"
  reason: a 1.0 header is US-ASCII with a value
  link: STOMP-HDR-003
- case: stomp/server/header/invalid-utf-8@1.1
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/server/header/invalid-utf-8@1.2
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/server/header/order-in-a-transaction@1.2
  verdict: fail
  checks: "STOMP-TX-003#unexpected:transaction"
  reason: Delivers a message sent in a transaction before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/header/order-in-an-ack@1.2
  verdict: fail
  checks: "STOMP-SUBSCRIBE-011#missing:ack"
  reason: MESSAGE has no ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/negotiate/missing-accept-version-is-1.0
  verdict: fail
  fingerprint: 6d3c43206cd9
  checks: "STOMP-NEGOTIATE-002#0"
  reason: a client that names no version supports 1.0 only
  link: STOMP-NEGOTIATE-002
- case: stomp/server/negotiate/no-common-version
  verdict: fail
  fingerprint: 53b50ad1d54e
  checks: "STOMP-NEGOTIATE-004#0"
  reason: a connection without a common version is refused with ERROR
  link: STOMP-NEGOTIATE-004
- case: stomp/server/negotiate/no-common-version-lists-versions
  verdict: lax
  fingerprint: b327c0f0023f
  checks: "STOMP-NEGOTIATE-005#0"
  reason: a connection without a common version is refused with ERROR
  link: STOMP-NEGOTIATE-005
- case: stomp/server/receipt/ack@1.0
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#5"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/ack@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#5"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/ack@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#5"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/covers-earlier-frames@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/receipt/send: a SEND gets no RECEIPT"
- case: stomp/server/receipt/exactly-one@1.0
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/exactly-one@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/exactly-one@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/nack@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#5"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/nack@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#5"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/send@1.0
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/send@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/send@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.0
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/transaction-frames@1.0
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/transaction-frames@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/transaction-frames@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/robustness/close-in-each-state@1.0
  verdict: fail
  fingerprint: 49f34eb56f7b
  checks: "STOMP-TX-003#56"
  reason: no message of a transaction is visible before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/robustness/close-in-each-state@1.1
  verdict: fail
  fingerprint: 49f34eb56f7b
  checks: "STOMP-TX-003#56"
  reason: no message of a transaction is visible before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/robustness/close-in-each-state@1.2
  verdict: fail
  fingerprint: 49f34eb56f7b
  checks: "STOMP-TX-003#56"
  reason: no message of a transaction is visible before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/robustness/cut-abort@1.0
  verdict: fail
  fingerprint: 49f34eb56f7b
  checks: "STOMP-TX-003#308 STOMP-TX-003#309 STOMP-TX-003#310 STOMP-TX-003#311 STOMP-TX-003#312 STOMP-TX-003#313 STOMP-TX-003#314 STOMP-TX-003#315 STOMP-TX-003#316 STOMP-TX-003#317 STOMP-TX-003#318 STOMP-TX-003#319 STOMP-TX-003#320 STOMP-TX-003#321 STOMP-TX-003#322 STOMP-TX-003#323 STOMP-TX-003#324 STOMP-TX-003#325 STOMP-TX-003#326 STOMP-TX-003#327 STOMP-TX-003#328 STOMP-TX-003#329 STOMP-TX-003#330 STOMP-TX-003#331"
  reason: no message of a transaction is visible before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/robustness/cut-abort@1.1
  verdict: fail
  fingerprint: 3a3bf5bd9d05
  checks: "STOMP-TX-005#308 STOMP-TX-005#309 STOMP-TX-005#310 STOMP-TX-005#311 STOMP-TX-005#312 STOMP-TX-005#313 STOMP-TX-005#314 STOMP-TX-005#315 STOMP-TX-005#316 STOMP-TX-005#317 STOMP-TX-005#318 STOMP-TX-005#319 STOMP-TX-005#320 STOMP-TX-005#321 STOMP-TX-005#322 STOMP-TX-005#323 STOMP-TX-005#324 STOMP-TX-005#325 STOMP-TX-005#326 STOMP-TX-005#327 STOMP-TX-005#328 STOMP-TX-005#329 STOMP-TX-005#330 STOMP-TX-005#331"
  reason: a transaction that was not committed when its connection failed has no effect
  link: STOMP-TX-005
- case: stomp/server/robustness/cut-abort@1.2
  verdict: fail
  fingerprint: 3a3bf5bd9d05
  checks: "STOMP-TX-005#308 STOMP-TX-005#309 STOMP-TX-005#310 STOMP-TX-005#311 STOMP-TX-005#312 STOMP-TX-005#313 STOMP-TX-005#314 STOMP-TX-005#315 STOMP-TX-005#316 STOMP-TX-005#317 STOMP-TX-005#318 STOMP-TX-005#319 STOMP-TX-005#320 STOMP-TX-005#321 STOMP-TX-005#322 STOMP-TX-005#323 STOMP-TX-005#324 STOMP-TX-005#325 STOMP-TX-005#326 STOMP-TX-005#327 STOMP-TX-005#328 STOMP-TX-005#329 STOMP-TX-005#330 STOMP-TX-005#331"
  reason: a transaction that was not committed when its connection failed has no effect
  link: STOMP-TX-005
- case: stomp/server/robustness/cut-commit@1.0
  verdict: fail
  fingerprint: 49f34eb56f7b
  checks: "STOMP-TX-003#310 STOMP-TX-003#311 STOMP-TX-003#312 STOMP-TX-003#313 STOMP-TX-003#314 STOMP-TX-003#315 STOMP-TX-003#316 STOMP-TX-003#317 STOMP-TX-003#318 STOMP-TX-003#319 STOMP-TX-003#320 STOMP-TX-003#321 STOMP-TX-003#322 STOMP-TX-003#323 STOMP-TX-003#324 STOMP-TX-003#325 STOMP-TX-003#326 STOMP-TX-003#327 STOMP-TX-003#328 STOMP-TX-003#329 STOMP-TX-003#330 STOMP-TX-003#331 STOMP-TX-003#332"
  reason: no message of a transaction is visible before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/robustness/cut-commit@1.1
  verdict: fail
  fingerprint: 3a3bf5bd9d05
  checks: "STOMP-TX-005#310 STOMP-TX-005#311 STOMP-TX-005#312 STOMP-TX-005#313 STOMP-TX-005#314 STOMP-TX-005#315 STOMP-TX-005#316 STOMP-TX-005#317 STOMP-TX-005#318 STOMP-TX-005#319 STOMP-TX-005#320 STOMP-TX-005#321 STOMP-TX-005#322 STOMP-TX-005#323 STOMP-TX-005#324 STOMP-TX-005#325 STOMP-TX-005#326 STOMP-TX-005#327 STOMP-TX-005#328 STOMP-TX-005#329 STOMP-TX-005#330 STOMP-TX-005#331 STOMP-TX-005#332"
  reason: a transaction that was not committed when its connection failed has no effect
  link: STOMP-TX-005
- case: stomp/server/robustness/cut-commit@1.2
  verdict: fail
  fingerprint: 3a3bf5bd9d05
  checks: "STOMP-TX-005#310 STOMP-TX-005#311 STOMP-TX-005#312 STOMP-TX-005#313 STOMP-TX-005#314 STOMP-TX-005#315 STOMP-TX-005#316 STOMP-TX-005#317 STOMP-TX-005#318 STOMP-TX-005#319 STOMP-TX-005#320 STOMP-TX-005#321 STOMP-TX-005#322 STOMP-TX-005#323 STOMP-TX-005#324 STOMP-TX-005#325 STOMP-TX-005#326 STOMP-TX-005#327 STOMP-TX-005#328 STOMP-TX-005#329 STOMP-TX-005#330 STOMP-TX-005#331 STOMP-TX-005#332"
  reason: a transaction that was not committed when its connection failed has no effect
  link: STOMP-TX-005
- case: stomp/server/robustness/every-client-frame-bare
  verdict: lax
  fingerprint: cf05c81b1595
  checks: "STOMP-ERROR-014#50"
  reason: a valid DISCONNECT is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/robustness/reset-in-each-state@1.0
  verdict: fail
  fingerprint: 49f34eb56f7b
  checks: "STOMP-TX-003#56"
  reason: no message of a transaction is visible before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/robustness/reset-in-each-state@1.1
  verdict: fail
  fingerprint: 49f34eb56f7b
  checks: "STOMP-TX-003#56"
  reason: no message of a transaction is visible before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/robustness/reset-in-each-state@1.2
  verdict: fail
  fingerprint: 49f34eb56f7b
  checks: "STOMP-TX-003#56"
  reason: no message of a transaction is visible before its COMMIT
  link: STOMP-TX-003
- case: stomp/server/robustness/unfinished-transactions@1.0
  verdict: fail
  fingerprint: e9043154f922
  checks: "STOMP-TX-003#13"
  reason: a transaction that was not committed when its connection failed has no effect
  link: STOMP-TX-003
- case: stomp/server/robustness/unfinished-transactions@1.1
  verdict: fail
  fingerprint: 3a3bf5bd9d05
  checks: "STOMP-TX-005#13"
  reason: a transaction that was not committed when its connection failed has no effect
  link: STOMP-TX-005
- case: stomp/server/robustness/unfinished-transactions@1.2
  verdict: fail
  fingerprint: 3a3bf5bd9d05
  checks: "STOMP-TX-005#13"
  reason: a transaction that was not committed when its connection failed has no effect
  link: STOMP-TX-005
- case: stomp/server/send/body-of-all-octets@1.0
  verdict: fail
  fingerprint: fa6ea015fe22
  checks: "STOMP-BODY-014#5"
  reason: "body octets are opaque: nothing is converted, cut or escaped"
  link: STOMP-BODY-014
- case: stomp/server/send/body-of-all-octets@1.1
  verdict: fail
  fingerprint: fa6ea015fe22
  checks: "STOMP-BODY-014#5"
  reason: "body octets are opaque: nothing is converted, cut or escaped"
  link: STOMP-BODY-014
- case: stomp/server/send/body-of-all-octets@1.2
  verdict: fail
  fingerprint: fa6ea015fe22
  checks: "STOMP-BODY-014#5"
  reason: "body octets are opaque: nothing is converted, cut or escaped"
  link: STOMP-BODY-014
- case: stomp/server/send/cannot-forge-the-message-id@1.0
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#9"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/cannot-forge-the-message-id@1.1
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#9"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/cannot-forge-the-message-id@1.2
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#9"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/destination-is-required@1.1
  verdict: fail
  fingerprint: 5233d6ddd0c6
  checks: "STOMP-SEND-001#2"
  reason: a SEND without its required destination is answered with ERROR
  link: STOMP-SEND-001
- case: stomp/server/send/destination-is-required@1.2
  verdict: fail
  fingerprint: 5233d6ddd0c6
  checks: "STOMP-SEND-001#2"
  reason: a SEND without its required destination is answered with ERROR
  link: STOMP-SEND-001
- case: stomp/server/subscribe/ack-header-in-client-modes@1.2
  verdict: fail
  fingerprint: fa54a70b8365
  checks: "STOMP-SUBSCRIBE-011#10 STOMP-SUBSCRIBE-011#13 STOMP-SUBSCRIBE-011#6 STOMP-SUBSCRIBE-011#9"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/subscribe/destination-is-required@1.1
  verdict: fail
  fingerprint: 5f869ddfab02
  checks: "STOMP-SUBSCRIBE-001#2"
  reason: a subscription that cannot be created is answered with ERROR
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/destination-is-required@1.2
  verdict: fail
  fingerprint: 5f869ddfab02
  checks: "STOMP-SUBSCRIBE-001#2"
  reason: a subscription that cannot be created is answered with ERROR
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/id-is-optional-in-1.0@1.0
  verdict: fail
  fingerprint: 13b2107957a5
  checks: "STOMP-SEND-004#4"
  reason: a subscription without id is legal in 1.0 and gets what is sent
  link: STOMP-SEND-004
- case: stomp/server/subscribe/id-is-required@1.1
  verdict: fail
  fingerprint: 5f869ddfab02
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a subscription that cannot be created is answered with ERROR
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/id-is-required@1.2
  verdict: fail
  fingerprint: 5f869ddfab02
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a subscription that cannot be created is answered with ERROR
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/unknown-ack-mode@1.1
  verdict: lax
  fingerprint: 1d65642385d0
  checks: "STOMP-SUBSCRIBE-004#1"
  reason: valid ack values are auto, client and client-individual
  link: STOMP-SUBSCRIBE-004
- case: stomp/server/subscribe/unknown-ack-mode@1.2
  verdict: lax
  fingerprint: 1d65642385d0
  checks: "STOMP-SUBSCRIBE-004#1"
  reason: valid ack values are auto, client and client-individual
  link: STOMP-SUBSCRIBE-004
- case: stomp/server/transaction/abort-drops@1.0
  verdict: fail
  fingerprint: b9e15edaeeb9
  checks: "STOMP-TX-003#6"
  reason: nothing of an aborted transaction becomes visible
  link: STOMP-TX-003
- case: stomp/server/transaction/abort-drops@1.1
  verdict: fail
  fingerprint: b9e15edaeeb9
  checks: "STOMP-TX-003#6"
  reason: nothing of an aborted transaction becomes visible
  link: STOMP-TX-003
- case: stomp/server/transaction/abort-drops@1.2
  verdict: fail
  fingerprint: b9e15edaeeb9
  checks: "STOMP-TX-003#6"
  reason: nothing of an aborted transaction becomes visible
  link: STOMP-TX-003
- case: stomp/server/transaction/aborted-by-a-lost-connection@1.1
  verdict: fail
  fingerprint: 2dacc44d8c8b
  checks: "STOMP-TX-005#5"
  reason: a transaction that was not committed is aborted when its session ends
  link: STOMP-TX-005
- case: stomp/server/transaction/aborted-by-a-lost-connection@1.2
  verdict: fail
  fingerprint: 2dacc44d8c8b
  checks: "STOMP-TX-005#5"
  reason: a transaction that was not committed is aborted when its session ends
  link: STOMP-TX-005
- case: stomp/server/transaction/aborted-by-disconnect@1.1
  verdict: fail
  fingerprint: 2dacc44d8c8b
  checks: "STOMP-TX-005#5"
  reason: a transaction that was not committed is aborted when its session ends
  link: STOMP-TX-005
- case: stomp/server/transaction/aborted-by-disconnect@1.2
  verdict: fail
  fingerprint: 2dacc44d8c8b
  checks: "STOMP-TX-005#5"
  reason: a transaction that was not committed is aborted when its session ends
  link: STOMP-TX-005
- case: stomp/server/transaction/belongs-to-its-connection@1.0
  verdict: fail
  fingerprint: 7ffd64802983
  checks: "STOMP-TX-003#10"
  reason: a commit on one connection does not touch another's transaction of the same name
  link: STOMP-TX-003
- case: stomp/server/transaction/belongs-to-its-connection@1.1
  verdict: fail
  fingerprint: 7ffd64802983
  checks: "STOMP-TX-003#10"
  reason: a commit on one connection does not touch another's transaction of the same name
  link: STOMP-TX-003
- case: stomp/server/transaction/belongs-to-its-connection@1.2
  verdict: fail
  fingerprint: 7ffd64802983
  checks: "STOMP-TX-003#10"
  reason: a commit on one connection does not touch another's transaction of the same name
  link: STOMP-TX-003
- case: stomp/server/transaction/commit-makes-visible@1.0
  verdict: fail
  fingerprint: b48f4fec024f
  checks: "STOMP-TX-003#5"
  reason: messages sent in a transaction become visible together at COMMIT and not before
  link: STOMP-TX-003
- case: stomp/server/transaction/commit-makes-visible@1.1
  verdict: fail
  fingerprint: b48f4fec024f
  checks: "STOMP-TX-003#5"
  reason: messages sent in a transaction become visible together at COMMIT and not before
  link: STOMP-TX-003
- case: stomp/server/transaction/commit-makes-visible@1.2
  verdict: fail
  fingerprint: b48f4fec024f
  checks: "STOMP-TX-003#5"
  reason: messages sent in a transaction become visible together at COMMIT and not before
  link: STOMP-TX-003
- case: stomp/server/transaction/header-is-required@1.0
  verdict: lax
  fingerprint: 06d0c2a90915
  checks: "STOMP-TX-001#2"
  reason: BEGIN requires a transaction header; without it the answer is ERROR
  link: STOMP-TX-001
- case: stomp/server/transaction/header-is-required@1.1
  verdict: lax
  fingerprint: 06d0c2a90915
  checks: "STOMP-TX-001#2"
  reason: BEGIN requires a transaction header; without it the answer is ERROR
  link: STOMP-TX-001
- case: stomp/server/transaction/header-is-required@1.2
  verdict: lax
  fingerprint: 06d0c2a90915
  checks: "STOMP-TX-001#2"
  reason: BEGIN requires a transaction header; without it the answer is ERROR
  link: STOMP-TX-001
- case: stomp/server/transaction/must-be-in-progress@1.0
  verdict: lax
  fingerprint: 3766450d706f
  checks: "STOMP-TX-001#1 STOMP-TX-001#2"
  reason: COMMIT must name a transaction in progress
  link: STOMP-TX-001
- case: stomp/server/transaction/must-be-in-progress@1.1
  verdict: lax
  fingerprint: 3766450d706f
  checks: "STOMP-TX-001#1 STOMP-TX-001#2"
  reason: COMMIT must name a transaction in progress
  link: STOMP-TX-001
- case: stomp/server/transaction/must-be-in-progress@1.2
  verdict: lax
  fingerprint: 3766450d706f
  checks: "STOMP-TX-001#1 STOMP-TX-001#2"
  reason: COMMIT must name a transaction in progress
  link: STOMP-TX-001
- case: stomp/server/transaction/receipt-of-a-send@1.0
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#3"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/receipt-of-a-send@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#3"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/receipt-of-a-send@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#3"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/two-at-once@1.0
  verdict: fail
  fingerprint: b9e15edaeeb9
  checks: "STOMP-TX-003#7"
  reason: nothing of an aborted transaction becomes visible
  link: STOMP-TX-003
- case: stomp/server/transaction/two-at-once@1.1
  verdict: fail
  fingerprint: b9e15edaeeb9
  checks: "STOMP-TX-003#7"
  reason: nothing of an aborted transaction becomes visible
  link: STOMP-TX-003
- case: stomp/server/transaction/two-at-once@1.2
  verdict: fail
  fingerprint: b9e15edaeeb9
  checks: "STOMP-TX-003#7"
  reason: nothing of an aborted transaction becomes visible
  link: STOMP-TX-003
- case: stomp/server/unsubscribe/by-id-or-destination-in-1.0@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/subscribe/id-is-optional-in-1.0: a subscription without id gets no messages anyway"

target: stompserver
version: 0.9.9
entries:
- case: stomp/server/ack/settles-in-1.0@1.0
  verdict: blocked
  fingerprint: b506b3e02c5b
  checks: "STOMP-ERROR-014#17/lax"
  reason: "prerequisite: SUBSCRIBE is processed: expected SUBSCRIBE is accepted, seen ERROR message:See below content-length:104 body \"undefined method `[]' for nil:NilClass\\n\\n      @stats[dest][:dequeued] += 1\\n                  ^^^^^^^^^^^\""
- case: stomp/server/ambiguity/redelivery@1.0
  verdict: blocked
  fingerprint: b506b3e02c5b
  checks: "STOMP-ERROR-014#7/lax"
  reason: "prerequisite: the target deals with the frames sent so far: expected RECEIPT receipt-id:sync-xyw3bp7b-88hnfg8m-2-4, seen ERROR message:See below content-length:104 body \"undefined method `[]' for nil:NilClass\\\\n\\\\n      @stats[dest][:dequeued] += 1\\\\n                  ^^^^^^^^^^^\""
- case: stomp/server/frame/cr-is-data-before-1.2@1.0
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#6"
  reason: a line ends at LF alone; the CR before it is the last octet of the value
  link: STOMP-FRAME-007
- case: stomp/server/header/empty-name@1.0
  verdict: lax
  fingerprint: 3bf0cdfe0245
  checks: "STOMP-HDR-001#7 STOMP-HDR-001#7"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/server/interop/transactional-ack-after-abort@1.0
  verdict: blocked
  fingerprint: b506b3e02c5b
  checks: "STOMP-ERROR-014#7/lax"
  reason: "prerequisite: the target deals with the frames sent so far: expected RECEIPT receipt-id:sync-xyw3bp7b-7i1m1bo0-2-9, seen ERROR message:See below content-length:104 body \"undefined method `[]' for nil:NilClass\\\\n\\\\n      @stats[dest][:dequeued] += 1\\\\n                  ^^^^^^^^^^^\""
- case: stomp/server/receipt/disconnect@1.0
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/send/cannot-forge-the-message-id@1.0
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#11"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/cannot-forge-the-subscription-in-1.0@1.0
  verdict: lax
  fingerprint: ea460284453d
  checks: "STOMP-SUBSCRIBE-002#6"
  reason: a MESSAGE for a subscription with an id should carry it
  link: STOMP-SUBSCRIBE-002
- case: stomp/server/subscribe/message-headers@1.0
  verdict: fail
  fingerprint: 7bff211e0c95
  checks: "STOMP-SUBSCRIBE-010#8"
  reason: a MESSAGE carries destination and message-id
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/subscribe/message-names-the-subscription-in-1.0@1.0
  verdict: lax
  fingerprint: ea460284453d
  checks: "STOMP-SUBSCRIBE-002#6"
  reason: a MESSAGE for a subscription with an id should carry it
  link: STOMP-SUBSCRIBE-002
- case: stomp/server/transaction/ack-joins@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "prerequisite: the control message arrives: expected MESSAGE with body \"control\", seen nothing"
- case: stomp/server/transaction/ack-takes-effect-at-commit@1.0
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#19"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/commit-leaves-other-acks@1.0
  verdict: blocked
  fingerprint: b506b3e02c5b
  checks: "STOMP-ERROR-014#15/lax"
  reason: "prerequisite: SUBSCRIBE is processed: expected SUBSCRIBE is accepted, seen ERROR message:See below content-length:104 body \"undefined method `[]' for nil:NilClass\\n\\n      @stats[dest][:dequeued] += 1\\n                  ^^^^^^^^^^^\""
- case: stomp/server/transaction/receipt-of-a-send@1.0
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#8"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/unsubscribe/by-id-or-destination-in-1.0@1.0
  verdict: fail
  fingerprint: 86e91aa8105b
  checks: "STOMP-UNSUBSCRIBE-002#6"
  reason: destination and id both name the subscription to remove
  link: STOMP-UNSUBSCRIBE-002
- case: stomp/server/unsubscribe/leaves-other-subscriptions@1.0
  verdict: fail
  fingerprint: 951193aecd7e
  checks: "STOMP-UNSUBSCRIBE-003#8"
  reason: a subscription that has been removed gets no further MESSAGE
  link: STOMP-UNSUBSCRIBE-003
- case: stomp/server/unsubscribe/no-message-after-the-receipt@1.0
  verdict: fail
  fingerprint: 951193aecd7e
  checks: "STOMP-UNSUBSCRIBE-003#8"
  reason: a subscription that has been removed gets no further MESSAGE
  link: STOMP-UNSUBSCRIBE-003
- case: stomp/server/unsubscribe/topic-with-another-subscriber@1.0
  verdict: fail
  fingerprint: 951193aecd7e
  checks: "STOMP-UNSUBSCRIBE-003#10"
  reason: a subscription that has been removed gets no further MESSAGE
  link: STOMP-UNSUBSCRIBE-003
- case: stomp/server/varied/sessions
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length when a SEND has no content-length
  link: STOMP-BODY-007

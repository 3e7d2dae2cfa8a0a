target: stompjs-ws
version: 7.5.0
entries:
- case: stomp/client/ack/no-nack-in-1.0@1.0
  verdict: fail
  fingerprint: 082bc9acc64b
  checks: "STOMP-NACK-001#4"
  reason: "1.0 has no NACK: a client that is asked for one refuses"
  link: STOMP-NACK-001
- case: stomp/client/ack/value-like-an-escape@1.2
  verdict: fail
  fingerprint: 95678f39ab6c
  checks: "STOMP-ESC-012#5"
  reason: a name is decoded once, encoded once and otherwise left as it is
  link: STOMP-ESC-012
- case: stomp/client/ack/value-with-spaces@1.1
  verdict: fail
  fingerprint: 4e10ccb129d3
  checks: "STOMP-HDR-007#5"
  reason: headers are never trimmed
  link: STOMP-HDR-007
- case: stomp/client/ack/value-with-spaces@1.2
  verdict: fail
  fingerprint: 4e10ccb129d3
  checks: "STOMP-HDR-007#5"
  reason: headers are never trimmed
  link: STOMP-HDR-007
- case: stomp/client/connect/accept-version-increases
  verdict: lax
  fingerprint: ed6ec8124e7b
  checks: "STOMP-NEGOTIATE-001#2"
  reason: accept-version lists versions in increasing order, without spaces
  link: STOMP-NEGOTIATE-001
- case: stomp/client/connect/lower-version-is-taken@1.1
  verdict: fail
  fingerprint: 5b07d684e512
  checks: "STOMP-NEGOTIATE-009#4"
  reason: after CONNECTED the rules of the version chosen hold, escaping among them
  link: STOMP-NEGOTIATE-009
- case: stomp/client/decode/cr-is-data-before-1.2@1.0
  verdict: lax
  fingerprint: 33066d038e60
  checks: "STOMP-FRAME-007#4 STOMP-FRAME-007#4"
  reason: a line ends at LF alone; a CR is an octet of the value
  link: STOMP-FRAME-007
- case: stomp/client/decode/cr-is-data-before-1.2@1.1
  verdict: lax
  fingerprint: 33066d038e60
  checks: "STOMP-FRAME-007#4 STOMP-FRAME-007#4"
  reason: a line ends at LF alone; a CR is an octet of the value
  link: STOMP-FRAME-007
- case: stomp/client/decode/escapes-in-names-of-1.1@1.1
  verdict: fail
  fingerprint: dcc853507049
  checks: "STOMP-ESC-002#5 STOMP-ESC-002#6 STOMP-ESC-002#7 STOMP-ESC-002#8 STOMP-ESC-002#9"
  reason: an escape of the version's table stands for its octet
  link: STOMP-ESC-002
- case: stomp/client/decode/escapes-in-names@1.2
  verdict: fail
  fingerprint: b5e63a2dc3d2
  checks: "STOMP-ESC-001#10 STOMP-ESC-001#5 STOMP-ESC-001#6 STOMP-ESC-001#7 STOMP-ESC-001#8 STOMP-ESC-001#9"
  reason: an escape of the version's table stands for its octet
  link: STOMP-ESC-001
- case: stomp/client/decode/escapes-in-values-of-1.1@1.1
  verdict: fail
  fingerprint: dcc853507049
  checks: "STOMP-ESC-002#10 STOMP-ESC-002#5 STOMP-ESC-002#6 STOMP-ESC-002#7 STOMP-ESC-002#8 STOMP-ESC-002#9"
  reason: an escape of the version's table stands for its octet
  link: STOMP-ESC-002
- case: stomp/client/decode/escapes-single-pass@1.1
  verdict: fail
  fingerprint: db7388a1572e
  checks: "STOMP-ESC-012#10 STOMP-ESC-012#11 STOMP-ESC-012#5 STOMP-ESC-012#6 STOMP-ESC-012#7 STOMP-ESC-012#8 STOMP-ESC-012#9"
  reason: escapes are decoded once, from left to right, after the line is split at its first colon
  link: STOMP-ESC-012
- case: stomp/client/decode/escapes-single-pass@1.2
  verdict: fail
  fingerprint: db7388a1572e
  checks: "STOMP-ESC-012#10 STOMP-ESC-012#11 STOMP-ESC-012#5 STOMP-ESC-012#6 STOMP-ESC-012#9"
  reason: escapes are decoded once, from left to right, after the line is split at its first colon
  link: STOMP-ESC-012
- case: stomp/client/decode/spaces-of-names@1.1
  verdict: fail
  fingerprint: 93fbdb10164b
  checks: "STOMP-HDR-007#5 STOMP-HDR-007#6"
  reason: spaces at the ends of a name are kept
  link: STOMP-HDR-007
- case: stomp/client/decode/spaces-of-names@1.2
  verdict: fail
  fingerprint: 93fbdb10164b
  checks: "STOMP-HDR-007#5 STOMP-HDR-007#6"
  reason: spaces at the ends of a name are kept
  link: STOMP-HDR-007
- case: stomp/client/decode/spaces-of-values@1.1
  verdict: fail
  fingerprint: b62bd2c0a1e8
  checks: "STOMP-HDR-007#5 STOMP-HDR-007#6 STOMP-HDR-007#7 STOMP-HDR-007#8"
  reason: spaces at the ends of a value are kept
  link: STOMP-HDR-007
- case: stomp/client/decode/spaces-of-values@1.2
  verdict: fail
  fingerprint: b62bd2c0a1e8
  checks: "STOMP-HDR-007#5 STOMP-HDR-007#6 STOMP-HDR-007#7 STOMP-HDR-007#8"
  reason: spaces at the ends of a value are kept
  link: STOMP-HDR-007
- case: stomp/client/decode/tabs-of-values@1.1
  verdict: fail
  fingerprint: 97c2d9895dcd
  checks: "STOMP-HDR-007#5"
  reason: only CR, LF, colon and backslash are special in a value; it is not trimmed
  link: STOMP-HDR-007
- case: stomp/client/decode/tabs-of-values@1.2
  verdict: fail
  fingerprint: 97c2d9895dcd
  checks: "STOMP-HDR-007#5"
  reason: only CR, LF, colon and backslash are special in a value; it is not trimmed
  link: STOMP-HDR-007
- case: stomp/client/deviant/bare-cr@1.2
  verdict: lax
  checks: "STOMP-FRAME-008#accepted"
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
- case: stomp/client/deviant/body-on-receipt@1.1
  verdict: lax
  checks: "STOMP-BODY-001#accepted"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/client/deviant/body-on-receipt@1.2
  verdict: lax
  checks: "STOMP-BODY-001#accepted"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/client/deviant/crlf-before-1.2@1.0
  verdict: lax
  checks: "STOMP-FRAME-007#accepted"
  reason: a line ends at LF alone; MESSAGE with a CR behind it is another command
  link: STOMP-FRAME-007
- case: stomp/client/deviant/crlf-before-1.2@1.1
  verdict: lax
  checks: "STOMP-FRAME-007#accepted"
  reason: a line ends at LF alone; MESSAGE with a CR behind it is another command
  link: STOMP-FRAME-007
- case: stomp/client/deviant/dangling-backslash@1.1
  verdict: fail
  checks: "STOMP-ESC-003#escaped-twice:received-headers"
  reason: a backslash is followed by an octet of the version's table
  link: STOMP-ESC-003
- case: stomp/client/deviant/dangling-backslash@1.2
  verdict: fail
  checks: "STOMP-ESC-003#escaped-twice:received-headers"
  reason: a backslash is followed by an octet of the version's table
  link: STOMP-ESC-003
- case: stomp/client/deviant/empty-name@1.0
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/empty-name@1.1
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/empty-name@1.2
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/invalid-utf-8@1.1
  verdict: lax
  checks: "STOMP-FRAME-014#accepted"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/client/deviant/invalid-utf-8@1.2
  verdict: lax
  checks: "STOMP-FRAME-014#accepted"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/client/deviant/length-counts-the-nul@1.0
  verdict: lax
  checks: "STOMP-BODY-004#accepted"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/length-counts-the-nul@1.1
  verdict: lax
  checks: "STOMP-BODY-004#accepted"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/length-counts-the-nul@1.2
  verdict: lax
  checks: "STOMP-BODY-004#accepted"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/length-has-no-sign@1.1
  verdict: lax
  checks: "STOMP-HDR-007#accepted"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/client/deviant/length-has-no-sign@1.2
  verdict: lax
  checks: "STOMP-HDR-007#accepted"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/client/deviant/length-too-short@1.0
  verdict: lax
  checks: "STOMP-BODY-004#accepted"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/length-too-short@1.1
  verdict: lax
  checks: "STOMP-BODY-004#accepted"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/length-too-short@1.2
  verdict: lax
  checks: "STOMP-BODY-004#accepted"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/r-in-1.1@1.1
  verdict: fail
  checks: "STOMP-ESC-002#escaped-twice:received-headers"
  reason: "the table of 1.1 has no escape for CR, so that \\r is undefined and fatal"
  link: STOMP-ESC-002
- case: stomp/client/deviant/undefined-escape@1.1
  verdict: fail
  checks: "STOMP-ESC-003#escaped-twice:received-headers"
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/client/deviant/undefined-escape@1.2
  verdict: fail
  checks: "STOMP-ESC-003#escaped-twice:received-headers"
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/client/error/escapes-of-1.1@1.1
  verdict: fail
  fingerprint: dcc853507049
  checks: "STOMP-ESC-002#3"
  reason: an escape of the version's table stands for its octet
  link: STOMP-ESC-002
- case: stomp/client/escape/backslash-in-value@1.1
  verdict: fail
  fingerprint: d5c0befc9c0f
  checks: "STOMP-ESC-006#3"
  reason: header x-backslash is written as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/escape/colon-in-value@1.1
  verdict: fail
  fingerprint: 5fc354685270
  checks: "STOMP-ESC-006#3"
  reason: header x-colon is written as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/escape/destination-of-subscribe@1.1
  verdict: fail
  fingerprint: 5a6636f0c291
  checks: "STOMP-ESC-006#3"
  reason: header destination is written as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/escape/destination@1.1
  verdict: fail
  fingerprint: 5a6636f0c291
  checks: "STOMP-ESC-006#3"
  reason: header destination is written as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/escape/line-end-in-value@1.1
  verdict: fail
  fingerprint: 3b0628e8f1fb
  checks: "STOMP-ESC-006#3"
  reason: header x-line is written as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/escape/name@1.1
  verdict: fail
  fingerprint: 6fea1dc9fc34
  checks: "STOMP-ESC-006#3"
  reason: the header is in the frame, as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/escape/name@1.2
  verdict: fail
  fingerprint: ae47538ec29e
  checks: "STOMP-ESC-005#3"
  reason: the header is in the frame, as the version writes it
  link: STOMP-ESC-005
- case: stomp/client/escape/no-body-made-of-a-value@1.1
  verdict: fail
  fingerprint: 12ac3b9bb0cd
  checks: "STOMP-ESC-006#4"
  reason: what a user puts into one header stays in it
  link: STOMP-ESC-006
- case: stomp/client/escape/no-frame-made-of-a-value@1.1
  verdict: fail
  fingerprint: 12ac3b9bb0cd
  checks: "STOMP-ESC-006#4"
  reason: what a user puts into one header stays in it
  link: STOMP-ESC-006
- case: stomp/client/escape/no-header-made-of-a-destination@1.1
  verdict: fail
  fingerprint: 12ac3b9bb0cd
  checks: "STOMP-ESC-006#3"
  reason: what a user puts into one header stays in it
  link: STOMP-ESC-006
- case: stomp/client/escape/no-header-made-of-a-name@1.1
  verdict: fail
  fingerprint: 12ac3b9bb0cd
  checks: "STOMP-ESC-006#4"
  reason: what a user puts into one header stays in it
  link: STOMP-ESC-006
- case: stomp/client/escape/no-header-made-of-a-name@1.2
  verdict: fail
  fingerprint: bcc8fe5ed3ff
  checks: "STOMP-ESC-005#4"
  reason: what a user puts into one header stays in it
  link: STOMP-ESC-005
- case: stomp/client/escape/no-header-made-of-a-value@1.1
  verdict: fail
  fingerprint: 12ac3b9bb0cd
  checks: "STOMP-ESC-006#4"
  reason: what a user puts into one header stays in it
  link: STOMP-ESC-006
- case: stomp/client/escape/subscription-id@1.1
  verdict: fail
  fingerprint: d7f0f41f08d4
  checks: "STOMP-ESC-006#3 STOMP-ESC-006#7"
  reason: header id is written as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/escape/text-of-an-escape@1.1
  verdict: fail
  fingerprint: 258134a8b04a
  checks: "STOMP-ESC-006#3"
  reason: header x-escape is written as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/forward/other-body@1.0
  verdict: lax
  checks: "STOMP-SEND-010#malformed:content-length-of-a-forwarded-message"
  reason: Sends the content-length of a received message with another body
  link: STOMP-SEND-010
- case: stomp/client/forward/other-body@1.1
  verdict: lax
  checks: "STOMP-SEND-010#malformed:content-length-of-a-forwarded-message"
  reason: Sends the content-length of a received message with another body
  link: STOMP-SEND-010
- case: stomp/client/forward/other-body@1.2
  verdict: lax
  checks: "STOMP-SEND-010#malformed:content-length-of-a-forwarded-message"
  reason: Sends the content-length of a received message with another body
  link: STOMP-SEND-010
- case: stomp/client/forward/whole@1.0
  verdict: lax
  checks: "STOMP-SEND-010#changed:destination-of-a-forwarded-message"
  reason: Sends a forwarded message back to where it came from, although the call names another destination
  link: STOMP-SEND-010
- case: stomp/client/forward/whole@1.1
  verdict: lax
  checks: "STOMP-SEND-010#changed:destination-of-a-forwarded-message"
  reason: Sends a forwarded message back to where it came from, although the call names another destination
  link: STOMP-SEND-010
- case: stomp/client/forward/whole@1.2
  verdict: lax
  checks: "STOMP-SEND-010#changed:destination-of-a-forwarded-message"
  reason: Sends a forwarded message back to where it came from, although the call names another destination
  link: STOMP-SEND-010
- case: stomp/client/receipt/id-with-escapes@1.1
  verdict: fail
  fingerprint: 362287f73582
  checks: "STOMP-ESC-006#3 STOMP-RECEIPT-007#4"
  reason: header receipt is written as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/receipt/id-with-escapes@1.2
  verdict: fail
  fingerprint: f24fd95034fb
  checks: "STOMP-RECEIPT-007#4"
  reason: the id is told decoded
  link: STOMP-RECEIPT-007
- case: stomp/client/send/content-type@1.1
  verdict: lax
  fingerprint: 4613c031585c
  checks: "STOMP-BODY-007#3"
  reason: a frame with a body should carry content-type
  link: STOMP-BODY-007
- case: stomp/client/send/content-type@1.2
  verdict: lax
  fingerprint: 4613c031585c
  checks: "STOMP-BODY-007#3"
  reason: a frame with a body should carry content-type
  link: STOMP-BODY-007
- case: stomp/client/transaction/name-with-escapes@1.1
  verdict: fail
  fingerprint: afd8a1da439b
  checks: "STOMP-ESC-006#2 STOMP-ESC-006#4 STOMP-ESC-006#6"
  reason: header transaction is written as the version writes it
  link: STOMP-ESC-006
held:
- stomp/client/chunk/more-behind-a-cut-body@{1.0,1.1,1.2}
- stomp/client/decode/goes-on-after-binary@{1.0,1.1,1.2}
- stomp/client/deviant/missing-ack@1.2
- stomp/client/deviant/missing-headers-in-1.0@1.0
- stomp/client/deviant/{client-command,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-is-a-number,length-repeated,lower-case-command,missing-colon,no-blank-line,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@{1.0,1.1,1.2}
- stomp/client/deviant/{heart-beat-malformed,length-beyond-the-end,length-is-not-negative,length-wraps-around,missing-headers,no-version,raw-colon-in-value,unknown-subscription}@{1.1,1.2}
- stomp/client/forward/then-ack@{1.0,1.1,1.2}
- stomp/client/habit/{answers-a-burst,loses-the-connection,replies-slowly}

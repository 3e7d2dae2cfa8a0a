target: php-stomp
version: 2.0.3
entries:
- case: stomp/client/ack/cumulative@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "prerequisite: a message is not shown: closed: readFrame returned a frame ESSAGE"
- case: stomp/client/ack/in-transaction@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "prerequisite: a message is not shown: closed: readFrame returned a frame ESSAGE"
- case: stomp/client/ambiguity/ack-before-the-user-does@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "prerequisite: a message is not shown: closed: readFrame returned a frame ESSAGE"
- case: stomp/client/ambiguity/ack-on-auto@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "prerequisite: a message is not shown: closed: readFrame returned a frame ESSAGE"
- case: stomp/client/chunk/200-frames-in-one-packet@1.0
  verdict: fail
  fingerprint: c68293b5c458
  reason: each of 200 messages is delivered once, in order
  link: STOMP-FRAME-012
- case: stomp/client/chunk/message-and-error-in-one-packet@1.0
  verdict: fail
  fingerprint: d360966b500f
  reason: what follows a frame in its packet does not change it
  link: STOMP-FRAME-012
- case: stomp/client/chunk/message-and-receipt-in-one-packet@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/client/receipt/message-before-it: in packets of their own: messagebefore, receipt"
- case: stomp/client/chunk/more-behind-a-cut-body@1.0
  verdict: fail
  checks: "STOMP-FRAME-012#refused"
  reason: Fails on frames that arrive together in one packet
  link: STOMP-FRAME-012
- case: stomp/client/chunk/nul-alone@1.0
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/packets-across-frames@1.0
  verdict: fail
  fingerprint: 92c758cb623f
  reason: each of 30 messages is delivered once, in order
  link: STOMP-FRAME-012
- case: stomp/client/cut/connected@1.0
  verdict: fail
  fingerprint: c81f1b607889
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/counted-message@1.0
  verdict: fail
  fingerprint: c81f1b607889
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/error@1.0
  verdict: lax
  fingerprint: cb829fbece75
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/message@1.0
  verdict: fail
  fingerprint: c81f1b607889
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/receipt@1.0
  verdict: fail
  fingerprint: c81f1b607889
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/decode/eols-between-frames@1.0
  verdict: fail
  fingerprint: 685f06798c99
  reason: 0 EOLs between two frames change neither
  link: STOMP-FRAME-010
- case: stomp/client/deviant/empty-name@1.0
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/forward/whole@1.0
  verdict: lax
  checks: "STOMP-SEND-010#changed:destination-of-a-forwarded-message"
  reason: Sends a forwarded message back to where it came from, although the call names another destination
  link: STOMP-SEND-010
- case: stomp/client/limit/declared-length
  verdict: lax
  checks: "STOMP-LIMIT-025#unexpected:memory"
  reason: Reserves memory for a content-length before the body has come
  link: STOMP-LIMIT-025
- case: stomp/client/receipt/message-before-it@1.0
  verdict: fail
  fingerprint: ae9f505d8884
  reason: messages may come before a RECEIPT
  link: STOMP-RECEIPT-007
held:
- stomp/client/decode/goes-on-after-binary@1.0
- stomp/client/deviant/{client-command,crlf-before-1.2,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-counts-the-nul,length-is-a-number,length-repeated,length-too-short,lower-case-command,missing-colon,missing-headers-in-1.0,no-blank-line,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@1.0
- stomp/client/forward/{other-body,then-ack}@1.0

target: net-stomp
version: "0.61"
entries:
- case: stomp/client/chunk/message-and-receipt-in-one-packet@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/client/receipt/message-before-it: in packets of their own: messagebefore, not a RECEIPT, receipt"
- case: stomp/client/deviant/empty-name@1.0
  verdict: lax
  fingerprint: 3bf0cdfe0245
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/length-counts-the-nul@1.0
  verdict: lax
  fingerprint: 9da7d6205532
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/length-too-short@1.0
  verdict: lax
  fingerprint: 9da7d6205532
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/missing-colon@1.0
  verdict: lax
  fingerprint: 515cf7ae736d
  reason: a header line has a colon
  link: STOMP-HDR-001
- case: stomp/client/send/zero@1.0
  verdict: fail
  fingerprint: 8088af52ec14
  reason: the octets of a body are sent as they are
  link: STOMP-BODY-014

target: net-stomp
version: "0.61"
entries:
- case: stomp/client/chunk/message-and-receipt-in-one-packet@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/client/receipt/message-before-it: in packets of their own: messagebefore, not a RECEIPT, receipt"
- case: stomp/client/deviant/empty-name@1.0
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/length-counts-the-nul@1.0
  verdict: lax
  checks: "STOMP-BODY-004#accepted"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/length-too-short@1.0
  verdict: lax
  checks: "STOMP-BODY-004#accepted"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/client/deviant/missing-colon@1.0
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a colon
  link: STOMP-HDR-001
- case: stomp/client/send/zero@1.0
  verdict: fail
  fingerprint: 8088af52ec14
  reason: the octets of a body are sent as they are
  link: STOMP-BODY-014
held:
- stomp/client/chunk/more-behind-a-cut-body@1.0
- stomp/client/decode/goes-on-after-binary@1.0
- stomp/client/deviant/{client-command,crlf-before-1.2,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-is-a-number,length-repeated,lower-case-command,missing-headers-in-1.0,no-blank-line,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@1.0
- stomp/client/forward/{other-body,then-ack,whole}@1.0
- stomp/client/habit/{answers-a-burst,loses-the-connection,replies-slowly}

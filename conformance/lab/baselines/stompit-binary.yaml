target: stompit-binary
version: 1.0.0
entries:
- case: stomp/client/ack/no-nack-in-1.0@1.0
  verdict: fail
  fingerprint: 082bc9acc64b
  reason: "1.0 has no NACK: a client that is asked for one refuses"
  link: STOMP-NACK-001
- case: stomp/client/chunk/crlf-message-in-two@1.2
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/crlf-octet-by-octet@1.2
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/full-message-in-two@1.1
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/full-message-in-two@1.2
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/octet-by-octet@1.1
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/octet-by-octet@1.2
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/cut/error@1.0
  verdict: lax
  fingerprint: cb829fbece75
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/error@1.1
  verdict: lax
  fingerprint: cb829fbece75
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/error@1.2
  verdict: lax
  fingerprint: cb829fbece75
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/decode/cr-is-data-before-1.2@1.0
  verdict: lax
  fingerprint: 33066d038e60
  reason: a line ends at LF alone; a CR is an octet of the value
  link: STOMP-FRAME-007
- case: stomp/client/decode/cr-is-data-before-1.2@1.1
  verdict: lax
  fingerprint: 33066d038e60
  reason: a line ends at LF alone; a CR is an octet of the value
  link: STOMP-FRAME-007
- case: stomp/client/deviant/bare-cr@1.2
  verdict: lax
  checks: "STOMP-FRAME-008#accepted"
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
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
- case: stomp/client/deviant/length-is-not-negative@1.1
  verdict: fail
  checks: "STOMP-BODY-003#accepted"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-is-not-negative@1.2
  verdict: fail
  checks: "STOMP-BODY-003#accepted"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/send/counts-octets@1.0
  verdict: lax
  fingerprint: 5637257f9d21
  reason: a frame with a body should carry content-length
  link: STOMP-BODY-007
- case: stomp/client/send/counts-octets@1.1
  verdict: lax
  fingerprint: 5637257f9d21
  reason: a frame with a body should carry content-length
  link: STOMP-BODY-007
- case: stomp/client/send/counts-octets@1.2
  verdict: lax
  fingerprint: 5637257f9d21
  reason: a frame with a body should carry content-length
  link: STOMP-BODY-007
- case: stomp/client/send/nul-in-text@1.1
  verdict: lax
  fingerprint: e80954cf0088
  reason: the octets of a body are sent as they are
  link: STOMP-BODY-014
- case: stomp/client/send/nul-in-text@1.2
  verdict: lax
  fingerprint: e80954cf0088
  reason: the octets of a body are sent as they are
  link: STOMP-BODY-014
held:
- stomp/client/chunk/more-behind-a-cut-body@{1.0,1.1,1.2}
- stomp/client/decode/goes-on-after-binary@{1.0,1.1,1.2}
- stomp/client/deviant/missing-ack@1.2
- stomp/client/deviant/missing-headers-in-1.0@1.0
- stomp/client/deviant/r-in-1.1@1.1
- stomp/client/deviant/{body-on-receipt,heart-beat-malformed,length-beyond-the-end,length-wraps-around,missing-headers,no-version,raw-colon-in-value,undefined-escape,unknown-subscription}@{1.1,1.2}
- stomp/client/deviant/{client-command,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-counts-the-nul,length-is-a-number,length-repeated,length-too-short,lower-case-command,missing-colon,no-blank-line,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@{1.0,1.1,1.2}
- stomp/client/forward/{then-ack,whole}@{1.0,1.1,1.2}
- stomp/client/habit/{answers-a-burst,loses-the-connection,replies-slowly}
- stomp/client/limit/{declared-length,headers,line}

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
  fingerprint: 06a346482dae
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
- case: stomp/client/deviant/crlf-before-1.2@1.0
  verdict: lax
  fingerprint: 5f42ff02c9f4
  reason: a line ends at LF alone; MESSAGE with a CR behind it is another command
  link: STOMP-FRAME-007
- case: stomp/client/deviant/crlf-before-1.2@1.1
  verdict: lax
  fingerprint: 5f42ff02c9f4
  reason: a line ends at LF alone; MESSAGE with a CR behind it is another command
  link: STOMP-FRAME-007
- case: stomp/client/deviant/dangling-backslash@1.1
  verdict: fail
  fingerprint: 6e81aef1ad0a
  reason: a backslash is followed by an octet of the version's table
  link: STOMP-ESC-003
- case: stomp/client/deviant/dangling-backslash@1.2
  verdict: fail
  fingerprint: 6e81aef1ad0a
  reason: a backslash is followed by an octet of the version's table
  link: STOMP-ESC-003
- case: stomp/client/deviant/empty-name@1.0
  verdict: lax
  fingerprint: 3bf0cdfe0245
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/empty-name@1.1
  verdict: lax
  fingerprint: 3bf0cdfe0245
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/empty-name@1.2
  verdict: lax
  fingerprint: 3bf0cdfe0245
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/invalid-utf-8@1.1
  verdict: lax
  fingerprint: 13a5be8d5710
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/client/deviant/invalid-utf-8@1.2
  verdict: lax
  fingerprint: 13a5be8d5710
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/client/deviant/length-has-no-sign@1.1
  verdict: lax
  fingerprint: 30bf3693af22
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/client/deviant/length-has-no-sign@1.2
  verdict: lax
  fingerprint: 30bf3693af22
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/client/deviant/length-is-not-negative@1.1
  verdict: fail
  fingerprint: f746fdec6d92
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-is-not-negative@1.2
  verdict: fail
  fingerprint: f746fdec6d92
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
- stomp/client/limit/{declared-length,headers,line}

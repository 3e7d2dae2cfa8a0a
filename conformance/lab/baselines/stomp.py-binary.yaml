target: stomp.py-binary
version: 8.0.0
entries:
- case: stomp/client/ack/value-like-an-escape@1.0
  verdict: fail
  fingerprint: 82d351b9b651
  reason: a name is decoded once, encoded once and otherwise left as it is
  link: STOMP-ESC-010
- case: stomp/client/chunk/beats-in-packets-of-their-own@1.0
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/beats-in-packets-of-their-own@1.1
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/beats-in-packets-of-their-own@1.2
  verdict: fail
  fingerprint: fbb579938895
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/connect/command-by-default
  verdict: lax
  fingerprint: 27bc499a2969
  reason: CONNECT is understood by servers of every version
  link: STOMP-CONNECT-006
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
- case: stomp/client/decode/crlf-between-frames@1.2
  verdict: fail
  fingerprint: fa97f48c99fd
  reason: an EOL between frames may be CR LF
  link: STOMP-FRAME-006
- case: stomp/client/decode/eols-between-frames@1.0
  verdict: fail
  fingerprint: 4c039c4e174c
  reason: 1000 EOLs between two frames change neither
  link: STOMP-FRAME-010
- case: stomp/client/decode/eols-between-frames@1.1
  verdict: fail
  fingerprint: 4c039c4e174c
  reason: 1000 EOLs between two frames change neither
  link: STOMP-FRAME-010
- case: stomp/client/decode/eols-between-frames@1.2
  verdict: fail
  fingerprint: 4c039c4e174c
  reason: 1000 EOLs between two frames change neither
  link: STOMP-FRAME-010
- case: stomp/client/decode/mixed-line-ends@1.2
  verdict: fail
  fingerprint: a1d1a4a95a5c
  reason: LF and CR LF may alternate
  link: STOMP-FRAME-006
- case: stomp/client/decode/no-escapes-in-1.0@1.0
  verdict: fail
  fingerprint: 8a393b4dea84
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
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
- case: stomp/client/deviant/length-is-not-negative@1.1
  verdict: lax
  checks: "STOMP-BODY-003#accepted"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-is-not-negative@1.2
  verdict: lax
  checks: "STOMP-BODY-003#accepted"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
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
- case: stomp/client/deviant/lower-case-command@1.1
  verdict: fail
  checks: "STOMP-FRAME-005#accepted"
  reason: a command is matched octet for octet
  link: STOMP-FRAME-005
- case: stomp/client/deviant/lower-case-command@1.2
  verdict: fail
  checks: "STOMP-FRAME-005#accepted"
  reason: a command is matched octet for octet
  link: STOMP-FRAME-005
- case: stomp/client/deviant/missing-colon@1.0
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a colon
  link: STOMP-HDR-001
- case: stomp/client/deviant/missing-colon@1.1
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a colon
  link: STOMP-HDR-001
- case: stomp/client/deviant/missing-colon@1.2
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a colon
  link: STOMP-HDR-001
- case: stomp/client/deviant/no-blank-line@1.0
  verdict: lax
  checks: "STOMP-FRAME-001#accepted"
  reason: a blank line stands between the headers and the body of every frame
  link: STOMP-FRAME-001
- case: stomp/client/deviant/no-blank-line@1.1
  verdict: lax
  checks: "STOMP-FRAME-001#accepted"
  reason: a blank line stands between the headers and the body of every frame
  link: STOMP-FRAME-001
- case: stomp/client/deviant/no-blank-line@1.2
  verdict: lax
  checks: "STOMP-FRAME-001#accepted"
  reason: a blank line stands between the headers and the body of every frame
  link: STOMP-FRAME-001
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
- case: stomp/client/error/no-escapes-in-1.0@1.0
  verdict: fail
  fingerprint: 8a393b4dea84
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/client/escape/name@1.1
  verdict: fail
  fingerprint: 6fea1dc9fc34
  reason: the header is in the frame, as the version writes it
  link: STOMP-ESC-006
- case: stomp/client/escape/name@1.2
  verdict: fail
  fingerprint: ae47538ec29e
  reason: the header is in the frame, as the version writes it
  link: STOMP-ESC-005
- case: stomp/client/escape/no-header-made-of-a-name@1.1
  verdict: fail
  fingerprint: 12ac3b9bb0cd
  reason: what a user puts into one header stays in it
  link: STOMP-ESC-006
- case: stomp/client/escape/no-header-made-of-a-name@1.2
  verdict: fail
  fingerprint: bcc8fe5ed3ff
  reason: what a user puts into one header stays in it
  link: STOMP-ESC-005
- case: stomp/client/heart-beat/any-octet-is-a-sign-of-life
  verdict: fail
  fingerprint: 77bb191c44dc
  reason: a server is alive until the negotiated interval has passed without an octet
  link: STOMP-HEARTBEAT-007
- case: stomp/client/heart-beat/crlf-beats@1.2
  verdict: fail
  fingerprint: 77bb191c44dc
  reason: a server is alive until the negotiated interval has passed without an octet
  link: STOMP-HEARTBEAT-007
- case: stomp/client/receipt/behind-line-ends@1.0
  verdict: fail
  fingerprint: d2fe626a3a00
  reason: the RECEIPT confirms its frame
  link: STOMP-FRAME-010
- case: stomp/client/receipt/behind-line-ends@1.1
  verdict: fail
  fingerprint: d2fe626a3a00
  reason: the RECEIPT confirms its frame
  link: STOMP-FRAME-010
- case: stomp/client/receipt/behind-line-ends@1.2
  verdict: fail
  fingerprint: d2fe626a3a00
  reason: the RECEIPT confirms its frame
  link: STOMP-FRAME-010
- case: stomp/client/receipt/id-with-escapes@1.0
  verdict: fail
  fingerprint: f24fd95034fb
  reason: the id is told decoded
  link: STOMP-RECEIPT-007
- case: stomp/client/send/content-type@1.1
  verdict: lax
  fingerprint: 4613c031585c
  reason: a frame with a body should carry content-type
  link: STOMP-BODY-007
- case: stomp/client/send/content-type@1.2
  verdict: lax
  fingerprint: 4613c031585c
  reason: a frame with a body should carry content-type
  link: STOMP-BODY-007
held:
- stomp/client/chunk/more-behind-a-cut-body@{1.0,1.1,1.2}
- stomp/client/decode/goes-on-after-binary@{1.0,1.1,1.2}
- stomp/client/deviant/missing-ack@1.2
- stomp/client/deviant/{client-command,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-is-a-number,length-repeated,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@{1.0,1.1,1.2}
- stomp/client/deviant/{heart-beat-malformed,length-beyond-the-end,length-wraps-around,missing-headers,no-version,raw-colon-in-value,unknown-subscription}@{1.1,1.2}
- stomp/client/deviant/{lower-case-command,missing-headers-in-1.0}@1.0
- stomp/client/forward/{other-body,then-ack,whole}@{1.0,1.1,1.2}
- stomp/client/habit/{answers-a-burst,loses-the-connection,replies-slowly}

target: ruby-stomp
version: 1.4.10
entries:
- case: stomp/client/ack/value-like-an-escape@1.0
  verdict: fail
  fingerprint: 82d351b9b651
  reason: a name is decoded once, encoded once and otherwise left as it is
  link: STOMP-ESC-010
- case: stomp/client/ack/value-like-an-escape@1.1
  verdict: fail
  fingerprint: 95678f39ab6c
  reason: a name is decoded once, encoded once and otherwise left as it is
  link: STOMP-ESC-012
- case: stomp/client/ack/value-like-an-escape@1.2
  verdict: fail
  fingerprint: 95678f39ab6c
  reason: a name is decoded once, encoded once and otherwise left as it is
  link: STOMP-ESC-012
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
- case: stomp/client/chunk/crlf-beats-in-packets@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/client/decode: the frame in one piece is not delivered: closed: #<Stomp::Error::InvalidServerCommand: invalid command: \"\\\\r\">"
- case: stomp/client/chunk/crlf-message-in-two@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/client/decode: the frame in one piece is not delivered: closed: #<Stomp::Error::InvalidServerCommand: invalid command: \"MESSAGE\\\\r\">"
- case: stomp/client/chunk/crlf-octet-by-octet@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/client/decode: the frame in one piece is not delivered: closed: #<Stomp::Error::InvalidServerCommand: invalid command: \"MESSAGE\\\\r\">"
- case: stomp/client/cut/message@1.0
  verdict: fail
  fingerprint: c81f1b607889
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/message@1.1
  verdict: fail
  fingerprint: c81f1b607889
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/message@1.2
  verdict: fail
  fingerprint: c81f1b607889
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/decode/cr-is-data-before-1.2@1.0
  verdict: lax
  fingerprint: 33066d038e60
  reason: a line ends at LF alone; a CR is an octet of the value
  link: STOMP-FRAME-007
- case: stomp/client/decode/crlf-between-frames@1.2
  verdict: fail
  fingerprint: fa97f48c99fd
  reason: an EOL between frames may be CR LF
  link: STOMP-FRAME-006
- case: stomp/client/decode/crlf-lines@1.2
  verdict: fail
  fingerprint: f06dd594f35b
  reason: a frame with CR LF ends its lines as one with LF
  link: STOMP-FRAME-006
- case: stomp/client/decode/escapes-single-pass@1.1
  verdict: fail
  fingerprint: db7388a1572e
  reason: escapes are decoded once, from left to right, after the line is split at its first colon
  link: STOMP-ESC-012
- case: stomp/client/decode/escapes-single-pass@1.2
  verdict: fail
  fingerprint: db7388a1572e
  reason: escapes are decoded once, from left to right, after the line is split at its first colon
  link: STOMP-ESC-012
- case: stomp/client/decode/mixed-line-ends@1.2
  verdict: fail
  fingerprint: a1d1a4a95a5c
  reason: an EOL leaves no CR in a name or value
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
- case: stomp/client/disconnect/other-receipt-before@1.1
  verdict: fail
  fingerprint: dc408c2680fc
  reason: a RECEIPT confirms the frame that it names
  link: STOMP-RECEIPT-007
- case: stomp/client/disconnect/other-receipt-before@1.2
  verdict: fail
  fingerprint: dc408c2680fc
  reason: a RECEIPT confirms the frame that it names
  link: STOMP-RECEIPT-007
- case: stomp/client/error/no-escapes-in-1.0@1.0
  verdict: fail
  fingerprint: 8a393b4dea84
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/client/escape/carriage-return-has-no-escape@1.1
  verdict: fail
  fingerprint: 217e54afc0c3
  reason: 1.1 has no escape for CR, and takes backslash r for an error
  link: STOMP-ESC-006
- case: stomp/client/heart-beat/crlf-beats@1.2
  verdict: fail
  fingerprint: b8297e0f5b00
  reason: an EOL of 1.2 may be CR LF
  link: STOMP-FRAME-006
- case: stomp/client/heart-beat/missing-means-none
  verdict: fail
  fingerprint: 05475bfe780f
  reason: heart-beat is an optional header of CONNECTED
  link: STOMP-CONNECT-018
- case: stomp/client/limit/declared-length
  verdict: lax
  checks: "STOMP-LIMIT-025#unexpected:memory"
  reason: Reserves memory for a content-length before the body has come
  link: STOMP-LIMIT-025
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
- case: stomp/client/receipt/id-with-escapes@1.1
  verdict: fail
  fingerprint: f24fd95034fb
  reason: the id is told decoded
  link: STOMP-RECEIPT-007
- case: stomp/client/receipt/id-with-escapes@1.2
  verdict: fail
  fingerprint: f24fd95034fb
  reason: the id is told decoded
  link: STOMP-RECEIPT-007
held:
- stomp/client/chunk/more-behind-a-cut-body@{1.0,1.1,1.2}
- stomp/client/decode/goes-on-after-binary@{1.0,1.1,1.2}
- stomp/client/deviant/crlf-before-1.2@{1.0,1.1}
- stomp/client/deviant/missing-ack@1.2
- stomp/client/deviant/missing-headers-in-1.0@1.0
- stomp/client/deviant/{client-command,empty-name,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-counts-the-nul,length-is-a-number,length-repeated,length-too-short,lower-case-command,missing-colon,no-blank-line,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@{1.0,1.1,1.2}
- stomp/client/deviant/{heart-beat-malformed,length-beyond-the-end,length-is-not-negative,length-wraps-around,missing-headers,no-version,raw-colon-in-value,unknown-subscription}@{1.1,1.2}
- stomp/client/forward/{other-body,then-ack,whole}@{1.0,1.1,1.2}
- stomp/client/habit/{answers-a-burst,loses-the-connection,replies-slowly}

target: go-stomp-client
version: 3.1.5
entries:
- case: stomp/client/ack/value-with-colon-and-backslash@1.0
  verdict: fail
  fingerprint: 82d351b9b651
  reason: a name is decoded once, encoded once and otherwise left as it is
  link: STOMP-ESC-010
- case: stomp/client/connect/credentials@1.1
  verdict: fail
  fingerprint: 03bdd50a92ca
  reason: CONNECT is not escaped, so that a server of any version can read it
  link: STOMP-ESC-007
- case: stomp/client/connect/credentials@1.2
  verdict: fail
  fingerprint: 03bdd50a92ca
  reason: CONNECT is not escaped, so that a server of any version can read it
  link: STOMP-ESC-007
- case: stomp/client/connect/lower-version-is-taken@1.0
  verdict: fail
  fingerprint: 5b07d684e512
  reason: after CONNECTED the rules of the version chosen hold, escaping among them
  link: STOMP-NEGOTIATE-009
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
- case: stomp/client/decode/no-escapes-in-1.0@1.0
  verdict: fail
  fingerprint: 8a393b4dea84
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/client/deviant/bare-cr@1.2
  verdict: lax
  fingerprint: 06a346482dae
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
- case: stomp/client/deviant/body-on-receipt@1.1
  verdict: lax
  fingerprint: 48713dafb53c
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/client/deviant/body-on-receipt@1.2
  verdict: lax
  fingerprint: 48713dafb53c
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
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
- case: stomp/client/deviant/r-in-1.1@1.1
  verdict: fail
  fingerprint: 6fbc48aef6ea
  reason: "the table of 1.1 has no escape for CR, so that \\r is undefined and fatal"
  link: STOMP-ESC-002
- case: stomp/client/deviant/undefined-escape@1.1
  verdict: fail
  fingerprint: 68309e41f0d4
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/client/deviant/undefined-escape@1.2
  verdict: fail
  fingerprint: 68309e41f0d4
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/client/disconnect/error-instead-of-the-receipt@1.0
  verdict: lax
  fingerprint: 81f088d710c6
  reason: an ERROR is not swallowed
  link: STOMP-ERROR-012
- case: stomp/client/disconnect/error-instead-of-the-receipt@1.1
  verdict: lax
  fingerprint: 81f088d710c6
  reason: an ERROR is not swallowed
  link: STOMP-ERROR-012
- case: stomp/client/disconnect/error-instead-of-the-receipt@1.2
  verdict: lax
  fingerprint: 81f088d710c6
  reason: an ERROR is not swallowed
  link: STOMP-ERROR-012
- case: stomp/client/error/no-escapes-in-1.0@1.0
  verdict: fail
  fingerprint: 8a393b4dea84
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/client/escape/backslash-in-value@1.0
  verdict: fail
  fingerprint: e94a5342881f
  reason: header x-backslash is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/escape/carriage-return-has-no-escape@1.1
  verdict: fail
  fingerprint: 217e54afc0c3
  reason: 1.1 has no escape for CR, and takes backslash r for an error
  link: STOMP-ESC-006
- case: stomp/client/escape/colon-in-value@1.0
  verdict: fail
  fingerprint: efa22ec41666
  reason: header x-colon is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/escape/destination-of-subscribe@1.0
  verdict: fail
  fingerprint: 5b15e2356851
  reason: header destination is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/escape/destination@1.0
  verdict: fail
  fingerprint: 5b15e2356851
  reason: header destination is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/escape/text-of-an-escape@1.0
  verdict: fail
  fingerprint: c9d44d7f953e
  reason: header x-escape is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/limit/declared-length
  verdict: lax
  checks: "STOMP-LIMIT-025#unexpected:memory"
  reason: Reserves memory for a content-length before the body has come
  link: STOMP-LIMIT-025

# Faults of released STOMP client libraries that were reported in public and mended later. make known-bugs installs the
# affected and the fixed release of each and runs the cases on both: they fail on the first by the law and not on the
# second. A fixed release is fixed for its own entry only. The words and the octets are ours.
#
# wire is what the side that errs gets or sends: the packets of the broker where the library misreads
# (server-to-client), those of the library where it miswrites, and then corrected is what it should have written. The
# ids are those of an example. testee is the program in conformance/testees/releases; transport is tcp if it is not given.
# A decoding bug has fuzzed: words of the reason with which assay fuzz must report it (make fuzz-known-bugs).
# One that shows in what the library writes has watched: words of the headline with which assay watch must report it.

- name: stomppy-unescape-twice
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.9'
  fixed: '4.1.10'
  law: STOMP-ESC-012
  versions: ["1.1", "1.2"]
  report: 'jasonrbriggs/stomp.py#82'
  what: 'Header values are decoded by one replacement after the other, so what the first yields is decoded again: an escaped backslash before a c becomes a colon.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\nx-path:C\\\\cache\n\nx\0'
  right: 'x-path is C, one backslash, cache.'
  testee: stomppy.py
  fuzzed: 'escaped backslash before'
  cases:
    - stomp/client/decode/escapes-single-pass@1.1
    - stomp/client/decode/escapes-single-pass@1.2

- name: stomppy-header-name-escaped
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.2'
  fixed: '4.1.3'
  law: STOMP-ESC-001
  versions: ["1.2"]
  report: 'jasonrbriggs/stomp.py#49'
  what: 'Escapes are decoded in header values but left as they are in header names.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\na\\cb:v\n\nx\0'
  right: 'the header is named a:b.'
  testee: stomppy.py
  fuzzed: 'escape sequence in a header name'
  cases:
    - stomp/client/decode/escapes-in-names@1.2

- name: stomppy-cr-escape-1.1
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.4'
  fixed: '4.1.5'
  law: STOMP-ESC-006
  versions: ["1.1"]
  report: 'jasonrbriggs/stomp.py#51'
  what: 'A carriage return in a header of SEND is written as backslash r on a 1.1 session, where that escape does not exist.'
  direction: client-to-server
  wire:
    - 'SEND\ncontent-length:1\ndestination:/queue/q\nfoo:a\\rb\n\nx\0'
  right: 'the carriage return is written raw.'
  corrected:
    - 'SEND\ncontent-length:1\ndestination:/queue/q\nfoo:a\rb\n\nx\0'
  testee: stomppy.py
  watched: 'the 1.2 escape \r'
  cases:
    - stomp/client/escape/carriage-return-has-no-escape@1.1

- name: stomppy-no-content-length
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.2'
  fixed: '4.1.3'
  law: STOMP-BODY-007
  versions: ["1.0", "1.1", "1.2"]
  report: 'jasonrbriggs/stomp.py#48'
  what: 'SEND of a text body carries no content-length; only a body with a NUL does.'
  direction: client-to-server
  wire:
    - 'SEND\ndestination:/queue/q\n\nhello\0'
  right: 'content-length:5 (a SHOULD).'
  corrected:
    - 'SEND\ncontent-length:5\ndestination:/queue/q\n\nhello\0'
  testee: stomppy.py
  watched: 'without content-length'
  cases:
    - stomp/client/send/counts-octets@1.0
    - stomp/client/send/counts-octets@1.1
    - stomp/client/send/counts-octets@1.2

- name: stomppy-lone-lf-packet
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.11'
  fixed: '4.1.12'
  law: STOMP-FRAME-012
  versions: ["1.0", "1.1", "1.2"]
  report: 'jasonrbriggs/stomp.py#94'
  what: 'A packet that is one LF is taken for a heart-beat even inside of a frame, and the octets of the frame read so far are thrown away: the MESSAGE is lost.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\n\none'
    - '\n'
    - '\0MESSAGE\nsubscription:1\nmessage-id:m2\ndestination:/queue/q\n\ntwo\0'
  right: 'two messages, bodies one LF and two.'
  testee: stomppy.py
  fuzzed: 'with an LF in a packet of its own'
  cases:
    - stomp/client/chunk/octet-by-octet@1.2
    - stomp/client/chunk/body-in-many-packets@1.0

- name: stomppy-crlf-body
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.11'
  fixed: '4.1.12'
  law: STOMP-FRAME-006
  versions: ["1.2"]
  report: 'jasonrbriggs/stomp.py#106'
  what: 'Where the header lines end with CR LF, the CR LF of the blank line is delivered as the first two octets of the body.'
  direction: server-to-client
  wire:
    - 'MESSAGE\r\nsubscription:1\r\nmessage-id:m1\r\ndestination:/queue/q\r\ncontent-length:3\r\n\r\na\0b\0'
  right: 'the body is a NUL b.'
  testee: stomppy.py
  fuzzed: 'a frame whose lines end with CR LF'
  cases:
    - stomp/client/decode/crlf-lines@1.2

- name: stomppy-beat-kills-receiver
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.1'
  fixed: '4.1.2'
  law: STOMP-HEARTBEAT-007
  versions: ["1.1", "1.2"]
  report: 'jasonrbriggs/stomp.py#47'
  what: 'With the default decoding of bodies, an EOL between frames raises in the receiving thread, which ends: nothing more is delivered.'
  direction: server-to-client
  wire:
    - '\n'
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\n\nx\0'
  right: 'the EOL is skipped and the MESSAGE delivered.'
  testee: stomppy.py
  fuzzed: 'follows an EOL in a packet of its own'
  cases:
    - stomp/client/heart-beat/beats-are-signs-of-life

- name: stomppy-receipts-no-sign-of-life
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.9'
  fixed: '4.1.10'
  law: STOMP-HEARTBEAT-007
  versions: ["1.1", "1.2"]
  report: 'jasonrbriggs/stomp.py#79'
  what: 'Only heart-beats and MESSAGE frames count as signs of life, so a producer that gets a steady flow of RECEIPT frames times the broker out.'
  direction: server-to-client
  wire:
    - 'CONNECTED\nversion:1.2\nheart-beat:1000,0\n\n\0'
    - 'RECEIPT\nreceipt-id:r1\n\n\0'
    - 'RECEIPT\nreceipt-id:r2\n\n\0'
  right: 'with a RECEIPT every 500 ms and nothing else, the session lasts.'
  testee: stomppy.py
  cases:
    - stomp/client/crossed/life-by-receipt@1.1
    - stomp/client/crossed/life-by-receipt@1.2

- name: stomppy-connect-waits-after-close
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.18'
  fixed: '4.1.19'
  law: STOMP-ERROR-013
  versions: ["1.0", "1.1", "1.2"]
  report: 'jasonrbriggs/stomp.py#155'
  what: 'connect(wait=True) is woken only by CONNECTED or ERROR, so it never returns if the broker closes the connection before either is complete.'
  direction: server-to-client
  wire:
    - 'CONNEC'
  right: 'connect fails when the connection ends.'
  testee: stomppy.py
  cases:
    - stomp/client/connect/close-is-told@1.0
    - stomp/client/connect/close-is-told@1.1
    - stomp/client/connect/close-is-told@1.2

- name: stomppy-dies-of-binary
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.20'
  fixed: '4.1.21'
  law: STOMP-BODY-016
  versions: ["1.0", "1.1", "1.2"]
  report: 'jasonrbriggs/stomp.py#147'
  what: 'With the default decoding of bodies, one that is not UTF-8 raises in the receiving thread, which ends without telling a listener.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\ncontent-length:2\n\n\x1f\x8b\0'
  right: 'the later messages are delivered.'
  testee: stomppy.py
  cases:
    - stomp/client/decode/goes-on-after-binary@1.0
    - stomp/client/decode/goes-on-after-binary@1.1
    - stomp/client/decode/goes-on-after-binary@1.2

- name: stomppy-keeps-a-received-length
  library: stomp.py
  registry: pypi
  package: 'stomp.py'
  affected: '4.1.20'
  fixed: '4.1.21'
  law: STOMP-SEND-010
  versions: ["1.0", "1.1", "1.2"]
  report: 'jasonrbriggs/stomp.py#196'
  what: 'A body is counted only if the headers have no content-length, so an answer with the headers of its request has the length of the request.'
  direction: client-to-server
  wire:
    - 'SEND\ncontent-length:2\ndestination:/queue/q\n\nanswer\0'
  corrected:
    - 'SEND\ncontent-length:6\ndestination:/queue/q\n\nanswer\0'
  right: 'content-length is that of the body which is sent.'
  testee: stomppy.py
  cases:
    - stomp/client/forward/other-body@1.0
    - stomp/client/forward/other-body@1.1
    - stomp/client/forward/other-body@1.2

- name: stompman-connect-escaped
  library: stompman
  registry: pypi
  package: 'stompman'
  affected: '0.7.1'
  fixed: '0.8.0'
  law: STOMP-ESC-007
  versions: ["1.2"]
  report: 'community-of-python/stompman#37'
  what: 'Headers of CONNECT are escaped like those of other frames, so that a passcode with a colon arrives changed.'
  direction: client-to-server
  wire:
    - 'CONNECT\naccept-version:1.2\nheart-beat:1000,1000\nhost:127.0.0.1\nlogin:u\npasscode:p\\cw\n\n\0'
  right: 'headers of CONNECT are verbatim.'
  corrected:
    - 'CONNECT\naccept-version:1.2\nheart-beat:1000,1000\nhost:127.0.0.1\nlogin:u\npasscode:p:w\n\n\0'
  testee: stompman_loop.py
  cases:
    - stomp/client/connect/credentials@1.2

- name: stompman-ack-message-id
  library: stompman
  registry: pypi
  package: 'stompman'
  affected: '1.5.0'
  fixed: '1.6.0'
  law: STOMP-ACK-003
  versions: ["1.2"]
  report: 'community-of-python/stompman#92'
  what: 'The id of ACK and NACK is taken from message-id instead of the ack header of the MESSAGE.'
  direction: client-to-server
  wire:
    - 'ACK\nid:m1\nsubscription:1\n\n\0'
  right: 'for a MESSAGE with message-id:m1 and ack:a1 the ACK has id:a1.'
  corrected:
    - 'ACK\nid:a1\nsubscription:1\n\n\0'
  testee: stompman_handler.py
  watched: 'Acknowledges by message-id'
  cases:
    - stomp/client/ack/names-the-message@1.2
    - stomp/client/ack/names-the-message-individually@1.2

- name: stompman-nul-in-body
  library: stompman
  registry: pypi
  package: 'stompman'
  affected: '3.7.0'
  fixed: '3.8.0'
  law: STOMP-BODY-003
  versions: ["1.2"]
  report: 'community-of-python/stompman#140'
  what: 'The body ends at its first NUL although content-length counts more octets.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\nack:a1\ncontent-length:3\n\na\0b\0'
  right: 'the body is a NUL b.'
  testee: stompman_handler.py
  fuzzed: 'NUL in its body'
  cases:
    - stomp/client/decode/counted-nuls@1.2

- name: stompman-split-frame
  library: stompman
  registry: pypi
  package: 'stompman'
  affected: '0.2.0'
  fixed: '0.2.1'
  law: STOMP-FRAME-012
  versions: ["1.2"]
  report: 'community-of-python/stompman#4'
  what: 'Of a frame that comes in two packets only the unfinished last line is kept, so the frame is lost.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\n'
    - 'destination:/queue/q\ncontent-length:5\n\nhello\0'
  right: 'one MESSAGE, body hello.'
  testee: stompman_loop.py
  fuzzed: 'a frame that arrives in several packets'
  cases:
    - stomp/client/chunk/short-message-in-two@1.2
    - stomp/client/chunk/body-in-many-packets@1.2

- name: aiostomp-nul-in-body
  library: aiostomp
  registry: pypi
  package: 'aiostomp'
  affected: '1.3.0'
  fixed: '1.4.0'
  law: STOMP-BODY-003
  versions: ["1.1"]
  report: 'pedrokiefer/aiostomp#8'
  what: 'The body ends at its first NUL although content-length counts more octets.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\ncontent-length:3\n\na\0b\0'
  right: 'the body is a NUL b.'
  testee: aiostomp_1.py
  fuzzed: 'NUL in its body'
  cases:
    - stomp/client/decode/counted-nuls@1.1

- name: aiostomp-lf-packet
  library: aiostomp
  registry: pypi
  package: 'aiostomp'
  affected: '1.4.0'
  fixed: '1.4.1'
  law: STOMP-FRAME-012
  versions: ["1.1"]
  report: 'aiostomp 1.4.1: heart-beat octets are no longer looked for inside a frame that is still incomplete'
  what: 'A packet that begins with a LF inside of the header lines loses that LF as a heart-beat, which joins two header lines.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1'
    - '\nmessage-id:m1\ndestination:/queue/q\n\nhi\0'
  right: 'headers subscription:1 and message-id:m1.'
  testee: aiostomp_1.py
  fuzzed: 'split before the end of a header line'
  cases:
    - stomp/client/chunk/line-end-first@1.1

- name: aiostomp-split-command
  library: aiostomp
  registry: pypi
  package: 'aiostomp'
  affected: '1.4.1'
  fixed: '1.4.2'
  law: STOMP-FRAME-012
  versions: ["1.1"]
  report: 'pedrokiefer/aiostomp#13'
  what: 'A packet that ends inside the command line raises in the parser and the MESSAGE is lost.'
  direction: server-to-client
  wire:
    - 'MESS'
    - 'AGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\n\nhi\0'
  right: 'one MESSAGE, body hi.'
  testee: aiostomp_1.py
  fuzzed: 'split inside the command'
  cases:
    - stomp/client/chunk/short-message-in-two@1.1

- name: aiostomp-body-lf-packet
  library: aiostomp
  registry: pypi
  package: 'aiostomp'
  affected: '1.4.2'
  fixed: '1.5.0'
  law: STOMP-FRAME-012
  versions: ["1.1"]
  report: 'pedrokiefer/aiostomp#18'
  what: 'A packet that begins with a LF inside of a counted body loses that LF as a heart-beat, the count then swallows the NUL, and the parser raises.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\ncontent-length:5\n\nab'
    - '\ncd\0MESSAGE\nsubscription:1\nmessage-id:m2\ndestination:/queue/q\ncontent-length:3\n\ntwo\0'
  right: 'bodies ab LF cd and two.'
  testee: aiostomp_1.py
  fuzzed: 'split before an LF in the body'
  cases:
    - stomp/client/chunk/body-in-many-packets@1.1
    - stomp/client/chunk/octet-by-octet@1.1

- name: aiostomp-escapes
  library: aiostomp
  registry: pypi
  package: 'aiostomp'
  affected: '1.4.2'
  fixed: '1.5.0'
  law: STOMP-ESC-002
  versions: ["1.1"]
  report: 'pedrokiefer/aiostomp#20'
  what: 'Escapes in header values are delivered as they stand on the wire.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\nfoo:a\\cb\n\nhi\0'
  right: 'foo is a:b.'
  testee: aiostomp_1.py
  fuzzed: 'escape sequence in a header value'
  cases:
    - stomp/client/decode/escapes-in-values-of-1.1@1.1

- name: aiostomp-send-unescaped
  library: aiostomp
  registry: pypi
  package: 'aiostomp'
  affected: '1.4.2'
  fixed: '1.5.0'
  law: STOMP-ESC-006
  versions: ["1.1"]
  report: 'pedrokiefer/aiostomp#20'
  what: 'Header values are written without escapes, so that a LF in a value makes a new header line.'
  direction: client-to-server
  wire:
    - 'SEND\ncontent-length:1\ndestination:/queue/q\nfoo:a\nb:c\n\nx\0'
  right: 'foo is written a, backslash n, b, backslash c, c.'
  corrected:
    - 'SEND\ncontent-length:1\ndestination:/queue/q\nfoo:a\\nb\\cc\n\nx\0'
  testee: aiostomp_1.py
  watched: 'Does not escape the header values that it sends (colon)'
  cases:
    - stomp/client/escape/colon-in-value@1.1
    - stomp/client/escape/line-end-in-value@1.1
    - stomp/client/escape/no-header-made-of-a-value@1.1

- name: stompit-ack-id
  library: stompit
  registry: npm
  package: 'stompit'
  affected: '0.13.0'
  fixed: '0.15.0'
  law: STOMP-ACK-003
  versions: ["1.2"]
  report: 'stompit 0.14.0: ACK has an id header, as 1.2 requires'
  what: 'A 1.2 ACK has message-id and subscription but no id.'
  direction: client-to-server
  wire:
    - 'ACK\nsubscription:1\nmessage-id:m1\n\n\0'
  right: 'the ACK has id:a1, the ack header of the MESSAGE.'
  corrected:
    - 'ACK\nsubscription:1\nmessage-id:m1\nid:a1\n\n\0'
  testee: stompit.js
  watched: 'Acknowledges by message-id'
  cases:
    - stomp/client/ack/names-the-message@1.2

- name: stompit-escape-first-only
  library: stompit
  registry: npm
  package: 'stompit'
  affected: '0.21.0'
  fixed: '0.22.0'
  law: STOMP-ESC-005
  versions: ["1.2"]
  report: 'gdaws/stompit#20'
  what: 'Of several colons in one header value only the first is escaped.'
  direction: client-to-server
  wire:
    - 'SEND\ndestination:/queue/q\nfoo:a\\cb:c\n\nx\0'
  right: 'every colon is escaped.'
  corrected:
    - 'SEND\ndestination:/queue/q\nfoo:a\\cb\\cc\n\nx\0'
  testee: stompit.js
  watched: 'Does not escape the header values that it sends (colon)'
  cases:
    - stomp/client/escape/colon-in-value@1.2

- name: stompit-1.0-escape
  library: stompit
  registry: npm
  package: 'stompit'
  affected: '0.21.0'
  fixed: '0.22.0'
  law: STOMP-ESC-010
  versions: ["1.0"]
  report: 'gdaws/stompit#20'
  what: 'Header values are escaped on a 1.0 session, where a backslash is an ordinary octet.'
  direction: client-to-server
  wire:
    - 'SEND\ndestination:/queue/q\nfoo:a\\cb\n\nx\0'
  right: 'the colon is written raw.'
  corrected:
    - 'SEND\ndestination:/queue/q\nfoo:a:b\n\nx\0'
  testee: stompit.js
  cases:
    - stomp/client/escape/backslash-in-value@1.0
    - stomp/client/escape/text-of-an-escape@1.0

- name: stompit-1.2-cr-escape
  library: stompit
  registry: npm
  package: 'stompit'
  affected: '0.21.0'
  fixed: '0.22.0'
  law: STOMP-ESC-005
  versions: ["1.2"]
  report: 'gdaws/stompit#20'
  what: 'A carriage return in a header value is written raw on a 1.2 session.'
  direction: client-to-server
  wire:
    - 'SEND\ndestination:/queue/q\nfoo:a\rb\n\nx\0'
  right: 'it is written as backslash r.'
  corrected:
    - 'SEND\ndestination:/queue/q\nfoo:a\\rb\n\nx\0'
  testee: stompit.js
  watched: 'Does not escape the header values that it sends (CR)'
  cases:
    - stomp/client/escape/carriage-return-in-value@1.2

- name: stompit-utf8-split
  library: stompit
  registry: npm
  package: 'stompit'
  affected: '0.26.0'
  fixed: '1.0.0'
  law: STOMP-FRAME-012
  versions: ["1.0", "1.1", "1.2"]
  report: 'gdaws/stompit#88'
  what: 'readString decodes each packet by itself, so a character that is cut by the edge of a packet becomes replacement characters.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\ncontent-length:3\n\n\xe2\x82'
    - '\xac\0'
  right: 'the body is U+20AC.'
  testee: stompit.js
  fuzzed: 'split inside a UTF-8 character of the body'
  cases:
    - stomp/client/chunk/body-in-many-packets@1.2
    - stomp/client/chunk/long-body-in-packets@1.2

- name: stompit-beats-not-sent
  library: stompit
  registry: npm
  package: 'stompit'
  affected: '0.24.0'
  fixed: '0.25.0'
  law: STOMP-HEARTBEAT-005
  versions: ["1.1", "1.2"]
  report: 'gdaws/stompit#60'
  what: 'The two intervals are swapped when the beating starts: against a broker that wants beats and sends none the client sends none either and then times the broker out.'
  direction: client-to-server
  wire:
    - 'CONNECT\naccept-version:1.0,1.1,1.2\nhost:/\nheart-beat:300,300\n\n\0'
  right: 'after CONNECTED with heart-beat:0,300 the client sends an octet at least each 300 ms and expects none.'
  testee: stompit.js
  watched: 'it promised'
  cases:
    - stomp/client/heart-beat/keeps-its-promise@1.2

- name: stompclient-length-in-characters
  library: stomp-client
  registry: npm
  package: 'stomp-client'
  affected: '0.4.0'
  fixed: '0.5.0'
  law: STOMP-BODY-008
  versions: ["1.0"]
  report: 'easternbloc/node-stomp-client#3'
  what: 'content-length of SEND counts characters, so a body beyond ASCII is announced too short.'
  direction: client-to-server
  wire:
    - 'SEND\ndestination:/queue/q\ncontent-length:1\n\n\xc3\xa9\0'
  right: 'content-length:2.'
  corrected:
    - 'SEND\ndestination:/queue/q\ncontent-length:2\n\n\xc3\xa9\0'
  testee: stompclient.js
  watched: 'Counts characters instead of octets'
  cases:
    - stomp/client/send/counts-octets@1.0
    - stomp/client/send/text-in-utf8@1.0

- name: stompclient-counted-multibyte
  library: stomp-client
  registry: npm
  package: 'stomp-client'
  affected: '0.4.0'
  fixed: '0.5.0'
  law: STOMP-BODY-008
  versions: ["1.0"]
  report: 'easternbloc/node-stomp-client#3'
  what: 'content-length of MESSAGE is compared with a count of characters, so a body beyond ASCII swallows the frames behind it.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\ncontent-length:4\n\n\xc3\xa9\xc3\xa9\0MESSAGE\nsubscription:1\nmessage-id:m2\ndestination:/queue/q\ncontent-length:3\n\ntwo\0'
  right: 'two messages.'
  testee: stompclient.js
  fuzzed: 'non-ASCII characters in its body'
  cases:
    - stomp/client/decode/length-is-in-octets@1.0

- name: stompclient-colon-in-value
  library: stomp-client
  registry: npm
  package: 'stomp-client'
  affected: '0.5.0'
  fixed: '0.6.0'
  law: STOMP-HDR-004
  versions: ["1.0"]
  report: 'easternbloc/node-stomp-client#29'
  what: 'A header value ends at its first colon.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\nfoo:a:b:c\n\nx\0'
  right: 'foo is a:b:c.'
  testee: stompclient.js
  fuzzed: 'colon in a header value'
  cases:
    - stomp/client/decode/colons-in-1.0@1.0

- name: stompjs-unescape
  library: stompjs
  registry: npm
  package: '@stomp/stompjs'
  affected: '3.1.1'
  fixed: '3.1.2'
  law: STOMP-ESC-001
  versions: ["1.2"]
  report: 'stomp-js/stomp-websocket#16'
  what: 'Escapes in header values are delivered as they stand on the wire.'
  direction: server-to-client
  transport: ws
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\nfoo:a\\cb\n\nx\0'
  right: 'foo is a:b.'
  testee: stompjs.js
  fuzzed: 'escape sequence in a header value'
  cases:
    - stomp/client/decode/escapes-in-values@1.2

- name: stompjs-escape-sent
  library: stompjs
  registry: npm
  package: '@stomp/stompjs'
  affected: '3.1.1'
  fixed: '3.1.2'
  law: STOMP-ESC-005
  versions: ["1.2"]
  report: 'stomp-js/stomp-websocket#16'
  what: 'Header values are written without escapes, so that a LF in a value makes a new header line.'
  direction: client-to-server
  transport: ws
  wire:
    - 'SEND\nfoo:a:b\nc\ndestination:/queue/q\ncontent-length:1\n\nx\0'
  right: 'foo is written a, backslash c, b, backslash n, c.'
  corrected:
    - 'SEND\nfoo:a\\cb\\nc\ndestination:/queue/q\ncontent-length:1\n\nx\0'
  testee: stompjs.js
  watched: 'Does not escape the header values that it sends (colon)'
  cases:
    - stomp/client/escape/colon-in-value@1.2
    - stomp/client/escape/line-end-in-value@1.2
    - stomp/client/escape/no-header-made-of-a-value@1.2

- name: stompjs-nul-in-body
  library: stompjs
  registry: npm
  package: '@stomp/stompjs'
  affected: '4.0.8'
  fixed: '5.1.0'
  law: STOMP-BODY-003
  versions: ["1.2"]
  report: '@stomp/stompjs 5.0.0-beta.1: a new streaming parser that follows the protocol, and binary bodies'
  what: 'The body ends at its first NUL although content-length counts more octets.'
  direction: server-to-client
  transport: ws
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\ncontent-length:3\n\na\0b\0'
  right: 'the body is a NUL b.'
  testee: stompjs.js
  fuzzed: 'NUL in its body'
  cases:
    - stomp/client/decode/counted-nuls@1.2

- name: stompjs-split-message
  library: stompjs
  registry: npm
  package: '@stomp/stompjs'
  affected: '4.0.8'
  fixed: '5.1.0'
  law: STOMP-FRAME-012
  versions: ["1.0", "1.1", "1.2"]
  report: '@stomp/stompjs 5.0.0-beta.1: a new streaming parser that follows the protocol'
  what: 'A WebSocket message that is one LF is taken for a heart-beat even inside of a frame, so the body loses it.'
  direction: server-to-client
  transport: ws
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\n\none'
    - '\n'
    - '\0MESSAGE\nsubscription:1\nmessage-id:m2\ndestination:/queue/q\n\ntwo\0'
  right: 'bodies one LF and two.'
  testee: stompjs.js
  fuzzed: 'with an LF in a packet of its own'
  cases:
    - stomp/client/chunk/octet-by-octet@1.0

- name: stompjs-crlf-lines
  library: stompjs
  registry: npm
  package: '@stomp/stompjs'
  affected: '4.0.8'
  fixed: '5.1.0'
  law: STOMP-FRAME-006
  versions: ["1.2"]
  report: '@stomp/stompjs 5.0.0-beta.1: a new streaming parser that follows the protocol'
  what: 'A MESSAGE whose lines end with CR LF is dropped.'
  direction: server-to-client
  transport: ws
  wire:
    - 'MESSAGE\r\nsubscription:1\r\nmessage-id:m1\r\ndestination:/queue/q\r\nfoo:bar\r\n\r\nx\0'
  right: 'one MESSAGE, foo is bar.'
  testee: stompjs.js
  fuzzed: 'a frame whose lines end with CR LF'
  cases:
    - stomp/client/decode/crlf-lines@1.2
    - stomp/client/decode/mixed-line-ends@1.2

- name: stompjs-no-heart-beat-header
  library: stompjs
  registry: npm
  package: '@stomp/stompjs'
  affected: '5.4.2'
  fixed: '5.4.3'
  law: STOMP-CONNECT-018
  versions: ["1.1", "1.2"]
  report: 'stomp-js/stompjs#188'
  what: 'CONNECTED without a heart-beat header raises inside the client, which never connects.'
  direction: server-to-client
  transport: ws
  wire:
    - 'CONNECTED\nversion:1.2\n\n\0'
  right: 'as if it had heart-beat:0,0; the client connects.'
  testee: stompjs.js
  fuzzed: 'CONNECTED'
  cases:
    - stomp/client/connect/bare-connected@1.1
    - stomp/client/connect/bare-connected@1.2
    - stomp/client/heart-beat/missing-means-none

- name: gostomp-ack-header
  library: go-stomp
  registry: go
  package: 'github.com/go-stomp/stomp/v3'
  affected: '3.0.4'
  fixed: '3.0.5'
  law: STOMP-ACK-003
  versions: ["1.2"]
  report: 'go-stomp/stomp#120'
  what: 'On 1.2 Ack and Nack look for a header id on the MESSAGE and refuse a message that has ack instead: nothing is sent.'
  direction: client-to-server
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\nack:a1\n\nx\0'
  right: 'ACK with id:a1 is sent.'
  corrected:
    - 'ACK\nid:a1\n\n\0'
  testee: go-stomp
  cases:
    - stomp/client/ack/names-the-message@1.2

- name: gostomp-read-timeout
  library: go-stomp
  registry: go
  package: 'github.com/go-stomp/stomp/v3'
  affected: '3.0.5'
  fixed: '3.1.0'
  law: STOMP-HEARTBEAT-003
  versions: ["1.1", "1.2"]
  report: 'go-stomp/stomp#129'
  what: 'The client expects the broker as often as the broker can send and not as rarely as the client itself asked: with CONNECT heart-beat:0,1500 it closes after some 300 ms of silence.'
  direction: server-to-client
  wire:
    - 'CONNECTED\nversion:1.2\nheart-beat:200,0\n\n\0'
  right: 'MAX(200,1500): silence of 1100 ms is in order and a MESSAGE behind it is delivered.'
  testee: go-stomp
  cases:
    - stomp/client/heart-beat/interval-is-what-the-client-asked

- name: netty-escapes
  library: netty
  registry: maven
  package: 'io.netty:netty-codec-stomp'
  affected: '4.1.79.Final'
  fixed: '4.1.80.Final'
  law: STOMP-ESC-001
  versions: ["1.2"]
  report: 'netty/netty#4448'
  what: 'Escapes in header names and values are delivered as they stand on the wire.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\nfoo:a\\cb\n\nx\0'
  right: 'foo is a:b.'
  testee: netty
  fuzzed: 'escape sequence in a header value'
  cases:
    - stomp/client/decode/escapes-in-values@1.2
    - stomp/client/decode/escapes-in-names@1.2

- name: netty-escapes-sent
  library: netty
  registry: maven
  package: 'io.netty:netty-codec-stomp'
  affected: '4.1.79.Final'
  fixed: '4.1.80.Final'
  law: STOMP-ESC-005
  versions: ["1.2"]
  report: 'netty/netty#4448'
  what: 'Header values are written without escapes.'
  direction: client-to-server
  wire:
    - 'SEND\ndestination:/queue/q\nfoo:a:b\n\n\0'
  right: 'the colon is escaped.'
  corrected:
    - 'SEND\ndestination:/queue/q\nfoo:a\\cb\n\n\0'
  testee: netty
  watched: 'Does not escape the header values that it sends (colon)'
  cases:
    - stomp/client/escape/colon-in-value@1.2
    - stomp/client/escape/line-end-in-value@1.2

- name: netty-utf8-header
  library: netty
  registry: maven
  package: 'io.netty:netty-codec-stomp'
  affected: '4.1.43.Final'
  fixed: '4.1.44.Final'
  law: STOMP-FRAME-014
  versions: ["1.1", "1.2"]
  report: 'netty/netty#9740'
  what: 'Each octet of a header line is taken for a character, sign extended.'
  direction: server-to-client
  wire:
    - 'MESSAGE\nsubscription:1\nmessage-id:m1\ndestination:/queue/q\nfoo:\xe2\x82\xac\n\nx\0'
  right: 'foo is U+20AC.'
  testee: netty
  fuzzed: 'non-ASCII characters in a header value'
  cases:
    - stomp/client/decode/utf-8-values-of-the-basic-plane@1.1
    - stomp/client/decode/utf-8-values-of-the-basic-plane@1.2

- name: netty-utf8-header-sent
  library: netty
  registry: maven
  package: 'io.netty:netty-codec-stomp'
  affected: '4.1.43.Final'
  fixed: '4.1.44.Final'
  law: STOMP-FRAME-014
  versions: ["1.1", "1.2"]
  report: 'netty/netty#9740'
  what: 'Header values are written in ASCII: a letter beyond it becomes a question mark.'
  direction: client-to-server
  wire:
    - 'SEND\ndestination:/queue/q\nfoo:?\n\n\0'
  right: 'foo is written as UTF-8.'
  corrected:
    - 'SEND\ndestination:/queue/q\nfoo:\xe2\x82\xac\n\n\0'
  testee: netty
  cases:
    - stomp/client/escape/utf8@1.1
    - stomp/client/escape/utf8@1.2

# The laws of STOMP 1.0, 1.1 and 1.2: what frames, codecs, clients and servers must do, each with a check that decides it.
#
# source     the STOMP specification and section; or a row of the MoonSTOMP boundaries document, whose headings are given in
#            English: Preface (opening paragraphs), Protocol and backends (first table), Capacity and clock (second table),
#            Unsubscribe and failure (prose and failure table). File names after "moonstomp" are its public sources.
# level      MUST and SHOULD of a stated law are the specification's. A MAY law grants a freedom: every use of it passes and is recorded, and
#            only what its check says fails lies outside it. A REFERENCE law is policy of the reference implementations,
#            derived from MoonSTOMP: they must obey it, while a third party that differs from it alone has another policy
#            and no protocol failure.
# basis      stated: the text of the source says so; derived: it follows from that text, or was read from code; assay: no source demands it.
# kind       document: the law binds what documents and reports say. People read those; no case decides it, and the notes say
#            what holds it.
# versions   the versions a law holds in. Codec and client session take the version as a parameter.
# notes      contradictions between the texts and the reading taken; "lax" is the verdict of that name: accepted, but tolerant or odd.
#
# In quoted byte samples \n \r \t \0 are the bytes LF CR TAB NUL and \\ is one backslash byte. "Deadline" and "window" are
# settings of the run; 5000 ms to see EOF after ERROR and 300 ms to see that nothing arrives are the usual ones.
# ---- FRAME
- id: STOMP-FRAME-001
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Frame layout"
  statement: "A frame is one command line, zero or more header lines, one blank line, zero or more body bytes and exactly one terminating NUL byte (0x00), in that order."
  source: "STOMP 1.0/1.1/1.2 spec: Augmented BNF, frame rule"
  check: "Decode 'SEND\\ndestination:/q\\n\\nhi\\0' to command SEND, 1 header, body 'hi'; the same bytes without the blank line or without the NUL at EOF must not yield a frame."
  notes: "The DISCONNECT and RECEIPT examples printed in the 1.1/1.2 DISCONNECT section omit the blank line; the grammar wins."
- id: STOMP-FRAME-002
  role: codec
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "Client command set in 1.0"
  statement: "The 1.0 client commands are exactly CONNECT, SEND, SUBSCRIBE, UNSUBSCRIBE, BEGIN, COMMIT, ABORT, ACK and DISCONNECT; NACK and STOMP are not 1.0 commands."
  source: "STOMP 1.0 spec: Augmented BNF; Introduction, list of commands"
  check: "A codec pinned to 1.0 accepts the nine names and rejects NACK and STOMP."
  notes: "The 1.0 BNF list omits CONNECT although the text defines it; treat CONNECT as included. No sentence forbids a server to know more commands: one that takes another name for SEND is lax, one that knows NACK informational."
- id: STOMP-FRAME-003
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Client command set in 1.1 and 1.2"
  statement: "The 1.1/1.2 client commands are exactly SEND, SUBSCRIBE, UNSUBSCRIBE, BEGIN, COMMIT, ABORT, ACK, NACK, DISCONNECT, CONNECT and STOMP (11 names)."
  source: "STOMP 1.1/1.2 spec: Augmented BNF, client-command"
  check: "Each of the 11 names decodes with an otherwise legal frame; a generated 12th name is not a client-command."
  notes: "Clients may send other frames, to which a server may answer with ERROR: no sentence says what else it may do with them, and one that takes 'SENDX' or 'SENX' for SEND is lax."
- id: STOMP-FRAME-004
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Server command set"
  statement: "The server commands are exactly CONNECTED, MESSAGE, RECEIPT and ERROR in every version."
  source: "STOMP 1.0/1.1/1.2 spec: Augmented BNF, server-command"
  check: "Capture every frame a server sends in a full session run; any command outside the four names fails."
  notes: "No text says what a receiver makes of another command: one that takes a frame under it for a MESSAGE is lax. In another letter case it breaks STOMP-FRAME-005."
- id: STOMP-FRAME-005
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Commands are case sensitive"
  statement: "A command is matched byte for byte; a name that differs only in letter case is a different, unknown command."
  source: "STOMP 1.1/1.2 spec: STOMP Frames"
  check: "'send', 'Send' and 'SENd' must not be processed as SEND (no MESSAGE results), while 'SEND' is."
  notes: "1.0 does not say so; apply the same test there as informational."
- id: STOMP-FRAME-006
  role: codec
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "EOL is an optional CR followed by LF"
  statement: "Every command, header and blank line in 1.2 ends with LF or CR LF, and both forms may be mixed freely inside one frame and between frames."
  source: "STOMP 1.2 spec: STOMP Frames; Augmented BNF, EOL"
  check: "Decode the same frame with LF only, CRLF only and alternating EOLs; the three results must be equal and no CR may appear in any name or value."
- id: STOMP-FRAME-007
  role: codec
  versions: ["1.0", "1.1"]
  level: MUST
  basis: stated
  title: "EOL is LF only before 1.2"
  statement: "In 1.0 and 1.1 a line ends at LF alone; a CR before that LF is line data (part of the command or header value), not part of the terminator."
  source: "STOMP 1.0/1.1 spec: Augmented BNF (LF, header-value)"
  check: "In 1.1 mode 'x:a\\r\\n' yields the value 'a' plus CR, and 'SEND\\r\\n' is not the command SEND; a peer that strips the CR is lax."
  notes: "Handshake bytes are read before the version is known: the reference uses the EOL rule of the highest version offered up to the end of CONNECTED."
- id: STOMP-FRAME-008
  role: codec
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "Bare CR inside a line is illegal"
  statement: "In 1.2 at most one CR is removed, directly before the LF; a command or header line holds no other raw CR, so CR CR LF is invalid too."
  source: "STOMP 1.2 spec: Augmented BNF, header-name/header-value; MoonSTOMP boundaries: Protocol and backends; moonstomp decoder.mbt"
  check: "'SEND\\nx:a\\rb\\n' and 'SEND\\nx:a\\r\\r\\n' fail; 'SEND\\nx:a\\r\\n' passes with value 'a'."
  notes: "The grammar binds the sender. A receiver that takes such a line is lax; the reference treats it as fatal."
- id: STOMP-FRAME-009
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "NUL in a command or header line is fatal"
  statement: "While a command or header line is being read, the byte 0x00 is rejected at once, before any line-length check and without waiting for the EOL."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp decoder.mbt"
  check: "Feeding 'SEND\\nx\\0' fails on the NUL itself; 'SEND\\n\\n\\0' (NUL as terminator) passes."
  notes: "The ABNF character classes do not exclude NUL from headers; a third-party peer that accepts it is lax, not failed."
- id: STOMP-FRAME-010
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Any number of EOLs may follow a frame"
  statement: "After the terminating NUL zero, one or many EOLs may occur before the next command and they must not change how the next frame is parsed."
  source: "STOMP 1.0/1.1/1.2 spec: Augmented BNF, frame rule"
  check: "Send two frames separated by 0, 1, 2 and 1000 EOLs; both frames are processed identically in all cases."
- id: STOMP-FRAME-011
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Each EOL in command position is one heart-beat event"
  statement: "A blank line where a command is expected (stream start, between frames, after a NUL) produces exactly one Heartbeat event per LF (per LF or CRLF in 1.2) and never a frame."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp decoder.mbt"
  check: "Feeding '\\n\\r\\nACK\\nid:a\\n\\n\\0\\n' in 1.2 gives Heartbeat, Heartbeat, Frame(ACK), Heartbeat."
  notes: "The specs allow EOLs only after a frame; leading EOLs are accepted and reported informational."
- id: STOMP-FRAME-012
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Chunk boundaries never change the result"
  statement: "Decoding depends only on the byte sequence: any partition of the stream into chunks, including empty chunks and one-byte chunks, yields the same ordered events; an empty chunk by itself yields no event and no error."
  source: "STOMP 1.1/1.2 spec: STOMP Frames (streaming transport); MoonSTOMP boundaries: Protocol and backends; moonstomp decoder tests"
  check: "For each corpus entry compare every two-way and three-way split, byte-at-a-time and 200 seeded random splits with the one-chunk result, with cuts inside UTF-8 sequences, CRLF, escapes and before the NUL."
  notes: "Only the per-feed event limit may differ between partitions (STOMP-LIMIT-006)."
- id: STOMP-FRAME-013
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Unknown command is fatal at its EOL"
  statement: "A command line that is not exactly one of the 15 known names (11 client plus 4 server; no trimming of spaces, tabs or a byte-order mark) is rejected when its EOL arrives, without waiting for headers or NUL."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp frame.mbt, decoder.mbt"
  check: "'BOGUS' alone produces no error, adding '\\n' does; 'SEND \\n', ' SEND\\n', 'SEND\\t\\n' and EF BB BF 'SEND\\n' are all fatal."
  notes: "The BOM case is a decision of this project; it could not be confirmed from the public source. A codec pinned to 1.0 knows 13 names: NACK and STOMP are unknown there (STOMP-FRAME-002)."
- id: STOMP-FRAME-014
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Commands and headers are UTF-8"
  statement: "Every client and server must support UTF-8; command and header lines are UTF-8, and the reference rejects overlong forms, surrogates, values above U+10FFFF and truncated sequences when the line is complete."
  source: "STOMP 1.1/1.2 spec: Value Encoding; Header content-type; MoonSTOMP boundaries: Protocol and backends; moonstomp decoder.mbt"
  check: "Header value bytes C0 AF, ED A0 80, F4 90 80 80 and E4 B8 (then LF) each fail; E4 B8 AD and F0 9F 98 80 pass and round-trip unchanged."
- id: STOMP-FRAME-015
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "A frame may have no headers"
  statement: "Zero header lines are grammatically legal: the command line may be followed directly by the blank line."
  source: "STOMP 1.0/1.1/1.2 spec: Augmented BNF, frame rule"
  check: "'DISCONNECT\\n\\n\\0' decodes to a frame with an empty header list."
  notes: "The 1.1 prose says one or more headers; the ABNF of all versions says zero or more and is taken as normative."
- id: STOMP-FRAME-016
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Check order on a completed line"
  statement: "When LF arrives the decoder checks in this order: strip one CR (1.2), UTF-8, stray CR, then for a command line the name; for a header line the header-count limit, the colon and non-empty name, then unescaping of name and value."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp decoder.mbt"
  check: "Lines breaking two rules at once report the earlier rule's error code, e.g. the 129th header line without a colon reports the count limit."
  notes: "Only observable where the implementation exposes distinct error codes. A step is taken only in the versions of the law that states it: UTF-8 in those of STOMP-FRAME-014, stray CR in those of STOMP-FRAME-008."
- id: STOMP-FRAME-017
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "A feed call that fails returns no events"
  statement: "If any byte of a feed call is invalid or over a limit, the whole call fails and none of the frames or heart-beats completed earlier in that same call are returned."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (Decoder row); moonstomp decoder.mbt"
  check: "Feed 'ACK\\nid:a\\n\\n\\0BAD\\n' in one call: error and zero events; fed as two calls the first returns the ACK frame."
- id: STOMP-FRAME-018
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "After an error the decoder drops its buffers and fails every call"
  statement: "After any error the decoder is permanently unusable: its line, header and body buffers are emptied and every later feed (even an empty chunk or a valid frame) and every later end call fails."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (Decoder row); moonstomp decoder.mbt"
  check: "After one error call feed(''), feed('\\n'), feed(valid frame) and end(); all four must fail; retained line, header and body counts are 0 after an error in each phase."
- id: STOMP-FRAME-019
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "end() succeeds only between frames, and later calls fail"
  statement: "end() succeeds only in command position with an empty line buffer; after a successful end any further feed or end call fails."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (Decoder row); moonstomp decoder.mbt"
  check: "end() on a fresh decoder and right after a NUL or EOL passes; a second end() and a following feed fail."
- id: STOMP-FRAME-020
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "end() detects truncation anywhere in a frame"
  statement: "end() fails if the stream stops inside a command line (even a lone CR), a header line, the header block, the body or before the NUL that must follow a counted body."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (Decoder row); moonstomp decoder.mbt"
  check: "Feed each of 'S', '\\r', 'SEND\\n', 'SEND\\nx:v\\n', 'SEND\\n\\na', 'SEND\\ncontent-length:3\\n\\na\\0', 'SEND\\ncontent-length:0\\n\\n' then end(): all fail."
- id: STOMP-FRAME-021
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Encoder writes canonical LF frames"
  statement: "The encoder ends every line with LF, keeps header order including repeats, and writes nothing after the terminating NUL."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp headers.mbt"
  check: "encode(SEND, [], 'a\\0b') equals 'SEND\\ncontent-length:3\\n\\na\\0b\\0' byte for byte."
- id: STOMP-FRAME-022
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Encoder rejects unknown commands"
  statement: "Encoding a frame whose command is not one of the 15 known names (or not valid in the pinned version) is an error and yields no bytes."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp headers.mbt"
  check: "encode('BOGUS') and encode('send') fail; all 15 names with an empty body succeed in 1.2."
- id: STOMP-FRAME-023
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Encode/decode round trip"
  statement: "For every frame the encoder accepts, decoding its bytes with sufficient limits gives back the same command, the same ordered headers and the same body, the only allowed difference being one appended automatic content-length header."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp property tests"
  check: "Property test over generated frames (Unicode, escapes, repeats, binary bodies of 0 to 4096 bytes): decode(encode(f)) equals f modulo the appended header, and exactly one frame and no residue result."
- id: STOMP-FRAME-024
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Codec checks syntax only"
  statement: "Encoder and decoder check grammar and limits but not required headers, direction or session order; those are checked by the client session."
  source: "MoonSTOMP boundaries: Protocol and backends (codec and session row)"
  check: "'MESSAGE\\n\\n\\0' and 'ACK\\n\\n\\0' decode and encode without error; the session layer then rejects them."
- id: STOMP-FRAME-025
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Decoder keeps no reference to the input chunk"
  statement: "Chunks and returned events belong to the caller; pending state must not alias the chunk, so changing the chunk after feed returns changes neither returned frames nor later ones."
  source: "MoonSTOMP boundaries: Protocol and backends (codec and session row)"
  check: "Feed half a frame from a reusable buffer, overwrite the buffer, feed the rest: the frame equals the original bytes."
  notes: "The seed leaves lifetimes to the caller with immutable bytes; the no-alias rule is the Go reading of it."
- id: STOMP-FRAME-026
  role: server
  versions: ["1.1", "1.2"]
  level: MAY
  basis: stated
  title: "A server may answer an unknown command with ERROR"
  statement: "For a client frame outside the listed commands a server may answer with ERROR (in 1.2 followed by closing the connection)."
  source: "STOMP 1.1 spec: Once Connected; STOMP 1.2 spec: Client Frames"
  check: "After CONNECTED send 'BOGUS'; ERROR (1.2: then close) and silent tolerance both pass."
  notes: "The MAY is all that the texts say; that the frame is no other command is read into them, and a server that takes it for SEND is lax by STOMP-FRAME-003."
# ---- HDR
- id: STOMP-HDR-001
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "A header line is name, colon, value"
  statement: "A header line is a non-empty name, a colon and a value; the first colon on the wire separates name and value, and a line without a colon or with nothing before it is invalid."
  source: "STOMP 1.0/1.1/1.2 spec: Augmented BNF, header"
  check: "'abc\\n' and ':v\\n' in header position fail; 'a:v\\n' passes."
  notes: "No text says that a receiver must refuse such a line: one that takes it is lax, one that writes it into a frame of its own fails. A server that passes such a line on from a SEND fails too, since its MESSAGE is outside the grammar; only an invalid SEND provokes that, and no valid data is lost."
- id: STOMP-HDR-002
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Header value may be empty"
  statement: "In 1.1 and 1.2 a header value of zero bytes is legal and is different from an absent header."
  source: "STOMP 1.1/1.2 spec: Augmented BNF, header-value"
  check: "'SEND\\nx:\\n\\n\\0' decodes to header x with the empty string."
- id: STOMP-HDR-003
  role: codec
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "1.0 header characters and non-empty values"
  statement: "In 1.0 names and values consist of US-ASCII bytes 0 to 127 except LF (names also except colon), and a value has at least one character."
  source: "STOMP 1.0 spec: Augmented BNF, header-name/header-value"
  check: "A strict 1.0 encoder refuses an empty value and any byte above 127 in a header."
  notes: "Receivers commonly accept both. To accept or to emit either is lax; to emit an LF raw fails."
- id: STOMP-HDR-004
  role: codec
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "1.0 values may contain raw colons"
  statement: "In 1.0 only the first colon of a header line is a separator; further colons belong to the value unchanged."
  source: "STOMP 1.0 spec: Augmented BNF, header-value"
  check: "In 1.0 mode 'x:a:b\\n' decodes to value 'a:b'."
- id: STOMP-HDR-005
  role: codec
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Raw colon in an escaped value is fatal"
  statement: "In every 1.1/1.2 frame except CONNECT and CONNECTED a second raw colon in a header line is a fatal error, because the value grammar excludes it."
  source: "STOMP 1.1/1.2 spec: Augmented BNF, header-value; moonstomp headers.mbt"
  check: "'SEND\\na:b:c\\n' fails; 'SEND\\na:b\\\\cc\\n' (escaped colon) and 'CONNECT\\nlogin:b:c\\n' pass."
  notes: "Many peers accept it: a tolerant third-party receiver is lax, a sender that emits it fails."
- id: STOMP-HDR-006
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Header names are case sensitive"
  statement: "Header names are compared byte for byte; 'Destination' or 'Content-Length' never stands for the defined lower-case header."
  source: "STOMP 1.1/1.2 spec: STOMP Frames; MoonSTOMP boundaries: Protocol and backends (frame row)"
  check: "'SEND\\nContent-Length:1\\n\\nabc\\0' yields body 'abc'; a SEND carrying only 'Destination' is treated as lacking destination."
- id: STOMP-HDR-007
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Never trim or pad headers"
  statement: "Leading and trailing spaces of names and values are data: receivers must not remove them and senders must not add them."
  source: "STOMP 1.1/1.2 spec: Value Encoding"
  check: "Decode 'x:  v ' to '  v ' with 4 bytes; a broker relays user header 'x' with spaces intact; 'destination ' (trailing space) is not 'destination'."
- id: STOMP-HDR-008
  role: codec
  versions: ["1.0"]
  level: MAY
  basis: derived
  title: "A 1.0 receiver may trim spaces around header values"
  statement: "The 1.0 examples pad values after the colon, so a 1.0 receiver may trim or keep surrounding spaces of header values."
  source: "STOMP 1.0 spec: SUBSCRIBE, example; STOMP 1.1 spec: Value Encoding (background)"
  check: "Send 'destination: /queue/a' in a 1.0 session; both outcomes pass and the observed behaviour is recorded as informational."
  notes: "Decision: the reference keeps raw bytes but compares protocol-defined 1.0 header values after removing surrounding spaces."
- id: STOMP-HDR-009
  role: codec
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "First occurrence of a repeated header wins"
  statement: "When a header name occurs more than once only the first entry is the header's value; later entries are history and may be ignored."
  source: "STOMP 1.1/1.2 spec: Repeated Header Entries"
  check: "'MESSAGE' with 'foo:World' then 'foo:Hello' yields foo = 'World'; a server given two destination headers routes to the first."
  notes: "1.1 states this for clients only, so that a 1.1 server may choose (informational); 1.2 for both sides; 1.0 is silent (informational)."
- id: STOMP-HDR-010
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Repeated headers are preserved in order"
  statement: "The decoded frame keeps every header entry, repeats included, in wire order, while lookup by name returns the first entry or absence."
  source: "MoonSTOMP boundaries: Protocol and backends (frame row); moonstomp frame.mbt"
  check: "Decode x:1, y:2, x:3; the ordered list has three entries, lookup x gives '1', lookup z reports absent."
- id: STOMP-HDR-011
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Only the first content-length is interpreted"
  statement: "With several content-length headers the first alone sets the body length; later ones are neither applied nor validated."
  source: "MoonSTOMP boundaries: Protocol and backends (frame row); moonstomp decoder.mbt"
  check: "'SEND\\ncontent-length:0\\ncontent-length:3\\n\\n\\0' passes with empty body; a second value 'abc' is ignored; a first value 'abc' fails."
  notes: "A peer that rejects conflicting content-length values is stricter, not wrong (informational). Using the last of several values is a violation of STOMP-HDR-009 in 1.2, in 1.1 for a client, and informational otherwise."
- id: STOMP-HDR-012
  role: client
  versions: ["1.1", "1.2"]
  level: MAY
  basis: derived
  title: "Extra and server-specific headers are tolerated"
  statement: "Servers may add headers (and in 1.2 prepend or rewrite values), so a client must accept unknown headers on CONNECTED, MESSAGE, RECEIPT and ERROR."
  source: "STOMP 1.1/1.2 spec: Repeated Header Entries; MESSAGE; Frames and Headers"
  check: "A scripted server adds 'x-server:1' to each of the four frames; the client stays connected and delivers normally."
  notes: "The freedom is the server's, to add headers; a client that closes or loses a frame because of one fails."
- id: STOMP-HDR-013
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Encoder rejects empty names and NUL in headers"
  statement: "Encoding fails, producing no bytes, if any header name is empty or any name or value contains U+0000."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp headers.mbt"
  check: "encode with name '' and with a NUL in name or in value fail; an empty value passes in 1.1/1.2."
- id: STOMP-HDR-014
  role: codec
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "content-type must be a MIME type"
  statement: "In 1.2 a content-type header, if present, must hold a MIME type describing the body."
  source: "STOMP 1.2 spec: Header content-type"
  check: "Every content-type emitted by the implementation under test matches type/subtype with optional parameters."
  notes: "In 1.1 the same is only SHOULD; the reference never inspects MIME semantics of received bodies."
- id: STOMP-HDR-015
  role: client
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "Body without content-type is binary"
  statement: "A receiver should treat the body as an opaque binary blob when no content-type header is present."
  source: "STOMP 1.1/1.2 spec: Header content-type"
  check: "A MESSAGE without content-type and with body FF FE 00 (content-length 3) is delivered byte for byte with no text conversion."
- id: STOMP-HDR-016
  role: codec
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "Text encoding and charset parameter"
  statement: "text/* content types imply UTF-8; another encoding, and any non-text type that is readable as text, should carry ';charset=<encoding>' (text content is recommended to be UTF-8)."
  source: "STOMP 1.1/1.2 spec: Header content-type"
  check: "Inspect emitted frames with a text/* type and no charset: their bodies must be valid UTF-8, otherwise report a SHOULD violation."
- id: STOMP-HDR-017
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: derived
  title: "A setting that cannot matter changes no outcome"
  statement: "A server-specific header that the server accepts, and that by its documented meaning has no effect on a session, should not change what that session delivers or answers."
  source: "STOMP 1.0/1.1/1.2 spec: SEND; SUBSCRIBE"
  check: "Sessions, cases and the scenarios of features are played with such headers, as with a selector that every message meets. What holds without the header and not with it fails if a message is lost or comes twice, and is lax otherwise."
  notes: "Derived: the texts let a server give further headers a meaning, and the laws of delivery hold where that meaning does not apply. A finding cites the law of the check that has shown it, and this one if a feature stops working. A header that the server refuses in the plainest session is not used."
# ---- ESC
- id: STOMP-ESC-001
  role: codec
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "1.2 header decoding table"
  statement: "When decoding 1.2 headers, \\r becomes CR, \\n becomes LF, \\c becomes colon and \\\\ becomes backslash, in both names and values."
  source: "STOMP 1.2 spec: Value Encoding"
  check: "'SEND\\nx\\\\cy:a\\\\r\\\\n\\\\c\\\\\\\\b\\n' decodes to name 'x:y' and value 'a\\r\\n:\\\\b'."
- id: STOMP-ESC-002
  role: codec
  versions: ["1.1"]
  level: MUST
  basis: stated
  title: "1.1 header decoding table"
  statement: "When decoding 1.1 headers, \\n becomes LF, \\c becomes colon and \\\\ becomes backslash, in names and values; there is no escape for CR, so \\r is undefined and a fatal protocol error."
  source: "STOMP 1.1 spec: Value Encoding"
  check: "In 1.1 mode the wire value 'a\\\\n\\\\c\\\\\\\\b' decodes to 'a\\n:\\\\b'; the wire value 'a\\\\rb' passes in 1.2 and is fatal in 1.1."
  notes: "1.1 names this very escape as one that must be treated as a fatal protocol error, so that a peer which delivers it fails."
- id: STOMP-ESC-003
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Undefined escapes are fatal"
  statement: "Any backslash followed by a character outside the version's table (for example \\t, \\0, \\u, \\C, \\N, backslash space, or the colon or EOL behind a dangling backslash) must be treated as a fatal protocol error."
  source: "STOMP 1.1/1.2 spec: Value Encoding"
  check: "For each of the 256 bytes after a backslash only r(1.2), n, c and backslash pass; a server answers the others with ERROR and/or close and never delivers the message."
  notes: "How a fatal protocol error is told is not said: a close without ERROR is judged by the law of the command, as STOMP-SEND-001."
- id: STOMP-ESC-004
  role: codec
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "A trailing backslash in a header name or value is an error"
  statement: "The reference splits a line before it looks for escapes, and fails at the unpaired backslash that ends a name or value."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp headers.mbt"
  check: "'SEND\\na:v\\\\\\n' fails; 'SEND\\na:v\\\\\\\\\\n' passes with value 'v\\\\'; a name 'a\\\\' directly before the colon also fails."
  notes: "That such a frame is not delivered is STOMP-ESC-003, of anybody: the colon or the EOL behind the backslash is outside the table. This law is how the reference comes to it."
- id: STOMP-ESC-005
  role: codec
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "1.2 encoders escape exactly CR, LF, colon and backslash"
  statement: "When encoding 1.2 headers CR, LF, colon and backslash in names and values must be written as the four two-byte escapes, and no other byte is escaped."
  source: "STOMP 1.2 spec: Value Encoding"
  check: "encode(SEND) with name 'a:b' and value ' \\r \\n \\\\ ' gives the wire line 'a\\\\cb: \\\\r \\\\n \\\\\\\\ ' with spaces kept; output has no raw CR and one raw colon per header line."
- id: STOMP-ESC-006
  role: codec
  versions: ["1.1"]
  level: MUST
  basis: stated
  title: "1.1 encoders escape LF, colon and backslash, but not CR"
  statement: "When encoding 1.1 headers LF, colon and backslash are escaped; CR has no escape and is written raw, never as backslash r."
  source: "STOMP 1.1 spec: Value Encoding"
  check: "Encode a 1.1 value containing CR, LF, colon and backslash and compare with the golden bytes; backslash r must not occur, nor in what a 1.1 session is sent of a value that a 1.2 client escaped."
  notes: "Emitting CR raw directly before LF is ambiguous for tolerant peers; the reference may refuse such a value (informational)."
- id: STOMP-ESC-007
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "CONNECT and CONNECTED are never escaped or unescaped"
  statement: "Headers of CONNECT and CONNECTED are written verbatim and read verbatim: a colon in a value and a backslash anywhere are ordinary bytes and never an escape error, in any version."
  source: "STOMP 1.1/1.2 spec: Value Encoding"
  check: "encode(CONNECT) with login 'a\\\\b:c' contains 'login:a\\\\b:c'; 'CONNECT\\nlogin:a\\\\t:b\\n' decodes to the 5 bytes 'a\\\\t:b'; 'CONNECTED\\nserver:x\\\\\\n' keeps its backslash."
  notes: "The 1.1/1.2 ABNF excludes raw colons from values; the prose exception for these two frames is taken as normative. It speaks of who writes them: a peer that refuses or decodes an escape in one that it reads is lax. In 1.0, which has no escapes, it fails STOMP-ESC-010."
- id: STOMP-ESC-008
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Unrepresentable CONNECT headers are rejected"
  statement: "For CONNECT and CONNECTED a name or value containing CR, LF or NUL, or a name containing a colon, is an encoding error; a colon in the value is allowed."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp headers.mbt"
  check: "encode(CONNECT) with passcode containing LF fails and yields no bytes; passcode 'a:b' passes."
- id: STOMP-ESC-009
  role: codec
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Headers of the STOMP command are escaped"
  statement: "The STOMP command is not in the unescaped set: its headers are escaped and unescaped like those of any other frame."
  source: "STOMP 1.1/1.2 spec: Value Encoding; moonstomp frame.mbt"
  check: "'STOMP\\nlogin:a\\\\cb\\n' decodes to 'a:b'; 'STOMP\\nlogin:a\\\\tb\\n' is fatal."
  notes: "1.2 also says a server handles STOMP in the same manner as CONNECT; a peer that reads it unescaped is lax, not failed."
- id: STOMP-ESC-010
  role: codec
  versions: ["1.0"]
  level: MUST
  basis: derived
  title: "1.0 has no escapes"
  statement: "In 1.0 a backslash is an ordinary character in every frame: decoders do not unescape and encoders do not escape."
  source: "STOMP 1.0 spec: Augmented BNF, header-value"
  check: "In a 1.0 session 'x:a\\\\nb\\\\c' is delivered with the same 6 value bytes, and a CONNECT of 1.0 alone with a backslash in a header is answered with CONNECTED."
- id: STOMP-ESC-011
  role: codec
  versions: ["1.0"]
  level: REFERENCE
  basis: derived
  title: "1.0 encoder refuses unrepresentable headers"
  statement: "Because 1.0 has no escapes, encoding a header with LF or NUL anywhere, or with a colon in the name, fails with no bytes produced."
  source: "STOMP 1.0 spec: Augmented BNF, header; moonstomp headers.mbt (unescaped branch)"
  check: "1.0 encode with LF in a value fails; with a colon or backslash in a value passes and is written verbatim."
- id: STOMP-ESC-012
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Unescaping is a single left-to-right pass after the split"
  statement: "The line is split at the first raw colon, then name and value are each unescaped once; a result of unescaping is never scanned again."
  source: "STOMP 1.1/1.2 spec: Value Encoding; moonstomp headers.mbt"
  check: "Wire line 'a\\\\cb:x\\\\\\\\n' decodes to name 'a:b' and value 'x\\\\n' (backslash then n), not to LF."
# ---- BODY
- id: STOMP-BODY-001
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Only SEND, MESSAGE and ERROR may have a body"
  statement: "In 1.1 and 1.2 all other commands must have zero body bytes."
  source: "STOMP 1.1 spec: Value Encoding; STOMP 1.2 spec: Body"
  check: "'ACK\\nid:a\\n\\nx\\0' fails no later than its NUL; encode(ACK, body 'x') fails; both pass with an empty body."
  notes: "The texts bind the sender: a receiver that takes such a frame is lax. The reference reports this at the terminating NUL after counting the bytes against the body limit; failing earlier is acceptable."
- id: STOMP-BODY-002
  role: server
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "1.0 grammar allows content on any frame"
  statement: "In 1.0 any frame may syntactically carry content, and the body of a SUBSCRIBE frame is ignored by the server."
  source: "STOMP 1.0 spec: SUBSCRIBE; Augmented BNF, content"
  check: "In a 1.0 session SUBSCRIBE with body 'xyz' still creates the subscription and messages arrive."
- id: STOMP-BODY-003
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "content-length sets the body size, whatever the body contains"
  statement: "If content-length is present, exactly that number of bytes is taken as the body, whatever they are, including NUL, LF and non-UTF-8 bytes."
  source: "STOMP 1.1/1.2 spec: Header content-length"
  check: "content-length:5 with body 00 61 FF 0D 0A yields those 5 bytes; an embedded NUL does not end the frame."
  notes: "1.0 words the same rule as should: there a body that is cut at a NUL is lax. No text says what becomes of a negative number: a receiver that takes the body up to its NUL is lax, one that takes bytes of another frame fails."
- id: STOMP-BODY-004
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "NUL must follow a body of content-length bytes"
  statement: "The byte directly after the counted body must be NUL; any other byte there is a framing error."
  source: "STOMP 1.0 spec: SEND, content-length; STOMP 1.1/1.2 spec: Header content-length"
  check: "'SEND\\ncontent-length:1\\n\\nab\\0' and 'SEND\\ncontent-length:1\\n\\naX' fail at the second body byte; 'SEND\\ncontent-length:1\\n\\na\\0' passes."
  notes: "The specs require the NUL of the sender and name no reaction of the receiver: a peer that delivers the counted bytes, or skips to the next NUL, is lax. The reference delivers nothing."
- id: STOMP-BODY-005
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Without content-length the first NUL ends the frame"
  statement: "If no content-length header is present the body ends at the first NUL byte after the blank line."
  source: "STOMP 1.0 spec: SEND/MESSAGE/ERROR; STOMP 1.1/1.2 spec: Augmented BNF"
  check: "'SEND\\ndestination:/q\\n\\nab\\0\\n' yields body 'ab' and then an EOL."
- id: STOMP-BODY-006
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "A body with NUL requires content-length"
  statement: "A frame whose body contains a NUL byte must include a content-length header."
  source: "STOMP 1.1/1.2 spec: Header content-length"
  check: "Every emitted frame whose application body contains NUL carries content-length; the encoder given body 'a\\0b' adds content-length:3."
- id: STOMP-BODY-007
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "Frames with a body carry content-length and content-type"
  statement: "SEND, MESSAGE and ERROR frames with a non-empty body should include content-length (recommended in 1.0) and, in 1.1 and 1.2, content-type."
  source: "STOMP 1.0 spec: SEND/MESSAGE/ERROR; STOMP 1.1/1.2 spec: Header content-length; Header content-type"
  check: "Capture frames with non-empty bodies from the implementation; each missing header is a SHOULD violation, not a failure."
- id: STOMP-BODY-008
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "content-length counts body bytes only"
  statement: "The value is the number of bytes of the body, not characters, and excludes the blank line, the terminating NUL and later EOLs."
  source: "STOMP 1.0 spec: SEND, content-length; STOMP 1.1/1.2 spec: Header content-length"
  check: "A body of two 3-byte characters has content-length 6; a captured value of body size plus 1 (counting the NUL) fails in every version."
  notes: "Some historic 1.0 peers counted the NUL; tolerate on input, as lax, only if the session says 1.0."
- id: STOMP-BODY-009
  role: codec
  versions: ["1.2"]
  level: MAY
  basis: stated
  title: "content-length is allowed on all frames"
  statement: "In 1.2 any frame may carry content-length; on commands that cannot have a body only the value 0 leads to a valid frame."
  source: "STOMP 1.2 spec: Header content-length; Body"
  check: "'ACK\\nid:a\\ncontent-length:0\\n\\n\\0' passes; 'ACK\\nid:a\\ncontent-length:1\\n\\na\\0' fails."
  notes: "1.1 lists content-length for SEND, MESSAGE and ERROR; the value 0 elsewhere is accepted as informational."
- id: STOMP-BODY-010
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "content-length syntax"
  statement: "The value must be one or more ASCII digits (leading zeros allowed, only the number matters); an empty value, sign, space, tab, hex, point, list or non-ASCII digit is fatal at the blank line."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp frame.mbt"
  check: "'', '+1', '-1', ' 1', '1 ', '0x1', '1.0', '1,1' and U+FF11 fail; '0', '17', '0005' and a 30-digit zero-padded 3 pass."
  notes: "The specs define no grammar for the number. In 1.0 mode surrounding spaces are removed first (STOMP-HDR-008). A third party that reads +5 as 5 obeys it (informational); one that reads a space before the 5 as nothing trims a value, and is lax by STOMP-HDR-007; one that accepts -1 fails STOMP-BODY-003, as no body has that number of bytes."
- id: STOMP-BODY-011
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "content-length:0 means an empty body"
  statement: "content-length:0 gives an empty body and the very next byte after the blank line must be NUL."
  source: "MoonSTOMP boundaries: Protocol and backends; moonstomp decoder.mbt"
  check: "'SEND\\ncontent-length:0\\n\\n\\0' passes; 'SEND\\ncontent-length:0\\n\\nx\\0' fails at 'x'."
- id: STOMP-BODY-012
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Automatic content-length"
  statement: "The encoder appends content-length as the last header when the body is non-empty and none was given; with an empty body it adds nothing."
  source: "MoonSTOMP boundaries: Capacity and clock (client outbound row); moonstomp headers.mbt"
  check: "encode(SEND, body 'x') ends its header block with content-length:1; encode(SEND, empty body) contains no content-length."
- id: STOMP-BODY-013
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Explicit content-length must match"
  statement: "If the caller supplies content-length, its first value must be a plain decimal of at most 2147483647 equal to the body size, otherwise encoding fails."
  source: "MoonSTOMP boundaries: Capacity and clock (client outbound row); moonstomp headers.mbt"
  check: "Body 'x' with '1' passes, '01' passes; '2', '-1', '', '2147483648' fail; empty body with '0' passes."
- id: STOMP-BODY-014
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Body bytes are opaque"
  statement: "Body bytes are transported unchanged: no escaping, no EOL conversion, no trimming and no UTF-8 validation."
  source: "STOMP 1.1/1.2 spec: Protocol Overview; Header content-type; MoonSTOMP boundaries: Protocol and backends (frame row)"
  check: "Encode then decode bodies holding all 256 byte values, CR LF pairs, backslashes and invalid UTF-8: byte-identical in every version."
- id: STOMP-BODY-015
  role: codec
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "1.0 RECEIPT body is empty"
  statement: "In 1.0 a RECEIPT frame has an empty body although the grammar would allow content."
  source: "STOMP 1.0 spec: RECEIPT"
  check: "All captured RECEIPT frames have zero body bytes and, if present, content-length 0."
  notes: "1.1 repeats the sentence; 1.1 and 1.2 are covered by the general body rule."
- id: STOMP-BODY-016
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client that shows text should survive a binary body"
  statement: "After a MESSAGE whose body is not UTF-8, a library should deliver the later messages. It may change that body, or drop it."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: MESSAGE; STOMP 1.1/1.2 spec: Header content-type"
  check: "The scripted server sends a body that is not UTF-8, and then a text, which is delivered."
  notes: "A broker delivers the same message to the next session, which it would end too. BODY-014 holds a library that offers binary bodies to every byte."
# ---- LIMIT
- id: STOMP-LIMIT-001
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Line limit 8192 bytes, CR counted, LF not"
  statement: "By default one command or header line may hold at most 8192 bytes before its LF; a CR that precedes the LF is counted, the LF is not."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp decoder.mbt"
  check: "A header line of 8192 bytes plus LF passes; 8193 bytes fails; with CRLF 8191 bytes plus CR passes and 8192 plus CR fails."
- id: STOMP-LIMIT-002
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "The line limit counts wire bytes and fails on the first byte over it"
  statement: "The line limit counts raw wire bytes (name, colon, escaped value) and the first byte beyond it fails at once, before the LF arrives."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp decoder.mbt"
  check: "Feed 8193 non-LF bytes and no LF: the last one fails; a value whose escaped form has 8193 bytes fails although its decoded form is shorter; with limit 4 'SEND' passes and 'SENDS' fails."
- id: STOMP-LIMIT-003
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Header limit 128 entries"
  statement: "By default a frame may have at most 128 header lines; repeated names and content-length each count; the 129th fails when its line is complete."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp decoder.mbt"
  check: "128 header lines pass, 129 fail, also when all names are equal."
- id: STOMP-LIMIT-004
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Body limit 1048576 bytes"
  statement: "By default a body may have at most 1048576 bytes; without content-length the byte number 1048577 fails on arrival."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp decoder.mbt"
  check: "A NUL-terminated body of 1048576 bytes passes; one byte more fails before the NUL; the counted form with content-length:1048576 passes."
- id: STOMP-LIMIT-005
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Declared length over the limit fails before the body"
  statement: "A first content-length greater than the body limit is fatal at the blank line, before any body byte is read or allocated, and arbitrarily long digit strings must not overflow."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp decoder.mbt"
  check: "content-length:1048577 fails on the blank line's LF; 2147483648, 18446744073709551617 and a 1000-digit number fail the same way with no large allocation."
- id: STOMP-LIMIT-006
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Event limit 1024 per feed"
  statement: "By default one feed call may complete at most 1024 events, frames and heart-beats counted alike; event 1025 in the same call fails the whole call, and the count restarts at zero for every feed."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp decoder.mbt"
  check: "One chunk of 1024 LFs returns 1024 events; 1025 LFs fails and returns none; 1023 LFs plus one frame passes; two feeds of 1024 LFs each pass."
- id: STOMP-LIMIT-007
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Valid ranges of decoder limits"
  statement: "Decoder limits are configurable with max_line >= 1, max_headers >= 0, max_body >= 0, max_events >= 1; construction with any smaller value fails."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp decoder.mbt"
  check: "Constructors with (0,_,_,_), (_,-1,_,_), (_,_,-1,_), (_,_,_,0) fail; with (5,0,0,1) 'SEND\\r\\n\\r\\n\\0' passes while 'SEND\\n\\na', 'SEND\\nx:v\\n' and '\\n\\n' fail."
- id: STOMP-LIMIT-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Client decoder uses the default limits"
  statement: "The decoder inside the client session always uses the default limits (8192, 128, 1048576, 1024); client capacity options do not change them."
  source: "MoonSTOMP boundaries: Capacity and clock (Decoder row); moonstomp client.mbt"
  check: "A client built with capacity 1 still accepts a 1048576-byte MESSAGE and closes on 1048577."
- id: STOMP-LIMIT-009
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Outbound header pair limit 2047 bytes"
  statement: "For each header given to client send, the UTF-8 bytes of name plus value before escaping (colon and EOL not counted) must not exceed 2047."
  source: "MoonSTOMP boundaries: Capacity and clock (client outbound row); moonstomp client.mbt"
  check: "A pair of 2047 raw bytes passes even if escaping doubles it; 2048 is rejected with state and records unchanged; a 3-byte character counts as 3."
- id: STOMP-LIMIT-010
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Outbound limit 128 final wire headers"
  statement: "The number of headers on the wire, including an automatic content-length, must not exceed 128."
  source: "MoonSTOMP boundaries: Capacity and clock (client outbound row); moonstomp client.mbt"
  check: "127 caller headers plus non-empty body pass (128 on the wire); 128 without content-length plus non-empty body fail; 128 including explicit content-length pass; 128 with empty body pass; 129 always fail; a rejected frame registers no receipt."
- id: STOMP-LIMIT-011
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Outbound body limit 1048576 bytes"
  statement: "Client send rejects a body larger than 1048576 bytes before producing any bytes."
  source: "MoonSTOMP boundaries: Capacity and clock (client outbound row); moonstomp client.mbt"
  check: "SEND with 1048576 bytes returns bytes; with 1048577 fails and the session stays Active."
- id: STOMP-LIMIT-012
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "The stand-alone encoder has no size limits"
  statement: "The stand-alone encoder applies syntax checks only and accepts frames above the client outbound and decoder limits."
  source: "MoonSTOMP boundaries: Protocol and backends (codec and session row); moonstomp headers.mbt"
  check: "encode with 200 headers and with a 2 MiB body succeeds while client send rejects both."
- id: STOMP-LIMIT-013
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "The default decoder accepts every frame that the client can send"
  statement: "Every frame accepted by client send can be decoded by a decoder with default limits (worst case per line 2 x 2047 + 1 = 4095 bytes)."
  source: "MoonSTOMP boundaries: Capacity and clock; moonstomp client.mbt"
  check: "Property test: generate frames at the outbound limits with all-escaped values; default decoding never fails."
- id: STOMP-LIMIT-014
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Subscription capacity 256"
  statement: "By default at most 256 subscriptions may exist at once; a subscription whose UNSUBSCRIBE awaits its receipt still occupies a slot."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "256 SUBSCRIBE pass, the 257th is rejected; with one UNSUBSCRIBE pending on its receipt the 257th is still rejected and passes after the RECEIPT."
- id: STOMP-LIMIT-015
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Transaction capacity 256"
  statement: "By default at most 256 transactions may be open at once; COMMIT or ABORT frees the slot immediately."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "256 BEGIN pass, the 257th is rejected, and passes after one COMMIT."
- id: STOMP-LIMIT-016
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Pending receipt capacity 256"
  statement: "By default at most 256 receipts may be outstanding at once; every command's receipt counts, including that of DISCONNECT and of UNSUBSCRIBE."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "With 256 outstanding receipts any further frame with a receipt header (also DISCONNECT) is rejected, the same frame without receipt passes."
- id: STOMP-LIMIT-017
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Pending delivery capacity 1024"
  statement: "By default at most 1024 deliveries may await acknowledgement over all subscriptions; the MESSAGE that would be number 1025 closes the session."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "1024 unacknowledged MESSAGEs are accepted, the 1025th fails receive and the state is Closed; deliveries staged in a transaction still count."
- id: STOMP-LIMIT-018
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Client capacities are configurable and independent"
  statement: "One capacity value (default 256) bounds subscriptions, transactions and receipts separately and max_pending (default 1024) bounds deliveries; both must be at least 1."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "capacity 1 allows one subscription, one transaction and one receipt together; capacity 0 or max_pending 0 fails construction."
- id: STOMP-LIMIT-019
  role: server
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "Exceeding a server limit should lead to ERROR and close"
  statement: "A server may limit header count, header line length and body size; when one is exceeded it should send ERROR and then close the connection."
  source: "STOMP 1.1/1.2 spec: Size Limits"
  check: "Send 100000 headers, a 16 MiB header line and an oversized body; pass if accepted, or ERROR then close; close without ERROR is a SHOULD violation; hang or crash fails."
  notes: "Size Limits does not name the command line: what a server does with a long one is what it does with an unknown command, STOMP-FRAME-026, as long as it answers in time and lives."
- id: STOMP-LIMIT-020
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  kind: document
  title: "Limits apply per frame or call, not to total memory"
  statement: "Per-frame and per-feed limits bound counts and bytes of one frame or call, not total memory, the summed size of a returned batch, peak RSS or CPU time; the caller controls chunk size and retained results."
  source: "MoonSTOMP boundaries: Capacity and clock (estimates row)"
  check: "Report and documentation review: no stated memory, throughput or CPU guarantee is derived from these limits."
  notes: "It binds what documents say: the comments of packages frame and client repeat it where the limits are."
- id: STOMP-LIMIT-021
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: assay
  title: "A stated limit on received frames is exact"
  statement: "Where its user has stated a limit on lines, headers, bodies or frames, a client or decoder takes a frame of exactly that size and refuses one that is larger, however the bytes are split."
  source: "decision; background: STOMP 1.1/1.2 spec: Size Limits"
  check: "Frames at the limit and one over it, whole and cut around the limit, compared with the codec model. A larger frame that is skipped without an error is lax."
  notes: "Having no limit breaks no law unless one was stated. Whether a CR before the LF counts, and whether a repeated header does, is left open; STOMP-LIMIT-001 and STOMP-LIMIT-003 decide that for MoonSTOMP."
- id: STOMP-LIMIT-022
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: assay
  title: "What is over a stated limit is refused before the rest has come"
  statement: "A line, a header block or a body that has outgrown its stated limit is refused without waiting for its end, and a content-length over the limit without waiting for the body."
  source: "decision; background: STOMP 1.1/1.2 spec: Size Limits"
  check: "The frame goes on past the limit, by the limit and 1 MiB, and does not end; or it stops after its blank line. The client ends the session."
  notes: "A limit that is checked only on whole frames bounds no memory. The allowance is for a reader that checks once for each buffer."
- id: STOMP-LIMIT-023
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: assay
  title: "A stated limit on what a client sends or holds is exact"
  statement: "Where its user has stated a limit on what a client sends or holds, exactly that much works and one more is refused or has to wait. A refused call writes nothing and takes no slot, and a freed slot can be used again."
  source: "decision; background: MoonSTOMP boundaries: Capacity and clock"
  check: "Calls and deliveries up to the limit and past it, with slots freed in between, compared with the session and transport models."
  notes: "A client may close the connection when it refuses."
- id: STOMP-LIMIT-024
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: assay
  title: "After a stated limit has ended a session, nothing is delivered and no caller hangs"
  statement: "A client that closes its connection over a stated limit delivers nothing that came behind the cause, and ends every call that waits."
  source: "decision; background: MoonSTOMP boundaries: Unsubscribe and failure, failure table (TCP failure row)"
  check: "A MESSAGE follows the frame that is over the limit. The application does not get it, is told of the end, and its next send returns."
- id: STOMP-LIMIT-025
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client should reserve no memory for a length that was only declared"
  statement: "A client or decoder should not allocate what a content-length announces before the bytes have come, unless a limit bounds it: a frame of a few bytes could exhaust the process."
  source: "decision; background: STOMP 1.1/1.2 spec: Size Limits"
  check: "A MESSAGE declares 256 MiB and brings ten bytes. The client refuses it, or its process does not grow by that much."
# ---- CONNECT
- id: STOMP-CONNECT-001
  role: client
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Client opens with CONNECT carrying required headers"
  statement: "The first client frame is CONNECT (or STOMP) and must carry accept-version and host; a 1.0 client sends CONNECT, with login and passcode if it authenticates."
  source: "STOMP 1.1/1.2 spec: CONNECT or STOMP Frame; Connecting"
  check: "A scripted server records the first frame: its command is CONNECT or STOMP and both headers are present; any earlier frame fails."
  notes: "host is recommended to be the name the socket was opened to, but any value is allowed."
- id: STOMP-CONNECT-002
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MAY
  basis: stated
  title: "Optional CONNECT headers"
  statement: "A client may add login, passcode and (1.1/1.2) heart-beat to CONNECT; none of the three is mandatory in the protocol."
  source: "STOMP 1.0 spec: Introduction; STOMP 1.1/1.2 spec: CONNECT or STOMP Frame"
  check: "Connect with and without each header; an open server answers CONNECTED in every case, a secured server may answer ERROR without credentials."
- id: STOMP-CONNECT-003
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "CONNECT carries no receipt header"
  statement: "Only client frames other than CONNECT may request a receipt, so CONNECT (and STOMP) must not contain a receipt header."
  source: "STOMP 1.0 spec: Receipt; STOMP 1.1/1.2 spec: Header receipt"
  check: "No captured CONNECT has receipt; the reference client rejects such a frame and stays Fresh, even if the receipt value is empty."
  notes: "The rule is stated as a permission for other frames; a server receiving it may ignore it (informational)."
- id: STOMP-CONNECT-004
  role: server
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "STOMP is handled like CONNECT in 1.2"
  statement: "A 1.2 server must treat a STOMP frame exactly as a CONNECT frame."
  source: "STOMP 1.2 spec: CONNECT or STOMP Frame"
  check: "Open two connections differing only in the command; both get CONNECTED with the same version and header set."
  notes: "The manner is that of the session; escaping is another matter, see STOMP-ESC-009."
- id: STOMP-CONNECT-005
  role: server
  versions: ["1.1"]
  level: SHOULD
  basis: stated
  title: "STOMP is handled like CONNECT in 1.1"
  statement: "A 1.1 server should treat a STOMP frame as a CONNECT frame."
  source: "STOMP 1.1 spec: CONNECT or STOMP Frame"
  check: "As for 1.2 with accept-version:1.1; a refusal is a SHOULD violation only."
- id: STOMP-CONNECT-006
  role: client
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "Clients should send CONNECT rather than STOMP"
  statement: "1.1 and 1.2 clients should send the CONNECT command rather than STOMP so that 1.0 servers still understand them."
  source: "STOMP 1.1/1.2 spec: CONNECT or STOMP Frame"
  check: "The default configuration of the client under test emits CONNECT; STOMP by default is a SHOULD violation."
- id: STOMP-CONNECT-007
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Accepted connection is answered with CONNECTED"
  statement: "A server that accepts a connection answers CONNECT with exactly one CONNECTED frame before any MESSAGE or RECEIPT."
  source: "STOMP 1.0 spec: Introduction; STOMP 1.1/1.2 spec: Connecting"
  check: "The first server frame after a valid CONNECT is CONNECTED and no second CONNECTED follows during the session."
  notes: "No text says what a server does with other frames before CONNECT; one that delivers them to others is lax."
- id: STOMP-CONNECT-008
  role: server
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "Rejected connection gets ERROR and close"
  statement: "A server that rejects a connection attempt should send an ERROR explaining why and then close the connection."
  source: "STOMP 1.1/1.2 spec: Connecting"
  check: "CONNECT with wrong passcode on a secured server: pass on ERROR then EOF; close without ERROR is a SHOULD violation; CONNECTED fails the negative test."
  notes: "The ERROR may be lost by connection lingering; EOF without ERROR after a reset is inconclusive."
- id: STOMP-CONNECT-009
  role: server
  versions: ["1.1", "1.2"]
  level: MAY
  basis: stated
  title: "An unknown virtual host may be defaulted or rejected"
  statement: "If host matches no known virtual host, a server supporting virtual hosts may use a default host or reject the connection."
  source: "STOMP 1.1/1.2 spec: CONNECT or STOMP Frame"
  check: "CONNECT with host:no-such-host.invalid must end in CONNECTED or in ERROR/close within the deadline; silence fails."
- id: STOMP-CONNECT-010
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "CONNECTED carries version"
  statement: "1.1 and 1.2 servers must set the version header of CONNECTED to the version used for the session."
  source: "STOMP 1.1/1.2 spec: CONNECTED Frame"
  check: "CONNECT with accept-version:1.1,1.2: version is present and equals '1.1' or '1.2'."
  notes: "A CONNECTED without version means a 1.0 session."
- id: STOMP-CONNECT-011
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MAY
  basis: derived
  title: "CONNECTED optional headers"
  statement: "CONNECTED may carry session (an identifier unique to the session) and, from 1.1, server and heart-beat; clients must work with and without each of them."
  source: "STOMP 1.0 spec: Introduction; STOMP 1.1/1.2 spec: CONNECTED Frame"
  check: "Clients connect with each header present and absent; if a server sends session, two parallel connections have different values."
- id: STOMP-CONNECT-012
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Format of the CONNECTED server header"
  statement: "If present, server must begin with a name token, optionally followed by '/' and a version, then by optional comments each preceded by a space."
  source: "STOMP 1.1/1.2 spec: CONNECTED Frame"
  check: "'Apache/1.3.9' and 'Name/1 (x) y' pass; an empty value, a leading space or '/1.0' fail."
- id: STOMP-CONNECT-013
  role: server
  versions: ["1.1"]
  level: MUST
  basis: stated
  title: "Rapid connect and disconnect is supported"
  statement: "Servers must support clients that connect and disconnect rapidly (1.1 MUST; 1.2 states it under Connection Lingering)."
  source: "STOMP 1.1 spec: Connecting; STOMP 1.2 spec: Connection Lingering"
  check: "1000 sequential connect, CONNECT, close cycles and 100 connect-and-close without CONNECT leave the server able to accept and serve a normal session."
  notes: "Run it for 1.2 as well, where 'must' is lower case."
- id: STOMP-CONNECT-014
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Fresh state accepts only CONNECT or STOMP"
  statement: "In Fresh, client send accepts only CONNECT or STOMP; any other command is rejected and the state stays Fresh."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "send(SEND) in Fresh fails, state is Fresh, a following valid CONNECT still succeeds and moves to Connecting."
- id: STOMP-CONNECT-015
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "CONNECT validation order and retry"
  statement: "In Fresh the client checks, in order, a non-empty host, accept-version, absence of receipt and a valid heart-beat pair (default 0,0); each violation leaves the state Fresh and returns no bytes."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "CONNECT without host, with empty host, without accept-version, with receipt, and with heart-beat '1' are each rejected; a correct CONNECT afterwards passes."
  notes: "In Fresh there is no version yet: the rule holds whatever is offered, 1.0 alone included."
- id: STOMP-CONNECT-016
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "No client frames before CONNECTED"
  statement: "In Connecting every client send (including a second CONNECT) is rejected without a state change."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "After CONNECT, send(SEND) and send(CONNECT) fail, state stays Connecting and CONNECTED is still accepted."
- id: STOMP-CONNECT-017
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Connecting accepts only CONNECTED or ERROR"
  statement: "In Connecting the only legal server frames are CONNECTED and ERROR (blank lines are allowed); any other frame, and a second CONNECTED when Active, fails receive and closes the session."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client receive row); moonstomp client.mbt"
  check: "MESSAGE or RECEIPT before CONNECTED closes; EOL then CONNECTED yields Heartbeat, Connected; CONNECTED twice closes."
- id: STOMP-CONNECT-018
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A session begins with CONNECTED"
  statement: "A client has a session once the server has answered its CONNECT with CONNECTED, with whatever optional headers, and not otherwise: an ERROR or the end of the connection in its place is no session."
  source: "STOMP 1.0 spec: Introduction; STOMP 1.1/1.2 spec: Connecting"
  check: "A scripted server answers CONNECT with a bare CONNECTED, with one full of headers, with ERROR, and by closing; the client says that it is connected in the first two cases and that it is not in the others."
  notes: "The texts describe the exchange from the server's side; the client's half follows from it."
- id: STOMP-CONNECT-019
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client waits for CONNECTED"
  statement: "A client should send no frame between its CONNECT and the server's CONNECTED, since until then neither the version nor the acceptance is known."
  source: "decision; background: STOMP 1.1/1.2 spec: Connecting, Protocol Negotiation"
  check: "A scripted server withholds CONNECTED for the quiet window: no frame arrives; EOLs are informational."
  notes: "No text forbids it outright, hence SHOULD; the reference refuses it (STOMP-CONNECT-016)."
- id: STOMP-CONNECT-020
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client object that is connected again should work like a new one"
  statement: "If a library connects one client object again, for its user or by itself, each later session should open, deliver messages, send ACKs and report its end as the first did."
  source: "decision; background: STOMP 1.1/1.2 spec: Connecting"
  check: "The session ends by a close, a reset, an ERROR, half a frame or a disconnect. The testee connects the same object again, inside or outside the callback that reports the end, up to three times. Or the first attempt fails, and the next session is held past the time limit of the first. A subscription that the library restores by itself gets a message, and its ACK. A later session that has negotiated heart-beats is held to them under STOMP-HEARTBEAT-005."
  notes: "STOMP says nothing of a library's API, hence SHOULD. An application that reconnects when it is told of the end stays offline for good if it is not told."
# ---- NEGOTIATE
- id: STOMP-NEGOTIATE-001
  role: client
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "accept-version is an increasing comma list"
  statement: "accept-version should be a comma-separated list of the supported protocol versions in increasing order."
  source: "STOMP 1.1/1.2 spec: Protocol Negotiation"
  check: "The captured value splits at commas into versions that strictly increase; spaces or decreasing order are SHOULD violations."
- id: STOMP-NEGOTIATE-002
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Missing accept-version means 1.0"
  statement: "A CONNECT without accept-version states that the client supports only 1.0; the server opens a 1.0 session or refuses."
  source: "STOMP 1.1/1.2 spec: Protocol Negotiation"
  check: "CONNECT with only login/passcode: pass on CONNECTED without version or with version:1.0, or ERROR and close; version 1.1 or 1.2 fails."
- id: STOMP-NEGOTIATE-003
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Highest common version is chosen"
  statement: "The session version is the highest version supported by both sides, and never one the client did not list."
  source: "STOMP 1.1/1.2 spec: Protocol Negotiation"
  check: "For a server supporting 1.0 to 1.2: '1.0,1.1,1.2' gives 1.2; '1.0,1.1' gives 1.1; '1.0,1.1,2.0' gives 1.1; '1.2,9.9' gives 1.2."
  notes: "Increasing order is only recommended: for '1.2,1.0,1.1' or '1.1,1.1' an ERROR is lax and a lower choice informational. A server that has 1.0 alone is not bound: accept-version is nothing to it, and 1.0 lets it acknowledge every CONNECT."
- id: STOMP-NEGOTIATE-004
  role: server
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "Without a common version a 1.2 server sends ERROR and closes"
  statement: "If there is no common version a 1.2 server must send an ERROR frame and then close the connection."
  source: "STOMP 1.2 spec: Protocol Negotiation"
  check: "accept-version:9.9 gives ERROR, then EOF within the deadline, and never CONNECTED."
  notes: "1.1 makes the ERROR a SHOULD and does not mention the close; see STOMP-NEGOTIATE-005."
- id: STOMP-NEGOTIATE-005
  role: server
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: derived
  title: "A failed negotiation should get an ERROR that lists the supported versions"
  statement: "A 1.1 server without a common version should answer ERROR; in 1.1 and 1.2 that ERROR should resemble the example: a version header with a comma list of supported versions and a text/plain explanation."
  source: "STOMP 1.1/1.2 spec: Protocol Negotiation"
  check: "accept-version:9.9 yields ERROR whose version header lists real versions; a missing ERROR (1.1) or header is a SHOULD violation; CONNECTED fails."
- id: STOMP-NEGOTIATE-006
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Version rules switch right after CONNECTED"
  statement: "Bytes following the CONNECTED frame are decoded with the rules of the negotiated version, even when they arrive in the same chunk."
  source: "STOMP 1.1/1.2 spec: Protocol Negotiation; MoonSTOMP boundaries: Preface (multi-version candidate)"
  check: "One chunk with CONNECTED version:1.1 and an ERROR whose message value is 'a\\\\rb' must fail; with version:1.2 it decodes to 'a\\rb'; with version:1.0 it stays 4 bytes."
  notes: "Decoding a whole chunk before the session sees CONNECTED would apply the wrong table. Bytes before CONNECTED ends use the rules of the highest offered version."
- id: STOMP-NEGOTIATE-007
  role: reference-client
  versions: ["1.2"]
  level: REFERENCE
  basis: derived
  title: "Strict 1.2 profile"
  statement: "In the 1.2-only profile (behaviour of 0.1.2) accept-version must be exactly '1.2' and CONNECTED must carry exactly version '1.2'."
  source: "MoonSTOMP boundaries: Protocol and backends (frame row, 0.1.2); moonstomp client.mbt"
  check: "send with accept-version '1.1,1.2', '1.1' or ' 1.2' is rejected in Fresh; CONNECTED without version, or with '1.1' or '1.2 ', closes the session."
  notes: "The boundaries document says 1.2 only in its table and three versions in its newer preface; both are kept, as this profile and as STOMP-NEGOTIATE-008."
- id: STOMP-NEGOTIATE-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: assay
  title: "Multi-version profile"
  statement: "In the multi-version profile the client may offer any increasing, duplicate-free, space-free subset of 1.0, 1.1, 1.2, and accepts only a CONNECTED version that was offered; a missing version counts as 1.0."
  source: "MoonSTOMP boundaries: Preface (multi-version candidate)"
  check: "Offer '1.0,1.1': CONNECTED 1.1, 1.0 and missing version pass; 1.2 closes. Offer '1.1,1.2': missing version closes."
  notes: "The candidate source is not public; list syntax and the missing-version rule are decisions of this project. An empty version header is not a missing one."
- id: STOMP-NEGOTIATE-009
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "The client uses the version named in CONNECTED"
  statement: "After CONNECTED the client writes and reads frames by the rules of the version that CONNECTED names, 1.0 if it names none, whatever it offered besides."
  source: "STOMP 1.1/1.2 spec: Protocol Negotiation"
  check: "A client offers several versions; for each the scripted server chooses it, and the client's next SEND with a colon in a header value is escaped as that version does."
# ---- HEARTBEAT
- id: STOMP-HEARTBEAT-001
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "heart-beat header syntax"
  statement: "A heart-beat header holds two non-negative decimal integers of milliseconds separated by one comma: what the sender can do, then what it wants to receive; 0 means none."
  source: "STOMP 1.1/1.2 spec: Heart-beating"
  check: "Emitted values match digits, comma, digits with nothing else."
  notes: "The specs say positive integers yet define 0; 0 is legal."
- id: STOMP-HEARTBEAT-002
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Missing heart-beat equals 0,0"
  statement: "A missing heart-beat header must be treated as 0,0: that party neither sends nor wants heart-beats."
  source: "STOMP 1.1/1.2 spec: Heart-beating"
  check: "CONNECT without heart-beat to a server that offers one: no timeout closes an idle client, and idle periods contain no server-side obligation."
  notes: "It binds both sides, hence the role that both share."
- id: STOMP-HEARTBEAT-003
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "The heart-beat interval is the larger of the two values; 0 disables it"
  statement: "Client-to-server interval is 0 if cx or sy is 0, else MAX(cx,sy); server-to-client interval is 0 if sx or cy is 0, else MAX(sx,cy)."
  source: "STOMP 1.1/1.2 spec: Heart-beating"
  check: "(cx,cy,sx,sy) = (10,20,30,40) gives 40 and 30; (0,20,0,40) gives 0 and 0; (5,0,5,7) gives 7 and 0."
- id: STOMP-HEARTBEAT-004
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "The server sends data at least once per heart-beat interval"
  statement: "If the server-to-client interval is n > 0 the server must put new data on the connection at least every n ms, sending an EOL when it has no frame."
  source: "STOMP 1.1/1.2 spec: Heart-beating"
  check: "Negotiate n and stay idle for 10 n: the largest gap between received bytes is at most n plus the configured tolerance (default 100 ms)."
  notes: "A single overrun is inconclusive: the law fails only if a second run shows one too."
- id: STOMP-HEARTBEAT-005
  role: client
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "The client sends data at least once per heart-beat interval"
  statement: "If the client-to-server interval is n > 0 the client must put new data on the connection at least every n ms, sending an EOL when it has no frame."
  source: "STOMP 1.1/1.2 spec: Heart-beating"
  check: "A scripted server negotiates n, stays silent except for its own beats and measures the largest gap over 10 n against n plus tolerance."
  notes: "A single overrun is inconclusive: the law fails only if a second run shows one too."
- id: STOMP-HEARTBEAT-006
  role: codec
  versions: ["1.1"]
  level: MUST
  basis: stated
  title: "1.1 heart-beat is a single LF"
  statement: "In 1.1 a heart-beat is exactly one byte 0x0A."
  source: "STOMP 1.1 spec: Heart-beating"
  check: "In an idle 1.1 session the bytes between frames are only 0x0A; a CR fails."
  notes: "1.2 permits LF or CRLF; the reference always writes one LF."
- id: STOMP-HEARTBEAT-007
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Any received data proves liveness"
  statement: "Any new bytes count as a sign of life, including an incomplete frame, so a peer trickling a large frame must not be timed out."
  source: "STOMP 1.1/1.2 spec: Heart-beating"
  check: "Send one SEND frame byte by byte with gaps below n for longer than 3 n: the connection stays open and the message is delivered."
  notes: "It binds both sides, hence the role that both share."
- id: STOMP-HEARTBEAT-008
  role: server
  versions: ["1.1", "1.2"]
  level: MAY
  basis: stated
  title: "A silent peer may be considered dead"
  statement: "If no data arrives within at least the negotiated interval a receiver may treat the connection as dead, and it should allow an error margin."
  source: "STOMP 1.1/1.2 spec: Heart-beating"
  check: "Client promises n and goes silent: closing earlier than n fails; closing after n passes; never closing is informational."
  notes: "The freedom begins at the interval of STOMP-HEARTBEAT-003; an earlier close breaks that interval and is no use of the freedom."
- id: STOMP-HEARTBEAT-009
  role: codec
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Reference heart-beat parsing"
  statement: "A heart-beat value is valid only if it has exactly one comma and both parts are ASCII decimal 0 to 2147483647 without sign or spaces; a bad value on CONNECT is rejected in Fresh, on CONNECTED it closes the session."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp heartbeat.mbt"
  check: "'0,100' and '2147483647,0' pass; '1', '1,2,3', '-1,2', '1, 2', ',', '2147483648,0' fail."
- id: STOMP-HEARTBEAT-010
  role: reference-client
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "A heart-beat is due at exactly the send interval"
  statement: "With send interval s > 0 a beat is due when now minus time of last sent data is >= s, both measured from the receipt of CONNECTED at the start."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp heartbeat.mbt"
  check: "CONNECTED at t=0, s=10: tick(9) returns nothing, tick(10) returns one LF."
- id: STOMP-HEARTBEAT-011
  role: reference-client
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "The peer times out only after the interval plus the tolerance"
  statement: "With receive interval r > 0 the peer is timed out when now minus time of last received data is > r + 100 ms (strictly greater, default tolerance)."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp heartbeat.mbt"
  check: "Last data at t=100, r=10: tick(210) passes, tick(211) fails and the state is Closed with all records cleared."
- id: STOMP-HEARTBEAT-012
  role: codec
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Tolerance and negotiation inputs are validated"
  statement: "The stand-alone clock takes a tolerance of 0 to 2147483647 ms (default 100) and negotiation rejects any negative input."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp heartbeat.mbt"
  check: "Tolerance 0 and 2147483647 pass, -1 and 2147483648 fail; negotiate(-1,0,0,0) fails; with tolerance 5, r=20, last data 19: dead at 45, alive at 44."
- id: STOMP-HEARTBEAT-013
  role: reference-client
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "A timeout takes precedence over a due heart-beat; at most one LF per tick"
  statement: "If a tick finds the peer dead it fails and returns no bytes even when a beat is due; otherwise a tick returns at most one LF however many intervals passed."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp client.mbt"
  check: "s=10, r=10: tick(1000) without received data fails; with data received at 1000, tick(1000) returns exactly one byte."
- id: STOMP-HEARTBEAT-014
  role: reference-client
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "What restarts the send and receive timers"
  statement: "Each successful client send or emitted beat restarts the send timer; each non-empty received chunk, even a partial frame, restarts the receive timer; an empty chunk restarts nothing."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp client.mbt"
  check: "receive('M') at 100 keeps the peer alive until 210; receive('') at 100 does not; a SEND at 9 moves the next beat from 10 to 19."
- id: STOMP-HEARTBEAT-015
  role: reference-client
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "tick records a heart-beat as sent; polling the clock does not"
  statement: "Polling the bare clock does not mark a beat as sent (it stays due until sent data is recorded), while client tick records the beat as sent when it returns the LF."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row: tick is local intent); moonstomp heartbeat.mbt, client.mbt"
  check: "clock.poll(10) twice reports due twice; client.tick(10) then client.tick(10) returns LF then nothing; if the LF cannot be written the caller must fail the session."
- id: STOMP-HEARTBEAT-016
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Heart-beats are sent only in an Active session that negotiated them"
  statement: "No beat is emitted before CONNECTED, while Disconnecting, after close, in a 1.0 session, or when the negotiated send interval is 0."
  source: "MoonSTOMP boundaries: Preface (0.1.2 tick rule); moonstomp client.mbt"
  check: "tick in Fresh, Connecting and Disconnecting at any later time returns empty; with 0,0 negotiated tick never returns an LF and never times out."
  notes: "The texts define no heart-beat in 1.0 or before CONNECTED: extra EOLs there are informational, timing out a peer for their absence fails."
- id: STOMP-HEARTBEAT-017
  role: client
  versions: ["1.1", "1.2"]
  level: MAY
  basis: derived
  title: "A client may send EOLs without negotiating heart-beats"
  statement: "A client may send EOLs between frames although no heart-beats were negotiated."
  source: "STOMP 1.1/1.2 spec: Augmented BNF; Heart-beating"
  check: "Answer with heart-beat:0,0 and count the EOLs of an idle session."
  notes: "The grammar allows any number. A flood usually comes from a timer that was started with an interval of 0."
# ---- CLOCK
- id: STOMP-CLOCK-001
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Time is caller-supplied non-negative monotonic milliseconds"
  statement: "send, receive and tick take a signed 64-bit millisecond time that starts at 0 or later and must not decrease; equal values are allowed and no wall clock is read."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp client.mbt"
  check: "now = -1 as first value fails, 0 passes, repeating the same value passes, 9223372036854775807 passes."
- id: STOMP-CLOCK-002
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "send is rejected if time goes backwards"
  statement: "client send with a time below the last accepted one fails, returns no bytes and leaves state, records and clock unchanged."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "After tick(10) in Fresh, send(CONNECT, 9) fails with state Fresh and send(CONNECT, 10) passes."
- id: STOMP-CLOCK-003
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "receive and tick close the session if time goes backwards"
  statement: "receive or tick with a time below the last accepted one fails and closes the session in Fresh, Connecting, Active and Disconnecting alike."
  source: "MoonSTOMP boundaries: Preface (0.1.2 tick rule); moonstomp client.mbt"
  check: "CONNECT at 100 then tick(99) gives Closed; CONNECT at 100 then CONNECTED at 99 gives Closed; DISCONNECT at 10 then tick(9) gives Closed with 0 pending receipts."
- id: STOMP-CLOCK-004
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "tick advances the clock in every state except Closed"
  statement: "tick validates and advances the clock in every state except Closed, but beats and timeouts happen only in Active; in Closed it returns empty bytes for any time value, with no error and no effect."
  source: "MoonSTOMP boundaries: Preface (0.1.2 tick rule); moonstomp client.mbt"
  check: "CONNECT at 100, tick(101) returns empty, then receive at 100 fails and closes; afterwards tick(-1), tick(0) and tick(5) return empty without error."
- id: STOMP-CLOCK-005
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "A rejected send still advances time"
  statement: "Time is validated and stored before the frame is checked, so a send rejected for its content has still moved the clock forward."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row: time stays monotonic); moonstomp client.mbt"
  check: "Active at 0: send(invalid frame, 50) fails; a following send(valid, 49) fails; send(valid, 50) passes."
  notes: "No contradiction to STOMP-CLIENT-002: the state that a rejected send leaves unchanged does not include the time."
- id: STOMP-CLOCK-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Core has no handshake or request deadline"
  statement: "The core never times out a handshake, receipt or other request by itself; ticks are scheduled by the caller."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row)"
  check: "CONNECT at 0, tick at 10^12 stays Connecting; a pending receipt without heart-beats stays pending for any time."
- id: STOMP-CLOCK-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Transport timing defaults"
  statement: "The transport waits 5000 ms for CONNECTED and for a receipt by default, ticks every 25 ms by default, and starts ticking only once the session is Active."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp transport/tcp.cjs"
  check: "A silent scripted peer makes connect fail after 5 s (within 500 ms); tick interval 1 and 2147483647 are accepted, 0 and 2147483648 rejected."
  notes: "Application blocking, scheduling delay and broker overload are outside the guarantee."
# ---- SEND
- id: STOMP-SEND-001
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "SEND requires destination"
  statement: "SEND has one required header, destination; from 1.1 a server that cannot process a SEND for any reason must send ERROR and then close the connection."
  source: "STOMP 1.0/1.1/1.2 spec: SEND"
  check: "SEND without destination yields ERROR then EOF in 1.1/1.2. A 1.0 server may send ERROR and need not: what it does is recorded."
  notes: "A connection that is closed without ERROR over a SEND that is no frame at all, as one with an undefined escape, is lax."
- id: STOMP-SEND-002
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Destinations are opaque strings"
  statement: "STOMP assigns no syntax or delivery semantics to a destination; a MESSAGE produced by a STOMP SEND should carry the identical destination (1.2 SHOULD)."
  source: "STOMP 1.0/1.1/1.2 spec: SEND; MESSAGE"
  check: "Destinations with spaces, Unicode and (1.1/1.2) escaped colons either work unchanged or give ERROR; a changed destination in MESSAGE is a SHOULD violation in 1.2 and informational before."
  notes: "What a destination means is the server's: one that takes a space before its name for nothing breaks no rule of headers (STOMP-HDR-007), as long as the MESSAGE names what was sent."
- id: STOMP-SEND-003
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "User headers pass through"
  statement: "User-defined headers of a SEND must be present unchanged in the resulting MESSAGE frames."
  source: "STOMP 1.1/1.2 spec: SEND; MESSAGE"
  check: "SEND with x-a:1, an empty x-b, a Unicode x-c and an escaped x-d; each first value in MESSAGE equals the value sent."
- id: STOMP-SEND-004
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Message body is conveyed unchanged"
  statement: "The MESSAGE body contains the contents of the SEND body, byte for byte."
  source: "STOMP 1.0/1.1/1.2 spec: MESSAGE"
  check: "Bodies of 0, 1, 65536 bytes and all 256 byte values with content-length arrive identical."
  notes: "No text says that content-type is passed on. From 1.1 a MESSAGE should have one that describes its body, so losing or changing it is lax; 1.0 does not know the header, and the choice is recorded."
- id: STOMP-SEND-005
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Reference SEND validation"
  statement: "client send of SEND needs Active state, a non-empty destination and, if a transaction header is present, an open transaction; an empty body is allowed."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "Missing or empty destination, unknown transaction and transaction '' are rejected with state Active and no receipt registered; destination 'x' with empty body passes."
- id: STOMP-SEND-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "The client does not inspect bodies or guarantee delivery"
  statement: "The client does not inspect MIME body semantics, create broker queues, or promise persistence, redelivery, dead-lettering, ordering after recovery or exactly-once delivery."
  source: "MoonSTOMP boundaries: Protocol and backends (business semantics row)"
  check: "A body that contradicts its content-type is sent unchanged; reports and documents contain none of the listed promises."
- id: STOMP-SEND-007
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A client sends one SEND per message, in order, to the given destination"
  statement: "A client that sends a message puts one SEND frame on the connection for it, with the destination that its user gave, in the order in which the user sent."
  source: "STOMP 1.0/1.1/1.2 spec: SEND"
  check: "A user sends to several destinations, and several messages to one; the scripted server sees one SEND for each, with that destination, in that order."
  notes: "STOMP-SEND-001 says what a server must demand; this is the half of who sends."
- id: STOMP-SEND-008
  role: client
  versions: ["1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A client sends user headers unchanged"
  statement: "Headers that a user adds to a message stand in the SEND, with the names and values that the user gave once they are decoded."
  source: "STOMP 1.1/1.2 spec: SEND, Repeated Header Entries"
  check: "A user adds headers; the scripted server decodes each of them to the bytes given."
  notes: "Where a library has no way to add headers there is nothing to check."
- id: STOMP-SEND-009
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MAY
  basis: derived
  title: "Order and retention are the server's choice"
  statement: "A server may reorder messages, drop those that have no subscriber, and give each to one subscriber or to all."
  source: "STOMP 1.1/1.2 spec: Protocol Overview; SEND"
  check: "Send a burst of 500, and one message after the consumer has left; record the order, and whether that message waits. A message that the burst loses breaks STOMP-SEND-004."
- id: STOMP-SEND-010
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client should be able to send a received message on"
  statement: "Given the headers of a received message, a library should send a frame with the destination and the body of the call, or return an error. The received message should stay as it was."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: SEND, MESSAGE; STOMP 1.1/1.2 spec: Header content-length"
  check: "The application sends the headers of a MESSAGE to another destination, with its own body, a longer one and a shorter one. It then acknowledges the message."
  notes: "The application has a part in such a frame, hence SHOULD. A library that leaves content-length to its user is not held to the count."
# ---- SUBSCRIBE
- id: STOMP-SUBSCRIBE-001
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "SUBSCRIBE requires destination and id"
  statement: "SUBSCRIBE must carry destination and (1.1/1.2) id; a server that cannot create the subscription must send ERROR and then close the connection."
  source: "STOMP 1.1/1.2 spec: SUBSCRIBE; SUBSCRIBE id Header"
  check: "SUBSCRIBE lacking destination gives ERROR then EOF, and so does one lacking id, unless its subscription delivers; a complete one delivers later messages."
  notes: "The id is required of the client, and the ERROR of a server that cannot create the subscription: one that creates it without id is lax."
- id: STOMP-SUBSCRIBE-002
  role: server
  versions: ["1.0"]
  level: SHOULD
  basis: stated
  title: "1.0 subscription id"
  statement: "In 1.0 destination is required and id optional; if id was given, MESSAGE frames for it should carry a subscription header with that id."
  source: "STOMP 1.0 spec: SUBSCRIBE"
  check: "In 1.0 SUBSCRIBE without id works; with id:s each MESSAGE has subscription:s (absence is a SHOULD violation)."
- id: STOMP-SUBSCRIBE-003
  role: client
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Different subscriptions use different ids"
  statement: "Within one connection simultaneously open subscriptions must use different ids (1.1 requires the id to be unique in the session)."
  source: "STOMP 1.1/1.2 spec: SUBSCRIBE id Header"
  check: "Captured SUBSCRIBE ids of open subscriptions never repeat; a server given a repeated id may answer ERROR (informational)."
  notes: "1.1 says it as well: an id must be included to identify the subscription uniquely."
- id: STOMP-SUBSCRIBE-004
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "ack modes and default"
  statement: "Valid ack values are auto, client and client-individual and a missing ack means auto."
  source: "STOMP 1.1/1.2 spec: SUBSCRIBE ack Header"
  check: "Each value and its absence are accepted; without ack no ACK is needed; ack:bogus gives ERROR or is lax."
- id: STOMP-SUBSCRIBE-005
  role: server
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "1.0 ack modes"
  statement: "In 1.0 valid ack values are auto (default) and client; client-individual is not defined."
  source: "STOMP 1.0 spec: SUBSCRIBE"
  check: "1.0 sessions accept auto, client and no ack; support for client-individual is informational."
  notes: "The 1.0 example writes 'ack: client' with a space; see STOMP-HDR-008."
- id: STOMP-SUBSCRIBE-006
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "client mode is cumulative"
  statement: "In client mode an ACK covers the named message and all messages sent before it on the same subscription."
  source: "STOMP 1.1/1.2 spec: SUBSCRIBE ack Header"
  check: "Deliver m1, m2, m3, ACK m2 with receipt, drop the connection, resubscribe: only m3 may be redelivered."
  notes: "Redelivery itself is MAY; without it the case is unsupported. Redelivery of m1 or m2 fails, and so does the loss of m3 where a control message comes back."
- id: STOMP-SUBSCRIBE-007
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "client-individual is not cumulative"
  statement: "In client-individual mode an ACK or NACK affects only the named message and must not acknowledge an earlier one."
  source: "STOMP 1.1/1.2 spec: SUBSCRIBE ack Header"
  check: "Deliver m1, m2, ACK m2 with receipt, drop and resubscribe: m2 must not come back; m1 not coming back within the window is informational unless the broker is known to redeliver."
- id: STOMP-SUBSCRIBE-008
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MAY
  basis: stated
  title: "Unacknowledged messages may be redelivered"
  statement: "In client modes a message without ACK is not considered consumed; after a connection failure the server may deliver it to another client. In auto mode it counts as received once sent."
  source: "STOMP 1.0/1.1/1.2 spec: SUBSCRIBE; ACK"
  check: "Drop a connection with an unacknowledged message and resubscribe; record redelivery yes/no with the observation window."
- id: STOMP-SUBSCRIBE-009
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MAY
  basis: stated
  title: "Server-specific subscription headers"
  statement: "Servers may support extra SUBSCRIBE headers, such as selector in 1.0, to customise delivery; their meaning is outside the protocol."
  source: "STOMP 1.0/1.1/1.2 spec: SUBSCRIBE"
  check: "SUBSCRIBE with x-unknown:1 normally creates the subscription; an ERROR is informational, a broken session without ERROR fails."
- id: STOMP-SUBSCRIBE-010
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "MESSAGE required headers"
  statement: "MESSAGE carries destination and message-id in every version, plus subscription equal to the subscription's id in 1.1 and 1.2; message-id identifies the message uniquely."
  source: "STOMP 1.0/1.1/1.2 spec: MESSAGE"
  check: "Over 1000 deliveries each MESSAGE has the headers, subscription names an open subscription and no two messages on it share a message-id."
  notes: "1.2 asks for a subscription header in every MESSAGE, so also of a server that lets subscribe without id; 1.1 words it as a header that is set to the id."
- id: STOMP-SUBSCRIBE-011
  role: server
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "MESSAGE ack header in client modes"
  statement: "In 1.2 a MESSAGE for a client or client-individual subscription must carry an ack header with a value that identifies it for ACK/NACK."
  source: "STOMP 1.2 spec: MESSAGE"
  check: "Each such MESSAGE has a non-empty ack value, different among unsettled messages of the connection; for auto its presence is informational."
- id: STOMP-SUBSCRIBE-012
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Reference SUBSCRIBE validation"
  statement: "client send of SUBSCRIBE needs non-empty id and destination, an id not in use (also not awaiting an UNSUBSCRIBE receipt), and ack absent or exactly auto, client or client-individual."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "Missing or empty id or destination, duplicate id, ack 'Auto' or '' are rejected with state Active and no slot used."
  notes: "Decision: the reference requires id in 1.0 too and refuses client-individual there."
- id: STOMP-SUBSCRIBE-013
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "A subscription id cannot be reused while it has unacknowledged messages"
  statement: "A subscription id cannot be subscribed again while any delivery recorded under that id is unsettled, even if the old subscription is gone."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "Two unsettled messages on s, UNSUBSCRIBE s, SUBSCRIBE s rejected with 2 pending; after a cumulative ACK of the last one SUBSCRIBE s passes."
- id: STOMP-SUBSCRIBE-014
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "MESSAGE must match a known subscription"
  statement: "A MESSAGE with missing or empty destination, message-id or subscription, or with a subscription id not currently recorded, fails receive and closes the session."
  source: "MoonSTOMP boundaries: Unsubscribe and failure; moonstomp client.mbt"
  check: "Each header removed in turn, and subscription:other, give Closed; a complete MESSAGE for an open subscription passes."
  notes: "1.0 (decision of this project): subscription may be absent if exactly one open subscription has the MESSAGE's destination; otherwise it closes too."
- id: STOMP-SUBSCRIBE-015
  role: reference-client
  versions: ["1.2"]
  level: REFERENCE
  basis: derived
  title: "MESSAGE ack value rules"
  statement: "For client and client-individual subscriptions the MESSAGE must carry a non-empty ack value not used by any other pending delivery of the connection, otherwise the session closes; auto deliveries need no ack and are never recorded."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "Missing ack, empty ack, and the same ack on two subscriptions each close; on auto, repeated ack values pass and pending deliveries stay 0."
  notes: "The pending limit is checked before the duplicate check."
- id: STOMP-SUBSCRIBE-016
  role: client
  versions: ["1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A client routes MESSAGE by its subscription header"
  statement: "A client hands a MESSAGE to the subscription whose id its subscription header holds, whatever its destination, and to no other."
  source: "STOMP 1.1/1.2 spec: SUBSCRIBE id Header; MESSAGE"
  check: "Two subscriptions, also to one destination; messages for each in turn are shown under the id that they name."
  notes: "That the id lets a client relate a MESSAGE to its subscription is the text's; that the client then does so is our reading."
- id: STOMP-SUBSCRIBE-017
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A client's SUBSCRIBE carries destination and, from 1.1, id"
  statement: "SUBSCRIBE carries the destination that the user gave and, from 1.1, a non-empty id."
  source: "STOMP 1.0/1.1/1.2 spec: SUBSCRIBE"
  check: "A user subscribes in each version; the scripted server sees the destination and, from 1.1, an id."
- id: STOMP-SUBSCRIBE-018
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A client's SUBSCRIBE carries the ack mode that the user chose"
  statement: "The ack header of SUBSCRIBE is the mode that the user chose, in the spelling of the version; for auto it may be absent."
  source: "STOMP 1.0 spec: SUBSCRIBE; STOMP 1.1/1.2 spec: SUBSCRIBE ack Header"
  check: "A user subscribes in each mode that the version has; the scripted server sees that value, or none for auto."
  notes: "client-individual came with 1.1; a client that is asked for it in 1.0 may refuse."
- id: STOMP-SUBSCRIBE-019
  role: client
  versions: ["1.0"]
  level: MUST
  basis: derived
  title: "A 1.0 client hands on the messages of its open subscriptions"
  statement: "A client hands each MESSAGE for an open subscription to its user, also after a MESSAGE that the server sent for another subscription before it read its UNSUBSCRIBE."
  source: "STOMP 1.0 spec: SUBSCRIBE, UNSUBSCRIBE"
  check: "The scripted 1.0 server sends a MESSAGE after the client has written UNSUBSCRIBE, and then one for another subscription, which is shown. The first may be shown or dropped."
  notes: "The text has messages delivered until the subscription is removed, so no server can keep one from crossing UNSUBSCRIBE. STOMP-SUBSCRIBE-016 covers later versions."
- id: STOMP-SUBSCRIBE-020
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A callback should be able to block and to call its library"
  statement: "A session should go on when a callback blocks for a while or calls the library. Such a call should take effect or return an error."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: MESSAGE"
  check: "A callback throws, blocks or calls the library while further messages arrive, once or for each message of a burst. The callback returns, its frame is sent, and the messages are delivered."
  notes: "STOMP says nothing of a library's API, hence SHOULD. An uncaught exception may end the connection or the process. From 1.1 on, losing messages on a connection that stays open breaks SUBSCRIBE-016."
- id: STOMP-SUBSCRIBE-021
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client should have no data race"
  statement: "A library should synchronise its own threads with each other, and with the calls that an application makes while messages arrive."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: MESSAGE; The Go Memory Model"
  check: "A testee in Go is built with the race detector. No report has both of its accesses in the library."
  notes: "STOMP says nothing of a library's threads, hence SHOULD. A race with the testee's own code is recorded as info."
# ---- UNSUBSCRIBE
- id: STOMP-UNSUBSCRIBE-001
  role: client
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "UNSUBSCRIBE carries the id of an existing subscription"
  statement: "In 1.1/1.2 UNSUBSCRIBE must carry an id equal to that of an existing subscription of the connection."
  source: "STOMP 1.1/1.2 spec: UNSUBSCRIBE"
  check: "Every captured UNSUBSCRIBE id matches an open subscription; a server given an unknown id may answer ERROR or ignore it (informational)."
- id: STOMP-UNSUBSCRIBE-002
  role: server
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "1.0 UNSUBSCRIBE by destination or id"
  statement: "In 1.0 UNSUBSCRIBE carries either destination or, if the subscription had one, id; both forms remove the subscription."
  source: "STOMP 1.0 spec: UNSUBSCRIBE"
  check: "Two 1.0 subscriptions, one removed by destination and one by id; with receipts, no later MESSAGE arrives for either."
- id: STOMP-UNSUBSCRIBE-003
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "No MESSAGE after a subscription is removed"
  statement: "Once a subscription is removed the connection receives no further MESSAGE for it."
  source: "STOMP 1.0/1.1/1.2 spec: UNSUBSCRIBE"
  check: "UNSUBSCRIBE with receipt; after its RECEIPT send 100 messages to the destination: none is delivered to the old id within the window."
  notes: "Messages before the RECEIPT are in flight and legal. Without a receipt the boundary is time: a subscription is not removed if it still gets a message that its own connection has sent more than a reply deadline after the UNSUBSCRIBE."
- id: STOMP-UNSUBSCRIBE-004
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "UNSUBSCRIBE with receipt keeps the subscription until the receipt"
  statement: "Until the matching RECEIPT arrives the subscription and its ack mode stay recorded, so MESSAGEs that arrive first are accepted and tracked in the original mode."
  source: "MoonSTOMP boundaries: Unsubscribe and failure; moonstomp client.mbt"
  check: "UNSUBSCRIBE(s, receipt r), MESSAGE on s, RECEIPT r in one chunk: events Message, Receipt, state Active, and the message can still be ACKed."
  notes: "This is a bounded local policy; it is not claimed that every broker orders frames so."
- id: STOMP-UNSUBSCRIBE-005
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Pending UNSUBSCRIBE blocks repeats and id reuse"
  statement: "While an UNSUBSCRIBE awaits its receipt, a second UNSUBSCRIBE of the same id and a SUBSCRIBE with the same id are rejected without a state change."
  source: "MoonSTOMP boundaries: Unsubscribe and failure; moonstomp client.mbt"
  check: "Both sends fail and the state stays Active; after the RECEIPT (no delivery pending) UNSUBSCRIBE fails as unknown and SUBSCRIBE with the id passes."
- id: STOMP-UNSUBSCRIBE-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Only the matching receipt completes the removal"
  statement: "The subscription is removed exactly when the receipt named in its UNSUBSCRIBE arrives; other receipts and elapsed time do not remove it."
  source: "MoonSTOMP boundaries: Unsubscribe and failure; moonstomp client.mbt"
  check: "With receipts r1 (SEND) and r2 (UNSUBSCRIBE s) pending, RECEIPT r1 then MESSAGE on s passes; RECEIPT r2 then MESSAGE on s closes the session."
- id: STOMP-UNSUBSCRIBE-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "UNSUBSCRIBE without receipt removes at once"
  statement: "Without a receipt header the subscription is removed immediately on send; a later MESSAGE for that id fails receive and closes the session."
  source: "MoonSTOMP boundaries: Unsubscribe and failure; moonstomp client.mbt"
  check: "UNSUBSCRIBE(s) then MESSAGE on s gives Closed; the caller must have stopped delivery first, the library never guesses when the server finished."
- id: STOMP-UNSUBSCRIBE-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Delivered messages can still be acknowledged after UNSUBSCRIBE"
  statement: "Removing a subscription by either form keeps its pending deliveries, which can still be ACKed or NACKed with their original cumulative or individual meaning."
  source: "MoonSTOMP boundaries: Unsubscribe and failure; moonstomp client.mbt"
  check: "client mode: deliver a, b; UNSUBSCRIBE without receipt; ACK b settles both (0 pending)."
- id: STOMP-UNSUBSCRIBE-009
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Reference UNSUBSCRIBE validation"
  statement: "client send of UNSUBSCRIBE with missing, empty or unknown id is rejected, leaving state and records unchanged."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "Each case fails with state Active; no receipt is registered for the rejected frame."
  notes: "In 1.0 too: the reference always subscribes with an id (STOMP-SUBSCRIBE-012), so it never needs the form by destination that STOMP-UNSUBSCRIBE-002 demands of servers."
- id: STOMP-UNSUBSCRIBE-010
  role: client
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "A 1.0 client's UNSUBSCRIBE carries id or destination"
  statement: "A 1.0 UNSUBSCRIBE carries the destination of the subscription or, if the subscription had one, its id."
  source: "STOMP 1.0 spec: UNSUBSCRIBE"
  check: "A user ends a subscription; the scripted 1.0 server sees one of the two, with the value of the SUBSCRIBE."
# ---- ACK
- id: STOMP-ACK-001
  role: client
  versions: ["1.0"]
  level: MUST
  basis: stated
  title: "1.0 ACK carries message-id"
  statement: "A 1.0 ACK must carry message-id equal to that of the MESSAGE; transaction is optional."
  source: "STOMP 1.0 spec: ACK"
  check: "A scripted 1.0 server checks each ACK: message-id equals a delivered one; a server given no message-id answers ERROR."
- id: STOMP-ACK-002
  role: client
  versions: ["1.1"]
  level: MUST
  basis: stated
  title: "1.1 ACK and NACK carry message-id and subscription"
  statement: "A 1.1 ACK or NACK must carry message-id equal to that of the MESSAGE and subscription equal to the subscription's id; transaction is optional."
  source: "STOMP 1.1 spec: ACK; NACK"
  check: "Captured 1.1 ACK/NACK have both headers with matching values; a server given only one of them must not settle the message."
- id: STOMP-ACK-003
  role: client
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "1.2 ACK and NACK carry the MESSAGE's ack value as id"
  statement: "A 1.2 ACK or NACK must carry id equal to the ack header of the MESSAGE, not its message-id; transaction is optional."
  source: "STOMP 1.2 spec: ACK; NACK"
  check: "A scripted 1.2 server uses ack values different from message-id; every ACK/NACK id equals the ack value."
- id: STOMP-ACK-004
  role: client
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Processed messages are acknowledged in client modes"
  statement: "With ack client or client-individual the client must send ACK for messages it processed, singly or cumulatively as the mode allows; with auto it need not."
  source: "STOMP 1.1/1.2 spec: SUBSCRIBE ack Header"
  check: "After processing 3 messages: client-individual shows 3 ACKs, client shows at least one ACK of the last, auto may show none."
- id: STOMP-ACK-005
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MAY
  basis: derived
  title: "A server may ignore an unknown ACK or answer with ERROR"
  statement: "No version defines the reaction to an ACK or NACK whose identifiers match no unsettled message, or belong to an auto subscription; ERROR (then close in 1.2) or ignoring are both conforming."
  source: "STOMP 1.0/1.1/1.2 spec: ACK; ERROR"
  check: "ACK an invented id with a receipt: pass on RECEIPT or on ERROR; settling another message or hanging fails; record the choice."
- id: STOMP-ACK-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "ACK must match a pending unstaged delivery"
  statement: "client send of ACK or NACK with a missing, empty, unknown or already settled identifier, or one of an auto subscription, is rejected and the session stays Active; an unknown transaction is checked first."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "Each case fails without changing pending counts; ACK twice of the same id: the second fails; unknown id plus unknown transaction reports the transaction."
- id: STOMP-ACK-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Which pending deliveries an ACK or NACK removes"
  statement: "Outside a transaction ACK or NACK removes exactly the named delivery in client-individual mode; in client mode it removes it and every earlier delivery (arrival order) of the same subscription and nothing of other subscriptions."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "client: deliver s:a, t:b, s:c; ACK c leaves exactly t:b pending. client-individual: deliver a, b; NACK b leaves a, ACK b then fails."
- id: STOMP-ACK-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Transactional ACK is staged"
  statement: "ACK or NACK with a transaction marks the covered deliveries as staged in that transaction; they stay pending, count against the limit, and cannot be acknowledged again until ABORT."
  source: "MoonSTOMP boundaries: Protocol and backends (real compatibility row); moonstomp client.mbt"
  check: "ACK(a, tx): pending still 1; ACK a or NACK a with or without tx fails; after COMMIT pending is 0."
- id: STOMP-ACK-009
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Cumulative overlap with staged deliveries is rejected"
  statement: "A cumulative ACK or NACK is rejected, changing nothing, if it or any earlier delivery of the same subscription is already staged, even in the same transaction."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "client mode: ACK(a, tx); ACK b, ACK(b, tx) and NACK b all fail with 2 pending; after ABORT tx, ACK b leaves 0."
  notes: "The texts are silent; a third party that allows the overlap inside one transaction is informational."
- id: STOMP-ACK-010
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Delivery key per version"
  statement: "Pending deliveries are keyed by the ack value in 1.2, by subscription plus message-id in 1.1, and by message-id in 1.0; a duplicate pending key closes the session."
  source: "MoonSTOMP boundaries: Protocol and backends (real compatibility row: versioned ACK)"
  check: "In 1.1 equal message-ids on two subscriptions pass and are settled separately; the same pair twice closes; a 1.1 MESSAGE needs no ack header."
  notes: "Only the 1.2 rule is visible in the public source; 1.0/1.1 keys follow from the specs."
# ---- NACK
- id: STOMP-NACK-001
  role: client
  versions: ["1.0"]
  level: MUST
  basis: derived
  title: "NACK does not exist in 1.0"
  statement: "A client must not send NACK in a 1.0 session; the reference rejects it without a state change."
  source: "STOMP 1.0 spec: Augmented BNF; Introduction, list of commands"
  check: "In a 1.0 session send(NACK) fails and no bytes are written; sent raw, a server may answer ERROR."
  notes: "In 1.0 the encoder knows no such command, so the reference refuses it before anything else (STOMP-FRAME-022, STOMP-CLIENT-003)."
- id: STOMP-NACK-002
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "NACK scope follows the ack mode"
  statement: "NACK applies to the single named message in client-individual mode and, in client mode, to all messages sent before it and not yet ACKed or NACKed."
  source: "STOMP 1.1/1.2 spec: NACK"
  check: "client mode: deliver m1, m2, m3, NACK m2 with receipt, then ACK m3: m1 and m2 show the broker's NACK effect (or none), never m3."
  notes: "1.1 does not restrict the all-messages form to client mode in words; treat both versions alike."
- id: STOMP-NACK-003
  role: server
  versions: ["1.1", "1.2"]
  level: MAY
  basis: stated
  title: "NACK effect is server specific"
  statement: "After NACK the server may redeliver to another client, discard, or dead-letter the message; none of these outcomes is a violation."
  source: "STOMP 1.1/1.2 spec: NACK"
  check: "NACK with receipt, observe for a stated window, classify as redelivered, discarded or dead-lettered; only an ERROR on a valid NACK is reported."
- id: STOMP-NACK-004
  role: client
  versions: ["1.2"]
  level: SHOULD
  basis: stated
  title: "Unprocessed messages are NACKed"
  statement: "In client mode a 1.2 client that did not process some messages should send NACK for them."
  source: "STOMP 1.2 spec: SUBSCRIBE ack Header"
  check: "Handler failure in the client under test leads to a NACK; absence is a SHOULD violation."
- id: STOMP-NACK-005
  role: reference-client
  versions: ["1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "The client tracks NACK like ACK and does not guarantee redelivery"
  statement: "Locally NACK has the same validation, cumulative, staging and removal rules as ACK; the library never presents it as a retry or redelivery guarantee."
  source: "MoonSTOMP boundaries: Protocol and backends (business semantics and real compatibility rows); moonstomp client.mbt"
  check: "Run the ACK record tests with NACK in place of ACK and compare pending counts; documents contain no retry promise."
# ---- TX
- id: STOMP-TX-001
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "BEGIN, COMMIT and ABORT require transaction"
  statement: "BEGIN, COMMIT and ABORT each require a transaction header; COMMIT and ABORT must name a transaction in progress."
  source: "STOMP 1.0/1.1/1.2 spec: BEGIN; COMMIT; ABORT"
  check: "Each command without the header, and COMMIT or ABORT of an unknown id, gives ERROR; a server that accepts it is lax."
  notes: "The header is required of the client. No text says how a server refuses."
- id: STOMP-TX-002
  role: client
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "Concurrent transactions use different ids"
  statement: "Within one connection different transactions must use different transaction identifiers."
  source: "STOMP 1.2 spec: BEGIN"
  check: "Captured BEGIN ids are never equal to a transaction still open; a server given a repeated open id may answer ERROR."
- id: STOMP-TX-003
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Transactional SEND is atomic"
  statement: "Messages sent with a transaction header are handled atomically: none becomes visible before COMMIT, all do after it, and none after ABORT."
  source: "STOMP 1.0/1.1/1.2 spec: BEGIN; COMMIT; ABORT"
  check: "SEND 3 messages in tx, check no delivery for 300 ms, COMMIT with receipt, receive 3; repeat with ABORT and observe none for 300 ms."
- id: STOMP-TX-004
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "A transactional ACK should take effect only on COMMIT"
  statement: "An ACK (1.1/1.2 also NACK) with a transaction header should take effect only on COMMIT and have no effect after ABORT."
  source: "STOMP 1.0/1.1/1.2 spec: ACK; BEGIN"
  check: "ACK in tx, ABORT, drop connection, resubscribe: redelivery passes; loss is a SHOULD violation unless the broker profile lists it as a known limitation."
- id: STOMP-TX-005
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Open transactions are aborted on DISCONNECT or connection failure"
  statement: "Transactions not committed are implicitly aborted when the client sends DISCONNECT or the connection fails."
  source: "STOMP 1.1/1.2 spec: BEGIN"
  check: "SEND in tx then (a) DISCONNECT, (b) socket reset: another client observes no message within the window."
- id: STOMP-TX-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Reference BEGIN validation"
  statement: "client send of BEGIN needs a non-empty transaction id that is not currently open; an id may be used again after its COMMIT or ABORT."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "Missing, empty and duplicate ids are rejected in state Active; BEGIN tx, ABORT tx, BEGIN tx passes."
- id: STOMP-TX-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Unknown transaction is rejected everywhere"
  statement: "SEND, ACK, NACK, COMMIT and ABORT naming a transaction that is not open are rejected and register neither receipt nor acknowledgement."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "For each of the five commands with a receipt header: the send fails, pending receipts stay 0 and pending deliveries are unchanged."
- id: STOMP-TX-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "COMMIT removes staged deliveries; ABORT restores them"
  statement: "COMMIT removes the deliveries staged in that transaction; ABORT makes them acknowledgeable again; deliveries staged in other transactions are unaffected by either."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "Stage a in tx1 and b in tx2 (client-individual); COMMIT tx1 leaves 1 pending with b still staged; ABORT tx2 allows ACK b."
- id: STOMP-TX-009
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "A client's BEGIN, COMMIT and ABORT carry the transaction id"
  statement: "Each of the three carries a non-empty transaction header, and COMMIT and ABORT that of a BEGIN that is still open."
  source: "STOMP 1.0/1.1/1.2 spec: BEGIN, COMMIT, ABORT"
  check: "A user opens and ends two transactions in turn and crosswise; the scripted server sees matching values."
- id: STOMP-TX-010
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "SEND, ACK and NACK carry a transaction header only when part of that transaction"
  statement: "A SEND, ACK or NACK that a user puts into a transaction carries its id in the transaction header, and one that the user does not carries none."
  source: "STOMP 1.0/1.1/1.2 spec: SEND, ACK, BEGIN"
  check: "A user sends and acknowledges inside and outside of an open transaction; the scripted server sees the header exactly inside."
# ---- RECEIPT
- id: STOMP-RECEIPT-001
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Receipt request is answered"
  statement: "Any client frame other than CONNECT may carry receipt with an arbitrary value; once the frame is processed the server sends one RECEIPT whose receipt-id equals that value, and no RECEIPT otherwise."
  source: "STOMP 1.0 spec: Receipt; RECEIPT; STOMP 1.1/1.2 spec: Header receipt; RECEIPT"
  check: "Attach receipts (incl. Unicode, spaces and, in 1.1/1.2, escaped colons) to each client command; exactly one RECEIPT per value returns, byte-equal after unescaping; none without request and none for a frame answered by ERROR."
- id: STOMP-RECEIPT-002
  role: server
  versions: ["1.2"]
  level: SHOULD
  basis: stated
  title: "A 1.2 RECEIPT confirms that all earlier frames were received"
  statement: "In 1.2 a RECEIPT also means that all previous frames of the connection have been received, and the server should go on processing them if the client disconnects."
  source: "STOMP 1.2 spec: RECEIPT"
  check: "SEND 100 messages without receipt and one with; after its RECEIPT reset the socket: all 101 messages are eventually delivered to a consumer."
  notes: "Reception shows only through processing, of which the text says SHOULD."
- id: STOMP-RECEIPT-003
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Receipt ids are non-empty and unique while pending"
  statement: "client send rejects a frame whose receipt value is empty or equal to a pending receipt; the id becomes free again when its RECEIPT arrives."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "receipt '' fails; receipt r twice fails the second time; after RECEIPT r the same id passes."
- id: STOMP-RECEIPT-004
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Receipts correlate in any order"
  statement: "RECEIPT frames are matched by receipt-id independent of sending order, each removing exactly one pending receipt."
  source: "MoonSTOMP boundaries: Capacity and clock (session records row); moonstomp client.mbt"
  check: "Pending r1, r2, r3; RECEIPT r3, r1, r2 produce three Receipt events in that order and leave 0 pending."
- id: STOMP-RECEIPT-005
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "An unsolicited RECEIPT closes the session"
  statement: "A RECEIPT whose receipt-id is missing, empty, unknown or already answered fails receive and closes the session."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client receive row); moonstomp client.mbt"
  check: "RECEIPT without receipt-id, with receipt-id:unknown, and a repeated RECEIPT r each give Closed and cleared records."
- id: STOMP-RECEIPT-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  kind: document
  title: "A receipt confirms processing, not storage or delivery"
  statement: "A receipt is reported as protocol processing feedback and never as business success, durable storage or delivery to a consumer."
  source: "MoonSTOMP boundaries: Protocol and backends (business semantics row)"
  check: "API names, reports and documents for the receipt event contain no persistence or delivery claim."
  notes: "It binds names and documents: Pending.Wait of package client and the reports say what a receipt is and is not."
- id: STOMP-RECEIPT-007
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A client matches each RECEIPT to its frame by receipt-id"
  statement: "A client takes a RECEIPT as the confirmation of the frame whose receipt header held its receipt-id, decoded as the version says, and of no other frame, in whatever order receipts come."
  source: "STOMP 1.0/1.1/1.2 spec: RECEIPT"
  check: "Receipts asked for in one order and given in another are told under the right ids; a RECEIPT for another id completes nothing."
- id: STOMP-RECEIPT-008
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A call that waits for a RECEIPT should have a time limit"
  statement: "If a RECEIPT never comes and the connection stays open, a call that waits for it should return within a time that its user can set."
  source: "decision; background: STOMP 1.1/1.2 spec: DISCONNECT, RECEIPT"
  check: "The testee sets every time limit that its library has, and says so. The scripted server withholds a RECEIPT; the call returns, with or without an error."
  notes: "The texts set no time limit and tell a client to wait for the RECEIPT of DISCONNECT, hence SHOULD. Without heart-beats, a server that has stopped would block the user for good."
# ---- ERROR
- id: STOMP-ERROR-001
  role: server
  versions: ["1.2"]
  level: MUST
  basis: stated
  title: "ERROR is followed by close"
  statement: "In 1.2 a server that sends ERROR must close the connection just after it."
  source: "STOMP 1.2 spec: ERROR"
  check: "Provoke ERROR five ways (bad escape, missing destination, unknown command, bad version, unknown transaction); after each ERROR no further frame arrives and EOF or reset follows within the deadline."
- id: STOMP-ERROR-002
  role: server
  versions: ["1.1"]
  level: MUST
  basis: stated
  title: "1.1 disconnects after failed SEND or SUBSCRIBE"
  statement: "In 1.1 a server that cannot process a SEND or SUBSCRIBE must send ERROR and disconnect the client; for other errors closing is not mandated."
  source: "STOMP 1.1 spec: SEND; SUBSCRIBE; ERROR"
  check: "Failing SEND and SUBSCRIBE in 1.1 end in ERROR and EOF; ERROR without close in other 1.1 cases or in 1.0 is informational."
- id: STOMP-ERROR-003
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "ERROR describes the problem"
  statement: "ERROR should carry a message header with a short description; the body may hold details or be empty."
  source: "STOMP 1.0/1.1/1.2 spec: ERROR"
  check: "Captured ERROR frames have a non-empty message header; absence is a SHOULD violation; empty body passes."
- id: STOMP-ERROR-004
  role: server
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "ERROR identifies the offending frame"
  statement: "If the error concerns a client frame that had a receipt header, ERROR should carry receipt-id with that value (and may add other identifying headers)."
  source: "STOMP 1.1/1.2 spec: ERROR"
  check: "SEND without destination but with receipt:r7 gives ERROR with receipt-id:r7; another value or none is lax."
- id: STOMP-ERROR-005
  role: client
  versions: ["1.2"]
  level: MAY
  basis: derived
  title: "The last frame may be lost"
  statement: "Because closed connections may be reset quickly, a client may miss the final ERROR, or the RECEIPT for DISCONNECT; it must not depend on it to detect the close."
  source: "STOMP 1.2 spec: Connection Lingering"
  check: "A scripted server resets the socket right after reading DISCONNECT or a bad frame; the client ends in its closed state within the deadline without hanging."
  notes: "Server-side checks that see a reset without the expected last frame are inconclusive, not failed."
- id: STOMP-ERROR-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "ERROR yields one event and closes"
  statement: "An ERROR frame in Connecting, Active or Disconnecting produces a ServerError event with the full frame, then the session is Closed and all records are cleared; receive itself does not fail."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (broker ERROR row); moonstomp client.mbt"
  check: "ERROR in each state: one event, state Closed, 0 pending receipts and deliveries; its receipt-id does not produce a Receipt event."
- id: STOMP-ERROR-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Frames after ERROR in the same batch"
  statement: "If another complete frame, or invalid bytes, follow ERROR in the same received chunk, receive fails and the ERROR event of that batch is not returned; trailing EOLs or an incomplete frame do no harm."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (Decoder row: whole feed fails); moonstomp client.mbt"
  check: "ERROR frame plus '\\n' gives ServerError, Heartbeat; plus 'MESS' gives ServerError; plus a MESSAGE frame fails with no events; all end Closed."
  notes: "Derived from the public source; the whole-feed rule (STOMP-FRAME-017) wins over the event rule (STOMP-ERROR-006), and the lost ERROR may be logged as a diagnostic without being returned."
- id: STOMP-ERROR-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Transport handling of broker ERROR"
  statement: "On ERROR the transport first offers the event to a waiting consumer, then closes the connection; without a waiter the event is dropped together with the queue and is never kept as a diagnostic store."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (broker ERROR row); moonstomp transport/tcp.cjs"
  check: "With an ERROR waiter: it resolves with the frame and the socket is closed; without: after close the queue is empty and a new wait is rejected."
- id: STOMP-ERROR-009
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Broker ERROR has a typed error"
  statement: "The handle and receive paths report a broker ERROR as an error named MoonSTOMPBrokerError with code STOMP_BROKER_ERROR that retains the ERROR frame."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (broker ERROR row, candidate)"
  check: "Provoke ERROR while a receive call waits: the returned error has the code and exposes command, headers and body of the frame."
  notes: "The Go type name may differ; the code string and the retained frame are the testable part."
- id: STOMP-ERROR-010
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Stable error codes"
  statement: "Bridge, protocol, broker-ERROR and handle-misuse errors carry name, code and operation with code one of STOMP_INVALID, STOMP_ARGUMENT, STOMP_BROKER_ERROR, STOMP_HANDLE, and keep the core reason text; the core itself has the single category Invalid."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (TCP failure row, candidate)"
  check: "A bad frame gives STOMP_INVALID, a bad argument STOMP_ARGUMENT, use of a closed or foreign handle STOMP_HANDLE; each has non-empty operation and reason."
  notes: "0.1.2 exposed one undifferentiated protocol error without details; the mapping of situations to codes is a reading of this project."
- id: STOMP-ERROR-011
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "EOF, timeout and I/O errors keep their own kind"
  statement: "Peer EOF, wait timeouts and socket I/O errors are not mapped to STOMP_* codes and stay distinguishable from protocol errors."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (TCP failure row, candidate)"
  check: "Peer close, waitFor timeout and connection refused each give an error without a STOMP_* code; clean peer EOF and truncated stream give different errors."
- id: STOMP-ERROR-012
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client should report an ERROR frame to the user"
  statement: "A client should let its user know of an ERROR frame, with its headers and body, and treat the session as over when the server closes the connection after it."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: ERROR"
  check: "A scripted server sends ERROR with message header and body and closes: the client shows both, or at least fails; a client that shows nothing at all breaks the law."
  notes: "The texts do not say what a client does with an ERROR; that it is not swallowed is the least that the frame is for."
- id: STOMP-ERROR-013
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client should report a closed connection and not hang"
  statement: "When the server closes or resets the connection, a client should let its user know within its own deadlines, and no call should hang."
  source: "decision; background: STOMP 1.2 spec: Connection Lingering, ERROR"
  check: "A scripted server closes, half closes or resets at any point; the client's next receive, or the call that was waiting, fails or tells within the deadline."
  notes: "The texts leave it to the implementation, hence SHOULD; STOMP-ERROR-005 is the server's freedom that makes it necessary."
- id: STOMP-ERROR-014
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "Valid frames are not refused"
  statement: "A server does not answer with ERROR, or close the connection, when a connected client has sent only valid frames within the server's limits."
  source: "STOMP 1.0 spec: Client Commands; ERROR; STOMP 1.1/1.2 spec: Client Frames; ERROR"
  check: "Every transcript is checked. Refusing a valid UNSUBSCRIBE, ACK, NACK, BEGIN, COMMIT or ABORT fails. An ERROR that may be about a SEND, a SUBSCRIBE or the COMMIT of a SEND is lax; from 1.1 on, closing without that ERROR fails."
  notes: "Derived: the texts define what each frame does, and let only CONNECT, SEND and SUBSCRIBE fail for reasons of the server's own. An ERROR for DISCONNECT, for a second ACK after ABORT, or for a 1.0 UNSUBSCRIBE by destination of a subscription with an id, is lax. A frame whose validity is in doubt, a size that the probe did not try and a client that promised heart-beats are not judged."
# ---- DISCONNECT
- id: STOMP-DISCONNECT-001
  role: client
  versions: ["1.1", "1.2"]
  level: SHOULD
  basis: stated
  title: "Graceful shutdown sequence"
  statement: "A graceful client sends DISCONNECT with a receipt, waits for the matching RECEIPT and then closes the socket."
  source: "STOMP 1.1/1.2 spec: DISCONNECT"
  check: "A scripted server sees DISCONNECT with receipt and no FIN before it has sent the RECEIPT; FIN follows the RECEIPT within the deadline."
- id: STOMP-DISCONNECT-002
  role: client
  versions: ["1.1", "1.2"]
  level: MUST
  basis: stated
  title: "No frames after DISCONNECT"
  statement: "A client must not send any frame after DISCONNECT."
  source: "STOMP 1.1/1.2 spec: DISCONNECT"
  check: "After DISCONNECT the scripted server delays its RECEIPT for 1 s: no frame arrives; EOLs are reported informational, a frame fails."
- id: STOMP-DISCONNECT-003
  role: server
  versions: ["1.1", "1.2"]
  level: MUST
  basis: derived
  title: "DISCONNECT receipt is answered after earlier frames"
  statement: "A server answers a DISCONNECT that has a receipt with RECEIPT after receiving all earlier frames of the connection."
  source: "STOMP 1.1/1.2 spec: DISCONNECT; RECEIPT"
  check: "SEND 50 frames then DISCONNECT with receipt: RECEIPT arrives and all 50 messages reach a consumer; a reset without RECEIPT is inconclusive (lingering)."
  notes: "The texts offer this exchange as the assurance that earlier frames have arrived. That those messages are then not lost is derived from its purpose."
- id: STOMP-DISCONNECT-004
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: assay
  title: "Abrupt client close is tolerated"
  statement: "A client may close the socket at any time without DISCONNECT; the server must keep serving other connections."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: DISCONNECT"
  check: "Reset connections mid-frame, mid-transaction and with unacknowledged messages; a second client continues to work."
  notes: "The texts let a client close at any time and say no word of the others: that a server outlives what one client does, illegal frames included, is this project's reading. Nearest are the clients that 'rapidly connect and disconnect' (1.1 Connecting, 1.2 Connection Lingering)."
- id: STOMP-DISCONNECT-005
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "DISCONNECT with receipt waits in Disconnecting"
  statement: "DISCONNECT with a receipt moves Active to Disconnecting: all sends are rejected, MESSAGE, ERROR and other RECEIPT frames are still processed, and the matching RECEIPT is delivered as event and then closes and clears the session."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table; moonstomp client.mbt"
  check: "DISCONNECT(bye): state Disconnecting, send(SEND) fails; RECEIPT r1 and a MESSAGE pass; RECEIPT bye gives Receipt event and Closed with 0 records; a frame after it in the same chunk fails receive."
  notes: "As after ERROR (STOMP-ERROR-007), EOLs behind that RECEIPT are events, an unfinished frame does no harm, and invalid bytes fail the feed."
- id: STOMP-DISCONNECT-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "DISCONNECT without receipt closes at once"
  statement: "DISCONNECT without a receipt returns its bytes for writing and leaves the session Closed immediately."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table; moonstomp client.mbt"
  check: "send(DISCONNECT) returns a decodable frame, the state is Closed and any later send fails."
- id: STOMP-DISCONNECT-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "The transport's disconnect call cleans up whether or not the receipt arrives"
  statement: "The transport's disconnect call stops timer, socket, waiters and queue whether its receipt arrives, times out or fails."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (waitFor timeout row); moonstomp transport/tcp.cjs"
  check: "Answered, unanswered (5 s) and reset cases all end Closed with no timer, no waiter and a closed socket."
- id: STOMP-DISCONNECT-008
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A server keeps nothing of what has ended"
  statement: "Within a bounded time, a server releases what it has held for a connection, a subscription or a transaction that has ended."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: DISCONNECT, UNSUBSCRIBE"
  check: "Begin and end each in rounds of growing size, and read the server's gauges. It is a fail if the user has named the gauge or stated the time."
- id: STOMP-DISCONNECT-009
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A feature works however a client leaves"
  statement: "What a feature of the server keeps beyond a DISCONNECT, it also keeps when the connection is closed, reset or ended by an invalid frame."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: DISCONNECT"
  check: "Play each feature that has a DISCONNECT and works, with each other way of leaving in its place."
- id: STOMP-DISCONNECT-010
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A feature keeps its state when a client leaves"
  statement: "A feature that keeps state goes on working when its owner, another subscriber or a sender leaves, in whatever way. An UNSUBSCRIBE without the headers that a vendor documents for deleting a subscription only detaches from it."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: DISCONNECT, UNSUBSCRIBE"
  check: "In a campaign, play each feature that works with each way of leaving, and compare a failure with the next plainer ways."
- id: STOMP-DISCONNECT-011
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: SHOULD
  basis: assay
  title: "A client that has disconnected should leave no thread behind"
  statement: "Once its application has disconnected, a library should end the threads of that session, however the session has ended."
  source: "decision; background: STOMP 1.0/1.1/1.2 spec: DISCONNECT"
  check: "Five sessions each end by a disconnect, by a close and by an ERROR, and the application reads every message and disconnects. No function of the library gains two goroutines that Go's collector proves can never run again."
  notes: "STOMP says nothing of a library's threads, hence SHOULD. A goroutine that waits for a timer, a socket or something still in use is not counted."
# ---- CLIENT
- id: STOMP-CLIENT-001
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Session states"
  statement: "States are Fresh, Connecting, Active, Disconnecting, Closed; legal moves are Fresh to Connecting (CONNECT), Connecting to Active (CONNECTED), Active to Disconnecting (DISCONNECT with receipt) and any state to Closed; Closed is final."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table; moonstomp client.mbt"
  check: "Model-based test: random operation sequences never leave this graph."
- id: STOMP-CLIENT-002
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Rejected send changes nothing"
  statement: "If client send fails for a parameter, limit, ordering or capacity reason it returns no bytes and registers no subscription, unsubscribe, transaction, acknowledgement or receipt; the state is unchanged."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "For every rejection in this catalogue compare a snapshot of state and all records before and after (the accepted time excepted)."
- id: STOMP-CLIENT-003
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Send check order"
  statement: "client send checks, in order: time, header count and body limits, header pair size, encodability, state, receipt header, then command-specific rules; records are changed only after all checks."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row); moonstomp client.mbt"
  check: "Frames breaking two rules report the earlier one, e.g. an oversized body in Closed reports the limit."
  notes: "Observable only with distinct reasons."
- id: STOMP-CLIENT-004
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "The caller must fail the session if returned bytes cannot be written"
  statement: "Bytes returned by send or tick mean recorded local intent only; if they cannot be written in full the owner must call fail and must not reuse the session."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client send row)"
  check: "Inject a write error: the session is Closed, no further bytes are produced and the same operation is not retried on the old connection."
- id: STOMP-CLIENT-005
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "fail closes the session and clears all state"
  statement: "fail moves any state to Closed and empties subscriptions, pending unsubscribes, transactions, receipts, deliveries, the heart-beat clock and decoder buffers."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client receive/tick row); moonstomp client.mbt"
  check: "Fill every record kind and half a frame, call fail: all counters are 0, state Closed, decoder unusable; calling fail again is harmless."
- id: STOMP-CLIENT-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Any receive or tick error closes the session and clears its state"
  statement: "Every error from receive (syntax, limit, sequence, unknown subscription, time) or tick (time, timeout) leaves the session Closed with all records cleared and returns no events."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client receive/tick row); moonstomp client.mbt"
  check: "For each error cause: state Closed, 0 records, and valid frames earlier in the same chunk are not delivered."
- id: STOMP-CLIENT-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "receive is illegal in Fresh and Closed"
  statement: "Calling receive in Fresh or Closed, even with an empty chunk, fails, and the session is Closed afterwards."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client receive/tick row); moonstomp client.mbt"
  check: "receive('') on a new client fails and a following CONNECT is rejected because the state is Closed."
- id: STOMP-CLIENT-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Commands that send and receive accept when Active"
  statement: "When Active, send accepts only SEND, SUBSCRIBE, UNSUBSCRIBE, ACK, NACK, BEGIN, COMMIT, ABORT, DISCONNECT; receive accepts only MESSAGE, RECEIPT, ERROR and blank lines, anything else closes."
  source: "MoonSTOMP boundaries: Protocol and backends (codec and session row); moonstomp client.mbt"
  check: "send(CONNECT), send(STOMP), send(MESSAGE) are rejected in Active; receiving SEND or CONNECTED in Active gives Closed."
- id: STOMP-CLIENT-009
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "end always closes the session"
  statement: "end (peer EOF) closes and clears the session in every case; it additionally reports an error if the stream stopped inside a frame or line, or if the decoder was already spent."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (client receive/tick row); moonstomp client.mbt"
  check: "Active at a frame boundary: end succeeds, state Closed; after 'MESS' end fails, state Closed; end on a failed session reports an error."
  notes: "A session that has closed in good order, by DISCONNECT or its RECEIPT, or by ERROR, is spent as well: end reports an error there too, which its owner may pass over."
- id: STOMP-CLIENT-010
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "No reuse, reconnect or outbox"
  statement: "A session serves one connection; after Closed every send fails, and there is no automatic reconnect, retry or persistent outbox."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row); moonstomp README.md"
  check: "After any close cause send(CONNECT) fails; a scripted server sees no second connection and no replayed frame."
# ---- WAIT
- id: STOMP-WAIT-001
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Event queue limit 1024"
  statement: "At most 1024 undelivered events may be queued; an event that would be number 1025 closes the connection."
  source: "MoonSTOMP boundaries: Capacity and clock (Node event waiting row); moonstomp transport/tcp.cjs"
  check: "1024 unclaimed MESSAGEs keep the session Active; the 1025th closes it, rejects waiters and empties the queue."
- id: STOMP-WAIT-002
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Event queue byte budget 4 MiB of JSON"
  statement: "The sum of compact-JSON UTF-8 sizes of queued events must not exceed 4194304 bytes; equality is allowed, one byte more closes. Event JSON has event, and id or frame{command, headers[[name,value]], body[byte numbers]}."
  source: "MoonSTOMP boundaries: Capacity and clock (Node event waiting row); moonstomp transport/tcp.cjs, bridge/main.mbt"
  check: "A queued receipt event for id r costs 28 bytes: with budget 28 it is queued, with 27 it closes; consuming an event returns its bytes to the budget."
- id: STOMP-WAIT-003
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "A legal body can exceed the event queue's byte budget"
  statement: "A legal 1 MiB body may not fit the queue: 1048576 bytes of value 255 cost 4194305 bytes for the body array alone, so such messages need a waiter registered beforehand."
  source: "MoonSTOMP boundaries: Capacity and clock (estimates row)"
  check: "That MESSAGE closes the connection when nobody waits and is delivered when a matching waiter exists; a 1 MiB body of byte 65 (3145729 bytes) is queued."
- id: STOMP-WAIT-004
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Waiter limit 256"
  statement: "At most 256 waiters may be registered, internal connect and receipt waiters included; a further wait is rejected while the connection stays open."
  source: "MoonSTOMP boundaries: Capacity and clock (Node event waiting row); moonstomp transport/tcp.cjs"
  check: "256 waits pass, the 257th is rejected and the session stays Active; a wait satisfied from the queue succeeds even when 256 waiters exist."
- id: STOMP-WAIT-005
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Write buffer limit 2 MiB"
  statement: "A write is refused, closing the connection, if unsent buffered bytes plus the new bytes exceed 2097152; equality is allowed; an empty write does nothing."
  source: "MoonSTOMP boundaries: Capacity and clock (Node event waiting row); moonstomp transport/tcp.cjs"
  check: "With a peer that does not read, buffered total 2097152 passes and 2097153 closes with waiters rejected."
- id: STOMP-WAIT-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Matched events bypass the queue"
  statement: "An arriving event goes to the first waiter, in registration order, whose predicate returns true and is then not queued and costs no budget; each event goes to one waiter."
  source: "MoonSTOMP boundaries: Capacity and clock (Node event waiting row); moonstomp transport/tcp.cjs"
  check: "With queue limit 1 and two waiters for messages, two MESSAGEs resolve them in order and queue length and bytes stay 0."
- id: STOMP-WAIT-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Heart-beats that no waiter matches are not queued"
  statement: "A heart-beat event that no waiter matches is dropped, after having refreshed liveness, and never occupies the queue."
  source: "MoonSTOMP boundaries: Capacity and clock (Node event waiting row); moonstomp transport/tcp.cjs"
  check: "Queue limit 1, 32 LFs then one MESSAGE: no overflow, the MESSAGE is the only queued event; a heart-beat waiter does receive one."
- id: STOMP-WAIT-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "No application back-pressure or auto-consumption"
  statement: "The transport neither pauses reading when consumers are slow nor consumes queued events by itself; overflow is handled only by closing."
  source: "MoonSTOMP boundaries: Capacity and clock (Node event waiting row)"
  check: "A flooding peer with no consumer leads to close at the queue limit, not to a paused socket or silent loss."
- id: STOMP-WAIT-009
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Internal control waiters have priority"
  statement: "The waiters of connect (for CONNECTED) and receipt (for its RECEIPT) are matched before all ordinary waiters, so a catch-all waiter cannot take their events."
  source: "MoonSTOMP boundaries: Preface (0.1.2 waiter rule); moonstomp transport/tcp.cjs"
  check: "Register waitFor(always true) first, then connect and receipt: both complete; the catch-all waiter gets the next MESSAGE."
- id: STOMP-WAIT-010
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Predicate contract at registration"
  statement: "A predicate must be a plain function returning Boolean synchronously, fast and without side effects; a non-function, async or generator function is rejected at registration and adds no waiter."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (predicate row); moonstomp transport/tcp.cjs"
  check: "Null, async and generator predicates are rejected with waiter count 0 and session state unchanged."
  notes: "In Go the type is func(Event) bool; the async part maps to refusing nil predicates and treating a panic as a predicate error."
- id: STOMP-WAIT-011
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Predicate error on queued events"
  statement: "If a predicate throws or returns a non-Boolean (including a Promise) while scanning already queued events, the wait is rejected, no event is removed and the connection stays open."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (predicate row); moonstomp transport/tcp.cjs"
  check: "Queue one receipt event; three bad predicates are rejected; the event is still there and a good predicate then takes it, leaving 0 queued bytes."
- id: STOMP-WAIT-012
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "A predicate error on an arriving event closes the connection"
  statement: "If a registered predicate throws or returns a non-Boolean for an arriving event, the connection closes, all waiters are rejected and timer and queue are cleared; a rejected Promise it returned causes no unhandled rejection."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (predicate row); moonstomp transport/tcp.cjs"
  check: "A waiter with a failing predicate plus one MESSAGE: state Closed, no timer, no waiters, 0 bytes, socket closed, the failing wait rejected."
  notes: "No isolation of arbitrary callbacks, reentrancy or thread safety is promised."
- id: STOMP-WAIT-013
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Wait timeout removes only the waiter"
  statement: "When a wait times out only that waiter is removed; the connection lives on, a command already sent may have been processed, and the core keeps the receipt pending until it arrives or the session fails."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (waitFor timeout row); moonstomp transport/tcp.cjs"
  check: "Time out a receipt wait: state Active, pending receipts 1, core send with the same receipt id is rejected, and the late RECEIPT is accepted and queued."
  notes: "A timeout never justifies repeating the business operation; reusing the pending id through the transport is a core rejection and therefore closes the connection."
- id: STOMP-WAIT-014
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Wait argument and order rules"
  statement: "waitFor accepts a finite timeout of 1 to 2147483647 ms (default 5000) and checks in order: predicate, timeout, queued match, closed connection, waiter limit."
  source: "MoonSTOMP boundaries: Capacity and clock (clock row); moonstomp transport/tcp.cjs"
  check: "Timeouts 0, -1, NaN, infinity and 2147483648 are rejected; on a closed connection a valid wait is rejected at once."
  notes: "In Go the timeout is a duration, so the values that are no number cannot be passed."
- id: STOMP-WAIT-015
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "receipt pre-checks reject without sending"
  statement: "The receipt convenience call rejects bad arguments, a receipt header supplied by the caller, a full waiter table, and an id whose earlier RECEIPT is still queued; it then sends nothing and leaves the connection healthy."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (receipt pre-check row); moonstomp transport/tcp.cjs"
  check: "Each case: 0 non-empty writes and state Active; after consuming the old RECEIPT the same id works."
- id: STOMP-WAIT-016
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "A transport failure closes the connection and rejects all waiters"
  statement: "A failure in transport send (even a core validation error, also inside the receipt call after its pre-checks), in parsing received data, in the queue or in the write buffer closes the connection, stops the timer, rejects all waiters and clears the queue."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (TCP failure row); moonstomp transport/tcp.cjs"
  check: "transport.send(ACK unknown), a received bad frame, a queue overflow and a full write buffer each end Closed with 0 waiters, 0 queued events and no timer; core send(ACK unknown) stays Active."
  notes: "No contradiction to STOMP-CLIENT-002: the core rejects and stays as it was, the transport above it closes."
- id: STOMP-WAIT-017
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Configuration is validated before any I/O"
  statement: "Construction rejects a host that is not a non-blank string, a port outside 1 to 65535, a tick outside 1 to 2147483647 ms and any queue, byte or waiter limit below 1, before a socket exists."
  source: "MoonSTOMP boundaries: Preface (0.1.2 host rule); moonstomp transport/tcp.cjs"
  check: "host null, 0, {}, '' and ' ', port 0 and 65536, tick 0, maxQueue 0 each fail with no connection attempt seen by a listener."
  notes: "In Go the host is a string, so of the host cases the empty and the blank one remain."
- id: STOMP-WAIT-018
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "connect runs once and cleans up on failure"
  statement: "connect may be called once per client; refusal, EOF, ERROR or a session not Active when the handshake completes makes it fail with no timer and a closed socket."
  source: "MoonSTOMP boundaries: Unsubscribe and failure, failure table (TCP failure row); moonstomp transport/tcp.cjs"
  check: "Refused port, CONNECTED immediately followed by ERROR, and EOF during handshake each reject connect, state Closed, no timer; a second connect call is rejected."
# ---- TLS
- id: STOMP-TLS-001
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Login and passcode options"
  statement: "connect accepts login and passcode and sends them only as CONNECT headers, unescaped; without these options the headers are absent."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row, candidate)"
  check: "Scripted peer sees login/passcode exactly when configured; a passcode with LF, CR or NUL fails before any byte is sent, one with a colon or backslash arrives unchanged."
- id: STOMP-TLS-002
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Certificate verification cannot be disabled"
  statement: "TLS always verifies the server certificate chain and name; an option that turns verification off is rejected before any network activity."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row, candidate)"
  check: "rejectUnauthorized:false (Go: InsecureSkipVerify true) makes connect fail and a listener sees no connection."
- id: STOMP-TLS-003
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "No pre-connected socket in TLS options"
  statement: "TLS options that carry an already connected socket are rejected before any network activity."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row, candidate)"
  check: "Passing a socket (Go: a net.Conn) in the TLS options fails and no byte is written to it."
  notes: "In Go a TLS configuration carries no connection. The caller may hand over a TLS connection of its own instead; if that did not verify its peer it is refused, and nothing is written to it."
- id: STOMP-TLS-004
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "CONNECT waits for the secure handshake"
  statement: "With TLS the CONNECT frame is written only after the TLS handshake and verification have completed."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row, candidate)"
  check: "A peer that accepts TCP but never answers the ClientHello receives no STOMP bytes, and connect ends by its timeout."
- id: STOMP-TLS-005
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "Untrusted or misnamed peers get no credentials"
  statement: "If the chain is untrusted or the host name does not match, connect fails, the session is Closed and no CONNECT byte (hence no credential) was sent."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row, candidate)"
  check: "Self-signed peer and peer with a certificate for another name: connect fails and the decrypted stream on the peer is empty; a trusted matching peer succeeds."
- id: STOMP-TLS-006
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "SNI is the DNS host"
  statement: "A DNS host name is sent as TLS server name (SNI); IP literals are not sent as SNI."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row, candidate)"
  check: "The peer records SNI 'localhost' for host localhost and none for 127.0.0.1."
  notes: "The IP-literal half follows from TLS rules rather than from the seed."
- id: STOMP-TLS-007
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  title: "The client requires TLS for remote logins"
  statement: "The reference client refuses to send login credentials to a non-loopback host without TLS, unless its caller allows that with PlainLogin."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row, candidate)"
  check: "With a stub dialer: a login for tcp://192.0.2.1 fails and the dialer is not called; with tls://, or with 127.0.0.1 or ::1, it is called."
  notes: "MoonSTOMP states this of its command-line client. The reference client is a library, so Dial applies the rule. It does not bind the assay command, which sends a login over whichever transport it is asked to test."
- id: STOMP-TLS-008
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "No WebSocket transport"
  statement: "The reference transport offers TCP and TLS only; WebSocket addresses are refused as configuration errors."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row)"
  check: "ws:// and wss:// targets are rejected before any I/O."
  notes: "Decision: the law describes the TCP convenience layer of the seed and binds a transport of that profile only. The client of this project also dials ws and wss addresses, which the seed excludes for itself and no STOMP text forbids; there the other laws of this group hold over wss as they do over TLS."
  withdrawn: "It binds the TCP convenience layer of the seed, which this project does not have: its client dials WebSocket addresses by design, so nothing here can keep or break the law."
# ---- INTEROP
- id: STOMP-INTEROP-001
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  kind: document
  title: "Broker tests use numeric loopback only"
  statement: "Broker tests and examples connect only to numeric loopback addresses (127.0.0.1 or ::1) and never to a public broker."
  source: "MoonSTOMP boundaries: Protocol and backends (transport row)"
  check: "Every broker address in the project's own tests, examples and lab profiles is numeric loopback, and the lab refuses to start or probe a broker anywhere else."
  notes: "Binds the tests, examples and lab of this project. A person may point the suite at any target they name: the seed speaks of its own tests only, so a check that refused every other target would go beyond it. Held by the tests of package lab over every plan, probe and listener."
- id: STOMP-INTEROP-002
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  kind: document
  title: "Reports label each result as in-process, scripted or from a real broker"
  statement: "Reports label each result as in-process, scripted peer or real broker with exact name, version and profile; scripted or historical results are never shown as current real-broker results, and every 'nothing arrived' result states its window (300 ms in the recorded runs)."
  source: "MoonSTOMP boundaries: Preface; Protocol and backends (real compatibility row)"
  check: "Report schema requires kind, broker version, profile and date for each result, and window > 0 for absence verdicts; a record lacking one is rejected."
  notes: "Held by the result schema and by the tests of package report over every form."
- id: STOMP-INTEROP-003
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  kind: document
  title: "No certification claim"
  statement: "Passing this catalogue or any broker run is stated as a bounded result, not as full STOMP conformance certification or as valid for untested brokers, settings, persistence, mTLS, proxies or load."
  source: "MoonSTOMP boundaries: Protocol and backends (real compatibility row); Unsubscribe and failure, closing paragraph"
  check: "Report text check: the scope sentence is present and lists untested areas."
  notes: "Held by the tests of package report over every form."
- id: STOMP-INTEROP-004
  role: server
  versions: ["1.2"]
  level: REFERENCE
  basis: derived
  kind: record
  title: "Artemis 2.57.0 baseline profile"
  statement: "Profile: no authentication, no persistence, default ANYCAST, loopback TCP. Expected to work: 1.2 connect, receipts, disconnect, binary and escaped headers with first-value repeats, cumulative ACK, SEND commit/abort, 1000,1000 heart-beats, ERROR on an unknown command."
  source: "MoonSTOMP boundaries: Protocol and backends (real compatibility row); moonstomp docs/broker-interop.zh-CN.md"
  check: "Run the eight scenarios; a failure on this exact version and profile is a regression, on another version it is informational."
  notes: "A record: no build of this project is the release that it names, so that no mutant can break it."
- id: STOMP-INTEROP-005
  role: server
  versions: ["1.2"]
  level: REFERENCE
  basis: stated
  kind: record
  title: "Artemis 2.57.0 discards on NACK"
  statement: "On the Artemis profile a NACKed message is discarded and not redelivered to a new subscription."
  source: "MoonSTOMP boundaries: Protocol and backends (real compatibility row); moonstomp docs/broker-interop.zh-CN.md"
  check: "NACK with receipt, UNSUBSCRIBE, SUBSCRIBE again, no MESSAGE for 300 ms: verdict 'known profile behaviour'; a redelivery is informational."
  notes: "A record: no build of this project is the release that it names, so that no mutant can break it."
- id: STOMP-INTEROP-006
  role: server
  versions: ["1.2"]
  level: REFERENCE
  basis: stated
  kind: record
  title: "Artemis 2.57.0 does not roll back transactional ACK"
  statement: "On the Artemis profile an ACK inside a transaction takes effect although the transaction is aborted."
  source: "MoonSTOMP boundaries: Protocol and backends (real compatibility row); moonstomp docs/broker-interop.zh-CN.md"
  check: "BEGIN, ACK(tx), ABORT, resubscribe, no MESSAGE for 300 ms: verdict 'known broker limitation', never counted as pass of STOMP-TX-004 nor as a client defect."
  notes: "A record: no build of this project is the release that it names, so that no mutant can break it."
- id: STOMP-INTEROP-007
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: derived
  kind: record
  title: "ActiveMQ Classic 6.3.2 baseline profile"
  statement: "Profile: login required, no persistence, loopback. Expected to work in 1.0, 1.1 and 1.2: login with login/passcode, binary SEND/MESSAGE, version-specific ACK headers, SEND commit and abort; the newest record also covers TLS."
  source: "MoonSTOMP boundaries: Preface; Protocol and backends (transport and real compatibility rows)"
  check: "Run the matrix of three versions by four scenarios over TCP and TLS with correct login; additionally a wrong passcode must end in ERROR or close, never CONNECTED."
  notes: "The wrong-passcode case was added to the recorded profile by this project. 6.3.2 is the release of the source's record; the lab installs another, and a matrix names the release that was judged. A record: no build of this project is the release that it names, so that no mutant can break it."
- id: STOMP-INTEROP-008
  role: server
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  kind: document
  title: "ActiveMQ Classic 6.3.2 untested areas"
  statement: "Transactional ACK and NACK redelivery on Classic, persistence, high load and all other brokers have no recorded result and are reported as untested."
  source: "MoonSTOMP boundaries: Protocol and backends (real compatibility row)"
  check: "The matrix prints 'untested' for these cells unless a new run supplies evidence; never pass by default."
  notes: "It binds what a matrix says: what has no result there is not run, and never a pass."
- id: STOMP-INTEROP-009
  role: reference-client
  versions: ["1.0", "1.1", "1.2"]
  level: REFERENCE
  basis: stated
  title: "Newer preface overrides older table rows"
  statement: "Where the dated candidate preface and an older table row disagree (versions, TLS, backends) the preface is used: tested TLS is not reported as untested, old backend passes are not reported as current, and untested platforms are never claimed."
  source: "MoonSTOMP boundaries: Preface"
  check: "Report generation from both records yields: TLS on Classic tested; Wasm and Wasm GC failed control, native and official package missing for that round."
  withdrawn: "It is a rule for reading two records of the seed, and was followed in writing these laws (STOMP-NEGOTIATE-008, group TLS); no software can keep or break it."
- id: STOMP-INTEROP-010
  role: codec
  versions: ["1.2"]
  level: REFERENCE
  basis: derived
  title: "Four known leniencies of a peer are rated lax"
  statement: "A peer that trims header spaces, accepts unknown escapes, accepts a signed content-length or accepts a wrong terminator byte differs from the reference in four known ways, and is lax in each."
  source: "MoonSTOMP boundaries: Protocol and backends (frame row); moonstomp docs/reference.zh-CN.md"
  check: "Differential run: exactly these four classes are reported as lax; any other difference is a finding."
# ---- WS
- id: STOMP-WS-001
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Fragmented WebSocket messages are reassembled"
  statement: "Over WebSocket, a server or client reads a fragmented message as it reads an unfragmented one."
  source: "RFC 6455: section 5.4"
  check: "Send a SEND, or to a client a MESSAGE, in three fragments, cut inside a character; it is delivered."
- id: STOMP-WS-002
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "Text messages are UTF-8"
  statement: "Every WebSocket text message that a server or client sends is valid UTF-8."
  source: "RFC 6455: sections 5.6 and 8.1"
  check: "Have a server relay, or a client send, a body of FF FE; it does not come in a text message."
  notes: "A client must close the connection on such a message, and browsers do."
- id: STOMP-WS-003
  role: codec
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "A ping between fragments is answered and the message still processed"
  statement: "A server or client answers a ping, also one that comes between two fragments, and still processes the message."
  source: "RFC 6455: sections 5.4 and 5.5.2"
  check: "Ping after the first fragment of a SEND or MESSAGE; the pong comes and the frame is delivered."
- id: STOMP-WS-004
  role: codec
  versions: ["1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A WebSocket message of one EOL is a heart-beat"
  statement: "A WebSocket message that holds one EOL is a heart-beat and no error."
  source: "STOMP 1.1/1.2 spec: Heart-beating; RFC 6455: section 5.6"
  check: "Send an LF as a message; the session goes on."
- id: STOMP-WS-005
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: derived
  title: "A client reads binary WebSocket messages"
  statement: "A client reads a frame in a binary WebSocket message as it reads one in a text message, or refuses it by closing with status 1003."
  source: "RFC 6455: sections 5.6 and 7.4.1; STOMP 1.1/1.2 spec: Protocol Overview"
  check: "Send an ASCII MESSAGE as a text message, then as a binary one; both are delivered."
  notes: "A body that is not UTF-8 can travel only in a binary message, and some brokers send every frame so. A client that does not claim binary bodies is lax at worst."
- id: STOMP-WS-006
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "A client answers a Close frame"
  statement: "A client that receives a WebSocket Close frame, and has not sent one, sends a Close frame in response."
  source: "RFC 6455: section 5.5.1"
  check: "Send Close with status 1000, 1001, 1011 and 4000; a Close frame with any status comes before the connection ends."
  notes: "That the answer comes soon is only a SHOULD, so a client that keeps the connection open without one is lax."
- id: STOMP-WS-007
  role: client
  versions: ["1.0", "1.1", "1.2"]
  level: MUST
  basis: stated
  title: "A client refuses a subprotocol that it did not offer"
  statement: "A client fails the WebSocket connection if the server's handshake names a subprotocol that the client did not offer."
  source: "RFC 6455: section 4.1"
  check: "Answer the handshake with a subprotocol that was not offered; no session comes about."
  notes: "No text says that a client offers v12.stomp or its like, or what it does if the server chooses none; both are recorded."

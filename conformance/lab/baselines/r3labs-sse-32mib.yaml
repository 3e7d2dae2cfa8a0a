target: r3labs-sse-32mib
version: 2.10.0
entries:
- case: sse/client/deviant/endless-block
  verdict: fail
  checks: "SSE-WHATWG-016#unexpected"
  reason: Does not discard an event that the end of the stream cuts off
  link: SSE-WHATWG-016
- case: sse/client/deviant/event-in-an-error-page
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/field/empty-data
  verdict: fail
  checks: "SSE-WHATWG-013#missing"
  reason: Dispatches no event when the data field is empty
  link: SSE-WHATWG-013
- case: sse/client/field/event-without-colon
  verdict: fail
  checks: "SSE-WHATWG-007#changed:event-type"
  reason: Does not read a line without a colon as a field with an empty value
  link: SSE-WHATWG-007
- case: sse/client/field/id-without-data
  verdict: fail
  checks: "SSE-WHATWG-012#unexpected"
  reason: Dispatches an event for a block without a data field
  link: SSE-WHATWG-012
- case: sse/client/field/retry-without-data
  verdict: fail
  checks: "SSE-WHATWG-012#unexpected"
  reason: Dispatches an event for a block without a data field
  link: SSE-WHATWG-012
- case: sse/client/field/type-without-data
  verdict: fail
  checks: "SSE-WHATWG-012#unexpected"
  reason: Dispatches an event for a block without a data field
  link: SSE-WHATWG-012
- case: sse/client/id/cut-block
  verdict: fail
  checks: "SSE-WHATWG-020#unexpected"
  reason: Does not discard an event that the end of the stream cuts off
  link: SSE-WHATWG-016
- case: sse/client/id/cut-line
  verdict: fail
  checks: "SSE-WHATWG-020#unexpected"
  reason: Does not discard an event that the end of the stream cuts off
  link: SSE-WHATWG-016
- case: sse/client/id/cut-without-data
  verdict: fail
  checks: "SSE-WHATWG-020#unexpected"
  reason: Does not discard an event that the end of the stream cuts off
  link: SSE-WHATWG-016
- case: sse/client/id/empty
  verdict: fail
  checks: "SSE-WHATWG-019#unexpected:id"
  reason: Does not reset the last event id at an empty id field
  link: SSE-WHATWG-019
- case: sse/client/id/empty-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-019#unexpected:Last-Event-ID"
  reason: Does not reset the last event id at an empty id field
  link: SSE-WHATWG-019
- case: sse/client/id/empty-without-data
  verdict: fail
  checks: "SSE-WHATWG-019#unexpected:Last-Event-ID"
  reason: Does not reset the last event id at an empty id field
  link: SSE-WHATWG-019
- case: sse/client/id/nul
  verdict: fail
  checks: "SSE-WHATWG-018#unexpected:id"
  reason: Does not ignore an id that contains a NUL
  link: SSE-WHATWG-018
- case: sse/client/id/nul-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-018#closes:reconnection"
  reason: Does not ignore an id that contains a NUL
  link: SSE-WHATWG-018
- case: sse/client/id/over-blocks-without-data
  verdict: fail
  checks: "SSE-WHATWG-009#unexpected"
  reason: Dispatches an event for a block without a data field
  link: SSE-WHATWG-012
- case: sse/client/id/without-colon
  verdict: fail
  checks: "SSE-WHATWG-019#unexpected:id"
  reason: Does not reset the last event id at an empty id field
  link: SSE-WHATWG-019
- case: sse/client/parse/byte-order-mark
  verdict: fail
  checks: "SSE-WHATWG-002#missing"
  reason: Does not strip the byte order mark at the start of a stream
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-again
  verdict: fail
  checks: "SSE-WHATWG-002#missing"
  reason: Does not strip the byte order mark at the start of a stream
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-parted
  verdict: fail
  checks: "SSE-WHATWG-002#missing"
  reason: Does not strip the byte order mark at the start of a stream
  link: SSE-WHATWG-002
- case: sse/client/parse/end-in-a-block
  verdict: fail
  checks: "SSE-WHATWG-016#unexpected"
  reason: Does not discard an event that the end of the stream cuts off
  link: SSE-WHATWG-016
- case: sse/client/parse/end-in-a-line
  verdict: fail
  checks: "SSE-WHATWG-016#unexpected"
  reason: Does not discard an event that the end of the stream cuts off
  link: SSE-WHATWG-016
- case: sse/client/parse/lf-cr
  verdict: fail
  checks: "SSE-WHATWG-003#changed"
  reason: Misses the blank line after an event when line ends are mixed
  link: SSE-WHATWG-003
- case: sse/client/parse/mixed-endings
  verdict: fail
  checks: "SSE-WHATWG-003#changed"
  reason: Misses the blank line after an event when line ends are mixed
  link: SSE-WHATWG-003
- case: sse/client/parse/nothing-left-over
  verdict: fail
  checks: "SSE-WHATWG-016#unexpected"
  reason: Does not discard an event that the end of the stream cuts off
  link: SSE-WHATWG-016
- case: sse/client/reconnect/after-the-end
  verdict: fail
  checks: "SSE-WHATWG-025#closes:reconnection"
  reason: Does not reconnect when the server ends the response
  link: SSE-WHATWG-025
- case: sse/client/retry/beyond-all-numbers
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/in-a-cut-block
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/leading-zeros
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/letters
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/newest
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/no-data
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/not-sooner
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/other-digits
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/over-connections
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/points
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/shorter
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/signs
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/spaces
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/waits
  verdict: fail
  checks: "SSE-WHATWG-023#changed:reconnection-time"
  reason: Does not wait for the time that the retry field sets
  link: SSE-WHATWG-023
- case: sse/client/retry/without-space
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/status/201
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/202
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/204
  verdict: fail
  checks: "SSE-WHATWG-031#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-031
- case: sse/client/status/204-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-031#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-031
- case: sse/client/status/205
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/206
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/299
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/400
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/401
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/403
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/404
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/404-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/410
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/429
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/500
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/500-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/502
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/503
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/599
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: Reconnects after a response with a status other than 200
  link: SSE-WHATWG-030
- case: sse/client/status/html
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: Reads a response as a stream although it has a Content-Type other than text/event-stream
  link: SSE-WHATWG-032
- case: sse/client/status/json
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: Reads a response as a stream although it has a Content-Type other than text/event-stream
  link: SSE-WHATWG-032
- case: sse/client/status/longer-type
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: Reads a response as a stream although it has a Content-Type other than text/event-stream
  link: SSE-WHATWG-032
- case: sse/client/status/no-type
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: Reads a response as a stream although it has a Content-Type other than text/event-stream
  link: SSE-WHATWG-032
- case: sse/client/status/other-tree
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: Reads a response as a stream although it has a Content-Type other than text/event-stream
  link: SSE-WHATWG-032
- case: sse/client/status/plain-text
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: Reads a response as a stream although it has a Content-Type other than text/event-stream
  link: SSE-WHATWG-032
- case: sse/client/status/type-in-a-parameter
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: Reads a response as a stream although it has a Content-Type other than text/event-stream
  link: SSE-WHATWG-032
- case: sse/client/status/type-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: Reads a response as a stream although it has a Content-Type other than text/event-stream
  link: SSE-WHATWG-032
held:
- sse/client/application/{keeps-events,resumes,slow}
- sse/client/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- sse/client/deviant/{bad-chunk,body-behind-its-end,controls,html,http-in-the-body,json-lines,many-types-and-ids,noise,split-header-injection,type-error}
- sse/client/field/{colon-in-a-name-elsewhere,comment-alone,comment-inside,comment-like-a-field,data-lines,data-parted-by-others,data-without-colon,empty-data-lines,empty-data-of-a-type,empty-type,first-colon,last-type,letter-case,no-space,no-type,nul-in-data,odd-types,one-space,other-spaces,padded-names,retry-of-letters,similar-names,space-at-the-end,tab,type,type-once,unknown-alone,unknown-names}
- sse/client/id/{kept-as-it-is,last-of-a-block,long,outside-ascii,smaller,stays,without-data}
- sse/client/limit/{line-of-1-mib,line-of-4-kib,line-of-64-kib,line-of-8-mib,long-comment,long-unknown-field,many-comments,many-data-lines,many-events}
- sse/client/parse/{blank-lines,byte-order-mark-alone,byte-order-mark-later,characters-parted,charset-does-not-matter,cr,crlf,crlf-parted,fields-parted,invalid-utf-8,lf,lf-crlf,octet-by-octet,one-event,one-packet,order,prompt-cr,prompt-crlf,prompt-lf,second-byte-order-mark,utf-16-mark,utf-8,without-chunks}
- sse/client/reconnect/{accept,after-a-cut-chunk,after-a-missing-end,after-a-reset,after-a-short-body,cut-head,empty-body,first-unanswered,id-after-a-reset,id-of-events-behind,keeps-the-id,many-times,new-id,no-caches,no-id-at-first,no-id-without-ids,own-headers,reports-the-id,same-request,shut-while-open,shut-while-waiting,starting-id,unanswered}
- sse/client/status/{301,302,303,307,307-on-reconnect,308,address-after-a-redirect,type-with-letter-case,type-with-padded,type-with-parameters,type-with-quoted-parameter}

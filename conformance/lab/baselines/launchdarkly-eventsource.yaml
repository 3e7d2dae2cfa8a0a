target: launchdarkly-eventsource
version: 1.14.2
entries:
- case: sse/client/field/id-without-data
  verdict: fail
  checks: "SSE-WHATWG-012#unexpected"
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/field/retry-without-data
  verdict: fail
  checks: "SSE-WHATWG-012#unexpected"
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/field/type-without-data
  verdict: fail
  checks: "SSE-WHATWG-012#unexpected"
  reason: a block without data yields no event, and its type is dropped
  link: SSE-WHATWG-012
- case: sse/client/field/unknown-alone
  verdict: fail
  checks: "SSE-WHATWG-012#unexpected"
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/id/over-blocks-without-data
  verdict: fail
  checks: "SSE-WHATWG-009#unexpected"
  reason: Dispatches an event for a block without a data field
  link: SSE-WHATWG-012
- case: sse/client/parse/byte-order-mark
  verdict: fail
  checks: "SSE-WHATWG-002#missing:data"
  reason: a BOM before the first line is no part of it
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-again
  verdict: fail
  checks: "SSE-WHATWG-002#missing:data"
  reason: the stream of a further connection may begin with a BOM as well
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-parted
  verdict: fail
  checks: "SSE-WHATWG-002#missing:data"
  reason: a BOM in two packets is one BOM
  link: SSE-WHATWG-002
- case: sse/client/retry/in-a-cut-block
  verdict: fail
  checks: "SSE-WHATWG-023#changed:reconnection-time"
  reason: a retry takes effect with its line
  link: SSE-WHATWG-023
- case: sse/client/status/204-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-031#accepted:status"
  reason: 204 tells a client to stop
  link: SSE-WHATWG-031
- case: sse/client/status/404-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/500-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-030#accepted:status"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/html
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/json
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/longer-type
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/no-type
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/other-tree
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/plain-text
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/type-in-a-parameter
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/type-on-reconnect
  verdict: fail
  checks: "SSE-WHATWG-032#accepted:Content-Type"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
held:
- sse/client/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- sse/client/deviant/{bad-chunk,body-behind-its-end,controls,endless-block,event-in-an-error-page,html,http-in-the-body,json-lines,many-types-and-ids,noise,split-header-injection,type-error}
- sse/client/field/{colon-in-a-name-elsewhere,comment-alone,comment-inside,comment-like-a-field,data-lines,data-parted-by-others,data-without-colon,empty-data,empty-data-lines,empty-data-of-a-type,empty-type,event-without-colon,first-colon,last-type,letter-case,no-space,no-type,nul-in-data,odd-types,one-space,other-spaces,padded-names,retry-of-letters,similar-names,space-at-the-end,tab,type,type-once,unknown-names}
- sse/client/id/{cut-block,cut-line,cut-without-data,empty,empty-on-reconnect,empty-without-data,kept-as-it-is,last-of-a-block,long,nul,nul-on-reconnect,outside-ascii,smaller,stays,without-colon,without-data}
- sse/client/limit/{line-of-1-mib,line-of-4-kib,line-of-64-kib,line-of-8-mib,long-comment,long-unknown-field,many-comments,many-data-lines,many-events}
- sse/client/parse/{blank-lines,byte-order-mark-alone,byte-order-mark-later,characters-parted,charset-does-not-matter,cr,crlf,crlf-parted,end-in-a-block,end-in-a-line,fields-parted,invalid-utf-8,lf,lf-cr,lf-crlf,mixed-endings,nothing-left-over,octet-by-octet,one-event,one-packet,order,prompt-cr,prompt-crlf,prompt-lf,second-byte-order-mark,utf-16-mark,utf-8,without-chunks}
- sse/client/reconnect/{accept,after-a-cut-chunk,after-a-missing-end,after-a-reset,after-a-short-body,after-the-end,cut-head,empty-body,first-unanswered,id-after-a-reset,id-of-events-behind,keeps-the-id,many-times,new-id,no-caches,no-id-at-first,no-id-without-ids,own-headers,reports-the-id,same-request,shut-while-open,shut-while-waiting,starting-id,unanswered}
- sse/client/retry/{beyond-all-numbers,leading-zeros,letters,newest,no-data,not-sooner,other-digits,over-connections,points,shorter,signs,spaces,waits,without-space}
- sse/client/status/{201,202,204,205,206,299,301,302,303,307,307-on-reconnect,308,400,401,403,404,410,429,500,502,503,599,address-after-a-redirect,type-with-letter-case,type-with-padded,type-with-parameters,type-with-quoted-parameter}

target: go-sse-32mib
version: 0.12.0
entries:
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
- case: sse/client/id/over-blocks-without-data
  verdict: fail
  checks: "SSE-WHATWG-009#unexpected"
  reason: Dispatches an event for a block without a data field
  link: SSE-WHATWG-012
- case: sse/client/reconnect/no-caches
  verdict: lax
  checks: "SSE-WHATWG-035#missing:Cache-Control"
  reason: "Requests a stream without Cache-Control: no-cache"
  link: SSE-WHATWG-035
- case: sse/client/retry/not-sooner
  verdict: fail
  checks: "SSE-WHATWG-023#changed:reconnection-time"
  reason: Sometimes reconnects sooner than the retry field allows
  link: SSE-WHATWG-023
- case: sse/client/retry/over-connections
  verdict: fail
  checks: "SSE-WHATWG-023#changed:reconnection-time"
  reason: Forgets the reconnection time when it reconnects
  link: SSE-WHATWG-023
- case: sse/client/retry/signs
  verdict: fail
  checks: "SSE-WHATWG-024#accepted:reconnection-time"
  reason: Does not ignore a retry field whose value has a sign
  link: SSE-WHATWG-024
held:
- sse/client/application/{keeps-events,resumes,slow}
- sse/client/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- sse/client/deviant/{bad-chunk,body-behind-its-end,controls,endless-block,event-in-an-error-page,html,http-in-the-body,json-lines,many-types-and-ids,noise,split-header-injection,type-error}
- sse/client/field/{colon-in-a-name-elsewhere,comment-alone,comment-inside,comment-like-a-field,data-lines,data-parted-by-others,data-without-colon,empty-data,empty-data-lines,empty-data-of-a-type,empty-type,event-without-colon,first-colon,last-type,letter-case,no-space,no-type,nul-in-data,odd-types,one-space,other-spaces,padded-names,retry-of-letters,similar-names,space-at-the-end,tab,type,type-once,unknown-alone,unknown-names}
- sse/client/id/{cut-block,cut-line,cut-without-data,empty,empty-on-reconnect,empty-without-data,kept-as-it-is,last-of-a-block,long,nul,nul-on-reconnect,outside-ascii,smaller,stays,without-colon,without-data}
- sse/client/limit/{line-of-1-mib,line-of-4-kib,line-of-64-kib,line-of-8-mib,long-comment,long-unknown-field,many-comments,many-data-lines,many-events}
- sse/client/parse/{blank-lines,byte-order-mark,byte-order-mark-again,byte-order-mark-alone,byte-order-mark-later,byte-order-mark-parted,characters-parted,charset-does-not-matter,cr,crlf,crlf-parted,end-in-a-block,end-in-a-line,fields-parted,invalid-utf-8,lf,lf-cr,lf-crlf,mixed-endings,nothing-left-over,octet-by-octet,one-event,one-packet,order,prompt-cr,prompt-crlf,prompt-lf,second-byte-order-mark,utf-16-mark,utf-8,without-chunks}
- sse/client/reconnect/{accept,after-a-cut-chunk,after-a-missing-end,after-a-reset,after-a-short-body,after-the-end,cut-head,empty-body,first-unanswered,id-after-a-reset,id-of-events-behind,keeps-the-id,many-times,new-id,no-id-at-first,no-id-without-ids,own-headers,reports-the-id,same-request,shut-while-open,shut-while-waiting,starting-id,state-closed,state-connecting,state-open,unanswered}
- sse/client/retry/{beyond-all-numbers,in-a-cut-block,leading-zeros,letters,newest,no-data,other-digits,points,shorter,spaces,waits,without-space}
- sse/client/status/{201,202,204,204-on-reconnect,205,206,299,301,302,303,307,307-on-reconnect,308,400,401,403,404,404-on-reconnect,410,429,500,500-on-reconnect,502,503,599,address-after-a-redirect,html,json,longer-type,no-type,other-tree,plain-text,type-in-a-parameter,type-on-reconnect,type-with-letter-case,type-with-padded,type-with-parameters,type-with-quoted-parameter}

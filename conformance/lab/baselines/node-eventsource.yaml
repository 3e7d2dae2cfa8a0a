target: node-eventsource
version: 26.15.1
entries:
- case: sse/client/field/data-parted-by-others
  verdict: fail
  checks: "SSE-WHATWG-009#changed:event-type"
  reason: Does not reset the type at an empty event field
  link: SSE-WHATWG-014
- case: sse/client/field/empty-type
  verdict: fail
  checks: "SSE-WHATWG-014#changed:event-type"
  reason: an empty type is none
  link: SSE-WHATWG-014
- case: sse/client/field/event-without-colon
  verdict: fail
  checks: "SSE-WHATWG-007#changed:event-type"
  reason: a line without a colon is a field with an empty value
  link: SSE-WHATWG-007
- case: sse/client/retry/in-a-cut-block
  verdict: fail
  checks: "SSE-WHATWG-023#changed:reconnection-time"
  reason: a retry takes effect with its line
  link: SSE-WHATWG-023
held:
- sse/client/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- sse/client/deviant/{bad-chunk,body-behind-its-end,controls,endless-block,event-in-an-error-page,html,http-in-the-body,json-lines,many-types-and-ids,noise,split-header-injection,type-error}
- sse/client/field/{colon-in-a-name-elsewhere,comment-alone,comment-inside,comment-like-a-field,data-lines,data-without-colon,empty-data,empty-data-lines,empty-data-of-a-type,first-colon,id-without-data,last-type,letter-case,no-space,no-type,nul-in-data,odd-types,one-space,other-spaces,padded-names,retry-of-letters,retry-without-data,similar-names,space-at-the-end,tab,type,type-once,type-without-data,unknown-alone,unknown-names}
- sse/client/id/{cut-block,cut-line,cut-without-data,empty,empty-on-reconnect,empty-without-data,kept-as-it-is,last-of-a-block,long,nul,nul-on-reconnect,outside-ascii,over-blocks-without-data,smaller,stays,without-colon,without-data}
- sse/client/limit/{line-of-1-mib,line-of-4-kib,line-of-64-kib,line-of-8-mib,long-comment,long-unknown-field,many-comments,many-data-lines,many-events}
- sse/client/parse/{blank-lines,byte-order-mark,byte-order-mark-again,byte-order-mark-alone,byte-order-mark-later,byte-order-mark-parted,characters-parted,charset-does-not-matter,cr,crlf,crlf-parted,end-in-a-block,end-in-a-line,fields-parted,invalid-utf-8,lf,lf-cr,lf-crlf,mixed-endings,nothing-left-over,octet-by-octet,one-event,one-packet,order,prompt-cr,prompt-crlf,prompt-lf,second-byte-order-mark,utf-16-mark,utf-8,without-chunks}
- sse/client/reconnect/{accept,after-a-cut-chunk,after-a-missing-end,after-a-reset,after-a-short-body,after-the-end,cut-head,empty-body,first-unanswered,id-after-a-reset,id-of-events-behind,keeps-the-id,many-times,new-id,no-caches,no-id-at-first,no-id-without-ids,reports-the-id,same-request,shut-while-open,shut-while-waiting,state-closed,state-connecting,state-open,unanswered}
- sse/client/retry/{beyond-all-numbers,leading-zeros,letters,newest,no-data,not-sooner,other-digits,over-connections,points,shorter,signs,spaces,waits,without-space}
- sse/client/status/{201,202,204,204-on-reconnect,205,206,299,301,302,303,307,307-on-reconnect,308,400,401,403,404,404-on-reconnect,410,429,500,500-on-reconnect,502,503,599,address-after-a-redirect,html,json,longer-type,no-type,other-tree,plain-text,type-in-a-parameter,type-on-reconnect,type-with-letter-case,type-with-padded,type-with-parameters,type-with-quoted-parameter}

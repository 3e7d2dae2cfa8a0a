target: eventsource-parser
version: 4.1.5
entries: []
held:
- sse/client/application/{keeps-events,slow}
- sse/client/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- sse/client/deviant/{controls,endless-block,html,http-in-the-body,json-lines,many-types-and-ids,noise,type-error}
- sse/client/field/{colon-in-a-name-elsewhere,comment-alone,comment-inside,comment-like-a-field,data-lines,data-parted-by-others,data-without-colon,empty-data,empty-data-lines,empty-data-of-a-type,empty-type,event-without-colon,first-colon,id-without-data,last-type,letter-case,no-space,no-type,nul-in-data,odd-types,one-space,other-spaces,padded-names,retry-of-letters,retry-without-data,similar-names,space-at-the-end,tab,type,type-once,type-without-data,unknown-alone,unknown-names}
- sse/client/id/{empty,last-of-a-block,nul,over-blocks-without-data,stays,without-colon}
- sse/client/limit/{line-of-1-mib,line-of-4-kib,line-of-64-kib,line-of-8-mib,long-comment,long-unknown-field,many-comments,many-data-lines,many-events}
- sse/client/parse/{blank-lines,byte-order-mark,byte-order-mark-alone,byte-order-mark-later,byte-order-mark-parted,characters-parted,cr,crlf,crlf-parted,end-in-a-block,end-in-a-line,fields-parted,invalid-utf-8,lf,lf-cr,lf-crlf,mixed-endings,octet-by-octet,one-event,one-packet,order,prompt-cr,prompt-crlf,prompt-lf,second-byte-order-mark,utf-16-mark,utf-8}

target: centrifugo
version: 6.9.1
entries: []
held:
- eventbus/sse/age/basic-laws
- eventbus/sse/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- eventbus/sse/data/{blank-line,cannot-forge-with-cr,cannot-forge-with-lf,cannot-forge-with-separators,carriage-return,control-separators,crlf,final-line-feed,large,large-non-ascii,leading-spaces,line-feed,long-non-ascii,non-ascii,punctuation,unicode-separators}
- eventbus/sse/delivery/{after-another-leaves,every-subscriber,in-order}
- eventbus/sse/departure/{churn,then-silence,together}
- eventbus/sse/deployment/workers
- eventbus/sse/resume/{after-a-cut,buffer-size,every-id,goes-on-live,ids-are-honoured,missed-events,nothing-missed,promised-buffer,promised-ids,unknown-id,while-events-are-published}
- eventbus/sse/session/{evicted-id,longer-id,mixed}
- eventbus/sse/stall/{holds-up-nobody,no-silent-gap}
- eventbus/sse/stream/{complete,events-arrive,events-arrive-with-gzip,large-events-arrive,media-type,no-ignored-lines,status,utf-8}

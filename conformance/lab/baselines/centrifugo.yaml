target: centrifugo
version: 6.9.1
entries: []
held:
- sse/server/age/basic-laws
- sse/server/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- sse/server/data/{blank-line,cannot-forge-with-cr,cannot-forge-with-lf,cannot-forge-with-separators,carriage-return,control-separators,crlf,final-line-feed,large,large-non-ascii,leading-spaces,line-feed,long-non-ascii,non-ascii,punctuation,unicode-separators}
- sse/server/delivery/{after-another-leaves,every-subscriber,in-order}
- sse/server/departure/{churn,then-silence,together}
- sse/server/deployment/workers
- sse/server/resume/{after-a-cut,buffer-size,every-id,goes-on-live,ids-are-honoured,missed-events,nothing-missed,promised-buffer,promised-ids,unknown-id,while-events-are-published}
- sse/server/session/{evicted-id,longer-id,mixed}
- sse/server/stall/{holds-up-nobody,no-silent-gap}
- sse/server/stream/{complete,events-arrive,events-arrive-with-gzip,large-events-arrive,media-type,no-ignored-lines,status,utf-8}

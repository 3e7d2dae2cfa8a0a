target: pocketbase
version: 0.36.8
entries: []
held:
- eventbus/sse/age/basic-laws
- eventbus/sse/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- eventbus/sse/data/{blank-line,cannot-forge-with-cr,cannot-forge-with-lf,cannot-forge-with-separators,carriage-return,control-separators,crlf,final-line-feed,large,large-non-ascii,leading-spaces,line-feed,long-non-ascii,non-ascii,punctuation,unicode-separators}
- eventbus/sse/delivery/{after-another-leaves,every-subscriber,in-order}
- eventbus/sse/departure/{churn,then-silence,together}
- eventbus/sse/deployment/workers
- eventbus/sse/session/mixed
- eventbus/sse/stall/holds-up-nobody
- eventbus/sse/stream/{complete,events-arrive,events-arrive-with-gzip,large-events-arrive,media-type,no-ignored-lines,status,utf-8}

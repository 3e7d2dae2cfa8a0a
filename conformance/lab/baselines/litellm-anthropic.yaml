target: litellm-anthropic
version: 1.108.22
entries:
- case: eventbus/proxy/forward/status-429
  verdict: lax
  checks: "EVENTBUS-PROXY-008#missing:Retry-After"
  reason: Retry-After is passed on
  link: EVENTBUS-PROXY-008
- case: eventbus/proxy/prompt/head
  verdict: lax
  checks: "EVENTBUS-PROXY-003#delayed:head"
  reason: the response head arrives before any event
  link: EVENTBUS-PROXY-003
held:
- eventbus/proxy/crossed/{escapes,field-syntax,json,literals,numbers,prompt-cr-40kb-identity,prompt-cr-5kb-gzip-upstream,prompt-cr-small-accepts-gzip,prompt-crlf-40kb-gzip-upstream,prompt-crlf-5kb-accepts-gzip,prompt-crlf-small-identity,prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream,templates,unicode}
- eventbus/proxy/end/{broken-inside-a-line,broken-upstream,client-leaves,client-leaves-while-idle,in-order}
- eventbus/proxy/intact/{comments,cr,crlf,field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- eventbus/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- eventbus/proxy/llm/anthropic/{broken-off,cached-tokens,ended-early,endings,error,length,pings,reasoning,refusal,split-arguments,text,tool-calls,usage}
- eventbus/proxy/prompt/{client-accepts-gzip,comment,event,gzip-upstream,large-event}

target: litellm-anthropic
version: 1.108.22
entries:
- case: sse/proxy/forward/status-429
  verdict: lax
  checks: "SSE-PROXY-008#missing:Retry-After"
  reason: Retry-After is passed on
  link: SSE-PROXY-008
- case: sse/proxy/prompt/head
  verdict: lax
  checks: "SSE-PROXY-003#delayed:head"
  reason: the response head arrives before any event
  link: SSE-PROXY-003
held:
- sse/proxy/crossed/{escapes,field-syntax,json,literals,numbers,prompt-cr-40kb-identity,prompt-cr-5kb-gzip-upstream,prompt-cr-small-accepts-gzip,prompt-crlf-40kb-gzip-upstream,prompt-crlf-5kb-accepts-gzip,prompt-crlf-small-identity,prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream,templates,unicode}
- sse/proxy/end/{broken-inside-a-line,broken-upstream,client-leaves,client-leaves-while-idle,in-order}
- sse/proxy/intact/{comments,cr,crlf,field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/anthropic/{broken-off,cached-tokens,ended-early,endings,error,length,pings,reasoning,refusal,split-arguments,text,tool-calls,usage}
- sse/proxy/prompt/{client-accepts-gzip,comment,event,gzip-upstream,large-event}

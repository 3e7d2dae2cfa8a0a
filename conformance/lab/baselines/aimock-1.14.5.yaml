target: aimock-1.14.5
version: 1.14.5
entries:
- case: sse/proxy/end/broken-inside-a-line
  verdict: fail
  checks: "SSE-PROXY-005#truncated:unfinished-event"
  reason: an event without its blank line must not be dispatched
  link: SSE-PROXY-005
- case: sse/proxy/end/client-leaves
  verdict: lax
  checks: "SSE-PROXY-007#stays-open:upstream"
  reason: the upstream request is closed when the client leaves
  link: SSE-PROXY-007
- case: sse/proxy/end/client-leaves-while-idle
  verdict: lax
  checks: "SSE-PROXY-007#stays-open:idle-upstream"
  reason: the upstream request is closed when the client leaves
  link: SSE-PROXY-007
- case: sse/proxy/forward/status-429
  verdict: lax
  checks: "SSE-PROXY-008#missing:Retry-After"
  reason: Drops Retry-After from the upstream's status 429
  link: SSE-PROXY-008
held:
- sse/proxy/crossed/{escapes,field-syntax,json,literals,numbers,prompt-cr-40kb-identity,prompt-cr-5kb-gzip-upstream,prompt-cr-small-accepts-gzip,prompt-crlf-40kb-gzip-upstream,prompt-crlf-5kb-accepts-gzip,prompt-crlf-small-identity,prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream,templates,unicode}
- sse/proxy/end/{broken-upstream,in-order}
- sse/proxy/intact/{comments,cr,crlf,field-like-data,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/openai/{broken-off,cached-tokens,choices,choices-with-calls,compact,ended-early,endings,error,interleaved-calls,length,logprobs,pings,reasoning,refusal,split-arguments,text,tool-calls,usage}
- sse/proxy/prompt/{client-accepts-gzip,comment,event,head,large-event}

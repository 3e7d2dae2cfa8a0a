target: aimock-1.14.3
version: 1.14.3
entries:
- case: sse/proxy/crossed/prompt-cr-40kb-identity
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-cr-small-accepts-gzip
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-crlf-small-identity
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-lf-40kb-accepts-gzip
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-lf-5kb-identity
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-lf-small-gzip-upstream
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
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
- case: sse/proxy/prompt/client-accepts-gzip
  verdict: lax
  checks: "SSE-PROXY-002#delayed:client-accepts-gzip"
  reason: events arrive one by one if the client accepts gzip
  link: SSE-PROXY-002
- case: sse/proxy/prompt/comment
  verdict: lax
  checks: "SSE-PROXY-004#delayed:comment"
  reason: a comment arrives by itself
  link: SSE-PROXY-004
- case: sse/proxy/prompt/event
  verdict: lax
  checks: "SSE-PROXY-002#delayed:event"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/prompt/head
  verdict: lax
  checks: "SSE-PROXY-003#delayed:head"
  reason: the response head arrives before any event
  link: SSE-PROXY-003
- case: sse/proxy/prompt/large-event
  verdict: lax
  checks: "SSE-PROXY-002#delayed:large-event"
  reason: a large event arrives before the next is sent
  link: SSE-PROXY-002
held:
- sse/proxy/crossed/{escapes,field-syntax,json,literals,numbers,templates,unicode}
- sse/proxy/end/{broken-inside-a-line,broken-upstream,in-order}
- sse/proxy/intact/{comments,cr,crlf,field-like-data,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/openai/{broken-off,cached-tokens,choices,choices-with-calls,compact,ended-early,endings,error,interleaved-calls,length,logprobs,pings,reasoning,refusal,split-arguments,text,tool-calls,usage}

target: litellm-responses
version: 1.108.22
entries:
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
  reason: Retry-After is passed on
  link: SSE-PROXY-008
- case: sse/proxy/llm/responses/cached-tokens
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/compact
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/endings
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/interleaved-calls
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/length
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/pings
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/reasoning
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/refusal
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/split-arguments
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: "verdict moved: fail at first, lax at 0.5 times the deadlines"
- case: sse/proxy/llm/responses/text
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/responses/tool-calls
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: "verdict moved: fail at first, lax at 0.5 times the deadlines"
- case: sse/proxy/llm/responses/usage
  verdict: lax
  checks: "SSE-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/prompt/comment
  verdict: lax
  checks: "SSE-PROXY-004#missing:comment"
  reason: a comment arrives by itself
  link: SSE-PROXY-004
- case: sse/proxy/prompt/head
  verdict: lax
  checks: "SSE-PROXY-003#delayed:head"
  reason: the response head arrives before any event
  link: SSE-PROXY-003
held:
- sse/proxy/crossed/{escapes,field-syntax,json,literals,numbers,prompt-cr-40kb-identity,prompt-cr-5kb-gzip-upstream,prompt-cr-small-accepts-gzip,prompt-crlf-40kb-gzip-upstream,prompt-crlf-5kb-accepts-gzip,prompt-crlf-small-identity,prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream,templates,unicode}
- sse/proxy/end/{broken-inside-a-line,broken-upstream,in-order}
- sse/proxy/intact/{comments,cr,crlf,field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/responses/{broken-off,ended-early,error}
- sse/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

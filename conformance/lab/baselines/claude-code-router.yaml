target: claude-code-router
version: 2.0.0
entries:
- case: sse/proxy/crossed/escapes
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/field-syntax
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/json
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/literals
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/numbers
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-cr-40kb-identity
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-cr-small-accepts-gzip
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/templates
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/unicode
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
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
- case: sse/proxy/intact/cr
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/leak/departures
  verdict: lax
  checks: "SSE-PROXY-012#unread"
  reason: Keeps something of each client that leaves with unread events
  link: SSE-PROXY-012
  intermittent: true
- case: sse/proxy/llm/anthropic/ended-early
  verdict: fail
  checks: "SSE-PROXY-011#unexpected:ending"
  reason: an answer that broke off must not get a reason for ending
  link: SSE-PROXY-011
- case: sse/proxy/llm/anthropic/interleaved-calls
  verdict: lax
  checks: "SSE-PROXY-011#reordered:content_block_delta"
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
- sse/proxy/crossed/{prompt-crlf-40kb-gzip-upstream,prompt-crlf-5kb-accepts-gzip,prompt-crlf-small-identity,prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream}
- sse/proxy/end/{broken-inside-a-line,broken-upstream,in-order}
- sse/proxy/intact/{comments,crlf,field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/anthropic/{broken-off,cached-tokens,compact,endings,error,length,pings,reasoning,refusal,split-arguments,text,tool-calls,usage}
- sse/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

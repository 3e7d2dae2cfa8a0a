target: portkey-1.15.2
version: 1.15.2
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
- case: sse/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-crlf-small-identity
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
- case: sse/proxy/end/broken-upstream
  verdict: lax
  checks: "SSE-PROXY-006#changed:ending"
  reason: a broken stream must not look complete
  link: SSE-PROXY-006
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
- case: sse/proxy/intact/comments
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/intact/cr
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/intact/crlf
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/intact/no-space
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/intact/split-crlf
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/leak/departures
  verdict: lax
  checks: "SSE-PROXY-012#unread"
  reason: Keeps something of each client that leaves with unread events
  link: SSE-PROXY-012
- case: sse/proxy/llm/openai/cached-tokens
  verdict: fail
  checks: "SSE-PROXY-011#changed:usage"
  reason: Leaves cached tokens out of the input tokens in usage
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/split-arguments
  verdict: lax
  checks: "SSE-PROXY-011#changed:tool-call"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/prompt/comment
  verdict: fail
  checks: "SSE-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: SSE-PROXY-001
- case: sse/proxy/prompt/head
  verdict: lax
  checks: "SSE-PROXY-003#delayed:head"
  reason: the response head arrives before any event
  link: SSE-PROXY-003
held:
- sse/proxy/crossed/{prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream}
- sse/proxy/end/{broken-inside-a-line,in-order}
- sse/proxy/forward/status-429
- sse/proxy/intact/{field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,plain,separators,spaces,split-character,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/openai/{broken-off,ended-early,endings,error,length,pings,reasoning,refusal,text,tool-calls,usage}
- sse/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

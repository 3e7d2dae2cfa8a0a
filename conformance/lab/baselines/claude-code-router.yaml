target: claude-code-router
version: 2.0.0
entries:
- case: eventbus/proxy/crossed/escapes
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/field-syntax
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/json
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/literals
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/numbers
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-40kb-identity
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-small-accepts-gzip
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/templates
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/unicode
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/end/client-leaves
  verdict: lax
  checks: "EVENTBUS-PROXY-007#stays-open:upstream"
  reason: the upstream request is closed when the client leaves
  link: EVENTBUS-PROXY-007
- case: eventbus/proxy/end/client-leaves-while-idle
  verdict: lax
  checks: "EVENTBUS-PROXY-007#stays-open:idle-upstream"
  reason: the upstream request is closed when the client leaves
  link: EVENTBUS-PROXY-007
- case: eventbus/proxy/forward/status-429
  verdict: lax
  checks: "EVENTBUS-PROXY-008#missing:Retry-After"
  reason: Drops Retry-After from the upstream's status 429
  link: EVENTBUS-PROXY-008
- case: eventbus/proxy/intact/cr
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/leak/departures
  verdict: lax
  checks: "EVENTBUS-PROXY-012#unread"
  reason: Keeps something of each client that leaves with unread events
  link: EVENTBUS-PROXY-012
  intermittent: true
- case: eventbus/proxy/llm/anthropic/ended-early
  verdict: fail
  checks: "EVENTBUS-PROXY-011#unexpected:ending"
  reason: an answer that broke off must not get a reason for ending
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/anthropic/interleaved-calls
  verdict: lax
  checks: "EVENTBUS-PROXY-011#reordered:content_block_delta"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/prompt/comment
  verdict: lax
  checks: "EVENTBUS-PROXY-004#missing:comment"
  reason: a comment arrives by itself
  link: EVENTBUS-PROXY-004
- case: eventbus/proxy/prompt/head
  verdict: lax
  checks: "EVENTBUS-PROXY-003#delayed:head"
  reason: the response head arrives before any event
  link: EVENTBUS-PROXY-003
held:
- eventbus/proxy/crossed/{prompt-crlf-40kb-gzip-upstream,prompt-crlf-5kb-accepts-gzip,prompt-crlf-small-identity,prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream}
- eventbus/proxy/end/{broken-inside-a-line,broken-upstream,in-order}
- eventbus/proxy/intact/{comments,crlf,field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- eventbus/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- eventbus/proxy/llm/anthropic/{broken-off,cached-tokens,compact,endings,error,length,pings,reasoning,refusal,split-arguments,text,tool-calls,usage}
- eventbus/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

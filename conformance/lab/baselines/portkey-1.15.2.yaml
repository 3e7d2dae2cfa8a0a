target: portkey-1.15.2
version: 1.15.2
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
- case: eventbus/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-small-identity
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
- case: eventbus/proxy/end/broken-upstream
  verdict: lax
  checks: "EVENTBUS-PROXY-006#changed:ending"
  reason: a broken stream must not look complete
  link: EVENTBUS-PROXY-006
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
- case: eventbus/proxy/intact/comments
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/cr
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/crlf
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/no-space
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/split-crlf
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/leak/departures
  verdict: lax
  checks: "EVENTBUS-PROXY-012#unread"
  reason: Keeps something of each client that leaves with unread events
  link: EVENTBUS-PROXY-012
- case: eventbus/proxy/llm/openai/cached-tokens
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:usage"
  reason: Leaves cached tokens out of the input tokens in usage
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/split-arguments
  verdict: lax
  checks: "EVENTBUS-PROXY-011#changed:tool-call"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/prompt/comment
  verdict: fail
  checks: "EVENTBUS-PROXY-001#missing"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/prompt/head
  verdict: lax
  checks: "EVENTBUS-PROXY-003#delayed:head"
  reason: the response head arrives before any event
  link: EVENTBUS-PROXY-003
held:
- eventbus/proxy/crossed/{prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream}
- eventbus/proxy/end/{broken-inside-a-line,in-order}
- eventbus/proxy/forward/status-429
- eventbus/proxy/intact/{field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,plain,separators,spaces,split-character,split-event}
- eventbus/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- eventbus/proxy/llm/openai/{broken-off,ended-early,endings,error,length,pings,reasoning,refusal,text,tool-calls,usage}
- eventbus/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

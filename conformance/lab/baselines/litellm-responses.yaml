target: litellm-responses
version: 1.108.22
entries:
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
  reason: Retry-After is passed on
  link: EVENTBUS-PROXY-008
- case: eventbus/proxy/llm/responses/cached-tokens
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/compact
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/endings
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/interleaved-calls
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/length
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/pings
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/reasoning
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/refusal
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/split-arguments
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: "verdict moved: fail at first, lax at 0.5 times the deadlines"
- case: eventbus/proxy/llm/responses/text
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/tool-calls
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
  reason: "verdict moved: fail at first, lax at 0.5 times the deadlines"
- case: eventbus/proxy/llm/responses/usage
  verdict: lax
  checks: "EVENTBUS-PROXY-011#missing:answer"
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
- eventbus/proxy/crossed/{escapes,field-syntax,json,literals,numbers,prompt-cr-40kb-identity,prompt-cr-5kb-gzip-upstream,prompt-cr-small-accepts-gzip,prompt-crlf-40kb-gzip-upstream,prompt-crlf-5kb-accepts-gzip,prompt-crlf-small-identity,prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream,templates,unicode}
- eventbus/proxy/end/{broken-inside-a-line,broken-upstream,in-order}
- eventbus/proxy/intact/{comments,cr,crlf,field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- eventbus/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- eventbus/proxy/llm/responses/{broken-off,ended-early,error}
- eventbus/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

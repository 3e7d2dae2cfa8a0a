target: portkey-1.9.8
version: 1.9.8
entries:
- case: eventbus/proxy/crossed/escapes
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/field-syntax
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/json
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/literals
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/numbers
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-40kb-identity
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-small-accepts-gzip
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-small-identity
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/templates
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/unicode
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/end/broken-inside-a-line
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/end/broken-upstream
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/end/client-leaves
  verdict: lax
  checks: "EVENTBUS-PROXY-007#stays-open:upstream"
  reason: the upstream request is closed when the client leaves
  link: EVENTBUS-PROXY-007
- case: eventbus/proxy/end/client-leaves-while-idle
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/comments
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/cr
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/crlf
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/no-space
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/split-crlf
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/llm/openai/broken-off
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/llm/openai/cached-tokens
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason EVENTBUS-PROXY-011#changed:usage EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/endings
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason/lax EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/length
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/pings
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/reasoning
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/refusal
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason/lax EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/split-arguments
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/text
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/tool-calls
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/usage
  verdict: fail
  checks: "EVENTBUS-PROXY-011#changed:choices[].finish_reason EVENTBUS-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/prompt/comment
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/prompt/head
  verdict: fail
  checks: "EVENTBUS-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
held:
- eventbus/proxy/crossed/{prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream}
- eventbus/proxy/end/in-order
- eventbus/proxy/forward/status-429
- eventbus/proxy/intact/{field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,plain,separators,spaces,split-character,split-event}
- eventbus/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- eventbus/proxy/llm/openai/{ended-early,error}
- eventbus/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

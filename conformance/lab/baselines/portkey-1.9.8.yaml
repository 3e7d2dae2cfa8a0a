target: portkey-1.9.8
version: 1.9.8
entries:
- case: sse/proxy/crossed/escapes
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/field-syntax
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/json
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/literals
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/numbers
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-cr-40kb-identity
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-cr-small-accepts-gzip
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/prompt-crlf-small-identity
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/templates
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/crossed/unicode
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/end/broken-inside-a-line
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/end/broken-upstream
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/end/client-leaves
  verdict: lax
  checks: "SSE-PROXY-007#stays-open:upstream"
  reason: the upstream request is closed when the client leaves
  link: SSE-PROXY-007
- case: sse/proxy/end/client-leaves-while-idle
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/intact/comments
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/intact/cr
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/intact/crlf
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/intact/no-space
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/intact/split-crlf
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/llm/openai/broken-off
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/llm/openai/cached-tokens
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason SSE-PROXY-011#changed:usage SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/endings
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason/lax SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/length
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/pings
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/reasoning
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/refusal
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason/lax SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/split-arguments
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/text
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/tool-calls
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/usage
  verdict: fail
  checks: "SSE-PROXY-011#changed:choices[].finish_reason SSE-PROXY-011#missing:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/prompt/comment
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
- case: sse/proxy/prompt/head
  verdict: fail
  checks: "SSE-PROXY-001#serves-others"
  reason: the target must go on serving new connections whatever one client does
  link: SSE-PROXY-001
held:
- sse/proxy/crossed/{prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream}
- sse/proxy/end/in-order
- sse/proxy/forward/status-429
- sse/proxy/intact/{field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,plain,separators,spaces,split-character,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/openai/{ended-early,error}
- sse/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

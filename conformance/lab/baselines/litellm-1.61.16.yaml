target: litellm-1.61.16
version: 1.61.16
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
- case: sse/proxy/llm/openai/choices
  verdict: fail
  checks: "SSE-PROXY-011#missing:choices[].delta.role SSE-PROXY-011#missing:choices[].finish_reason"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/choices-with-calls
  verdict: fail
  checks: "SSE-PROXY-011#missing:choices"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/ended-early
  verdict: fail
  checks: "SSE-PROXY-011#unexpected:ending"
  reason: an answer that broke off must not get a reason for ending
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/interleaved-calls
  verdict: lax
  checks: "SSE-PROXY-011#duplicate:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/pings
  verdict: lax
  checks: "SSE-PROXY-011#duplicate:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/reasoning
  verdict: fail
  checks: "SSE-PROXY-011#missing:reasoning_content"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/refusal
  verdict: fail
  checks: "SSE-PROXY-011#missing:choices[].delta.role SSE-PROXY-011#missing:refusal"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/split-arguments
  verdict: lax
  checks: "SSE-PROXY-011#duplicate:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/tool-calls
  verdict: lax
  checks: "SSE-PROXY-011#duplicate:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/usage
  verdict: lax
  checks: "SSE-PROXY-011#duplicate:choices[].delta.role"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/prompt/comment
  verdict: lax
  checks: "SSE-PROXY-004#missing:comment"
  reason: a comment arrives by itself
  link: SSE-PROXY-004
held:
- sse/proxy/crossed/{escapes,field-syntax,json,literals,numbers,prompt-cr-40kb-identity,prompt-cr-5kb-gzip-upstream,prompt-cr-small-accepts-gzip,prompt-crlf-40kb-gzip-upstream,prompt-crlf-5kb-accepts-gzip,prompt-crlf-small-identity,prompt-lf-40kb-accepts-gzip,prompt-lf-5kb-identity,prompt-lf-small-gzip-upstream,templates,unicode}
- sse/proxy/end/{broken-inside-a-line,broken-upstream,in-order}
- sse/proxy/intact/{comments,cr,crlf,field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/openai/{broken-off,cached-tokens,compact,endings,error,length,logprobs,text}
- sse/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,head,large-event}

target: litellm-openai
version: 1.108.22
entries:
- case: sse/proxy/forward/status-429
  verdict: lax
  checks: "SSE-PROXY-008#missing:Retry-After"
  reason: Retry-After is passed on
  link: SSE-PROXY-008
- case: sse/proxy/llm/openai/choices
  verdict: fail
  checks: "SSE-PROXY-011#missing:choices[].finish_reason"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/choices-with-calls
  verdict: fail
  checks: "SSE-PROXY-011#missing:choices[].finish_reason"
  reason: the answer must arrive as the upstream gave it
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/ended-early
  verdict: fail
  checks: "SSE-PROXY-011#unexpected:ending"
  reason: an answer that broke off must not get a reason for ending
  link: SSE-PROXY-011
- case: sse/proxy/llm/openai/refusal
  verdict: fail
  checks: "SSE-PROXY-011#missing:refusal"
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
- sse/proxy/end/{broken-inside-a-line,broken-upstream,client-leaves,client-leaves-while-idle,in-order}
- sse/proxy/intact/{comments,cr,crlf,field-like-data,gzip,large,large-multi-byte,many-in-a-chunk,media-type,multi-byte,multi-line,no-space,plain,separators,spaces,split-character,split-crlf,split-event}
- sse/proxy/isolation/{concurrent-streams,other-request,same-request,stalled-client}
- sse/proxy/llm/openai/{broken-off,cached-tokens,compact,endings,error,interleaved-calls,length,logprobs,pings,reasoning,split-arguments,text,tool-calls,usage,usage-ignored}
- sse/proxy/prompt/{client-accepts-gzip,event,gzip-upstream,large-event}

target: portkey-1.9.8
version: 1.9.8
entries:
- case: eventbus/proxy/crossed/escapes
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/field-syntax
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/json
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/literals
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/numbers
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-40kb-identity
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-small-accepts-gzip
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-small-identity
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/templates
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/unicode
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/end/broken-inside-a-line
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/end/broken-upstream
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/end/client-leaves
  verdict: lax
  fingerprint: 0f0585bad2e4
  checks: "EVENTBUS-PROXY-007#1"
  reason: the upstream request is closed when the client leaves
  link: EVENTBUS-PROXY-007
- case: eventbus/proxy/end/client-leaves-while-idle
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/comments
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/cr
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/crlf
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/no-space
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/split-crlf
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/llm/openai/broken-off
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/llm/openai/endings
  verdict: fail
  fingerprint: 4e4915240885
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1/lax"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/length
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/pings
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/reasoning
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/refusal
  verdict: fail
  fingerprint: 4e4915240885
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1/lax"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/split-arguments
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/text
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/tool-calls
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/usage
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/prompt/comment
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/prompt/head
  verdict: fail
  fingerprint: bcf45304503c
  checks: "EVENTBUS-PROXY-001#0"
  reason: the target must go on serving new connections whatever one client does
  link: EVENTBUS-PROXY-001

target: litellm-1.61.16
version: 1.61.16
entries:
- case: eventbus/proxy/end/client-leaves
  verdict: lax
  fingerprint: 0f0585bad2e4
  checks: "EVENTBUS-PROXY-007#1"
  reason: the upstream request is closed when the client leaves
  link: EVENTBUS-PROXY-007
- case: eventbus/proxy/end/client-leaves-while-idle
  verdict: lax
  fingerprint: 0f0585bad2e4
  checks: "EVENTBUS-PROXY-007#1"
  reason: the upstream request is closed when the client leaves
  link: EVENTBUS-PROXY-007
- case: eventbus/proxy/llm/openai/ended-early
  verdict: fail
  fingerprint: c486f94b33e2
  checks: "EVENTBUS-PROXY-011#1"
  reason: an answer that broke off must not get a reason for ending
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/interleaved-calls
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/pings
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/reasoning
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/refusal
  verdict: fail
  fingerprint: 06b4f0586c5e
  checks: "EVENTBUS-PROXY-011#1 EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/split-arguments
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/tool-calls
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/usage
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#2"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/prompt/comment
  verdict: lax
  fingerprint: 40a58bbc7644
  checks: "EVENTBUS-PROXY-004#2"
  reason: a comment arrives by itself
  link: EVENTBUS-PROXY-004

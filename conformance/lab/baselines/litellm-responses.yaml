target: litellm-responses
version: 1.108.22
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
- case: eventbus/proxy/llm/responses/compact
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/endings
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/interleaved-calls
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/length
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/pings
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/reasoning
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/refusal
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/split-arguments
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: "verdict moved: fail at first, lax at 0.5 times the deadlines"
- case: eventbus/proxy/llm/responses/text
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/responses/tool-calls
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: "verdict moved: fail at first, lax at 0.5 times the deadlines"
- case: eventbus/proxy/llm/responses/usage
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#1"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/prompt/comment
  verdict: lax
  fingerprint: 40a58bbc7644
  checks: "EVENTBUS-PROXY-004#2"
  reason: a comment arrives by itself
  link: EVENTBUS-PROXY-004
- case: eventbus/proxy/prompt/head
  verdict: lax
  fingerprint: 62a822425db2
  checks: "EVENTBUS-PROXY-003#1"
  reason: the response head arrives before any event
  link: EVENTBUS-PROXY-003

target: litellm-openai
version: 1.108.22
entries:
- case: eventbus/proxy/llm/openai/ended-early
  verdict: fail
  fingerprint: c486f94b33e2
  checks: "EVENTBUS-PROXY-011#1"
  reason: an answer that broke off must not get a reason for ending
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/openai/refusal
  verdict: fail
  fingerprint: 06b4f0586c5e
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

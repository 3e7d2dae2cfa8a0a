target: litellm-openai
version: 1.108.22
entries:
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

target: nginx-http11
version: 1.22.1
entries:
- case: eventbus/proxy/prompt/head
  verdict: lax
  fingerprint: 62a822425db2
  checks: "EVENTBUS-PROXY-003#1"
  reason: the response head arrives before any event
  link: EVENTBUS-PROXY-003
- case: eventbus/proxy/prompt/large-event
  verdict: lax
  fingerprint: 4056b57850da
  checks: "EVENTBUS-PROXY-002#1"
  reason: a large event arrives before the next is sent
  link: EVENTBUS-PROXY-002

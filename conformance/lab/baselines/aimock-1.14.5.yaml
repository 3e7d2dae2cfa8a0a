target: aimock-1.14.5
version: 1.14.5
entries:
- case: eventbus/proxy/end/broken-inside-a-line
  verdict: fail
  fingerprint: 160bfc260f6a
  checks: "EVENTBUS-PROXY-005#1"
  reason: an event without its blank line must not be dispatched
  link: EVENTBUS-PROXY-005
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

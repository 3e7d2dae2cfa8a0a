target: caddy
version: 2.6.2
entries:
- case: eventbus/proxy/end/broken-upstream
  verdict: lax
  fingerprint: 7e36f6d73682
  checks: "EVENTBUS-PROXY-006#1"
  reason: a broken stream must not look complete
  link: EVENTBUS-PROXY-006

target: caddy
version: 2.6.2
entries:
- case: sse/proxy/end/broken-upstream
  verdict: lax
  fingerprint: 7e36f6d73682
  checks: "SSE-PROXY-006#1"
  reason: a broken stream must not look complete
  link: SSE-PROXY-006

target: haproxy
version: 2.6.12
entries:
- case: sse/proxy/end/client-leaves-while-idle
  verdict: lax
  fingerprint: 0f0585bad2e4
  checks: "SSE-PROXY-007#1"
  reason: the upstream request is closed when the client leaves
  link: SSE-PROXY-007

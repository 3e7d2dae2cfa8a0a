target: nginx-http11
version: 1.22.1
entries:
- case: sse/proxy/crossed/prompt-cr-40kb-identity
  verdict: lax
  fingerprint: 4056b57850da
  checks: "SSE-PROXY-002#1"
  reason: a large event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: lax
  fingerprint: 4056b57850da
  checks: "SSE-PROXY-002#1"
  reason: a large event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: lax
  fingerprint: 4056b57850da
  checks: "SSE-PROXY-002#1"
  reason: a large event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: lax
  fingerprint: 4056b57850da
  checks: "SSE-PROXY-002#1"
  reason: a large event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-lf-40kb-accepts-gzip
  verdict: lax
  fingerprint: 4056b57850da
  checks: "SSE-PROXY-002#1"
  reason: a large event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-lf-5kb-identity
  verdict: lax
  fingerprint: 4056b57850da
  checks: "SSE-PROXY-002#1"
  reason: a large event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/prompt/head
  verdict: lax
  fingerprint: 62a822425db2
  checks: "SSE-PROXY-003#1"
  reason: the response head arrives before any event
  link: SSE-PROXY-003
- case: sse/proxy/prompt/large-event
  verdict: lax
  fingerprint: 4056b57850da
  checks: "SSE-PROXY-002#1"
  reason: a large event arrives before the next is sent
  link: SSE-PROXY-002

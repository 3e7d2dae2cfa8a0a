target: nginx
version: 1.22.1
entries:
- case: sse/proxy/crossed/prompt-cr-40kb-identity
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-cr-small-accepts-gzip
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-crlf-small-identity
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-lf-40kb-accepts-gzip
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-lf-5kb-identity
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/crossed/prompt-lf-small-gzip-upstream
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/prompt/client-accepts-gzip
  verdict: lax
  fingerprint: 316c6267a81e
  checks: "SSE-PROXY-002#1"
  reason: events arrive one by one if the client accepts gzip
  link: SSE-PROXY-002
- case: sse/proxy/prompt/comment
  verdict: lax
  fingerprint: 40a58bbc7644
  checks: "SSE-PROXY-004#1"
  reason: a comment arrives by itself
  link: SSE-PROXY-004
- case: sse/proxy/prompt/event
  verdict: lax
  fingerprint: 2c6fe70b9ebd
  checks: "SSE-PROXY-002#1"
  reason: each event arrives before the next is sent
  link: SSE-PROXY-002
- case: sse/proxy/prompt/gzip-upstream
  verdict: lax
  fingerprint: 56faf3e65186
  checks: "SSE-PROXY-002#1"
  reason: the events of a gzip upstream arrive one by one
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

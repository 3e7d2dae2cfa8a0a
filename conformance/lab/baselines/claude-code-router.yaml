target: claude-code-router
version: 2.0.0
entries:
- case: eventbus/proxy/crossed/escapes
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/field-syntax
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/json
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/literals
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/numbers
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-40kb-identity
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-5kb-gzip-upstream
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-cr-small-accepts-gzip
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/templates
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/unicode
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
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
- case: eventbus/proxy/intact/cr
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#2"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/llm/anthropic/ended-early
  verdict: fail
  fingerprint: c486f94b33e2
  checks: "EVENTBUS-PROXY-011#1"
  reason: an answer that broke off must not get a reason for ending
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/llm/anthropic/interleaved-calls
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

target: portkey-1.15.2
version: 1.15.2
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
- case: eventbus/proxy/crossed/prompt-crlf-40kb-gzip-upstream
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-5kb-accepts-gzip
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#1"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/crossed/prompt-crlf-small-identity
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
- case: eventbus/proxy/end/broken-upstream
  verdict: lax
  fingerprint: 7e36f6d73682
  checks: "EVENTBUS-PROXY-006#1"
  reason: a broken stream must not look complete
  link: EVENTBUS-PROXY-006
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
- case: eventbus/proxy/intact/comments
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#2"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/cr
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#2"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/crlf
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#2"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/no-space
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#2"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/intact/split-crlf
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#2"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/llm/openai/split-arguments
  verdict: lax
  fingerprint: b189b620231d
  checks: "EVENTBUS-PROXY-011#2"
  reason: the answer must arrive as the upstream gave it
  link: EVENTBUS-PROXY-011
- case: eventbus/proxy/prompt/comment
  verdict: fail
  fingerprint: 46c4a31ce09c
  checks: "EVENTBUS-PROXY-001#3"
  reason: events must arrive unchanged, once and in order
  link: EVENTBUS-PROXY-001
- case: eventbus/proxy/prompt/head
  verdict: lax
  fingerprint: 62a822425db2
  checks: "EVENTBUS-PROXY-003#1"
  reason: the response head arrives before any event
  link: EVENTBUS-PROXY-003

target: qwen-serve-0.35.1
version: 0.35.1
entries:
- case: eventbus/server/evict/byte-cap@bounded
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "eventbus/server/evict/last-frame: client_evicted did not arrive"
- case: eventbus/server/evict/bytes@bounded
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "eventbus/server/evict/last-frame: client_evicted did not arrive"
- case: eventbus/server/evict/clean-end@bounded
  verdict: fail
  fingerprint: 841015f5fc3a
  checks: "EVENTBUS-SSE-005#4"
  reason: Does not end a response cleanly with its terminal frame
  link: EVENTBUS-SSE-005
- case: eventbus/server/evict/comes-back@bounded
  verdict: blocked
  fingerprint: 7db90662e7e4
  intermittent: true
  reason: "eventbus/server/evict/last-frame: client_evicted did not arrive"
- case: eventbus/server/evict/dropped-after@bounded
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "eventbus/server/evict/last-frame: client_evicted did not arrive"
- case: eventbus/server/evict/last-frame@bounded
  verdict: fail
  fingerprint: bd288f78cd2f
  checks: "EVENTBUS-SSE-005#3"
  reason: Does not end a response cleanly with its terminal frame
  link: EVENTBUS-SSE-005
- case: eventbus/server/evict/members@bounded
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "eventbus/server/evict/last-frame: client_evicted did not arrive"
- case: eventbus/server/evict/no-id@bounded
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "eventbus/server/evict/last-frame: client_evicted did not arrive"
- case: eventbus/server/evict/queued-frames-first@bounded
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "eventbus/server/evict/last-frame: client_evicted did not arrive"
- case: eventbus/server/warn/before-an-eviction@bounded
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "eventbus/server/evict/last-frame: client_evicted did not arrive"
held:
- eventbus/server/cursor/{comma,digits,digits-beyond-ascii,empty,fraction,header-twice,invalid-stays-a-stream,largest,signed,surrounded-by-spaces,too-large,words}@bounded
- eventbus/server/end/{clean,every-stream,in-the-middle-of-a-burst,no-stream-afterwards,no-synthetic-frame,of-one-session-only,queued-events-first,session-closed}@bounded
- eventbus/server/epoch/{advertised,beyond-the-end,case-sensitive,longest,malformed,of-two-sessions,part-of-it,right-one,without-a-cursor,wrong-one}@bounded
- eventbus/server/evict/others-stay@bounded
- eventbus/server/frame/{characters-beyond-ascii,envelope-agrees-with-the-lines,first-id-of-a-session,ids-grow-by-one,layout-of-live-events,layout-of-replayed-events,layout-of-synthetic-events,retry-before-the-replay,retry-first,retry-once,schema-version}@bounded
- eventbus/server/header/{capability-tags,not-encoded,opens-a-stream,query-before-session,unknown-session,unknown-session-with-a-cursor}@bounded
- eventbus/server/idle/heartbeat@bounded
- eventbus/server/limit/{as-many-as-promised,of-each-session,refusal-changes-nothing,slot-of-a-closed-stream,slots-of-lost-connections,status-429}@bounded
- eventbus/server/query/{byte-cap-is-not-the-clients,digits-beyond-ascii,empty,in-range,leading-zeros,no-integer,out-of-range,padded,refusal-opens-no-stream,repeated,signed,with-a-cursor}@bounded
- eventbus/server/replay/{alias-of-the-last-id,complete-counts-the-frames,complete-in-every-case,complete-stands-before-live-events,members-of-complete,nobody-listened,passes-the-live-cap,positions-are-independent,synthetic-frames-are-not-kept}@bounded
- eventbus/server/resume/{after-a-lost-connection,cursor-zero,every-cursor,goes-live,header-name-in-any-case,no-cursor-is-live-only,registered-with-the-head,twice-the-same,up-to-date,while-events-are-published}@bounded
- eventbus/server/resync/{beyond-the-end,fresh-session,goes-on,is-first,members,next-id,uses-no-id}@bounded
- eventbus/server/ring/{count-is-of-frames,edge,evicted-frame,goes-on,keeps-the-newest,not-full-yet,reset-before-eviction,reset-of-a-full-ring}@bounded
- eventbus/server/robust/{half-a-request,long-headers,no-http,second-request-on-a-stream}
- eventbus/server/robust/{reader-that-stalls,readers-that-vanish,streams-that-come-and-go}@bounded
- eventbus/server/snapshot/{behind-the-replay,first-without-a-cursor,is-not-kept,members,only-one}@bounded
- eventbus/server/stamp/{every-frame,kept-in-the-replay,same-for-every-stream,whole-envelope-in-the-replay}@bounded
- eventbus/server/warn/{behind-its-trigger,is-private,members}@bounded

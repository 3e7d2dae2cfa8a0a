target: exec:released ********
entries:
- case: eventbus/bus/publish/retain-fills-no-queue@bounded
  verdict: fail
  fingerprint: ef5d6b42d6f2
  checks: "EVENTBUS-PUBLISH-009#22"
  reason: Delivers a retained event, counts it against a subscriber, or does not store it
  link: EVENTBUS-PUBLISH-009
- case: eventbus/bus/publish/retain-is-replayed-only@bounded
  verdict: fail
  fingerprint: d9a0d5efb7e2
  checks: "EVENTBUS-PUBLISH-009#3 EVENTBUS-PUBLISH-009#4"
  reason: Delivers a retained event, counts it against a subscriber, or does not store it
  link: EVENTBUS-PUBLISH-009
held:
- eventbus/bus/publish/{absent-stays-absent,data-of-every-kind,evicted-get-no-more,full-by-octets,keeps-finite-stamps,keeps-other-meta,large-data,many-are-full,middle-one-is-full,never-throws,on-a-bus-closed-unused,on-a-closed-bus,one-stamp-for-all-subscribers,originator-stays-on-the-envelope,random-data,refusal-names-the-type,registered-at-that-moment,retain-refuses-as-publish-does,returned-live-and-replayed-are-equal,returns-each-event-at-once,stamps-once,stamps-what-has-no-number,throws-at-no-octet-cap,throws-for-no-diagnostic,throws-in-no-random-run,to-64-subscribers,types-mean-nothing,undefined-data-is-no-data,unencodable-burns-no-id,unencodable-first,unencodable-touches-no-queue,unencodable-touches-no-ring,waiting-and-lagging}@bounded

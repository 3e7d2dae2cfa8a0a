# A worker counts as dead after one heartbeat interval.
- name: early-death
  file: model/databusmodel/storage.go
  find: 'func (m *Cluster) dead(age uint8) bool {'
  replace: |-
    func (m *Cluster) dead(age uint8) bool {
    	return age >= heartbeat

# A worker never counts as dead.
- name: no-death
  file: model/databusmodel/storage.go
  find: 'return age > ttl'
  replace: 'return false'

# Subscriber records of dead tabs are not removed.
- name: orphans-stay
  file: model/databusmodel/storage.go
  find: |-
    for id := range uint8(maxTabs) {
    		if there&^tabs&bit(id) != 0 && (k.reconciling || !k.deviates()) {
    			k.deleteSubscriber(x, id)
    		}
    	}
  replace: ''

# Routes without subscribers are not removed.
- name: routes-stay
  file: model/databusmodel/runtime.go
  find: |-
    tabs := k.prune(x, live)
    		if r := k.route(x); r.there && tabs == 0 && r.age > ttl {
    			k.write(x, route{}, false)
    			k.o.add(Effect{Kind: EffectDelete, Tab: k.own, Topic: x})
    		}
  replace: 'k.prune(x, live)'

# The worker record holds a wrong load.
- name: load-wrong
  file: model/databusmodel/storage.go
  find: 'k.tab.pend.worker[k.own], k.tab.pend.rec = set, k.tab.record()'
  replace: |-
    k.tab.pend.worker[k.own], k.tab.pend.rec = set, k.tab.record()
    	k.tab.pend.rec.load ^= 1

# The load is not updated when the assignments change.
- name: load-stale
  file: model/databusmodel/runtime.go
  find: |-
    if n := count(k.tab.asg); n != k.tab.load {
    		k.tab.load, k.tab.age = n, 0
    		k.putRecord()
    		k.nudge()
    	}
  replace: ''

# An election does not raise the generation.
- name: generation-zero
  file: model/databusmodel/runtime.go
  find: 'r := route{there: true, owner: k.elect(live, [maxTabs]uint8{}), gen: min(old.gen+1, maxGen)}'
  replace: |-
    r := route{there: true, owner: k.elect(live, [maxTabs]uint8{}), gen: min(old.gen+1, maxGen)}
    	r.gen = old.gen

# An owner does not confirm its route.
- name: no-confirm
  file: model/databusmodel/runtime.go
  find: |-
    if r := k.route(x); r.there && r.owner == k.own && !r.confirmed {
    		r.confirmed = true
    		if r.age > 0 && k.deviates() {
    			r.age = 0 // DATABUS-ROUTE-004
    		}
    		if r.from > 0 && k.deviates() {
    			r.from, r.fromLife = 0, 0 // DATABUS-HANDOFF-009
    		}
    		k.write(x, r, true)
    		k.o.add(Effect{Kind: EffectConfirm, Tab: k.own, Topic: x})
    	}
  replace: ''

# Releasing a topic leaves the transport subscribed.
- name: transport-stays
  file: model/databusmodel/runtime.go
  find: |-
    if k.tab.srv&bit(x) != 0 {
    		k.tab.srv &^= bit(x)
    		k.o.add(Effect{Kind: EffectDrop, Tab: k.own, Topic: x, Odd: k.unflushed(x)})
    	}
  replace: ''

# Unsubscribe does not clear the tab's subscription.
- name: intent-stays
  file: model/databusmodel/runtime.go
  find: 'k.tab.sub &^= bit(x)'
  replace: ''

# A reconcile does not rewrite subscriber records.
- name: record-stays
  file: model/databusmodel/runtime.go
  find: |-
    k.tab.known |= bit(x)
    			k.setSubscriber(x, k.tabID(k.own))
  replace: 'k.tab.known |= bit(x)'

# A reconcile does not elect a new owner for a topic that needs one.
- name: no-takeover
  file: model/databusmodel/runtime.go
  find: |-
    case !r.there || r.released || live&bit(r.owner) == 0:
    		k.assignRoute(x, r, live)
  replace: 'case !r.there || r.released || live&bit(r.owner) == 0:'

# A reconcile does not resend SUBSCRIBE.
- name: no-retry
  file: model/databusmodel/runtime.go
  find: 'case r.confirmed:'
  replace: 'case true:'

# A reconcile keeps an assignment whose route names another worker.
- name: keeps-foreign
  file: model/databusmodel/runtime.go
  find: |-
    case !mine && k.tab.asg&bit(x) != 0:
    		k.letGo(x)
    		k.lateRelease(x, r)
  replace: ''

# A tab accepts publications on topics that it does not own.
- name: no-gate
  file: model/databusmodel/channel.go
  find: |-
    if !k.assigned(0) {
    		k.o.add(Effect{Kind: EffectStale, Tab: k.own})
    		return
    	}
  replace: ''

# An owner dispatches its own broadcast a second time.
- name: echo
  file: model/databusmodel/channel.go
  find: |-
    if w != k.own {
    			k.post(w, frame{kind: FrameEvent})
    		}
    	}
  replace: |-
    k.post(w, frame{kind: FrameEvent})
    	}
    	k.dispatch(k.own)

# An event is dispatched in tabs that do not subscribe.
- name: dispatches-all
  file: model/databusmodel/channel.go
  find: |-
    if k.tab.sub&1 == 0 {
    		return
    	}
  replace: ''

# Pagehide leaves the transport subscribed.
- name: late-unsubscribe
  file: model/databusmodel/lifecycle.go
  find: |-
    k.release(x)
    	k.tab.asg &^= bit(x)
  replace: 'k.tab.asg &^= bit(x)'
- name: late-unsubscribe
  file: model/databusmodel/lifecycle.go
  find: 't.srv = 0'
  replace: ''

# REGISTRY is ignored.
- name: ignores-registry
  file: model/databusmodel/channel.go
  find: 'k.reconcile()'
  replace: ''

# The heartbeat does not refresh the record.
- name: no-heartbeat
  file: model/databusmodel/lifecycle.go
  find: |-
    k.tab.next, k.tab.age = heartbeat, 0
    	k.putRecord()
  replace: 'k.tab.next, k.tab.age = heartbeat, 0'

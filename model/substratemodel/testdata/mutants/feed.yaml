# A jump in seq counts as a loss.
- name: jump-is-loss
  file: model/substratemodel/feed.go
  find: 'case f.prev > last:'
  replace: 'case f.prev > last, last != 0 && f.seq > last+1:'

# After a crash the browser skips the frames that were in its inbox.
- name: last-too-early
  file: model/substratemodel/feed.go
  find: 's.last = s.handled'
  replace: ''

# The last accepted seq advances past a frame that did not fit in the inbox.
- name: feed-full-moves
  file: model/substratemodel/feed.go
  find: |-
    case depth == max(m.cfg.Inbox, 1):
    		s.waits[f.object] = true
  replace: |-
    case depth == max(m.cfg.Inbox, 1):
    		s.waits[f.object] = true
    		s.last[f.object] = f.seq

# The edge resumes without checking authorization.
- name: resumes-all
  file: model/substratemodel/feed.go
  find: 'o.Object, o.Denied = a[0], m.denied(a[0])'
  replace: 'o.Object, o.Denied = a[0], false'

# A frame is accepted although its predecessor is missing.
- name: loss-unseen
  file: model/substratemodel/feed.go
  find: |-
    case f.prev > last:
    		if !s.waits[f.object] {
    			s.ask(f.object, o)
    		}
    		s.waits[f.object] = true
  replace: ''

# A duplicate frame is accepted again.
- name: takes-again
  file: model/substratemodel/feed.go
  find: |-
    case f.seq <= last:
    		o.Known = true
  replace: ''

# Every frame after a loss asks for a resync.
- name: asks-always
  file: model/substratemodel/feed.go
  find: 'if !s.waits[f.object] {'
  replace: 'if !s.waits[f.object] || s.asked < maxFeedBox {'

# The edge skips trimmed entries without reporting them.
- name: hides-trim
  file: model/substratemodel/feed.go
  find: |-
    s.frames[s.n] = feedFrame{object: object, base: seq}
    		s.n++
    		o.Base = seq
  replace: 'prev = 0'

# A resync is not repeated.
- name: no-repeat
  file: model/substratemodel/feed.go
  find: |-
    case a.Op == FeedRepeat && s.n == 0 && s.asked == 0 && s.misses():
    		for object := range uint8(feedObjects) {
    			if s.waits[object] {
    				s.ask(object, &o)
    			}
    		}
  replace: ''

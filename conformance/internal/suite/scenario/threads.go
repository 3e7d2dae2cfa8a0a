package scenario

import (
	"slices"
	"strings"
)

// Threads tells which steps of a recording belong together: those about one destination, and about the destinations between which its
// messages travel. A message is known by its body.
type Threads struct {
	keys   map[int][]string // by line
	parent map[string]string
}

// Threads reads the steps, which have to differ in their Line.
func (sc *Scenario) Threads() *Threads {
	t := &Threads{keys: map[int][]string{}, parent: map[string]string{}}
	subscribed, captured := map[string][]Frame{}, map[string]string{}
	for _, st := range sc.Steps {
		var keys []string
		for _, capture := range st.Uses() {
			keys = append(keys, captured[capture])
		}
		for _, f := range st.Frames() {
			if f.Command == "SEND" || st.AwaitsMessage() {
				captured[st.Capture] = BodyKey(f.Body.String())
				keys = append(keys, captured[st.Capture])
			}
			if destination := f.Get("destination"); destination != "" && st.Do == Send {
				keys = append(keys, DestinationKey(destination))
			}
			if f.Command == "SUBSCRIBE" {
				subscribed[st.Of] = append(subscribed[st.Of], *f)
			}
			for _, s := range subscribed[st.Of] {
				if f.Command == "UNSUBSCRIBE" && f.Get("id") == s.Get("id") || f.Command == "MESSAGE" && slices.Contains([]string{"", s.Get("id")}, f.Get("subscription")) {
					keys = append(keys, DestinationKey(s.Get("destination")))
				}
			}
		}
		t.keys[st.Line] = keys
		for _, key := range keys {
			t.parent[t.root(key)] = t.root(keys[0])
		}
	}
	return t
}

// DestinationKey names a thread by a destination in it.
func DestinationKey(destination string) string { return "destination " + destination }

// BodyKey names a thread by a message in it.
func BodyKey(body string) string { return "body " + body }

func (t *Threads) root(key string) string {
	for t.parent[key] != "" && t.parent[key] != key {
		key = t.parent[key]
	}
	return key
}

// Keys returns those of the step at a line; nil for one that belongs to no thread, such as a CONNECT.
func (t *Threads) Keys(line int) []string { return t.keys[line] }

// In reports whether a step is in the thread of one of the keys.
func (t *Threads) In(st Step, keys ...string) bool {
	own := t.keys[st.Line]
	return own != nil && slices.ContainsFunc(keys, func(key string) bool { return t.root(key) == t.root(own[0]) })
}

// Tidied returns a recording without the steps that have lost their purpose since others were dropped.
func (sc *Scenario) Tidied() *Scenario {
	for {
		less := sc.withoutUnanswerable().withoutIdle()
		if len(less.Steps) == len(sc.Steps) {
			return less
		}
		sc = less
	}
}

// withoutUnanswerable drops the expectations of messages and receipts that no step asks for, and empty transactions.
func (sc *Scenario) withoutUnanswerable() *Scenario {
	has := map[string]bool{}
	for _, st := range sc.Steps {
		if st.Do == Send {
			has["frame "+st.Of+" "+st.Frame.Get("transaction")] = has["frame "+st.Of+" "+st.Frame.Get("transaction")] || st.Sends("SEND", "ACK", "NACK")
		}
		if st.Sends("SEND") {
			has[BodyKey(st.Frame.Body.String())] = true
		}
	}
	asked := map[string]int{} // receipts that no step has expected yet
	return sc.Without(func(st Step) bool {
		if st.Do == Send {
			asked[st.Of+" "+st.Frame.Get("receipt")]++
		}
		switch {
		case st.Sends("BEGIN", "COMMIT", "ABORT"):
			return !has["frame "+st.Of+" "+st.Frame.Get("transaction")]
		case st.AwaitsMessage():
			return st.Outcomes[0].Frame.Body != nil && !has[BodyKey(st.Outcomes[0].Frame.Body.String())]
		case st.Do != Expect || st.Outcomes[0].Frame.Command != "RECEIPT":
			return false
		}
		receipt := st.Of + " " + st.Outcomes[0].Frame.Get("receipt-id")
		unasked := asked[receipt] == 0
		asked[receipt] = max(0, asked[receipt]-1)
		return unasked
	})
}

// withoutIdle drops the connections that neither send nor subscribe, unless none does, and the waits before the first message.
func (sc *Scenario) withoutIdle() *Scenario {
	busy, listens := map[string]bool{}, map[string]bool{}
	for _, st := range sc.Steps {
		if st.Do == Send && !st.Sends("CONNECT", "STOMP", "DISCONNECT") {
			busy[st.Of] = true
		}
		listens[st.Of] = listens[st.Of] || st.Sends("SUBSCRIBE") || strings.HasPrefix(st.Frame.Get("reply-to"), "/temp-")
	}
	if len(busy) == 0 {
		return sc
	}
	begun := false
	return sc.Edited(func(st *Step) {
		if names := slices.DeleteFunc(st.Conns(), func(name string) bool { return !listens[name] }); st.Or != nil && len(names) > 0 {
			st.Of, st.Or = names[0], append([]string(nil), names[1:]...)
		}
	}).Without(func(st Step) bool {
		begun = begun || busy[st.Of] && st.Sends("SEND", "SUBSCRIBE")
		switch {
		case st.Do == Wait:
			return !begun
		case st.Do == Expect && st.Outcomes[0].Frame.Command == "MESSAGE":
			return !listens[st.Of]
		}
		return st.Do != Inspect && !busy[st.Of]
	})
}

// SharedNames returns the destinations and queues of a recording that other clients may use, since they have no part that is made up
// for the play.
func (sc *Scenario) SharedNames() (byLine map[int]string) {
	byLine = map[int]string{}
	for _, st := range sc.Steps {
		for _, name := range []string{"destination", "x-queue-name"} {
			if value := st.Frame.Value(name); st.Sends("SEND", "SUBSCRIBE") && value != nil && !value.isPrivate() {
				byLine[st.Line] = value.withoutFresh().String()
			}
		}
	}
	return byLine
}

// isPrivate reports whether each destination of a list has a part that is made up for the play, or comes from the broker.
func (t Text) isPrivate() bool {
	const mark = "\x00"
	marked := t.Expand(func(name string) string {
		if _, isTime := Offset(name); isTime || slices.Contains(fixedNames, name) {
			return ""
		}
		return mark
	})
	return !slices.ContainsFunc(strings.Split(marked, ","), func(part string) bool { return !strings.Contains(part, mark) })
}

package tab

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// A walk is one randomized test run: the tabs of an origin perform random actions while frames are delayed and lost. It keeps a copy of the
// storage, built from the reported writes.
type walk struct {
	*driver.Origin
	names map[string]*driver.Tab // tabs by name, as in Effect.Tab
	alive []*walker
	store map[string]string
	seen  int // number of the origin's effects already processed
	born  int
	look  watch
}

// A walker is a tab that is still alive in a [walk].
type walker struct {
	*driver.Tab
	wants map[string]bool
	away  bool // suspended by pagehide
}

// A watch holds the callbacks that observe a [walk]. Either may be nil.
type watch struct {
	onEffect func(w *walk, d *driver.Effect)   // called for each effect, before the effect is applied to w.store
	rest     func(w *walk, s *driver.Snapshot) // called after each request
}

// newWalk performs the given number of random actions, with up to four tabs and three topics, and reports to the callbacks in look.
func newWalk(t *driver.T, steps int, look watch) *walk {
	w := &walk{Origin: t.Origin(), names: map[string]*driver.Tab{}, store: map[string]string{}, look: look}
	for range 3 {
		w.open(fmt.Sprint("tab", w.born))
	}
	for range steps {
		w.step()
		w.rest()
	}
	w.Settle()
	w.rest()
	return w
}

// rest passes the new effects to the callbacks in w.look, and applies them to the copy of the storage.
func (w *walk) rest() {
	for _, d := range w.All[w.seen:] {
		if w.look.onEffect != nil {
			w.look.onEffect(w, d)
		}
		switch d.Kind {
		case driver.DidWrite:
			w.store[d.Key] = d.Value
		case driver.DidRemove:
			delete(w.store, d.Key)
		}
	}
	w.seen = len(w.All)
	if w.look.rest != nil {
		w.look.rest(w, w.Snapshot())
	}
}

func (w *walk) open(tabID string) {
	w.born++
	name := fmt.Sprint("t", w.born)
	x := &walker{Tab: w.TabWith(name, driver.TabRequest{TabID: tabID, WorkerID: fmt.Sprint("worker", w.born)}), wants: map[string]bool{}}
	w.names[name] = x.Tab
	w.alive = append(w.alive, x)
	x.Start()
}

// step performs one random action.
func (w *walk) step() {
	rand := w.T.Rand()
	if len(w.alive) == 0 {
		w.open(fmt.Sprint("tab", w.born))
		return
	}
	at := rand.IntN(len(w.alive))
	x, topic := w.alive[at], fmt.Sprint("topic", rand.IntN(3))
	switch rand.IntN(18) {
	case 0, 1, 2, 3:
		x.toggle(topic)
	case 4:
		x.Publish(topic, `"published"`)
	case 5:
		w.Server(topic, `"sent"`)
	case 6:
		x.Visibility([]string{"visible", "hidden"}[rand.IntN(2)])
	case 7:
		x.hideOrShow()
	case 8:
		w.end(at)
	case 9:
		if len(w.alive) < 4 {
			w.open(fmt.Sprint("tab", w.born))
		}
	case 10:
		x.Status([]string{"connecting", "connected", "disconnected", "error"}[rand.IntN(4)])
	case 11:
		w.pick(w.Drop)
	case 12, 13:
		w.pick(w.Deliver)
	case 14, 15:
		w.Drain()
	default:
		w.Pass([]int64{1, 500, driver.Heartbeat, driver.Heartbeat, driver.TTL, driver.TTL + 1}[rand.IntN(6)])
	}
}

func (x *walker) toggle(topic string) {
	if x.wants[topic] {
		x.Unsubscribe(topic)
	} else {
		x.Subscribe(topic)
	}
	x.wants[topic] = !x.wants[topic]
}

func (x *walker) hideOrShow() {
	if x.away {
		x.PageShow()
	} else {
		x.PageHide()
	}
	x.away = !x.away
}

// end crashes a tab, half of the time after stopping it, and sometimes reopens it with the same tab id.
func (w *walk) end(at int) {
	x := w.alive[at]
	w.alive = slices.Delete(w.alive, at, at+1)
	if w.T.Rand().IntN(2) == 0 {
		x.Stop()
	}
	x.Crash()
	if w.T.Rand().IntN(2) == 0 {
		w.open(x.ID)
	}
}

// pick applies do to one of the two oldest frames in flight, chosen at random.
func (w *walk) pick(do func(driver.InFlight) driver.Effects) {
	if frames := w.Wire(); len(frames) > 0 {
		do(frames[w.T.Rand().IntN(min(2, len(frames)))])
	}
}

// route returns the route that is stored under a key, and whether there is one.
func (w *walk) route(key string) (driver.RouteRecord, bool) {
	var r driver.RouteRecord
	value, ok := w.store[key]
	return r, ok && readRecord(value, &r) == nil
}

func readRecord(value string, into any) error { return json.Unmarshal([]byte(value), into) }

// live reports whether a worker is live from the point of view of the tab that caused d.
func (w *walk) live(workerID string, d *driver.Effect) bool {
	if w.names[d.Tab].Worker == workerID {
		return true
	}
	for key, value := range w.store {
		if k := keyOf(key); k.family == "worker" && k.id == workerID {
			var r driver.WorkerRecord
			return json.Unmarshal([]byte(value), &r) == nil && d.At-r.HeartbeatAt <= driver.TTL
		}
	}
	return false
}

// tabOf returns the tab id of a worker, dead or alive, or "" if the worker is unknown.
func (w *walk) tabOf(workerID string) string {
	for _, t := range w.names {
		if t.Worker == workerID {
			return t.ID
		}
	}
	return ""
}

// linesOf formats effects one per line, omitting frame and call ids.
func linesOf(ds driver.Effects) []string {
	out := make([]string, len(ds))
	for i, d := range ds {
		e := *d
		e.Frames, e.Call = nil, ""
		out[i] = fmt.Sprint(d.At, " ", d.Tab, ": ", e.String())
	}
	return out
}

// sameLines checks that two transcripts are equal, and reports the first line that differs.
func sameLines(t *driver.T, law, reason string, want, got []string) {
	at := 0
	for at < min(len(want), len(got)) && want[at] == got[at] {
		at++
	}
	line := func(of []string) string {
		if at < len(of) {
			return of[at]
		}
		return "nothing more"
	}
	t.Check(len(want) == len(got) && at == len(want), law, reason, line(want), line(got))
}

// A storedKey is a parsed storage key (DATABUS-KEY-001).
type storedKey struct {
	root   string // the prefix and the hash of the cluster key
	family string // "worker", "route" or "subscriber"; empty for any other key
	topic  string // the topic key of a route or subscriber record
	id     string // the worker id of a worker record, or the tab id of a subscriber record
}

func keyOf(key string) storedKey {
	for at := 0; ; at++ {
		i := strings.IndexByte(key[at:], ':')
		if i < 0 {
			return storedKey{}
		}
		at += i
		rest := key[at+1:]
		if len(rest) < 33 || !isHash(rest[:32]) || rest[32] != ':' {
			continue
		}
		family, id, _ := strings.Cut(rest[33:], ":")
		k := storedKey{root: key[:at+33], family: family, id: id}
		if family != "worker" {
			k.topic, k.id, _ = strings.Cut(id, ":")
		}
		if ok := map[string]bool{
			"worker": k.id != "", "route": isHash(id), "subscriber": isHash(k.topic) && k.id != "",
		}[family]; ok {
			return k
		}
		return storedKey{}
	}
}

// isHash reports whether text has the format of a hash in a storage key (DATABUS-KEY-002).
func isHash(text string) bool {
	return len(text) == 32 && strings.Trim(text, "0123456789abcdef") == ""
}

// Package words gives generators what real applications send: well-known headers, values and bodies, the words of a user's dictionary
// and of the target itself, and values that are derived from earlier ones. Random text almost never reaches the code that looks for one
// of these.
package words

import (
	"math/rand/v2"
	"slices"
	"sync"
)

// Bounds of what is kept of a target's words. Ids and times never repeat, so each name keeps only its latest value.
const (
	mostHeard    = 64
	longestHeard = 128
)

// A Dictionary adds the user's words and the target's to the built-in ones. It is safe for concurrent use. A nil Dictionary has only
// the built-in words and learns nothing, so that a seed always gives the same draws.
type Dictionary struct {
	user []string

	mu    sync.Mutex
	heard []Header
}

// New returns a dictionary with a user's words.
func New(user []string) *Dictionary { return &Dictionary{user: user} }

// Hear learns a field that the target has sent of its own accord. The value may be empty. The caller leaves out secrets.
func (d *Dictionary) Hear(name, value string) {
	if d == nil || name == "" || len(name) > longestHeard || len(value) > longestHeard {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if i := slices.IndexFunc(d.heard, func(h Header) bool { return h.Name == name }); i >= 0 {
		d.heard[i].Value = value
	} else if len(d.heard) < mostHeard {
		d.heard = append(d.heard, Header{name, value})
	}
}

// UserWord returns one of the user's words in one call of three, if there are any.
func (d *Dictionary) UserWord(r *rand.Rand) (word string, ok bool) {
	if d == nil || len(d.user) == 0 || r.IntN(3) > 0 {
		return "", false
	}
	return oneOf(r, d.user), true
}

// heardField returns one of the target's fields in one call of eight. It takes as many numbers from r whatever has been heard.
func (d *Dictionary) heardField(r *rand.Rand) (h Header, ok bool) {
	wanted, at := r.IntN(8) == 0, r.Float64()
	if d == nil || !wanted {
		return h, false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.heard) == 0 {
		return h, false
	}
	return d.heard[int(at*float64(len(d.heard)))], true
}

func (d *Dictionary) draw(r *rand.Rand, builtIn []string) string {
	if word, ok := d.UserWord(r); ok {
		return word
	}
	word, asName := oneOf(r, builtIn), r.IntN(3) == 0
	switch h, ok := d.heardField(r); {
	case !ok:
		return word
	case asName || h.Value == "":
		return h.Name
	default:
		return h.Value
	}
}

// Value draws a whole value of a header, a body or an event.
func (d *Dictionary) Value(r *rand.Rand) string { return d.draw(r, values) }

// ID draws the id of a subscription, a transaction, a message or an event.
func (d *Dictionary) ID(r *rand.Rand) string { return d.draw(r, ids) }

// EventType draws the type of a server-sent event.
func (d *Dictionary) EventType(r *rand.Rand) string { return d.draw(r, EventTypes) }

// Extension draws a name that contains one of a protocol's own names, or one of the target's, and is not that name.
func (d *Dictionary) Extension(r *rand.Rand, own []string) string {
	name := oneOf(r, own)
	if h, ok := d.heardField(r); ok {
		name = h.Name
	}
	// None of these makes a name that a broker is known to read, as "-type" and "original-" would of "destination".
	if r.IntN(3) == 0 {
		return oneOf(r, []string{"my-", "x-app-", "my"}) + name
	}
	return name + oneOf(r, []string{"-hint", "-note", "2", "_ref"})
}

func oneOf[V any](r *rand.Rand, list []V) V { return list[r.IntN(len(list))] }

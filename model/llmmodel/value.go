package llmmodel

import (
	"maps"
	"math"
	"slices"
	"strings"
)

// A need says how much depends on a field.
type need struct {
	absent, malformed Level // 0: no fault
	nullable          bool
	holdsAnswer       bool // a stream may lack it, but what it has is a part of the answer
}

var (
	// required: an SDK cannot do without it.
	required = need{absent: Breaks, malformed: Breaks}
	// optional: an SDK uses it if it is there.
	optional = need{malformed: Breaks, nullable: true}
	// documented: the format has it, but the SDKs get the answer without it.
	documented = need{absent: Deviates, malformed: Deviates}
	// formal: a schema lists it, but it tells a client nothing, or may be null.
	formal = need{absent: Remark, malformed: Remark, nullable: true}
)

// miscased is the level of a key in other letter case: a client misses the field, and with it what the sender meant to say.
func (n need) miscased() Level {
	if n.nullable || n.holdsAnswer {
		return n.malformed
	}
	return n.absent
}

func requiredIf(needed bool) need {
	if needed {
		return required
	}
	return documented
}

// A value is a place in the JSON of an event. Nothing is reported below a place that is absent or malformed, so that one fault stays one.
type value struct {
	r        *Reader
	path     string
	json     any // nil: absent, null or malformed
	null     bool
	miscased bool // an SDK does not find it
	need     need
	part     Part
}

func (v value) present() bool { return v.json != nil }

// of says which part of the answer is lost with the value.
func (v value) of(p Part) value {
	v.part = p
	return v
}

func (v value) fault(kind Kind, level Level, detail string) {
	v.r.add(Fault{Kind: kind, Level: level, Event: v.r.event, Field: v.path, Detail: detail, Part: v.part})
}

// find returns a member, also if its key has other letter case.
func (v value) find(key string) (written string, member any, found bool) {
	members, _ := v.json.(map[string]any)
	if member, found := members[key]; found {
		return key, member, true
	}
	for other := range members {
		if strings.EqualFold(other, key) && (!found || other < written) {
			written, found = other, true
		}
	}
	return written, members[written], found
}

// has reports whether a member is there and not null.
func (v value) has(key string) bool {
	_, member, found := v.find(key)
	return found && member != nil
}

// get returns a member of an object.
func (v value) get(key string, n need) value {
	member := value{r: v.r, path: strings.TrimPrefix(v.path+"."+key, "."), need: n, part: v.part}
	if !v.present() {
		return member
	}
	written, json, found := v.find(key)
	if found {
		member.json, member.null = json, json == nil
	}
	switch {
	case member.present() && written != key:
		member.miscased = true
		member.of(Envelope).fault(Miscased, n.miscased(), written)
	case !found, member.null && !n.nullable:
		member.fault(Omitted, n.absent, "")
	}
	return member
}

func as[T any](v value, name string) (T, bool) {
	typed, ok := v.json.(T)
	if v.present() && !ok {
		v.fault(WrongType, v.need.malformed, name)
	}
	return typed, ok
}

func (v value) object() value {
	if _, ok := as[map[string]any](v, "an object"); !ok {
		v.json = nil
	}
	return v
}

// objects returns the elements of a list.
func (v value) objects() (all []value) {
	list, _ := as[[]any](v, "a list")
	for _, element := range list {
		e := value{r: v.r, path: v.path + "[]", json: element, need: v.need, part: v.part}
		if !e.present() {
			e.fault(WrongType, v.need.malformed, "an object")
		}
		if e = e.object(); e.present() {
			all = append(all, e)
		}
	}
	return all
}

func (v value) text() string {
	text, _ := as[string](v, "a string")
	if v.r.halved && strings.Contains(text, halfMark) {
		v.fault(LoneSurrogate, v.need.malformed, "")
		return strings.ReplaceAll(text, halfMark, "\ufffd")
	}
	return text
}

// name is text for a field that says nothing if it is empty.
func (v value) name() string {
	if v.json == "" {
		v.fault(Omitted, v.need.absent, "")
	}
	return v.text()
}

// is checks a field that has only one right value.
func (v value) is(word string) {
	if text, ok := as[string](v, "a string"); ok && text != word {
		v.fault(WrongValue, v.need.malformed, word)
	}
}

func (v value) count() (n int, ok bool) {
	number, ok := as[float64](v, "a number")
	if ok && (number < 0 || number > 1<<53 || number != math.Trunc(number)) {
		v.fault(WrongType, v.need.malformed, "a whole number from 0")
		return 0, false
	}
	return int(number), ok
}

// tokens returns a count that is 0 if it is absent.
func (v value) tokens() int {
	n, _ := v.count()
	return n
}

// ending returns the ending that a field names; empty if it names none.
func (v value) ending() Ending {
	word := v.text()
	if word == "" {
		return ""
	}
	e := v.r.format.ending(word)
	if e == Unknown {
		v.of(Envelope).fault(WrongValue, Deviates, "")
	}
	return e
}

// firstKey returns the value in a table for the first of its keys that is a member.
func (v value) firstKey(table map[string]string) string {
	for _, key := range slices.Sorted(maps.Keys(table)) {
		if v.has(key) {
			return table[key]
		}
	}
	return ""
}

package parts

import (
	"regexp"
	"strconv"
	"sync"
)

// A KeyForm is the form of the ids that a dedupe table takes.
type KeyForm string

// The forms of keys.
const (
	AnyKeys KeyForm = ""
	UUIDs   KeyForm = "uuids"   // of version 4, in lower case
	Numbers KeyForm = "numbers" // whole and in decimal
)

// The last group of a made UUID has twelve decimal digits.
const (
	uuidPrefix = "6f1c0a52-9d3e-4b7a-8c45-"
	uuidLeast  = 100_000_000_000
)

func (f KeyForm) key(n uint64) Text {
	switch f {
	case UUIDs:
		return numbered(uuidPrefix, uuidLeast+n%(9*uuidLeast))
	case Numbers:
		return numbered("", n)
	}
	return numbered("k", n)
}

// scattered returns the n-th key of a sequence that is not consecutive. Numbers stay small, as a table may keep them in 32 bits.
func (f KeyForm) scattered(n uint64) Text {
	switch f {
	case UUIDs:
		return f.key(n * 2_147_483)
	case Numbers:
		return f.key(n)
	}
	return f.key(n * 42_470_972_311) // the products stay exact in JavaScript
}

var keyPatterns = map[KeyForm]*regexp.Regexp{
	UUIDs:   regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`),
	Numbers: regexp.MustCompile(`^(0|[1-9]\d{6,})$`), // shorter ones are the keys of fills
}

func (f KeyForm) allows(id string) bool { return f == AnyKeys || keyPatterns[f].MatchString(id) }

// findKeyForm tries other forms if the table refuses a plain key, first for the id and then for the scope too.
func (c *Contract) findKeyForm(play func(Contract, []Step) Outcome) {
	forms := []KeyForm{AnyKeys, UUIDs, Numbers}
	if c.Keys != AnyKeys {
		forms = []KeyForm{c.Keys}
	}
	for _, form := range forms {
		for _, formedScopes := range []bool{false, true} {
			trial := *c
			trial.Keys, trial.formedScopes = form, formedScopes
			if f := play(trial, []Step{fill(1)}).Failure; f == nil || f.Fault != Errs {
				*c = trial
				return
			}
		}
	}
}

// otherScope stands for a second scope where the table's keys have a form.
const otherScope = "q"

// relatedKeys returns pairs of claims that are alike and have the form of the table's keys.
func (c Contract) relatedKeys() [][2]Step {
	switch {
	case c.Dedupe.Window > 0:
		return [][2]Step{{claim("p", "1"), claim(otherScope, "1")}, {claim("p", "1"), claim("p", "2")}}
	case c.Keys == UUIDs:
		return relatedUUIDs()
	case c.Keys == Numbers:
		return relatedNumbers()
	}
	return relatedStrings()
}

var relatedUUIDs = sync.OnceValue(func() [][2]Step {
	const base = "0a1b2c3d-4e5f-4a6b-8c7d-0a1b2c3d4e5f"
	pairs := [][2]Step{
		{claim("p", base), claim(otherScope, base)},
		// A sum or an exclusive or of the words is the same.
		{claim("p", "00000001-0000-4000-8000-000000000002"), claim("p", "00000002-0000-4000-8000-000000000001")},
		{claim("p", "00000000-0000-4001-8000-000000000002"), claim("p", "00000000-0000-4002-8000-000000000001")},
	}
	const version = 14
	for i := range base {
		if base[i] != '-' && i != version {
			pairs = append(pairs, [2]Step{claim("p", base), claim("p", base[:i]+"9"+base[i+1:])})
		}
	}
	return pairs
})

var relatedNumbers = sync.OnceValue(func() [][2]Step {
	number := func(n uint64) Step { return claim("p", strconv.FormatUint(n, 10)) }
	const base = 10_000_001
	pairs := [][2]Step{{number(base), claim(otherScope, strconv.Itoa(base))}, {number(0), number(base)}, {number(1 << 53), number(1<<53 + 1)}}
	for _, bits := range []int{8, 16, 24, 32, 48} {
		pairs = append(pairs, [2]Step{number(base), number(base + 1<<bits)})
	}
	return pairs
})

package reproduce

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A Place is the kind of destination that a token stands for.
type Place int

// The kinds.
const (
	NoPlace Place = iota
	Queue
	Topic
)

var (
	// generated matches the names that a run makes up, and captures whether it is a destination's, and the prefix.
	generated       = regexp.MustCompile(`(assay-?)?([a-z]{1,8}?)(?:-[a-z0-9]{8}-[a-z0-9]{5,9}-\d+-\d+|x[a-z0-9]{8}x[a-z0-9]{5,9}x\d+x\d+)`)
	destinationLine = regexp.MustCompile(`\ndestination:([^\r\n]*)`)
	headerLine      = regexp.MustCompile(`([^\n:]+):([^\r\n]*)\r?\n`)
)

// A renamer gives short names to those of one exchange.
type renamer struct {
	*Finding
	short  map[string]string
	counts map[string]int
	names  []repro.Name
	places map[string]Place // by token
	bodies [][]byte
}

func newRenamer(f *Finding, all []*unit) *renamer {
	r := &renamer{Finding: f, short: map[string]string{}, counts: map[string]int{}, places: map[string]Place{}}
	for _, u := range all {
		for _, frame := range u.frames {
			r.bodies = append(r.bodies, frame.Body)
		}
	}
	return r
}

func (r *renamer) next(prefix string) string {
	r.counts[prefix]++
	return prefix + strconv.Itoa(r.counts[prefix])
}

func (r *renamer) rename(groups []string) string {
	long, isPlace, prefix := groups[0], groups[1] != "", groups[2]
	switch {
	case r.short[long] != "":
	case slices.ContainsFunc(r.bodies, func(body []byte) bool { return bytes.Contains(body, []byte(long)) }):
		r.short[long] = long // a content-length counts it
	case isPlace:
		token := r.next(prefix)
		// Letters and digits suit every broker.
		r.names = append(r.names, repro.Name{Token: token, Text: repro.TextOf("assay" + token + "x"), Unique: true})
		r.short[long], r.places[token] = "{"+token+"}", map[string]Place{"q": Queue, "t": Topic}[prefix]
	case prefix == "tx", prefix == "once": // some brokers share transactions between connections, and the names of a setting outlast them
		token := r.next(prefix)
		r.names = append(r.names, repro.Name{Token: token, Text: repro.TextOf(token + "x"), Unique: true})
		r.short[long] = "{" + token + "}"
	default:
		r.short[long] = r.next(prefix)
	}
	return r.short[long]
}

func (r *renamer) renameListed(groups []string) string {
	name := groups[1]
	place := r.Listed[name]
	if place == NoPlace {
		return groups[0]
	}
	if r.short[name] == "" {
		token := r.next(map[Place]string{Queue: "q", Topic: "t"}[place])
		r.names = append(r.names, repro.Name{Token: token, Text: repro.TextOf(name)})
		r.short[name], r.places[token] = "{"+token+"}", place
	}
	return "\ndestination:" + r.short[name]
}

// written returns a copy of a unit with short names, and with tokens for the login.
func (r *renamer) written(u *unit) *unit {
	renamed := *u
	renamed.writes = slices.Clone(u.writes)
	renamed.replace(generated, r.rename)
	renamed.replace(destinationLine, r.renameListed)
	if u.has("CONNECT", "STOMP") {
		r.hideLogin(&renamed)
	}
	return &renamed
}

// received returns text of the target with the names that written has given.
func (r *renamer) received(text string) string {
	return generated.ReplaceAllStringFunc(text, func(long string) string { return cmp.Or(r.short[long], long) })
}

var hostLine = regexp.MustCompile(`\nhost:[^\n]*\n`)

// hideLogin takes the profile's credentials out of a CONNECT. One without any still gets their tokens, for a broker that wants a login.
func (r *renamer) hideLogin(u *unit) {
	u.replace(headerLine, func(groups []string) string {
		if !slices.Contains(r.Login, codec.Header{Name: groups[1], Value: groups[2]}) {
			return groups[0]
		}
		return r.variable("STOMP", groups[1])
	})
	hasLogin := slices.ContainsFunc(r.Login, func(h codec.Header) bool { return h.Name == "login" })
	if !hasLogin && !strings.Contains(u.text(), "\nlogin:") {
		u.replace(hostLine, func(groups []string) string {
			return groups[0] + r.variable("STOMP", "login") + r.variable("STOMP", "passcode")
		})
	}
}

func (r *renamer) variable(prefix, header string) string {
	n := repro.FromEnvironment(prefix, header)
	if !slices.Contains(r.names, n) {
		r.names = append(r.names, n)
	}
	return "{" + n.Token + "}"
}

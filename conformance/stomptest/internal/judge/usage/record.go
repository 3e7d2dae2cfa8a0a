package usage

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A Measure is something of which a broker may take only so much.
type Measure int

// The measures.
const (
	Body Measure = iota
	HeaderName
	HeaderValue
	Headers
	Destination
	SubscriptionID
	Subscriptions
	Transactions
	InTransaction
	Unacknowledged
	measures
)

// ID returns the id of the measure's limit.
func (m Measure) ID() string {
	return [measures]string{
		"body", "header-name", "header-value", "headers", "destination", "subscription-id", "subscriptions", "transactions",
		"transaction-messages", "unacknowledged",
	}[m]
}

// maxUses bounds the memory for clients that make up header names.
const maxUses = 400

// plainName matches a header name that may be shown. Any other may be a part of a body.
var plainName = regexp.MustCompile(`^([A-Za-z_][\w.-]{0,63})?$`)

// A Record sums up the frames of many clients. A nil one records nothing.
type Record struct {
	uses    map[use]bool
	offers  map[int]bool // sets of versions, as bits
	largest [measures]int
	omitted bool
}

// NewRecord returns an empty record.
func NewRecord() *Record { return &Record{uses: map[use]bool{}, offers: map[int]bool{}} }

// Reached notes a size or a count.
func (r *Record) Reached(m Measure, n int) {
	if r != nil {
		r.largest[m] = max(r.largest[m], n)
	}
}

// Client takes a frame of a client.
func (r *Record) Client(f *codec.Frame) {
	if r == nil {
		return
	}
	each(f, r.add)
	switch f.Command {
	case "CONNECT", "STOMP":
		r.offer(f.Get("accept-version"))
	case "SUBSCRIBE":
		r.Reached(SubscriptionID, len(f.Get("id")))
		r.Reached(Destination, len(f.Get("destination")))
	case "SEND":
		r.sent(f)
	}
}

func (r *Record) sent(f *codec.Frame) {
	r.Reached(Body, len(f.Body))
	r.Reached(Headers, len(f.Headers))
	for _, h := range f.Headers {
		switch h.Name {
		case "destination":
			r.Reached(Destination, len(h.Value))
		case "content-length":
		default:
			r.Reached(HeaderName, len(h.Name))
			r.Reached(HeaderValue, len(h.Value))
		}
	}
}

func (r *Record) add(u use) {
	switch {
	case r.uses[u]:
	case !plainName.MatchString(u.header), len(r.uses) >= maxUses && u.command == "SEND" && u.kind == "":
		r.omitted = true
	case len(r.uses) >= 2*maxUses:
		r.omitted = true
	default:
		// The texts are parts of the frame, which they would keep in memory.
		r.uses[use{strings.Clone(u.command), strings.Clone(u.header), strings.Clone(u.kind)}] = true
	}
}

var versions = []string{"1.0", "1.1", "1.2"}

// Version returns the entry of a client that offers only that version.
func Version(version string) string { return use{"CONNECT", "accept-version", version}.String() }

func (r *Record) offer(accepted string) {
	set := 0
	for i, version := range versions {
		if strings.Contains(accepted, version) {
			set |= 1 << i
		}
	}
	r.offers[max(set, 1)] = true // without the header it is 1.0
}

// Usage returns the sum; nil if no client has connected.
func (r *Record) Usage() *result.Usage {
	if r == nil || len(r.offers)+len(r.uses) == 0 {
		return nil
	}
	out := &result.Usage{Uses: []string{}, Largest: map[string]int{}, Omitted: r.omitted}
	for u := range r.uses {
		out.Uses = append(out.Uses, u.String())
	}
	slices.Sort(out.Uses)
	for set := range r.offers {
		var group []string
		for i, version := range versions {
			if set&(1<<i) != 0 {
				group = append(group, Version(version))
			}
		}
		out.AnyOf = append(out.AnyOf, group)
	}
	slices.SortFunc(out.AnyOf, slices.Compare)
	for m, n := range r.largest {
		if n > 0 {
			out.Largest[Measure(m).ID()] = n
		}
	}
	return out
}

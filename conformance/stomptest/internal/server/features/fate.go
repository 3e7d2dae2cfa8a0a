package features

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A fate asks what becomes of a message that no consumer acknowledges. It is no scenario, since it counts deliveries, and reports the
// names of the headers that a broker adds.
type fate struct {
	id, title string
	explains  string // the limit that counts the same deliveries
	needs     []string
	// turnDown is what a consumer does with each delivery; nil: the message expires before its first one.
	turnDown func(*meter, *route, *wire.Frame)
}

var fates = []fate{
	{
		id: "fate-nack", title: "A message that gets NACKs", explains: "deliveries-after-nack",
		needs: []string{traits.Nack}, turnDown: (*meter).nack,
	},
	{id: "fate-leaving", title: "A message whose consumers keep leaving", explains: "deliveries-after-leaving", turnDown: (*meter).leave},
	{id: "fate-expiry", title: "A message that has expired"},
}

const (
	// mostDeliveries is how often a message has to come back to count as returned each time.
	mostDeliveries = 32
	// An expiring message lives for lifetime. Its consumer comes so much later that the broker's clock may be half a second behind.
	lifetime, untilExpired = 300 * time.Millisecond, time.Second
)

func fateCases(o Options) (cases []conformance.Case) {
	for _, f := range fates {
		cases = append(cases, conformance.Case{
			ID: FeaturePrefix + f.id, Title: f.title, Laws: []string{law.ID},
			Needs:   conformance.Needs{Options: append([]string{traits.Delivery, traits.Acks, traits.Queues, traits.Redelivery}, f.needs...)},
			Feature: &result.Feature{ID: f.id, Title: f.title, Fate: true, Explains: f.explains},
			Long:    true, Waits: 3 * time.Minute,
			Run: func(ctx context.Context, t *conformance.T) {
				casecontext.PaceOf(ctx).Unrepeatable() // each trial sees to stalls itself
				b := &meter{T: check.NewT(t)}
				if slices.Contains(f.needs, traits.Nack) {
					b.hasNack()
				}
				first, second := f.trial(b, o), f.trial(b, o)
				if !reflect.DeepEqual(first, second) {
					b.OutOfTime("the outcome varies: %s; %s", first.Detail, second.Detail)
				}
				b.Supports(first)
			},
		})
	}
	return cases
}

// trial follows a plain message and a persistent one, since a broker may keep dead letters only of the second kind.
func (f fate) trial(b *meter, o Options) (s result.Support) {
	b.try(f.title, true, func() limit.Outcome {
		s = f.follow(b, o)
		persistent := f.follow(b, o, "persistent", "true")
		if persistent.Detail != s.Detail {
			s.Detail += "; with persistent:true, " + persistent.Detail
		}
		if persistent.Harm != "" {
			s.Harm = persistent.Harm
		}
		s.Added = slices.Compact(slices.Sorted(slices.Values(slices.Concat(s.Added, persistent.Added))))
		// An answer may rest on a silence, so a trial during which the machine was busy has to be played again.
		return limit.Outcome{Beyond: result.BeyondRemoval}
	})
	s.Status = result.SupportObserved
	return s
}

// follow sends a message with some headers, and finds out where it ends.
func (f fate) follow(b *meter, o Options, headers ...string) result.Support {
	defer b.closeAll()
	m := tracked{tag: b.Unique("fate"), headers: headers}
	var r *route
	when := ""
	if f.turnDown == nil {
		r = b.letExpire(m)
	} else {
		r = b.newRoute("client")
		b.MayHold(r.destination)
		b.write(r.producer, m.frame(r.destination, "x"))
		outcome := b.redeliveries(r, mostDeliveries, func(r *route, delivery *wire.Frame) { f.turnDown(b, r, delivery) })
		if outcome.Beyond == "" {
			return result.Support{Detail: fmt.Sprintf("returned each time, in %d deliveries", mostDeliveries)}
		}
		if outcome.Beyond != result.BeyondRemoval {
			b.giveUp(outcome)
		}
		when = "after " + english.Plural(outcome.Reached, "delivery", "deliveries") + " "
		b.leave(r, nil) // a broker that has ignored the NACK still holds the message for that consumer
	}
	found, _, outcome := b.lookFor(m, r, b.window())
	switch {
	case outcome.Beyond != "":
		b.giveUp(outcome)
	case found != nil && f.turnDown == nil:
		b.Unsupported("the broker delivers it after its time")
	case found != nil:
		return result.Support{Detail: when + "kept for the next consumer"}
	}
	b.closeAll()
	where := b.searchDeadLetters(m, b.deadLetterQueues(o, r.destination))
	where.found = strings.Replace(where.found, r.destination, "/queue/NAME", 1) // each message has had a queue of its own
	s := result.Support{Detail: when + where.String(), Added: where.added}
	if where.found == "" && f.turnDown != nil { // the sender of an expiring message has asked for its removal
		s.Harm = result.HarmRemoves
	}
	return s
}

// letExpire sends a message with every known spelling of expiry, and returns its route once the time is over.
func (b *meter) letExpire(m tracked) *route {
	r := &route{producer: b.connect("b"), destination: b.PlaceOfLength(nameLength)}
	b.MayHold(r.destination)
	expiring := m.frame(r.destination, "x").
		With("expires", strconv.FormatInt(time.Now().Add(lifetime).UnixMilli(), 10)).
		With("expiration", strconv.FormatInt(lifetime.Milliseconds(), 10))
	if outcome := b.confirm(r.producer, expiring); outcome.Beyond != "" {
		b.giveUp(outcome)
	}
	r.producer.Ends(untilExpired)
	b.join(r)
	return r
}

// giveUp ends a case whose steps the broker has not followed.
func (b *meter) giveUp(o limit.Outcome) {
	if o.Beyond == result.BeyondWaiting {
		b.OutOfTime("a plain message or a receipt has not arrived")
	}
	b.Unsupported("the broker refuses a step of the test: %s", o.Answer)
}

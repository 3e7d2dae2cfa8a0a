package features

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/usage"
)

const (
	kiB = 1 << 10
	miB = 1 << 20
)

// A quantity is something of which a broker may take only so much.
type quantity struct {
	id, title, unit string
	needs           []string
	// The search doubles from one number up to the ceiling, or to gentle on a broker that must not be loaded. A trial that counts
	// how far it has come can begin at the ceiling.
	from, gentle, ceiling int
	// light says that its trials are no load, and mostly wait.
	light bool
	// prepare checks what the trials take for granted, and returns the least number to try; nil: 1.
	prepare func(*meter) int
	trial   func(b *meter, n int) limit.Outcome
	// bursts says that a trial writes n frames at once, which may fail whatever they are.
	bursts bool
}

var quantities = []quantity{
	{id: usage.Body.ID(), title: "Body", unit: result.UnitBytes, from: kiB, gentle: 64 * kiB, ceiling: 12 * miB, trial: (*meter).body},
	{id: usage.HeaderName.ID(), title: "Header name", unit: result.UnitBytes, from: 64, gentle: kiB, ceiling: 64 * kiB, trial: (*meter).headerName},
	{id: usage.HeaderValue.ID(), title: "Header value", unit: result.UnitBytes, from: 256, gentle: 16 * kiB, ceiling: miB, trial: (*meter).headerValue},
	{
		id: usage.Headers.ID(), title: "Headers of a SEND", unit: "headers", from: 16, gentle: 128, ceiling: 4096,
		prepare: (*meter).fewestHeaders, trial: (*meter).headers,
	},
	{id: usage.SubscriptionID.ID(), title: "Subscription id", unit: result.UnitBytes, from: 128, gentle: 128, ceiling: 16 * kiB, trial: (*meter).subscriptionID},
	{
		id: usage.Subscriptions.ID(), title: "Subscriptions of a connection", unit: "subscriptions", from: 32, gentle: 32, ceiling: 1500,
		trial: (*meter).subscriptions, bursts: true,
	},
	{
		id: usage.Transactions.ID(), title: "Open transactions of a connection", unit: "transactions", from: 32, gentle: 32, ceiling: 1500,
		needs: []string{traits.Transactions}, prepare: (*meter).transacts, trial: (*meter).transactions, bursts: true,
	},
	{
		id: usage.InTransaction.ID(), title: "Messages in a transaction", unit: result.UnitMessages, from: 512, gentle: 128, ceiling: 2048,
		needs: []string{traits.Transactions}, prepare: (*meter).transacts, trial: (*meter).inTransaction, bursts: true,
	},
	{
		id: usage.Unacknowledged.ID(), title: "Unacknowledged messages of a subscription", unit: result.UnitMessages, from: 2048, gentle: 128, ceiling: 2048,
		needs: []string{traits.Acks, traits.Redelivery}, light: true, trial: (*meter).unacknowledged, bursts: true,
	},
	{
		id: "backlog", title: "Backlog of a queue", unit: result.UnitMessages, from: 12_000, gentle: 256, ceiling: 12_000,
		needs: []string{traits.Queues}, trial: (*meter).backlog, bursts: true,
	},
	{
		id: "deliveries-after-leaving", title: "Deliveries of a message whose consumers leave", unit: "deliveries", from: 32, gentle: 32, ceiling: 32,
		needs: []string{traits.Acks, traits.Queues, traits.Redelivery}, light: true, trial: (*meter).deliveriesAfterLeaving,
	},
	{
		id: "deliveries-after-nack", title: "Deliveries of a message that gets NACKs", unit: "deliveries", from: 32, gentle: 32, ceiling: 32,
		needs: []string{traits.Acks, traits.Queues, traits.Redelivery, traits.Nack}, light: true, prepare: (*meter).hasNack, trial: (*meter).deliveriesAfterNack,
	},
	// It comes last, since a broker that names files after destinations may not survive it.
	{
		id: usage.Destination.ID(), title: "Destination", unit: result.UnitBytes, from: 128, gentle: 128, ceiling: 16 * kiB,
		prepare: (*meter).shortestDestination, trial: (*meter).destination,
	},
}

// searchTime ends the bisection of one limit, in reply deadlines. The case may take as long again to confirm it.
const searchTime = 30

func limitCases(o Options) (cases []conformance.Case) {
	for _, q := range quantities {
		cases = append(cases, conformance.Case{
			ID: LimitPrefix + q.id, Title: q.title, Laws: []string{law.ID}, Needs: conformance.Needs{Options: append([]string{traits.Delivery}, q.needs...)},
			Feature: &result.Feature{ID: q.id, Title: q.title, Unit: q.unit, Laws: []string{"STOMP-LIMIT-019"}},
			Alone:   !q.light, Long: q.light, Waits: 3 * time.Minute,
			Run: func(ctx context.Context, t *conformance.T) {
				casecontext.PaceOf(ctx).Unrepeatable() // each trial sees to stalls itself
				q.measure(&meter{T: check.NewT(t)}, o)
			},
		})
	}
	return cases
}

func (q quantity) measure(b *meter, o Options) {
	r := limit.Range{Least: 1, From: q.from, Ceiling: q.ceiling}
	if o.Gentle {
		r.Ceiling = q.gentle
	}
	if q.prepare != nil {
		r.Least = q.prepare(b)
	}
	found, last, took, err := q.search(b, r)
	if q.bursts && !q.controlHolds(b, found, err) {
		b.paced = true
		if found, last, took, err = q.search(b, r); !q.controlHolds(b, found, err) {
			b.Unsupported("the broker does not deliver that many plain messages either, so the test cannot tell this limit")
		}
	}
	switch {
	case err == nil && found.Beyond == result.BeyondWaiting && q.unit == result.UnitBytes && took > b.Timing().Reply/4:
		b.Supports(result.Support{Status: result.SupportMeasured, Limit: &result.Limit{Works: found.Works}, Detail: "more takes the broker too long"})
		return
	case errors.Is(err, limit.ErrLeastFails) && last.Beyond != result.BeyondWaiting:
		b.Unsupported("it does not work even with the least number, %d: %s", r.Least, describe(last))
	case err != nil:
		b.OutOfTime("%v", err)
	}
	support := result.Support{Status: result.SupportMeasured, Limit: &found, Answer: last.Answer}
	if found.Fails == 0 && r.Ceiling < q.ceiling {
		support.Detail = "larger probes need --allow-remote"
	}
	b.Supports(support)
}

// search also returns how long the latest trial took that has worked.
func (q quantity) search(b *meter, r limit.Range) (found result.Limit, last limit.Outcome, took time.Duration, err error) {
	r.Until = time.Now().Add(searchTime * b.Profile().Timing().Reply)
	found, last, err = limit.Find(r, func(n int, patient bool) limit.Outcome {
		began := time.Now()
		o := b.try(fmt.Sprintf("%s: %d %s", q.title, n, q.unit), patient, func() limit.Outcome { return q.trial(b, n) })
		if o.Beyond == "" {
			took = time.Since(began)
		}
		return o
	})
	return found, last, took, err
}

// controlHolds reports whether the broker takes as many plain frames as have failed in the search. It keeps the search's exchange.
func (q quantity) controlHolds(b *meter, found result.Limit, err error) (holds bool) {
	if err != nil || found.Fails == 0 {
		return true
	}
	res := b.Try(func(_ context.Context, t *conformance.T) {
		control := &meter{T: check.NewT(t), paced: b.paced}
		holds = control.try("control", true, func() limit.Outcome { return control.plainBurst(found.Fails) }).Beyond == ""
	})
	if res.Verdict != conformance.Pass {
		b.OutOfTime("the control is undecided: %s", res.Reason)
	}
	return holds
}

func describe(o limit.Outcome) string {
	switch {
	case o.Answer != "":
		return o.Answer
	case o.Beyond == result.BeyondChange:
		return "it arrives changed"
	}
	return "it does not arrive"
}

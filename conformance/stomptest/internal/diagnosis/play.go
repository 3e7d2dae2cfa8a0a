package diagnosis

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// A play is one of a case's own frames, on fresh connections and destinations. It judges nothing: the ledger tells what has come of them.
type play struct {
	*check.T
	scenario *scenario.Scenario
	wait     time.Duration // for something that is owed
	// noSession says that a CONNECT before the last step got no answer in time.
	noSession bool
}

func newPlay(t *conformance.T, sc *scenario.Scenario, wait time.Duration) *play {
	x := &play{T: check.NewT(t), wait: wait}
	x.scenario = withOwnNames(x.Client, sc)
	x.StartRecord(nil, false)
	t.Cleanup(x.LeaveUndrawn)
	return x
}

// takeSteps reports whether every step has been taken.
func (x *play) takeSteps() bool {
	steps, whole := pace{owed: x.wait, connected: x.Timing().Reply, getsReceipt: x.Receipts}.steps(x.scenario)
	durations := scripted.Perform(x.T, steps)
	for i, took := range durations {
		// A target that comes out of a pause may end the connection for its own timeout, which is no refusal of the scenario.
		x.noSession = x.noSession || awaitsSession(steps[i]) && took >= x.Timing().Reply
	}
	return whole && len(durations) == len(steps)
}

// conns returns those that have been opened, by their names in the scenario.
func (x *play) conns() map[string]record.ConnID {
	ids, opened := map[string]record.ConnID{}, x.Conns()
	for of, name := range connectionNames(x.scenario) {
		if i := slices.IndexFunc(opened, func(p *wire.Conn) bool { return p.Name == name }); i >= 0 {
			ids[of] = opened[i].ID
		}
	}
	return ids
}

// ledger reads the record, after taking in what has arrived.
func (x *play) ledger() *judge.Ledger {
	x.TakeIn()
	return judge.Read(x.Record(), x.Broker, false)
}

// exchange returns the steps of the scenario and their answers in a ledger of the play, and how one connection has ended.
func (x *play) exchange(l *judge.Ledger, shownOn *judge.Peer) []conformance.Record {
	own := map[record.ConnID]bool{}
	for _, id := range x.conns() {
		own[id] = true
	}
	return l.Record.Excerpt(func(e *record.Entry) bool { return own[e.Conn] }, shownOn.Conn.ID)
}

package scripted

import (
	"bufio"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/suitetest"
)

type heard []string

func (h *heard) Going() bool                             { return true }
func (h *heard) Sent(conn string, f *wire.Frame)         { *h = append(*h, conn+" > "+f.Command) }
func (h *heard) Received(conn string, f *wire.Frame)     { *h = append(*h, conn+" < "+f.Command) }
func (h *heard) Ended(conn string, _ conformance.Ending) { *h = append(*h, conn+" ends") }

const refusalDelay = 100 * time.Millisecond

// againstRefusingServer plays a case on a server that answers the first frame late, with ERROR and a close.
func againstRefusingServer(t *testing.T, play func(*check.T)) conformance.CaseResult {
	t.Helper()
	address := virtual.Serve(t, func(c network.Conn) {
		if _, err := bufio.NewReader(c).ReadString(0); err == nil {
			time.Sleep(refusalDelay)
			_, _ = c.Write([]byte("ERROR\n\n\x00")) // a failure shows in what the case has seen
		}
	})
	const id = "stomp/test/guided"
	run := check.Run(func(s *check.T) {
		s.Known.Versions = traits.Only12
		play(s)
	})
	suite := &conformance.Suite{Name: "stomp", Schemes: []string{"tcp"}, Cases: []conformance.Case{{ID: id, Laws: []string{judge.RefusalLaw}, Run: run}}}
	return suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}, id)
}

// onRefusingServer has play send CONNECT to that server, on the last of two connections.
func onRefusingServer(t *testing.T, play func(*Guided, *heard)) (h heard) {
	t.Helper()
	againstRefusingServer(t, func(s *check.T) {
		g := Guide(s, "1.2", nil, &h)
		defer g.Close()
		for _, name := range []string{"idle", "a"} {
			if err := g.Open(name); err != nil {
				s.Inconclusive("%v", err)
			}
		}
		h = nil
		g.Do(scenario.Step{Of: "a", Frame: scenario.Frame{Command: "CONNECT"}, Unordered: true})
		play(g, &h)
	})
	return h
}

var refusal = heard{"a > CONNECT", "a < ERROR", "a ends"}

// To hear only of the close would be to say that no ERROR was sent.
func TestAnErrorBehindTheDeadlineIsHeardBeforeTheClose(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		got := onRefusingServer(t, func(g *Guided, _ *heard) {
			deadline := time.Now()
			time.Sleep(2 * refusalDelay)
			g.Read("a", deadline)
		})
		if !slices.Equal(got, refusal) {
			t.Errorf("heard %q, want %q", got, refusal)
		}
	})
}

// The suite has no law for the steps of users, so a finding under that law would be a fault of Assay.
func TestAnExperimentThatFailsAccusesNobody(t *testing.T) {
	for _, expectation := range []string{"CONNECTED", "accepted", "no ERROR", "ERROR message:other"} {
		virtual.Run(t, expectation, func(t *testing.T) {
			parsed, err := scenario.Parse("", []byte("a > CONNECT\na < "+expectation), scenario.Vocabulary{})
			if err != nil {
				t.Fatal(err)
			}
			got := againstRefusingServer(t, func(s *check.T) { Perform(s, parsed[0].Steps) })
			if got.Verdict != conformance.Blocked {
				t.Errorf("%s: %s %+v", got.Verdict, got.Reason, got.Findings)
			}
		})
	}
}

func TestAnIdleConnectionDoesNotDelayTheOthers(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var took time.Duration
		got := onRefusingServer(t, func(g *Guided, h *heard) {
			began := time.Now()
			g.Until(func() bool { return len(*h) == len(refusal) }, began.Add(time.Second))
			took = time.Since(began)
		})
		if !slices.Equal(got, refusal) || took != refusalDelay {
			t.Errorf("heard %q after %v, want %q after %v", got, took, refusal, refusalDelay)
		}
	})
}

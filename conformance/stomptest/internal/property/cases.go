package property

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// What the notes show.
const (
	shownMoves     = 30  // of the sequence that was found
	shownReasons   = 3   // why sequences ended early
	inconclusiveIf = 0.5 // share of sequences about which nothing could be said
)

// Cases are sessions that are generated from the run's seed, judged by the broker machine, and made as
// small as they can be when the machine does not allow what the target did.
func Cases() []conformance.Case {
	var laws []string
	for _, l := range propertyLaws {
		laws = append(laws, l.law)
	}
	build := func(name, title string, conns int) conformance.Case {
		return conformance.Case{
			ID: "stomp/server/property/" + name, Title: title, Laws: laws, Versions: wire.AllVersions, Explores: true,
			Needs: conformance.Needs{Options: []string{wire.Delivery, wire.Loopback}},
			Run:   wire.Run(func(s *wire.T) { property(s, conns) }),
		}
	}
	return []conformance.Case{
		build("one-connection", "generated sessions over one connection do what the machine allows", 1),
		build("two-connections", "generated sessions over two connections do what the machine allows", 2),
		build("three-connections", "generated sessions over three connections do what the machine allows", 3),
	}
}

func abilitiesOf(s *wire.T, conns int) abilities {
	v := s.Version()
	return abilities{
		peers: conns, version: v, acks: s.Has(wire.Acks), individual: s.Has(wire.ClientIndividual) && v != "1.0",
		nack: s.Has(wire.Nack) && s.Has(wire.Acks) && v != "1.0", txs: s.Has(wire.Transactions), topics: s.Has(wire.Topics),
		reorders: s.Known.Reorders,
	}
}

// untested returns the laws that no session can break on this target.
func (a abilities) untested(s *wire.T) (laws []string) {
	// Only redelivery shows whether a message is settled.
	settles := a.acks && s.Has(wire.Redelivery)
	for law, tested := range map[string]bool{
		"STOMP-SUBSCRIBE-005": settles, "STOMP-SUBSCRIBE-006": settles && !a.reorders, "STOMP-SUBSCRIBE-007": settles && a.individual,
		"STOMP-SUBSCRIBE-008": settles, "STOMP-NACK-002": settles && a.nack, "STOMP-TX-004": settles && a.txs,
		"STOMP-TX-003": a.txs, "STOMP-TX-005": a.txs, "STOMP-RECEIPT-001": s.Has(wire.Receipts),
		"STOMP-ERROR-004": false, // it needs an ERROR, which valid frames do not get
	} {
		if !tested {
			laws = append(laws, law)
		}
	}
	return laws
}

// property plays generated sessions over that many connections, or the one of a replay.
func property(s *wire.T, conns int) {
	if !s.Has(wire.Queues) && !s.Has(wire.Topics) {
		s.Unsupported("the model knows queues and topics, and the target's destinations are neither")
	}
	c := newCampaign(s, abilitiesOf(s, conns))
	s.Untested(c.abilities.untested(s)...)
	if raw := s.Replaying(); raw != nil {
		c.replay(raw)
	} else if input := s.Input(); input != nil {
		c.playInput(input)
	} else {
		c.generate()
	}
	c.report()
}

// replay plays the steps of a replay file.
func (c *campaign) replay(raw json.RawMessage) {
	var several [][]move
	if json.Unmarshal(raw, &several) == nil && len(several) > 0 {
		c.replayCrash(several)
		return
	}
	var moves []move
	if err := json.Unmarshal(raw, &moves); err != nil {
		c.s.Inconclusive("the steps of the replay cannot be read: %v", err)
	}
	state := newScene(c.abilities, len(moves), mixed)
	for i, m := range moves {
		if !state.Allows(m) {
			c.s.Inconclusive("step %d of the replay (%s) makes no sense there, or the target cannot do it", i+1, m)
		}
		state = state.After(m)
	}
	c.repeating = true
	// A race needs several tries. Each is judged by itself, so that more of them accuse nobody wrongly.
	for start, try := time.Now(), 0; try < 20 && c.worst == nil && time.Since(start) < c.s.Timing().Reply; try++ {
		c.again(moves)
		if !c.s.Try(wire.Alive).Verdict.Decided() {
			break // another try would replace the evidence of a crash
		}
	}
}

// replayCrash plays the sequences that came before a crash. The runner judges what they do to the target.
func (c *campaign) replayCrash(sequences [][]move) {
	c.repeating = true
	// A race needs several tries.
	for start, try := time.Now(), 0; try == 0 || try < 20 && time.Since(start) < c.s.Timing().Reply/2; try++ {
		for _, moves := range sequences {
			c.again(c.abilities.possible(moves))
			if !c.s.Try(wire.Alive).Verdict.Decided() {
				return // another one would replace the evidence
			}
		}
	}
}

// report gives the verdict.
func (c *campaign) report() {
	c.s.Note("redelivers", "%v", c.redelivers)
	c.s.Note("sequences", "%d played, %d to the end, %d beyond what the machine can follow; %d more to shrink", c.runs, c.ended, c.lost, c.shrinks)
	var reasons []string
	for reason, e := range c.early {
		reasons = append(reasons, fmt.Sprintf("%3d: %s: %s", e.n, reason, lines(e.moves)))
	}
	slices.Sort(reasons)
	slices.Reverse(reasons)
	for _, reason := range reasons[:min(len(reasons), shownReasons)] {
		c.s.Note("ended early", "%s", strings.TrimSpace(reason))
	}
	if f := c.worst; f != nil {
		for i, m := range f.moves[:min(len(f.moves), shownMoves)] {
			c.s.Note(fmt.Sprintf("move %02d", i+1), "%s", m)
		}
		c.s.Steps(f.moves)
		c.broken(f)
	}
	told := map[string]bool{}
	for _, f := range c.aside {
		c.s.Note("also seen", "%s: %s", f.law, lines(f.moves))
		if (c.worst == nil || c.worst.law != f.law) && !told[f.law] {
			c.broken(f)
		}
		told[f.law] = true
	}
	switch {
	case c.worst != nil || len(c.aside) > 0:
	case float64(c.lost) > inconclusiveIf*float64(c.runs):
		c.s.Inconclusive("%d of %d sequences left more states possible than the machine may keep", c.lost, c.runs)
	case c.ended == 0 && c.s.Replaying() == nil:
		c.s.Inconclusive("none of %d sequences came to its end: %s", c.runs, strings.Join(reasons, "; "))
	}
}

func (c *campaign) broken(f *find) {
	c.s.Step()
	b := conformance.Break{Law: f.law, Reason: f.reason, Expected: f.expected, Seen: f.seen, Timed: f.timed, Symptom: f.symptom}
	if f.loose {
		c.s.Tolerated(b)
	} else {
		c.s.Broken(b)
	}
}

// lines words a sequence on one line.
func lines(moves []move) string {
	var out []string
	for _, m := range moves {
		out = append(out, m.String())
	}
	return strings.Join(out, "; ")
}

package cases

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

var anyCase = accepts("header names in any letter case").After(foldsNames)

func headerCases() []conformance.Case {
	noColon, noName := accepts("a header line without a colon"), accepts("a header line without a name")
	return []conformance.Case{
		{
			ID:       "stomp/server/header/missing-colon",
			Title:    "a header line without a colon is invalid",
			Laws:     []string{"STOMP-HDR-001"},
			Versions: traits.AllVersions,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				trials := r.Try(r.Lines("header line without colon", "abc\n"), r.Lines("header line of one octet", "a\n"))
				never(trials, s.Tolerated, "STOMP-HDR-001", "a header line has a colon", noColon)
				unnamed(s, trials, noColon)
			}),
		},
		{
			ID:       "stomp/server/header/empty-name",
			Title:    "a header line without a name is invalid",
			Laws:     []string{"STOMP-HDR-001"},
			Versions: traits.AllVersions,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				trials := r.Try(r.Lines("header line without name", ":v\n"), r.Lines("a colon alone", ":\n"))
				never(trials, s.Tolerated, "STOMP-HDR-001", "a header line has a name", noName)
				unnamed(s, trials, noName)
			}),
		},
		{
			ID:       "stomp/server/header/content-length-is-case-sensitive",
			Title:    "Content-Length is not content-length",
			Laws:     []string{"STOMP-HDR-006"},
			Versions: traits.AllVersions,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				t := r.tryValid(r.Lines("Content-Length:1 on a longer body", "Content-Length:1\n"))
				arrivesWith := func(line string) bool {
					return r.controlled(sample{octets: r.raw("SEND", line+"\n", "control"), body: "control"}).body == "control"
				}
				if t.Message == nil && arrivesWith("Content-Width:1") {
					// A target that takes the header for a length has nothing against a true one.
					if t.Answer.Error != nil && !arrivesWith("Content-Length:7") {
						t.sender.StopIfDeclined("STOMP-HDR-006")
					}
					t.symptom = t.showing(refuses("Content-Length", "Takes a user header Content-Length for content-length").After(anyCase, foldsNames))
				}
				if always(s, t, "STOMP-HDR-006", "a header name in another letter case does not stand for content-length") {
					s.CheckBody(t.Message, "STOMP-HDR-006", "the body is not cut by a header that is none of its own", token(0))
				}
			}),
		},
		{
			ID:       "stomp/server/header/first-destination-wins",
			Title:    "a SEND with two destinations goes to the first",
			Laws:     []string{"STOMP-HDR-009"},
			Versions: traits.AllVersions,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				const reason = "of a repeated header the first is its value"
				first, second := NewRelay(s), NewRelay(s)
				p := s.Connect("sender")
				p.Send(wire.NewFrame("SEND", "destination", first.place, "destination", second.place).Carrying("two destinations"))
				o := first.witness.Await(wire.HasBody("two destinations"), s.Timing().Reply)
				other := second.witness.Watch(wire.HasBody("two destinations"), s.Timing().Quiet)
				refusal := p.Await(wire.Is("ERROR"), 0)
				if o.Frame == nil && other == nil && refusal.Error != nil {
					s.RecordAnswer("STOMP-HDR-009", "a server may refuse a SEND with two destinations", refusal)
					return
				}
				if o.Frame == nil && other == nil && !first.works() {
					s.Blocked("stomp/server/send/is-delivered", "a SEND with one destination does not arrive there either")
				}
				symptom := monitor.At("destination:", lastHeaderWins)
				if o.Frame == nil && other == nil {
					if first.witness.Watch(wire.HasBody("two destinations"), s.Timing().Quiet) != nil {
						s.Blocked("stomp/server/send/is-delivered", "the message arrives only when another one follows it")
					}
					symptom.Headline = "Does not deliver a SEND with a repeated destination header"
				}
				if o.Frame == nil || other != nil {
					repeated(s, reason, "a MESSAGE at the first destination only", fmt.Sprintf("first: %s; second: %s; the sender got %s", o, other, refusal), symptom)
				}
			}),
		},
		{
			ID:       "stomp/server/header/first-content-length-wins",
			Title:    "of a repeated content-length the first counts",
			Laws:     []string{"STOMP-HDR-009"},
			Versions: traits.AllVersions,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				// The second value would end the body at the NUL behind the token.
				t := r.Try(variant{"content-length of 6, then of 4", func(token string) string {
					return r.raw("SEND", "content-length:6\ncontent-length:4\n", token+"\x00b")
				}})[0]
				if t.Message == nil {
					s.RecordAnswer("STOMP-HDR-009", "a server may refuse a SEND with two content-lengths", t.Answer)
					return
				}
				if want, got := token(0)+"\x00b", string(t.Message.Body); got != want {
					symptom := monitor.At("content-length:", lastHeaderWins).After(cutsAtNUL, monitor.UncountedNUL)
					if got != token(0) {
						symptom = s.WhatIsWrong(t.Message, "")
					}
					repeated(s, "of a repeated content-length the first counts the body", fmt.Sprintf("%q", want), fmt.Sprintf("%q", got), symptom)
				}
			}),
		},
		{
			ID:       "stomp/server/header/100-user-headers",
			Title:    "100 user headers are relayed, or refused with ERROR",
			Laws:     []string{"STOMP-SEND-003", "STOMP-LIMIT-019"},
			Versions: traits.Since11,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				var lines strings.Builder
				for i := range 100 {
					fmt.Fprintf(&lines, "x-%d:%d\n", i, i)
				}
				t := r.tryValid(r.Lines("100 user headers", lines.String()))
				if t.Message == nil {
					s.Means(cmp.Or(t.sender.WhyRefused(), r.witness.WhyNot(wire.HasBody(token(0)))))
					s.Check(t.Answer.Error != nil, "STOMP-LIMIT-019", "a server that limits the number of headers says so by ERROR", "MESSAGE or ERROR", t.Seen())
					s.Untested("STOMP-SEND-003")
					return
				}
				for i := range 100 {
					header(s, t.Message, "STOMP-SEND-003", "every user header of a SEND stands in its MESSAGE", fmt.Sprintf("x-%d", i), fmt.Sprint(i))
				}
			}),
		},
	}
}

// unnamed judges the lines that a server writes itself, having taken one that is no header: to write it on is more
// than to tolerate it.
func unnamed(s *check.T, trials []trial, taken conformance.Symptom) {
	taken.Kind, taken.Consequence, taken.Cause = conformance.SymptomMalformed, conformance.Misbehaves, taken.Headline
	for _, t := range trials {
		if t.Message == nil {
			continue
		}
		for _, f := range t.Message.Faults {
			if f.Law != "STOMP-HDR-001" {
				continue
			}
			taken.Headline, taken.Evidence = t.headlineOf(f.Line, taken.Subject), conformance.Escape([]byte(f.Line))
			s.Means(t.showing(taken)).Check(false, "STOMP-HDR-001", "every header line that a server sends has a name and a colon", "a well-formed MESSAGE", f.Text)
		}
	}
}

// headlineOf words an invalid line of the trial's MESSAGE. It is relayed only if the SEND had that very line.
func (t trial) headlineOf(line, accepted string) string {
	switch {
	case slices.Contains(strings.Split(t.octets(""), "\n"), line):
		return "Relays " + accepted + " to subscribers"
	case strings.HasPrefix(line, ":"):
		return "Sends a header line without a name after it has accepted " + accepted
	default:
		return "Sends a header line without a colon after it has accepted " + accepted
	}
}

// repeated judges a server that did not go by the first of several headers of one name. 1.2 asks it of both sides,
// 1.1 of clients alone, and 1.0 of nobody.
func repeated(s *check.T, reason, expected, seen string, basic conformance.Symptom) {
	s.Step()
	b := conformance.Break{Law: "STOMP-HDR-009", Reason: reason, Expected: expected, Seen: seen, Symptom: lastHeaderWins}
	if basic.Headline != "" && basic.Headline != "Changes "+monitor.HeaderValues {
		b.Symptom = basic
	}
	if s.Version() == "1.2" {
		s.Broken(b)
		return
	}
	optional(s, b)
}

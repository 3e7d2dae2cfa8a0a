package server

import (
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
)

// Each faulty broker stands beside a legal one that is much like it. A legal one has no headline.
func TestGeneratorsTellAFaultFromAChoice(t *testing.T) {
	t.Parallel()
	refusesStrangers := func(in func(offer string) bool) func(*link, *passing) {
		return refusingIf(func(_ *link, f *passing) bool {
			return f.is("CONNECT", "STOMP") && f.Get("passcode") == "wrong" && in(f.Get("accept-version"))
		})
	}
	sendsEarly := func(delivered bool) func(*link, *passing) {
		return perLink(func(connected *bool, l *link, f *passing) {
			if *connected = *connected || f.is("CONNECT", "STOMP"); !*connected && f.is("SEND") {
				f.drop = !delivered
				if delivered {
					f.out = []string{"CONNECT\n\n\x00", l.encode(f.Without("receipt"))}
				}
			}
		})
	}
	losesSend := func(match func(*passing) bool) func(*link, *passing) {
		return on("SEND", func(_ *link, f *passing) { f.drop = match(f) })
	}
	for _, tc := range []struct {
		generator string
		sessions  int
		fault
	}{
		{"handshakes", 96, fault{"checks-logins-in-1.0-only", "^Accepts a wrong passcode", refusesStrangers(func(offer string) bool { return offer == "1.0" })}},
		{"handshakes", 96, fault{"checks-all-logins", "", refusesStrangers(func(string) bool { return true })}},
		{"handshakes", 96, fault{"accepts-anybody", "", refusesStrangers(func(string) bool { return false })}},
		{"handshakes", 24, fault{"delivers-before-connect", "^Accepts frames before CONNECT", sendsEarly(true)}},
		{"handshakes", 24, fault{"ignores-frames-before-connect", "", sendsEarly(false)}},
		{"packets@1.2", 2, fault{"loses-a-shared-packet", "^Drops a valid frame that shares its packet", losesSend(func(f *passing) bool { return string(f.Body) == "together" })}},
		{"packets@1.2", 2, fault{"loses-what-is-unconfirmed", "", losesSend(func(f *passing) bool { return string(f.Body) == "together" || string(f.Body) == "apart" })}},
		{"overlaps", 24, fault{"nacks-individually", "^NACK in client mode does not cover earlier messages", nacksIndividually()}},
		{"overlaps", 24, fault{"discards-at-nack", "", on("NACK", func(l *link, f *passing) { f.Command = "ACK" })}},
		{"overlaps", 24, fault{"ignores-nack", "", ignoring("NACK")}},
	} {
		virtual.Run(t, tc.name, func(t *testing.T) {
			cfg := fuzzing(tc.generator, tc.sessions)
			cfg.Target, cfg.For, cfg.Seed = faulty(t, tc.fault), 1, 1
			cfg.Profile.Sections = []conformance.Section{traits.Section{Login: "assay", Passcode: "right"}}
			res := suitetest.Whole(t, Suite().Campaign(), cfg, time.Hour)
			defects := report.Join(nil, res).Summary().Targets[0].Defects
			if tc.headline == "" && len(defects) > 0 || tc.headline != "" && (len(defects) != 1 || !tc.isNamedBy(defects[0])) {
				t.Errorf("want %q:%s", tc.headline, headlines(defects))
			}
		})
	}
}

// nacksIndividually gives the broker client-individual mode for client mode, and makes an ACK cumulative again.
func nacksIndividually() func(*link, *passing) {
	type delivery struct{ subscription, ack string }
	type state struct {
		cumulative map[string]bool
		open       []delivery
	}
	return perLink(func(s *state, l *link, f *passing) {
		switch {
		case f.is("SUBSCRIBE") && f.Get("ack") == "client":
			if s.cumulative == nil {
				s.cumulative = map[string]bool{}
			}
			s.cumulative[f.Get("id")] = true
			f.set("ack", "client-individual")
		case f.is("MESSAGE") && s.cumulative[f.Get("subscription")]:
			s.open = append(s.open, delivery{f.Get("subscription"), f.Get("ack")})
		case f.is("ACK", "NACK") && f.Get("transaction") == "":
			at := slices.IndexFunc(s.open, func(d delivery) bool { return d.ack == f.Get("id") })
			if at < 0 {
				return
			}
			named, from := s.open[at], at
			if f.is("ACK") {
				from = 0
			}
			for _, d := range s.open[from:at] {
				if d.subscription == named.subscription {
					f.out = append(f.out, l.encode(wire.NewFrame("ACK", "id", d.ack)))
				}
			}
			s.open, f.out = slices.Delete(s.open, from, at+1), append(f.out, l.encode(f.Frame))
		}
	})
}

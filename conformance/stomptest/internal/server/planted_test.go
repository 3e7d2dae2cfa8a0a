package server

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A trigger is something that a SEND may have, and behind which a fault can be planted.
type trigger struct {
	clause string // a pattern of the condition that names it
	give   func(*wire.Frame)
	has    func(f *passing) bool
}

func withValue(clause, name, value string, has func(string) bool) trigger {
	return trigger{clause, func(f *wire.Frame) { f.With(name, value) }, func(f *passing) bool {
		return f.anyUser(func(h wire.Header) bool { return has(h.Value) })
	}}
}

func withName(clause, name, part string) trigger {
	return trigger{clause, func(f *wire.Frame) { f.With(name, "v") }, func(f *passing) bool {
		return f.anyUser(func(h wire.Header) bool { return strings.Contains(h.Name, part) })
	}}
}

func drawTriggers(r *rand.Rand) []trigger {
	long, large := 40+r.IntN(400), 600+r.IntN(3000)
	holds := func(part string) func(string) bool {
		return func(text string) bool { return strings.Contains(text, part) }
	}
	return []trigger{
		withName("a header name contains an underscore", "k_l", "_"),
		withName("a header name contains a hyphen", "m-n", "-"),
		withValue("a header value contains a colon", "colon", "12:30", holds(":")),
		withValue("a header value contains non-ASCII.*", "accent", "é", func(text string) bool { return len(text) > utf8.RuneCountInString(text) }),
		withValue("a header value is empty", "empty", "", func(text string) bool { return text == "" }),
		withValue(fmt.Sprint("a header value has ", long, " bytes or more"), "long", strings.Repeat("k", long+r.IntN(50)), func(text string) bool { return len(text) >= long }),
		{"a frame has a content-type header", func(f *wire.Frame) { f.With("content-type", "text/plain") }, func(f *passing) bool { return f.Get("content-type") != "" }},
		{
			fmt.Sprint("the body has ", large, " bytes or more"), func(f *wire.Frame) { f.Carrying(strings.Repeat("k", large+100)) },
			func(f *passing) bool { return len(f.Body) >= large },
		},
	}
}

// The failing SEND has further features beside the planted one, and further messages go with it in one packet.
func TestAHeadlineNamesThePlantedConditionAndNoOther(t *testing.T) {
	t.Parallel()
	effects := []struct {
		headline string
		apply    effect
	}{
		{"Does not deliver a message", ignoring("SEND")},
		{"Answers a valid SEND with ERROR", func(l *link, f *passing) { l.refuse(f) }},
		{"Delivers a message twice", func(l *link, f *passing) { f.out = []string{l.encode(f.Frame), l.encode(f.Frame)} }},
	}
	for seed := range testtier.Seeds(16, 400) {
		virtual.Run(t, fmt.Sprint("seed-", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			triggers, effect := drawTriggers(r), effects[r.IntN(len(effects))]
			r.Shuffle(len(triggers), func(i, j int) { triggers[i], triggers[j] = triggers[j], triggers[i] })
			planted, given, others := triggers[0], triggers[:1+r.IntN(4)], r.IntN(3)
			one := conformance.Case{ID: "stomp/server/test/send", Laws: []string{"STOMP-SEND-004"}, Monitored: true, Run: check.Run(func(s *check.T) {
				receiver, sender, queue := s.Connect("receiver"), s.Connect("sender"), s.Queue()
				receiver.Subscribe("s", queue, "auto")
				var frames []*wire.Frame
				for _, body := range wire.NumberedBodies("other", others+1) {
					frames = append(frames, wire.NewFrame("SEND", "destination", queue).Carrying(body))
				}
				for _, feature := range given {
					feature.give(frames[others])
				}
				sender.SendAll(frames...)
				receiver.MessageOf("STOMP-SEND-004", "it arrives", string(frames[others].Body))
				receiver.Quiet("STOMP-SEND-004", "it arrives once", wire.HasBody(string(frames[others].Body)))
			})}
			target := faulty(t, fault{apply: on("SEND", func(l *link, f *passing) {
				if planted.has(f) {
					effect.apply(l, f)
				}
			})})
			res := suitetest.Whole(t, Suite().WithCases(one), conformance.Config{Target: target}, time.Hour)
			defects, want := report.Join(nil, res).Summary().Targets[0].Defects, "^"+effect.headline+" when "+planted.clause+"$"
			if len(defects) != 1 || !regexp.MustCompile(want).MatchString(defects[0].Headline) || strings.Contains(defects[0].Headline, " and ") {
				t.Errorf("want %s:%s", want, headlines(defects))
			}
		})
	}
}

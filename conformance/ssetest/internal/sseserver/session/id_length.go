package session

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// IDLengthCase resumes where the ids get another digit.
func IDLengthCase() conformance.Case {
	return check.NewCase("session/longer-id", "a replay goes on where ids grow longer", judge.LawResume, inSteps(longerID), feed.HasPublish, feed.HasIDs, feed.HasReplay, feed.HasLossless)
}

// untilLonger returns after how many events an id that ends in a decimal counter grows longer.
func untilLonger(id string) float64 {
	digits := id[len(strings.TrimRight(id, "0123456789")):]
	n, _ := strconv.ParseFloat(digits, 64) // no digits count as 0
	return math.Pow10(len(digits)) - n
}

var longNumber = regexp.MustCompile(`\d{9,}`)

// isTime reports whether an id has the present time in it, counted from 1970 in seconds or a fraction of them.
func isTime(id string) bool {
	return slices.ContainsFunc(longNumber.FindAllString(id, -1), func(digits string) bool {
		n, _ := strconv.ParseFloat(digits, 64) // they are digits
		return slices.ContainsFunc([]float64{1, 1e3, 1e6, 1e9}, func(perSecond float64) bool {
			return math.Abs(n/perSecond-float64(time.Now().Unix())) < (24 * time.Hour).Seconds()
		})
	})
}

func longerID(t *session) {
	t.ReportKnownTextualIDs()
	if t.remembered().longerIDsHeld.Load() {
		// The next longer id is ten times as many events away, so a repeat only shows that the server still delivers.
		t.Leave()
		return
	}
	short, long := t.lengthenIDs()
	t.burst(1)
	t.part("a", false)
	var firstTry check.Trace
	var seen string
	for range 2 {
		s, _ := t.reconnect("b", short)
		if s.Complete() {
			t.remembered().longerIDsHeld.Store(true)
			return
		}
		if s.Busy() || s.Newest <= s.Published && !s.Ended() && s.Reaches(s.Published, t.EventWait()) {
			t.Unsupported("the server was too busy to resume a stream just when its ids grew longer")
		}
		if seen == "" {
			firstTry, seen = *t.Trace, s.String()
		}
		t.part("b", false)
		// The control: as many events are replayed where the ids have one length. Between the two tries it also rules out one long pause.
		missed, at := t.Behind, t.Leave()
		t.burst(missed)
		if s, _ := t.reconnect("b", at); !s.Complete() {
			t.Unsupported("%d missed events are not replayed in full whatever their ids", missed)
		}
		t.part("b", false)
	}
	t.Trace = &firstTry
	t.ReportTextualIDs(fmt.Sprintf("after the id %q, event %d with the id %q", short.Event.LastID, long.N, long.Event.LastID), seen)
}

// lengthenIDs publishes until an id is longer than the one before, and returns both.
func (t *session) lengthenIDs() (short, long feed.Cursor) {
	const otherCounters = 256 // events, for ids that count in another base
	s := t.join("a")
	budget, reach := otherCounters, 5*t.HTTP().LimitsOrDefaults().Events
	// Each of these events is awaited before the next is published.
	each := max(t.Known.PerEvent, t.Known.Delay)
	switch id := s.ByNumber[s.Newest].LastID; {
	case isTime(id) && strings.HasSuffix(id, "-0"), isTime(id) && untilLonger(id) > float64(reach):
		t.Unsupported("the ids are times, which keep their length")
	case untilLonger(id) <= float64(reach):
		budget += int(untilLonger(id))
		t.NeedTime(int(untilLonger(id)), each, feed.SlowestRepeat*t.Allowance())
	default:
		t.NeedTime(budget, each, t.Allowance())
	}
	t.AddStep(repro.FeedLengthen, s.Name, 0)
	for range budget {
		short = s.Cursor(s.Newest)
		t.Publish(1)
		if !s.Reaches(t.Last, t.Timing().Reply) || t.TimeLeft() < 0 {
			break
		}
		if long = s.Cursor(s.Newest); len(long.Event.LastID) > len(short.Event.LastID) {
			return short, long
		}
	}
	t.Unreached(t.Last, budget, "the ids kept their length for %d events; a counter grows soonest on a server that has just started", t.Last)
	return short, long
}

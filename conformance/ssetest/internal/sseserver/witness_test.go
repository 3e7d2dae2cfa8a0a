package sseserver

import (
	"fmt"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/spec/testtier"
)

// tickerFaults have the verdict and key of their one defect, and its headline.
var tickerFaults = []struct{ traits, defect, headline string }{
	{"repeats an event", "fail duplicate:replay", "Replays the event that Last-Event-ID names"},
	{"skips the first, greets", "fail missing:replay", "Leaves the first missed event out of the replay"},
	{"everything for the newest id", "fail duplicate:replay", "Replays events older than Last-Event-ID"},
	{"subscribes late by 3", "fail missing:events-during-a-replay", "Loses events between the replay and the live events"},
	{"no notice, greets", "lax missing:gap-notice", "Skips events without notice when Last-Event-ID is older than its replay buffer"},
	{"dies at a resume", "fail ", ""},
	{"skips an event for later readers", "fail missing", "Loses events for one of several subscribers"},
	{"an id twice", "fail duplicate:id", "Gives two events the same id, so that a resume repeats one"},
	{"compares ids as text, earlier events 300, a ring of 200", "fail missing:longer-ids", "Does not replay events whose ids are longer"},
	{"compares ids as text, earlier events 1020, a ring of 400", "fail missing:longer-ids", ""},
	{"compares ids as text, hexadecimal ids, earlier events 3900", "fail missing:longer-ids", ""},
	{"skips the newest", "fail missing:replay", "Leaves the newest missed event out of the replay"},
	{"skips the third, opaque ids", "fail missing:replay", "Replays only some of the missed events"},
	{"everything for any id", "fail duplicate:replay", "Replays events older than Last-Event-ID"},
	{"stores not every event", "fail missing:replay", "Leaves some events out of every replay"},
	{"replays one page", "fail missing:replay", "Replays only some of the missed events"},
	{"replays backwards", "fail reordered:replay", "Delivers events out of order on a resumed stream"},
	{"replays without ids", "fail missing:replayed-id", "Replays events without their ids"},
	{"replays without types", "fail missing:event-type", ""},
	{"greets with the newest id", "fail unexpected:id", ""},
	{"fails at a resume", "fail refused:Last-Event-ID", ""},
	{"dies of an evicted id", "fail ", ""},
	{"is silent after a replay", "fail stays-open:Last-Event-ID", ""},
	{"subscribes late by 200, irregular", "fail missing:events-during-a-replay", ""},
	{"subscribes early by 5", "fail duplicate:replay", "Delivers events more than once on a resumed stream"},
	{"no notice and no replay, opaque ids, a ring of 300", "lax missing:gap-notice", ""},
	{"no notice and no replay, a ring of 1000, earlier events 5000", "lax missing:gap-notice", ""},
	{"no notice, ends after a replay", "lax missing:gap-notice", ""},
	{"gap by a redirect", "lax missing:gap-notice", ""},
	{"endings with ids, skips an ending now and then", "fail missing", ""},
	{"empty events with ids, skips an ending now and then", "fail missing", ""},
	{"notice off by one", "lax missing:gap-notice", ""},
	{"ids start again, restarts", "lax missing:restart-notice", ""},
	{"skips an event for later readers, no ids", "fail missing", ""},
	{"skips an event for the oldest reader", "fail missing", ""},
	{"serves only the newest reader", "fail stays-open", "Stops sending events and leaves the stream open when a second stream is opened"},
	{"serves readers in turns", "lax missing:events-of-other-streams", ""},
	{"replays with the next id", "fail changed:replayed-id", ""},
	{"sends an event twice", "fail duplicate", ""},
	{"forgets the next reader too", "fail stays-open", ""},
	{"drops when the queue is full, padding of 30000", "fail missing", "Loses events without notice when a subscriber falls behind"},
	{"skips the first, milliseconds apart 1000", "fail missing:replay", ""},
	{"skips the first, milliseconds apart 2", "fail missing:replay", ""},
	{"skips the first, ids behind their events", "fail missing:replay", "Leaves the first missed event out of the replay"},
	{"skips the first, ids before their events, greets", "fail missing:replay", "Leaves the first missed event out of the replay"},
	{"a replay in one event, which lacks the first", "fail missing:replay", "Leaves the first missed event out of the replay"},
	{"skips the first, bursts of 100, seconds between bursts 20", "fail missing:replay", ""},
}

func notesOf(res *conformance.Result) string {
	notes := slices.Clone(res.Header.Behaviour)
	for _, c := range res.Cases {
		notes = append(notes, c.Notes...)
	}
	var lines []string
	for _, n := range notes {
		lines = append(lines, n.Key+": "+n.Value)
	}
	return strings.Join(lines, "\n")
}

func TestAWitnessFindsAFaultAsOneDefect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, f := range testtier.Pick(tickerFaults[:8], tickerFaults) {
		t.Run(f.traits, func(t *testing.T) {
			res := judgeApp(t, Suite(), ticks+f.traits, conformance.Config{})
			expectDefect(t, res, f.defect)
			if defects := report.Join(nil, res).Summary().Targets[0].Defects; len(defects) == 1 && !strings.HasPrefix(defects[0].Headline, f.headline) {
				t.Errorf("headline %q, want %q", defects[0].Headline, f.headline)
			}
		})
	}
}

func TestAWitnessAccusesNoLegalFeed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	legal := []struct {
		traits, says string
		passes       int // of the cases with a witness
	}{
		{"restarts", "replay buffer: about 100 events; an evicted id gets an event of type \"reset\"", 9},
		{"its own values", "feed: each stream gets values of its own", 0},
		{"its own count", "feed: each stream gets values of its own", 0},
		{"a snapshot", "replay: a resume gets an event of type \"snapshot\"", 2},
		{"no replay", "replay: none; Last-Event-ID is ignored", 2},
		{"no ids, sends the time", "replay: events have no ids", 2},
		{"ids from one counter", "feed: each stream gets values of its own", 0},
		{"samples", "timer of its own", 0},
		{"the latest value", "snapshot", 2},
		{"a snapshot for a resume", "snapshot", 2},
		{"a history for all, earlier events 50", "every stream begins with a snapshot of the latest events", 2},
		{"a history for all, milliseconds apart 2", "every stream begins with a snapshot of the latest events", 2},
		{"a replay in one event", "a resume gets the missed events in one event", 2},
		{"refuses every id", "status 400", 2},
		{"a ring of 3", "replay: ", 2},
		{"no ids, prices up to 4", "values that repeat", 0},
		{"no ids, prices up to 300", "shared by the streams", 1},
		{"a history for newcomers, gap by status, opaque ids", "status 410", 8},
		{"gap by snapshot, a late head", "an evicted id gets the latest events, which may be a snapshot", 7},
		{"keeps the latest of each key", "shared by the streams", 5},
		{"marks a replay, irregular", "shared by the streams", 7},
		{"other ids and data in a replay", "shared by the streams", 2},
		{"stamps each copy", "shared by the streams", 8},
		{"events without ids between, pings with the newest id", "shared by the streams", 7},
		{"private events", "unexplained: some events of type \"message\" have ids, and a stream got them while another did not", 2},
		{"own events in a row 1", "shared by the streams", 2},
		{"own events in a row 3", "shared by the streams", 2},
		{"own events in the place of one 1", "shared by the streams", 2},
		{"own events in the place of one 2", "shared by the streams", 2},
		{"own events in the place of one 1, after a resume", "shared by the streams", 2},
		{"own events in the place of one 2, after a resume", "shared by the streams", 2},
		{"masks an event for later readers", "shared by the streams", 2},
		{"issues a replay anew", "a resume gets events with new ids", 2},
		{"replays what it never sent", "unexplained: some events of type \"message\" have ids, and a stream got them while another did not", 2},
		{"endings with ids, replays no endings", "unexplained: some events of type \"done\" have ids, and replays leave them out", 5},
		{"endings with ids", "shared by the streams", 8},
		{"empty events with ids", "shared by the streams", 8},
		{"empty keep-alives with the newest id", "shared by the streams", 8},
		{"gap by a redirect elsewhere", "shared by the streams", 7},
		{"ends after a replay", "shared by the streams", 3},
		{"streams up to 3", "shared by the streams", 1},
		{"batches of 5, a ring of 5000", "at least", 6},
		{"padding of 30000", "shared by the streams", 9},
		{"ids behind their events, greets", "replay buffer: about 100 events", 7},
		{"ids before their events", "replay buffer: about 100 events", 8},
		{"bursts of 100, seconds between bursts 10", "shared by the streams", 6},
		{"bursts of 60, seconds between bursts 45", "shared by the streams", 3},
		{"milliseconds apart 1000", "an event every 1s", 4},
		{"milliseconds apart 2400", "an event every 2.4s", 1},
	}
	for _, f := range testtier.Pick(legal[:7], legal) {
		t.Run(f.traits, func(t *testing.T) {
			res := judgeApp(t, Suite(), ticks+f.traits, conformance.Config{})
			expectDefect(t, res, "")
			passes := 0
			for _, c := range res.Cases {
				if strings.Contains(c.ID, "/witness/") && c.Verdict == conformance.Pass {
					passes++
				}
			}
			if notes := notesOf(res); !strings.Contains(notes, f.says) || passes < f.passes || f.passes == 0 && passes > 1 {
				t.Errorf("%d passes, want %d; the notes lack %q:\n%s", passes, f.passes, f.says, notes)
			}
			if took := time.Duration(res.Footer.Millis) * time.Millisecond; f.traits == "restarts" && took > 30*time.Second {
				t.Errorf("the run took %v of virtual time", took)
			}
		})
	}
}

func TestTheScriptOfAWitnessTellsTheFaultFromItsFix(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	serve := func(traits string) (url string) {
		f, stop := &ticker{traits: strings.Split(traits+", milliseconds apart 20", ", ")}, make(chan struct{})
		f.restart()
		go f.run(stop)
		server := httptest.NewServer(f)
		t.Cleanup(func() {
			close(stop)
			server.CloseClientConnections()
			server.Close()
		})
		return server.URL
	}
	for _, traits := range []string{"repeats an event", "everything for the newest id", "subscribes late by 10", "no notice, greets", "skips an event for later readers"} {
		script := scripttest.Of(t, judgeApp(t, Suite(), ticks+traits, conformance.Config{Out: t.TempDir()}))
		script.Exits(t, 1, serve(traits))
		script.Exits(t, 0, serve("greets"))
	}
}

func TestAFaultThatSpoilsReplaysInSeveralWaysIsOneDefect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for earlier := 0; earlier < 100; earlier += testtier.Pick(50, 10) {
		res := judgeApp(t, Suite(), fmt.Sprint(ticks, "wraps around wrongly, earlier events ", earlier), conformance.Config{})
		if defects := defectCount(res); defects != 1 || res.Footer.Counts[conformance.Inconclusive] > 0 {
			t.Errorf("after %d events: %d defects, %v", earlier, defects, res.Footer.Counts)
		}
	}
}

func TestLongerIDsPassOnlyIfAReplayHasCrossedThem(t *testing.T) {
	t.Parallel()
	for traits, want := range map[string]conformance.Verdict{
		"earlier events 300":                   conformance.Pass,
		"earlier events 1020, a ring of 400":   conformance.Pass,
		"hexadecimal ids, earlier events 3900": conformance.Pass,
		"earlier events 2000":                  conformance.Unsupported,
		"no replay":                            conformance.Unsupported,
	} {
		t.Run(traits, func(t *testing.T) {
			res := judgeApp(t, Suite(), ticks+traits, conformance.Config{Selection: only("witness/longer-id")})
			if got := caseOf(res, "witness/longer-id"); got.Verdict != want {
				t.Errorf("%s (%s), want %s", got.Verdict, got.Reason, want)
			} else if got.NoOccasion != (traits == "earlier events 2000") {
				t.Errorf("NoOccasion is %v: %s", got.NoOccasion, got.Reason)
			}
		})
	}
}

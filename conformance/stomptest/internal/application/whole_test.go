package application_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/application"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/spec/testtier"
)

// stepsIn returns the frames that the steps of some recordings send or expect, by command, and the heads of the recordings.
func stepsIn(t *testing.T, dir string) (frames map[string][]*scenario.Frame, heads []*scenario.Recording) {
	all, err := scenario.Load(dir, scenario.Vocabulary{})
	if err != nil {
		t.Fatal(err)
	}
	frames = map[string][]*scenario.Frame{}
	for _, sc := range all {
		heads = append(heads, sc.Recording)
		for _, st := range sc.Steps {
			// The stand-in sends what the watch has not seen, and "no MESSAGE" is no frame.
			if st.Of != "outside" && st.Quantity != scenario.No && len(st.Frames()) > 0 {
				frames[st.Frames()[0].Command] = append(frames[st.Frames()[0].Command], st.Frames()[0])
			}
		}
	}
	return frames, heads
}

var countOfFrames = regexp.MustCompile(`(\d+) ([A-Z]+)`)

func TestEachFrameAndHeaderIsKeptOrCounted(t *testing.T) {
	virtual.Simulate(t, testtier.Seeds(40, 3000), func(t *testing.T, r *rand.Rand) {
		var w *world
		_, dir := record(virtual.Context(t), t, brokerWith(t, "Old/1", unchanged), func(in *world) string {
			w = in
			return generated(r, "/topic/news")(w)
		})
		kept, heads := stepsIn(t, dir)
		counted, named, explained := map[string]int{}, "", false
		for _, head := range heads {
			named += " " + strings.Join(head.Added, " ")
			for _, o := range head.LeftOut {
				counts, isTotal := strings.CutPrefix(o.Text, "these frames in all: ")
				for _, m := range countOfFrames.FindAllStringSubmatch(counts, -1) {
					if isTotal {
						counted[m[2]], _ = strconv.Atoi(m[1])
					}
				}
				named += " " + o.Text
				explained = explained || !isTotal && o.Text[0] <= '9'
			}
		}
		seen := map[string][]*wire.Frame{}
		for _, f := range w.seen {
			seen[f.Command] = append(seen[f.Command], f)
		}
		delete(seen, "CONNECTED") // each CONNECT of a play awaits it
		for command, frames := range seen {
			// A connection or a subscription is repeated in each part of a long conversation, and one ACK may become several.
			exact := command == "SEND" || command == "MESSAGE"
			if n := len(kept[command]) + counted[command]; n < len(frames) || exact && n > len(frames) {
				t.Errorf("of %d %s frames, %d are kept and %d counted", len(frames), command, len(kept[command]), counted[command])
			}
			if exact && counted[command] > 0 && !explained {
				t.Errorf("%d %s frames are left out without a reason", counted[command], command)
			}
			for _, name := range namesIn(frames) {
				have := len(slices.DeleteFunc(slices.Clone(frames), func(f *wire.Frame) bool { _, has := f.Lookup(name); return !has }))
				lacks := func(f *scenario.Frame) bool { return !keeps(f, name) }
				if n := len(slices.DeleteFunc(slices.Clone(kept[command]), lacks)); n+counted[command] < have && !strings.Contains(named, " "+name) {
					t.Errorf("of %d %s frames with %s, %d are kept with it and %d counted", have, command, name, n, counted[command])
				}
			}
		}
		if t.Failed() {
			t.Log(filesIn(dir))
		}
	})
}

func namesIn(frames []*wire.Frame) (names []string) {
	for _, f := range frames {
		for _, h := range f.Headers {
			names = append(names, h.Name)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

// keeps reports whether a step has a header, or one that the player fills in.
func keeps(f *scenario.Frame, name string) bool {
	implied := map[string][]string{"SEND": {"content-length"}, "ACK": {"id"}, "MESSAGE": {"subscription", "message-id", "ack", "content-length", "destination"}}
	return slices.Contains(implied[f.Command], name) || slices.ContainsFunc(f.Headers, func(h scenario.Header) bool { return h.Name.String() == name })
}

func TestAClientThatDoesNotWaitForReceiptsHoldsWhereTheyComeAtTheCommit(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		ctx := virtual.Context(t)
		_, dir := record(ctx, t, brokerWith(t, "Old/1", unchanged), transacts(false))
		if p := play(ctx, t, dir, brokerWith(t, "New/1", holdsReceipts))[0]; !holds(p) {
			t.Errorf("%+v\n%s", p, filesIn(dir))
		}
	})
}

func TestConsumersThatTakeTurnsAreNoPattern(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		ctx := virtual.Context(t)
		alternating := slices.Repeat([][]string{{"JMSXGroupID", "x"}, {"JMSXGroupID", "y"}}, 5)
		_, dir := record(ctx, t, brokerWith(t, "Old/1", unchanged), competes(alternating...))
		if p := play(ctx, t, dir, brokerWith(t, "New/1", exclusive()))[0]; !holdsAsPlayed(p) || strings.Contains(filesIn(dir), " with m") {
			t.Errorf("%+v\n%s", p, filesIn(dir))
		}
	})
}

func TestTheAnswerSaysWhatItDoesNotCover(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		ctx := virtual.Context(t)
		origin := brokerWith(t, "Old/1", on("MESSAGE", always, func(_ *link, f *wire.Frame) bool { f.With("x-hops", "1"); return true }))
		_, dir := record(ctx, t, origin, func(w *world) string {
			a := w.connect()
			a.subscribe(w.name("/queue/jobs"))
			time.Sleep(70 * time.Second)
			w.connect().send(w.name("/queue/jobs"), "late")
			return a.bodies()
		})
		elsewhere := "recorded \"Other/1\"\nover websocket\na > SUBSCRIBE id:1 destination:/queue/b{fresh}\na < accepted\n"
		if err := os.WriteFile(filepath.Join(dir, "other.stomp"), []byte(elsewhere), 0o600); err != nil {
			t.Fatal(err)
		}
		a, err := application.Load([]string{dir}, "")
		if err != nil {
			t.Fatal(err)
		}
		results, err := a.Play(ctx, origin, brokerWith(t, "New/1", unchanged))
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		if err := report.ApplicationText(&out, report.Options{Width: 500}, results...); err != nil {
			t.Fatal(err)
		}
		text := out.String()
		for want, n := range map[string]int{
			"nothing breaks": 0, "Your application: a part of it was not tested": 1, "a pause of 71 s": 1, "where 1 of the recordings was made": 1,
			"where it was recorded": 0, "uses WebSocket, and this play did not": 2, "Only the original broker adds the header x-hops.": 1,
		} {
			if strings.Count(text, want) != n {
				t.Errorf("want %q %d times in\n%s", want, n, text)
			}
		}
		if exit := report.Join(nil, results...).Exit(); exit != conformance.ExitHeld {
			t.Errorf("exit %d", exit)
		}
	})
}

func renames(_ *link, f *wire.Frame) bool {
	f.Without("destination").With("destination", "jobs")
	return true
}

func TestAnotherSpellingOfTheOnlyDestinationIsABreakThatACheckCanRuleOut(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		ctx, origin := virtual.Context(t), brokerWith(t, "Old/1", unchanged)
		_, dir := record(ctx, t, origin, listens("/queue/jobs", nil, nil, nil))
		p := play(ctx, t, dir, origin, brokerWith(t, "New/1", on("MESSAGE", always, renames)))[1]
		if len(p.Differences) != 1 || p.Differences[0].Doubt != "" || !strings.Contains(p.Differences[0].Advice, "never reads destination") {
			t.Errorf("%+v\n%s", p, filesIn(dir))
		}
	})
}

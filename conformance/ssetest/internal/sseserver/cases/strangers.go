package cases

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// sameAsLive compares what lies between the published events in two replays with what lay there on an open stream.
func sameAsLive(t *check.T) {
	const published = 6
	t.NeedDepth(8)
	basic.RequirePlainResume(t)
	live := t.Subscribe("live")
	for range published {
		live.Follow()
	}
	t.Verify(live, judge.LawDelivery, judge.InOrder)
	live.Close()
	points := live.ResumePoints()
	numbers := slices.Sorted(maps.Keys(points))
	if len(numbers) < published {
		t.Unsupported("too few events have come by themselves and in their place")
	}
	// Two replays that begin at different ids tell a stored event from one that the server makes for a resumed stream.
	var replays [2]*feed.Reader
	for i := range replays {
		replays[i] = t.Resume(live.Cursor(numbers[len(numbers)-published+i]))
		replays[i].Reaches(live.Newest, t.EventWait())
		replays[i].Close()
	}
	t.Step()
	found, compared := judge.CompareWithLive(live.Record(), replays[0].Record(), replays[1].Record(), t.Identity())
	if !compared {
		t.Unsupported("the replays have too few events by themselves")
	}
	for _, e := range found.LeftOut {
		t.NoteLeftOut(e)
	}
	if len(found.Added) > 0 {
		reportAdded(t, live, replays[1], found.Added[0])
	}
}

func reportAdded(t *check.T, live, replay *feed.Reader, added *wire.Event) {
	symptom := judge.Misbehaves(conformance.SymptomUnexpected, "replay", "Replays events that an open stream was not sent")
	symptom = monitor.At(added.Lines[len(added.Lines)-1], symptom)
	var records []conformance.Record
	show := func(s *feed.Reader, dir, text string) {
		records = append(records, conformance.Record{Conn: s.Name, Dir: dir, Text: conformance.Escape([]byte(text))})
	}
	at := slices.Index(replay.Events, added)
	around := replay.Events[at-1 : at+2]
	for _, e := range around {
		for _, n := range t.Numbers(e) {
			show(live, "<", string(live.ByNumber[n].Raw))
		}
	}
	show(replay, ">", replay.Request)
	for _, e := range around {
		show(replay, "<", string(e.Raw))
	}
	t.Exhibit(symptom.Headline, records)
	t.OfferProgram(func(*conformance.T, conformance.Finding) (*repro.Repro, repro.Outcome, error) {
		return nil, repro.Outcome{}, errors.New("a script knows only the events that it has published")
	})
	t.Stopped(conformance.Break{
		Law: judge.LawResume, Reason: "a replay has no event that an open stream does not get", Expected: "the events of stream live",
		Seen: fmt.Sprintf("also %.200q, in two replays", added.Raw), Symptom: symptom,
	})
}

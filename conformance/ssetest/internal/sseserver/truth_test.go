package sseserver

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A planted is a sound feed with one fault behind one condition.
type planted struct {
	// loses reports whether a stream is not sent an event.
	loses func(moment) bool
	// replay returns what a resumed stream is sent first, from the blocks that it has missed; nil: those.
	replay func(blocks []string) []string

	journal[string]
	open atomic.Int64 // streams
}

// A moment is when a stream is due an event.
type moment struct {
	text   string
	n      int
	open   int // streams
	missed int // events, if this is one of a replay
}

func (p *planted) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		p.log(r.FormValue("text"))
		return
	}
	p.open.Add(1)
	context.AfterFunc(r.Context(), func() { p.open.Add(-1) }) // the handler outlives a closed stream by a moment
	blocks := func(texts []string, after, missed int) (all []string) {
		for i, text := range texts[after:] {
			if n := after + i + 1; p.loses == nil || !p.loses(moment{text, n, int(p.open.Load()), missed}) {
				all = append(all, fmt.Sprintf("id: %d\n%s", n, dataBlock(text)))
			}
		}
		return all
	}
	write := func(blocks []string) {
		io.WriteString(w, strings.Join(blocks, ""))
		w.(http.Flusher).Flush()
	}
	w.Header().Set("Content-Type", "text/event-stream")
	texts := p.log()
	var missed []string
	if id, err := strconv.Atoi(r.Header.Get("Last-Event-ID")); err == nil && id < len(texts) {
		if missed = blocks(texts, id, len(texts)-id); p.replay != nil {
			missed = p.replay(missed)
		}
	}
	write(missed)
	for next := len(texts); r.Context().Err() == nil; p.await(r, next) {
		texts = p.log()
		write(blocks(texts, next, 0))
		next = len(texts)
	}
}

func TestAHeadlineNamesThePlantedConditionAndNoOther(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	conditions := []struct {
		words string
		draw  func(r *rand.Rand) func(moment) bool
	}{
		{"", func(r *rand.Rand) func(moment) bool {
			every := 5 + r.IntN(15)
			return func(m moment) bool { return m.n%every == 0 && m.missed == 0 }
		}},
		{"when two streams are open", func(r *rand.Rand) func(moment) bool {
			every := 4 + r.IntN(8)
			return func(m moment) bool { return m.open > 1 && m.n%every == 0 && m.missed == 0 }
		}},
		{"when the data is large", func(r *rand.Rand) func(moment) bool {
			size := 2000 << r.IntN(5)
			return func(m moment) bool { return len(m.text) > size }
		}},
		{"when the data has several lines", func(*rand.Rand) func(moment) bool {
			return func(m moment) bool { return strings.ContainsAny(m.text, "\r\n") }
		}},
		{"when the client has missed many", func(r *rand.Rand) func(moment) bool {
			many := 10 + r.IntN(60)
			return func(m moment) bool { return m.missed > many && m.n%7 == 0 }
		}},
	}
	anyCondition := regexp.MustCompile(` (when|after|while|that are|once|in some) .*`)
	virtual.Simulate(t, testtier.Seeds(10, 300), func(t *testing.T, r *rand.Rand) {
		c, p := conditions[r.IntN(len(conditions))], byForm
		p.Ring = 100
		cases := only("delivery/*", "data/{line-feed,crlf,blank-line,large,punctuation}", "resume/{missed-events,nothing-missed,after-a-cut,promised-buffer}")
		found := 0
		for _, result := range serveAndJudge(t, Suite(), &planted{loses: c.draw(r)}, p, conformance.Config{Selection: cases}).Cases {
			for _, f := range triage.Deviations(result) {
				found++
				if got := strings.TrimSpace(anyCondition.FindString(f.Headline)); got != c.words {
					t.Errorf("%s says %q, want the condition %q", result.ID, f.Headline, c.words)
				}
			}
		}
		if found == 0 {
			t.Errorf("the loss of events %s was not found", c.words)
		}
	})
}

// inOneEvent joins the texts of blocks under the id of the last.
func inOneEvent(blocks []string) []string {
	var id, data string
	for _, block := range blocks {
		line, rest, _ := strings.Cut(block, "\n")
		id, data = line, data+strings.TrimSuffix(rest, "\n")
	}
	return []string{id + "\n" + data + "\n"}
}

func TestAReplayInsideOneEventIsJudgedByWhatItHolds(t *testing.T) {
	t.Parallel()
	p := byForm
	p.Ring = 100
	whole := caseOf(judgeServer(t, Suite(), &planted{replay: inOneEvent}, p, only("resume/every-id")), "resume/every-id")
	if whole.Verdict != conformance.Pass {
		t.Errorf("a replay with all missed events is %s", suitetest.Told(whole))
	}
	leavesOneOut := func(blocks []string) []string {
		if len(blocks) > 8 {
			blocks = slices.Delete(blocks, 3, 4)
		}
		return inOneEvent(blocks)
	}
	lacking := caseOf(judgeServer(t, Suite(), &planted{replay: leavesOneOut}, p, only("resume/every-id")), "resume/every-id")
	if lacking.Verdict != conformance.Fail || lacking.Findings[0].Headline != "Replays only some of the missed events" {
		t.Errorf("a replay that lacks an event is %s", suitetest.Told(lacking))
	}
}

func TestTheExcerptOfARepeatedReplayHasBothCopies(t *testing.T) {
	t.Parallel()
	p := byForm
	p.Ring = 100
	// A run with a folder shows the exchange of its script, and any other that of the case.
	for _, out := range []string{"", t.TempDir()} {
		server := &planted{replay: func(blocks []string) []string { return slices.Repeat(blocks, 2) }}
		var text strings.Builder
		if err := report.Terminal(&text, report.Options{Brief: true}, judgeWith(t, Suite(), server, p, conformance.Config{Out: out, Selection: only("resume/missed-events")})); err != nil {
			t.Fatal(err)
		}
		ids := regexp.MustCompile(`(?m)\bid: (\d+)`).FindAllString(text.String(), -1)
		slices.Sort(ids)
		if len(slices.Compact(slices.Clone(ids))) == len(ids) || !strings.Contains(text.String(), "Last-Event-ID: ") {
			t.Errorf("no event is shown twice behind its Last-Event-ID:\n%s", &text)
		}
	}
}

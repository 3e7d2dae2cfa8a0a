package sseserver

import (
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
)

// A shaped is a feed with all its events in a journal, whose blocks a test writes.
type shaped struct {
	// write returns the blocks for the texts behind event after.
	write func(texts []string, after int, replay bool) string
	// cursor returns the event behind which a request resumes; nil: that of Last-Event-ID or of ?offset=.
	cursor func(n int) int

	journal[string]
}

func (s *shaped) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		s.log(r.FormValue("text"))
		return
	}
	send := func(text string) {
		io.WriteString(w, text)
		w.(http.Flusher).Flush()
	}
	w.Header().Set("Content-Type", "text/event-stream")
	texts := s.log()
	send("")
	id := strings.TrimSuffix(r.Header.Get("Last-Event-ID")+r.FormValue("offset"), "+")
	if n, err := strconv.Atoi(id); err == nil && n < len(texts) {
		if s.cursor != nil {
			n = min(s.cursor(n), len(texts))
		}
		send(s.write(texts[n:], n, true))
	}
	for next := len(texts); r.Context().Err() == nil; s.await(r, next) {
		if texts = s.log(); len(texts) > next {
			send(s.write(texts[next:], next, false))
		}
		next = len(texts)
	}
}

// followedBy writes each event with its id, and behind it what more returns.
func followedBy(more func(n, after int, replay bool) string) func([]string, int, bool) string {
	return func(texts []string, after int, replay bool) (blocks string) {
		for i, text := range texts {
			blocks += fmt.Sprintf("id: %d\n%s%s", after+i+1, dataBlock(text), more(after+i+1, after, replay))
		}
		return blocks
	}
}

func briefly(t *testing.T, res *conformance.Result) string {
	var text strings.Builder
	if err := report.Terminal(&text, report.Options{Brief: true}, res); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(text.String()), " ")
}

func TestEachEventWithAnIDIsExplainedOrReported(t *testing.T) {
	t.Parallel()
	answer := func(id string) string { return fmt.Sprintf("event: answer\nid: %s+\ndata: stored %[1]s\n\n", id) }
	for name, c := range map[string]struct {
		live, replayed, perStream bool
		verdict                   conformance.Verdict
		says                      string
	}{
		"only in replays":           {replayed: true, verdict: conformance.Fail, says: "Replays events that an open stream was not sent"},
		"only live":                 {live: true, verdict: conformance.Pass, says: `unexplained: some events of type "answer" have ids, and replays leave them out`},
		"in both":                   {live: true, replayed: true, verdict: conformance.Pass, says: "hold nothing that Assay has published"},
		"made anew for each replay": {replayed: true, perStream: true, verdict: conformance.Pass, says: "hold nothing that Assay has published"},
		"none":                      {verdict: conformance.Pass},
	} {
		t.Run(name, func(t *testing.T) {
			server := &shaped{write: followedBy(func(n, after int, replay bool) string {
				switch {
				case replay && c.perStream:
					return answer(fmt.Sprint(n, "-", after))
				case replay && c.replayed, !replay && c.live:
					return answer(strconv.Itoa(n))
				}
				return ""
			})}
			res := judgeServer(t, Suite(), server, byForm, only("resume/same-as-live"))
			got, text := caseOf(res, "resume/same-as-live"), briefly(t, res)
			if got.Verdict != c.verdict || !strings.Contains(text, c.says) || c.says == "" && strings.Contains(text, "unexplained") {
				t.Errorf("%s\n%s", suitetest.Told(got), text)
			}
		})
	}
}

func withPosition(texts []string, after int, _ bool) (blocks string) {
	for _, text := range texts {
		blocks += dataBlock(text)
	}
	return blocks + fmt.Sprintf("event: control\ndata: {\"next\":\"%d\"}\n\n", after+len(texts))
}

func TestAPositionInAnEventOfItsOwnIsResumedFrom(t *testing.T) {
	t.Parallel()
	p := byForm
	p.ID, p.Resume = "next", "?offset={id}"
	cases := only("resume/{ids-are-honoured,goes-on-live,missed-events,nothing-missed,after-a-cut,while-events-are-published,same-as-live}")
	sound := judgeServer(t, Suite(), &shaped{write: withPosition}, p, cases)
	if text := briefly(t, sound); sound.Footer.Counts[conformance.Pass] < 6 || !strings.Contains(text, "No defects") {
		t.Errorf("%v\n%s", sound.Footer.Counts, text)
	}
	for headline, by := range map[string]int{"Leaves the first missed event out of the replay": 1, "Replays the event that ?offset= names": -1} {
		faulty := &shaped{write: withPosition, cursor: func(n int) int { return n + by }}
		if text := briefly(t, judgeServer(t, Suite(), faulty, p, cases)); !strings.Contains(text, headline) {
			t.Errorf("want %q in\n%s", headline, text)
		}
	}
}

func TestWhatAProfilePromisesAndAssayCannotTestIsUndecided(t *testing.T) {
	t.Parallel()
	for says, c := range map[string]struct {
		member string
		cursor func(int) int
	}{
		"http.resume is stated, but events have no ids":  {member: "misspelt"},
		"http.resume is stated, but ?offset= is ignored": {member: "next", cursor: func(int) int { return 1 << 30 }},
	} {
		p := byForm
		p.ID, p.Resume = c.member, "?offset={id}"
		res := judgeServer(t, Suite(), &shaped{write: withPosition, cursor: c.cursor}, p, only("delivery/in-order", "resume/missed-events"))
		text := briefly(t, res)
		if opening, _, _ := strings.Cut(text, "applicable cases (50%)"); res.Footer.Exit != conformance.ExitInconclusive || opening == text || !strings.Contains(opening, says) {
			t.Errorf("exit %d, want %q in the opening of\n%s", res.Footer.Exit, says, text)
		}
	}
}

func TestACaseThatIsSkippedAsTooSlowCountsAgainstTheShare(t *testing.T) {
	t.Parallel()
	res := judgeApp(t, Suite(), ticks+"milliseconds apart 2400", conformance.Config{})
	if text := briefly(t, res); strings.Contains(text, "(100%)") || !strings.Contains(text, "could not be tested (") || res.Footer.Exit != conformance.ExitHeld {
		t.Errorf("exit %d\n%s", res.Footer.Exit, text)
	}
}

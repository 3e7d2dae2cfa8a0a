package sseserver

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A faulty is a small server with switches. Without any it obeys every law.
type faulty struct {
	variant // for its log
	faults  []string

	// Under variant.mu:
	streams int
	repeats func() bool // if not nil, it is asked for each event of each stream whether that is sent twice
}

func (f *faulty) repeatsThisOne() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.repeats != nil && f.repeats()
}

func (f *faulty) is(fault string) bool { return slices.Contains(f.faults, fault) }

func (f *faulty) count(streams int) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.streams += streams
	return f.streams
}

var textFaults = map[string]func(string) string{
	"trims":      strings.TrimSpace,
	"first line": func(s string) string { return strings.Split(s, "\n")[0] },
	"one line":   strings.NewReplacer("\n", " ").Replace,
	"no empty lines": func(s string) string {
		return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return r == '\n' }), "\n")
	},
	"64 KiB":     func(s string) string { return s[:min(len(s), 64<<10)] },
	"two spaces": func(s string) string { return " " + strings.ReplaceAll(s, "\n", "\n ") },
	"one space":  func(s string) string { return strings.TrimPrefix(s, " ") },
	"splitlines": strings.NewReplacer("\u2028", "\n", "\u2029", "\n", "\u0085", "\n", "\v", "\n", "\f", "\n").Replace,
	"numbers": func(s string) string {
		if n, err := strconv.ParseFloat(s, 64); err == nil {
			return fmt.Sprint(n)
		}
		return s
	},
	"literals": func(s string) string { return cmp.Or(map[string]string{"true": "True", "null": "None"}[s], s) },
	"JSON": func(s string) string {
		var value any
		if strings.ContainsAny(s[:1], "{[") && json.Unmarshal([]byte(s), &value) == nil {
			again, _ := json.Marshal(value)
			return string(again)
		}
		return s
	},
	"percent":      strings.NewReplacer("%41", "A").Replace,
	"placeholders": strings.NewReplacer("$&", "data").Replace,
	"NFC":          strings.NewReplacer("e\u0301", "\u00e9").Replace,
	"only GS":      strings.NewReplacer("\x1d", "\n").Replace,
	"chunks":       inChunks(4096, "\ufffd"),
	"Latin-1":      strings.NewReplacer("\u00f6", "\xf6", "\u00df", "\xdf", "\u0085", "\x85").Replace,
	"ASCII": func(s string) string {
		return strings.Map(func(r rune) rune { return map[bool]rune{true: '?', false: r}[r > unicode.MaxASCII] }, s)
	},
}

// inChunks decodes each chunk of a text alone.
func inChunks(size int, invalid string) func(string) string {
	return func(text string) (out string) {
		for chunk := range slices.Chunk([]byte(text), size) {
			out += strings.ToValidUTF8(string(chunk), invalid)
		}
		return out
	}
}

func (f *faulty) block(id int, text string, replayed bool) string {
	text = traffic.Normalise(text)
	for _, fault := range f.faults {
		name, inReplay := strings.CutSuffix(fault, " in a replay")
		if change := textFaults[name]; change != nil && (replayed || !inReplay) {
			text = change(text)
		}
	}
	if !f.is("does not split") {
		text = strings.ReplaceAll(text, "\n", "\ndata: ")
	}
	block := "data: " + text + "\n\n"
	if !replayed || !f.is("replays without ids") {
		block = fmt.Sprintf("id: %d\n%s", id, block)
	}
	switch {
	case f.is("types only live") && !replayed:
		return "event: update\n" + block
	case f.is("Latin-1 comment in a replay") && replayed:
		return ": zur\xfcck\n" + block
	case f.is("drops null") && text == "null", f.is("drops empty") && text == "", f.is("drops 1 to 2 KB") && len(text) > 1000 && len(text) <= 2000:
		return ""
	case f.is("twice"), f.is("large twice") && len(text) > 50_000, f.repeatsThisOne():
		return block + block
	case f.is("every tenth") && id%10 == 0, f.is("drops large") && len(text) > 50_000:
		return ""
	case f.is("retry in seconds"):
		return "retry: 3s\n" + block
	}
	return block
}

func (f *faulty) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		f.log(r.FormValue("text"))
		return
	}
	opened := len(f.log())
	next, err := strconv.Atoi(r.Header.Get("Last-Event-ID"))
	switch {
	case err != nil:
		next = opened
	case f.is("refuses ids"):
		w.WriteHeader(http.StatusBadRequest)
		return
	case next < opened-100 || next > opened:
		w.WriteHeader(http.StatusGone)
		return
	case f.is("replays one more"):
		next--
	case f.is("replays one less"):
		next = min(next+1, opened)
	case f.is("replays five"):
		next = max(next, opened-5)
	}
	next = max(next, opened-100, 0)
	rank := f.count(1)
	defer f.count(-1)
	w.Header().Set("Content-Type", "text/event-stream")
	var held string
	for sent := 0; r.Context().Err() == nil; f.await(r, next) {
		var blocks []string
		for _, text := range f.log()[next:] {
			next++
			open := f.count(0)
			sent++
			if f.is("tires") && sent > 30 || f.is("round robin") && open > 1 && next%2 != rank%2 {
				continue
			}
			blocks = append(blocks, f.block(next, text, next <= opened))
		}
		if f.is("replays backwards") && err == nil && next-len(blocks) < opened {
			slices.Reverse(blocks[:min(len(blocks), opened-next+len(blocks))])
		}
		for _, block := range blocks {
			switch {
			case f.is("one behind"):
				block, held = held, block
			case f.is("keeps the rest of a buffer") && len(block) > 4096: // as nginx does
				full := len(block) / 4096 * 4096
				block, held = held+block[:full], block[full:]
			default:
				block, held = held+block, ""
			}
			io.WriteString(w, block)
		}
		w.(http.Flusher).Flush()
	}
}

// serverFaults have the cases that show them, by their ids without sse/server/, and the one headline that all must give.
var serverFaults = []struct{ fault, cases, headline string }{
	{"keeps the rest of a buffer", "{stream/*-arrive,stall/holds-up-nobody}", "Holds a large event back until the next event is sent"},
	{"does not split", "data/{line-feed,crlf,carriage-return,cannot-*}", "Lets published text inject events, since a line feed in it starts no new data field"},
	{"twice", "{delivery/*,resume/missed-events}", "Delivers events more than once"},
	{"replays one more", "resume/{missed-events,nothing-missed,after-a-cut}", "Replays the event that Last-Event-ID names"},
	{"numbers in a replay", "crossed/numbers", "Parses the data and writes it anew when it looks like a number on a resumed stream"},
	{"Latin-1 comment in a replay", "resume/missed-events", "Sends text that is not UTF-8"},
	{"types only live", "crossed/numbers", "Drops the event type on a resumed stream"},
	{"large twice", "{data/large,resume/after-a-cut}", "Delivers events more than once when the data is large"},
	{"numbers", "crossed/*", "Parses the data and writes it anew when it looks like a number"},
	{"literals", "crossed/*", "Parses the data and writes it anew when it looks like true or null"},
	{"JSON", "crossed/*", "Parses the data and writes it anew when it looks like JSON"},
	{"drops null", "crossed/*", "Loses events when a value looks like true or null"},
	{"percent", "crossed/*", "Changes the data when the data has spaces or punctuation"},
	{"placeholders", "crossed/*", "Changes the data when the data has spaces or punctuation"},
	{"NFC", "crossed/*", "Changes the data when the data is not ASCII"},
	{"trims", "{data,crossed}/*", "Trims white space from both ends of the data"},
	{"one space", "{data,crossed}/*", "Loses one leading space of the data"},
	{"first line", "data/*", "Keeps only the first line of the data"},
	{"one line", "data/*", "Joins the lines of the data with a space instead of a line feed"},
	{"no empty lines", "data/*", "Drops empty lines from the data"},
	{"64 KiB", "data/*", "Truncates the data when the data is large"},
	{"two spaces", "data/*", "Leaves an extra space at the start of the data"},
	{"splitlines", "data/*", "Takes characters other than CR and LF for line ends in the data"},
	{"only GS", "data/*", "Takes characters other than CR and LF for line ends in the data"},
	{"chunks", "data/*", "Destroys multi-byte characters in the data when the text is long"},
	{"Latin-1", "{data/*,stream/utf-8}", "Sends text that is not UTF-8"},
	{"ASCII", "data/*", "Destroys multi-byte characters in the data"},
	{"drops large", "{data/large,resume/after-a-cut}", "Loses events when the data is large"},
	{"every tenth", "{delivery/*,resume/while-*}", "Loses events"},
	{"round robin", "delivery/*", "Loses events when two streams are open"},
	{"tires", "delivery/in-order", "Stops sending events and leaves the stream open"},
	{"one behind", "stream/*-arrive", "Holds an event back until more data follows"},
	{"retry in seconds", "stream/*-lines", "Sends a retry field whose value is not only digits"},
	{"refuses ids", "resume/{ids-*,missed-events}", "Refuses a request whose Last-Event-ID is an id that it issued"},
	{"replays one less", "resume/{missed-events,after-a-cut,from-*}", "Leaves the first missed event out of the replay"},
	{"replays five", "resume/{promised-buffer,while-*}", "Replays only some of the missed events " + basic.ManyMissed},
	{"replays backwards", "resume/{missed-events,while-*}", "Delivers events out of order on a resumed stream"},
	{"replays without ids", "resume/from-*", "Replays events without their ids"},
}

func TestTheMarkedLineIsOneThatDiffers(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for fault, c := range map[string]struct{ cases, mark string }{
		"no empty lines": {"data/blank-line", `^data: third$`},
		"first line":     {"data/line-feed", `^data: \S*(n\dx|event1-\w+)$`},
		"one line":       {"data/line-feed", ` second$`},
		"trims":          {"data/leading-spaces", `^data: \S*(n\dx|event1-\w+)$`},
		"two spaces":     {"data/line-feed", `^data:  \S*(n\dx|event1-\w+)$`},
		"64 KiB":         {"data/large", `0123456789`},
		"splitlines":     {"data/unicode-separators", `(n\dx|event1-\w+)a$`},
		"ASCII":          {"data/non-ascii", ` gr`},
	} {
		// A run with a folder shows the exchange of its script, and any other that of the case.
		for _, out := range []string{"", t.TempDir()} {
			cfg := conformance.Config{Out: out, Selection: conformance.Selection{Only: []string{"sse/server/" + c.cases}}}
			defect := report.Join(nil, judgeWith(t, Suite(), &faulty{faults: []string{fault}}, byForm, cfg)).Summary().Targets[0].Defects[0]
			mark := ""
			for _, step := range defect.Exchange {
				mark += step.Mark
			}
			if !regexp.MustCompile(c.mark).MatchString(mark) {
				t.Errorf("%s marks %.80q, want %s", defect.Headline, mark, c.mark)
			}
		}
	}
}

func TestADuplicateByChanceIsOneDefectOnAnyStream(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, oneIn := range []int{50, 200} {
		for seed := range testtier.Seeds(3, 20) {
			t.Run(fmt.Sprintf("one in %d, seed %d", oneIn, seed), func(t *testing.T) {
				r := rand.New(rand.NewPCG(seed, 0))
				server := &faulty{repeats: func() bool { return r.IntN(oneIn) == 0 }}
				cfg := conformance.Config{Selection: conformance.Selection{Only: []string{"sse/server/{delivery/*,resume/while-*,session/mixed}"}}}
				var headlines []string
				res := judgeWith(t, Suite(), server, byForm, cfg)
				for _, d := range report.Join(nil, res).Summary().Targets[0].Defects {
					headlines = append(headlines, d.Headline)
				}
				// A rare duplicate may come in no repeat, and is then shown as unconfirmed.
				unconfirmed := headlines == nil && oneIn > 50 && res.Footer.Exit == conformance.ExitInconclusive
				if want := []string{"Delivers events more than once"}; !slices.Equal(headlines, want) && !unconfirmed {
					t.Errorf("defects %q and exit %d, want %q", headlines, res.Footer.Exit, want)
				}
			})
		}
	}
}

func TestOneFaultHasOneHeadline(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	p := byForm
	p.Ring = 100
	for _, f := range testtier.Pick(serverFaults[:8], serverFaults) {
		t.Run(f.fault, func(t *testing.T) {
			cfg := conformance.Config{Selection: conformance.Selection{Only: []string{"sse/server/" + f.cases}}}
			cfg.Profile.Deadlines.Reply = conformance.Duration(time.Second)
			res, found := judgeWith(t, Suite(), &faulty{faults: []string{f.fault}}, p, cfg), false
			for _, c := range res.Cases {
				for _, finding := range c.Findings {
					if finding.Verdict.Deviation() && finding.Headline != f.headline {
						t.Errorf("%q: %s is %s", finding.Headline, c.ID, suitetest.Told(c))
					}
					found = found || finding.Verdict.Deviation()
				}
			}
			if !found {
				t.Errorf("not found: %v", res.Footer.Counts)
			}
		})
	}
}

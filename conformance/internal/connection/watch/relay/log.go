package relay

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/connection/watch"
	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/result"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/spec"
)

// Bounds of what a watch keeps, however long it lasts.
const (
	maxSightings    = 500
	maxWatchSecrets = 1000
	maxWatchReasons = 20
	maxRefusals     = 50
	maxAgent        = 160
)

// A Log keeps the findings of a watch, and what kept connections from being judged. Only the judge's goroutine writes it.
type Log struct {
	laws      *spec.Catalogue
	newMasker func(more ...string) *mask.Masker
	Sightings []*Counted
	byKey     map[sightingKey]*Counted
	secrets   []string
	unjudged  map[string]int  // connections or parts of them, by the reason
	Unread    int             // connections with such a part
	partly    map[string]bool // those of them that are still open
	refusals  []refusal
	unlisted  int // refusals beyond maxRefusals

	lines   chan string
	printed sync.WaitGroup
}

type sightingKey struct {
	side          watch.Side
	law, headline string
	loose         bool
}

// A Counted is a finding with how often it was seen.
type Counted struct {
	watch.Sighting
	Verdict     result.Verdict
	Times       int
	First, Last time.Time
}

// Occurred says how often the finding was seen, and when and with whom first.
func (c *Counted) Occurred() string {
	if c.Times == 1 {
		return "seen " + c.origin()
	}
	return fmt.Sprintf("seen at least %d times, first %s", c.Times, c.origin())
}

func (c *Counted) origin() string {
	origin := fmt.Sprintf("at %s with the client at %s", c.First.UTC().Format("15:04:05 UTC"), c.Conn)
	if c.Agent != "" {
		origin += ", " + c.Agent
	}
	return origin
}

// NewLog returns an empty log. newMasker returns the masker of the watch, with more secrets. say, if not nil, takes a line for each news.
func NewLog(laws *spec.Catalogue, newMasker func(more ...string) *mask.Masker, say func(string)) *Log {
	// The channel holds every line that can be made, so that a stalled terminal never stalls the traffic.
	l := &Log{
		laws: laws, newMasker: newMasker, byKey: map[sightingKey]*Counted{}, unjudged: map[string]int{}, partly: map[string]bool{},
		lines: make(chan string, maxSightings+maxWatchReasons+maxRefusals),
	}
	l.printed.Go(func() {
		for line := range l.lines {
			if say != nil {
				say(line)
			}
		}
	})
	return l
}

// Close waits until all has been said.
func (l *Log) Close() {
	close(l.lines)
	l.printed.Wait()
}

// Secret takes a credential, and keeps the latest ones: a finding is masked when it is made, and again at the end.
func (l *Log) Secret(value string) {
	if value == "" {
		return
	}
	// A login that is in use must outlast the tokens that each connection brings.
	l.secrets = slices.DeleteFunc(l.secrets, func(known string) bool { return known == value })
	l.secrets = append(l.secrets[max(0, len(l.secrets)+1-maxWatchSecrets):], strings.Clone(value))
}

// Masker also knows the secrets of the traffic.
func (l *Log) Masker() *mask.Masker {
	m := l.newMasker(l.secrets...)
	m.Server = &mask.Server{Watched: true}
	return m
}

// Found takes a finding.
func (l *Log) Found(s watch.Sighting) {
	s.Symptom.Example = "" // the values are the user's
	key := sightingKey{s.Side, s.Law, s.Symptom.Headline, s.Loose}
	if known := l.byKey[key]; known != nil {
		known.Times++
		known.Last = time.Now()
		return
	}
	if len(l.Sightings) == maxSightings {
		return
	}
	masked := evidence.Masked(result.CaseResult{Transcript: s.Exchange, Findings: []result.Finding{{Expected: s.Expected, Seen: s.Seen, Symptom: s.Symptom}}}, l.Masker())
	f := masked.Findings[0]
	s.Expected, s.Seen, s.Symptom = f.Expected, f.Seen, charged(f.Symptom, s.Side)
	s.Agent = oneline.Clean(l.Masker().Text(s.Agent), maxAgent)
	kept := &Counted{Sighting: s, Verdict: l.verdict(s), Times: 1, First: time.Now(), Last: time.Now()}
	l.Sightings, l.byKey[key] = append(l.Sightings, kept), kept
	if kept.Verdict.Deviation() {
		l.lines <- fmt.Sprintf("%-4s %s (%s, %s)", strings.ToUpper(string(kept.Verdict)), s.Symptom.Headline, s.Law, kept.origin())
	}
}

func (l *Log) verdict(s watch.Sighting) result.Verdict {
	law, _ := l.laws.Law(s.Law)
	switch {
	case law.Level == spec.Must && !s.Loose && !s.Timed:
		return result.Fail
	case law.Level == spec.Must || law.Level == spec.Should:
		return result.Lax
	}
	return result.Info
}

// charged names the side in a symptom, which also keeps the same fault of client and server from being taken for one defect.
func charged(s result.Symptom, side watch.Side) result.Symptom {
	prefix := map[watch.Side]string{watch.ClientSide: "Client: ", watch.ServerSide: "Server: "}[side]
	s.Headline = prefix + s.Headline
	if s.Cause != "" {
		s.Cause = prefix + s.Cause
	}
	if s.ExplainedBy != "" {
		s.ExplainedBy = prefix + strings.ReplaceAll(s.ExplainedBy, "\n", "\n"+prefix)
	}
	return s
}

// notJudged notes why a connection, or the rest of it, is not judged.
func (l *Log) notJudged(conn, reason string) {
	l.countUnread(conn, reason, "the connection from %s is not judged from here on: %s")
	l.closed(conn)
}

// PartNotJudged notes why a part of a connection is not judged.
func (l *Log) PartNotJudged(conn, reason string) {
	l.countUnread(conn, reason, "a part of the connection from %s is not judged: %s")
}

func (l *Log) closed(conn string) { delete(l.partly, conn) }

// countUnread says each reason once.
func (l *Log) countUnread(conn, reason, format string) {
	if !l.partly[conn] {
		l.partly[conn] = true
		l.Unread++
	}
	if l.unjudged[reason] == 0 {
		if len(l.unjudged) == maxWatchReasons {
			return
		}
		l.lines <- l.Masker().Text(fmt.Sprintf(format, conn, reason))
	}
	l.unjudged[reason]++
}

type refusal struct {
	what  string
	times int
}

// Refused takes a refusal by the server, and says each different one once.
func (l *Log) Refused(conn, what string) {
	switch i := slices.IndexFunc(l.refusals, func(r refusal) bool { return r.what == what }); {
	case i >= 0:
		l.refusals[i].times++
	case len(l.refusals) == maxRefusals:
		l.unlisted++
	default:
		l.refusals = append(l.refusals, refusal{what, 1})
		l.lines <- l.Masker().Text(fmt.Sprintf("the server sent %s (to the client at %s)", what, conn))
	}
}

// Refusals returns a sentence that counts them; empty if there are none.
func (l *Log) Refusals() string {
	n := l.unlisted
	for _, r := range l.refusals {
		n += r.times
	}
	if n == 0 {
		return ""
	}
	return "The server refused a client " + english.Plural(n, "time", "")
}

// Notes say what was not judged, and what the server has refused.
func (l *Log) Notes() (notes []result.Note) {
	masker := l.Masker()
	for _, reason := range slices.Sorted(maps.Keys(l.unjudged)) {
		notes = append(notes, result.Note{Key: "not judged", Value: masker.Text(fmt.Sprintf("%s (%s)", reason, english.Plural(l.unjudged[reason], "time", "")))})
	}
	for _, r := range l.refusals {
		notes = append(notes, result.Note{Key: "refused", Value: masker.Text(fmt.Sprintf("%s (%s)", r.what, english.Plural(r.times, "time", "")))})
	}
	if l.unlisted > 0 {
		notes = append(notes, result.Note{Key: "refused", Value: fmt.Sprint(l.unlisted, " more, in other words")})
	}
	return notes
}

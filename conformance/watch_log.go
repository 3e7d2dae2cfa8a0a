package conformance

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/spec"
)

// Bounds of what a watch keeps, however long it lasts.
const (
	maxSightings    = 500
	maxWatchSecrets = 1000
	maxWatchReasons = 20
)

// A watchLog keeps the findings of a watch, and what kept connections from being judged. Only the judge's goroutine writes it.
type watchLog struct {
	env       *environment
	sightings []*countedSighting
	byKey     map[sightingKey]*countedSighting
	secrets   []string
	unjudged  map[string]int  // connections or parts of them, by the reason
	unread    int             // connections with such a part
	partly    map[string]bool // those of them that are still open

	lines   chan string
	printed sync.WaitGroup
}

type sightingKey struct {
	side          Side
	law, headline string
	loose         bool
}

type countedSighting struct {
	Sighting
	verdict Verdict
	times   int
}

func newWatchLog(env *environment, say func(string)) *watchLog {
	// The channel holds every line that can be made, so that a stalled terminal never stalls the traffic.
	l := &watchLog{
		env: env, byKey: map[sightingKey]*countedSighting{}, unjudged: map[string]int{}, partly: map[string]bool{},
		lines: make(chan string, maxSightings+maxWatchReasons),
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

func (l *watchLog) close() {
	close(l.lines)
	l.printed.Wait()
}

// secret keeps the latest ones: a finding is masked when it is made, and again at the end.
func (l *watchLog) secret(value string) {
	if value == "" || slices.Contains(l.secrets, value) {
		return
	}
	l.secrets = append(l.secrets[max(0, len(l.secrets)+1-maxWatchSecrets):], strings.Clone(value))
}

func (l *watchLog) masker() *mask.Masker { return l.env.newMasker(l.secrets...) }

func (l *watchLog) found(s Sighting) {
	key := sightingKey{s.Side, s.Law, s.Symptom.Headline, s.Loose}
	if known := l.byKey[key]; known != nil {
		known.times++
		return
	}
	if len(l.sightings) == maxSightings {
		return
	}
	masked := CaseResult{Transcript: s.Exchange, Findings: []Finding{{Expected: s.Expected, Seen: s.Seen, Symptom: s.Symptom}}}.masked(l.masker())
	f := masked.Findings[0]
	s.Expected, s.Seen, s.Symptom = f.Expected, f.Seen, charged(f.Symptom, s.Side)
	kept := &countedSighting{Sighting: s, verdict: l.verdict(s), times: 1}
	l.sightings, l.byKey[key] = append(l.sightings, kept), kept
	if kept.verdict.Deviation() {
		l.lines <- fmt.Sprintf("%-4s %s (%s, connection %s)", strings.ToUpper(string(kept.verdict)), s.Symptom.Headline, s.Law, s.Conn)
	}
}

func (l *watchLog) verdict(s Sighting) Verdict {
	law, _ := l.env.laws.Law(s.Law)
	switch {
	case law.Level == spec.Must && !s.Loose && !s.Timed:
		return Fail
	case law.Level == spec.Must || law.Level == spec.Should:
		return Lax
	}
	return Info
}

// charged names the side in a symptom, which also keeps the same fault of client and server from being taken for one defect.
func charged(s Symptom, side Side) Symptom {
	prefix := map[Side]string{ClientSide: "Client: ", ServerSide: "Server: "}[side]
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
func (l *watchLog) notJudged(conn, reason string) {
	l.countUnread(conn, reason, "connection %s is not judged from here on: %s")
	l.closed(conn)
}

// partNotJudged notes why a part of a connection is not judged.
func (l *watchLog) partNotJudged(conn, reason string) {
	l.countUnread(conn, reason, "a part of connection %s is not judged: %s")
}

func (l *watchLog) closed(conn string) { delete(l.partly, conn) }

// countUnread says each reason once.
func (l *watchLog) countUnread(conn, reason, format string) {
	if !l.partly[conn] {
		l.partly[conn] = true
		l.unread++
	}
	if l.unjudged[reason] == 0 {
		if len(l.unjudged) == maxWatchReasons {
			return
		}
		l.lines <- l.masker().Text(fmt.Sprintf(format, conn, reason))
	}
	l.unjudged[reason]++
}

func (l *watchLog) notes() (notes []Note) {
	for _, reason := range slices.Sorted(maps.Keys(l.unjudged)) {
		notes = append(notes, Note{"not judged", l.env.masker.Text(fmt.Sprintf("%s (%s)", reason, english.Plural(l.unjudged[reason], "time", "")))})
	}
	return notes
}

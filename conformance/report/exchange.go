package report

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// A Step is one record of the exchange that shows a defect.
type Step struct {
	Conn string `json:"conn"`
	Dir  string `json:"dir"` // as in a transcript
	Text string `json:"text"`
	Mark string `json:"mark,omitempty"` // the part of Text that the finding quotes
}

const (
	maxSteps    = 14
	maxStepText = 400
)

var evidenceWord = regexp.MustCompile(`[^\s"]{2,}`)

// exchange cuts a transcript down to what leads to the finding, without successful logins and synchronisation.
func exchange(d Deviation) []Step {
	var steps []Step
	records := d.Case.Transcript
	connected := map[string]bool{}
	if law := d.Finding.Law; !strings.Contains(law, "-CONNECT-") && !strings.Contains(law, "NEGOTIATE") && !strings.Contains(law, "HEARTBEAT") {
		for _, r := range records {
			connected[r.Conn] = connected[r.Conn] || strings.HasPrefix(r.Text, "CONNECTED")
		}
	}
	for _, r := range records {
		switch {
		case r.Dir == "-" && !r.Cut && !strings.Contains(r.Text, "target"):
		case connected[r.Conn] && strings.HasPrefix(r.Text, "CONNECT"):
		case strings.Count(r.Text, `\0`) == 1 && synchronises.MatchString(r.Text) && !strings.Contains(d.Finding.Seen, "sync-"):
		default:
			steps = append(steps, Step{Conn: r.Conn, Dir: r.Dir, Text: short(r.Text, maxStepText)})
		}
	}
	if at := markEvidence(steps, d.Finding); at >= 0 {
		steps = steps[:at+1]
	}
	if n := len(steps) - maxSteps; n > 0 {
		steps = append([]Step{{Dir: "-", Text: count(n, "earlier record") + " left out"}}, steps[n:]...)
	}
	return steps
}

var synchronises = regexp.MustCompile(`^RECEIPT\\nreceipt-id:sync-|\\n\\n(sync|subscribed\?)[^\\]*\\0`)

// markEvidence marks the received step that has most of what the finding quotes, and returns its index; -1 if none has.
func markEvidence(steps []Step, f conformance.Finding) int {
	if symptomOf(f).kind == staysOpen {
		f.Seen = "ERROR"
	}
	words := evidenceWord.FindAllString(short(f.Seen, 600), -1)
	// Prose around the quoted bytes would match by chance.
	words = slices.DeleteFunc(words, func(w string) bool {
		return strings.Trim(w, "abcdefghijklmnopqrstuvwxyz,;") == "" && !strings.Contains(f.Seen, `"`+w)
	})
	at, best, mark := -1, 0, ""
	for i, s := range steps {
		score, from, to := 0, len(s.Text), 0
		for _, w := range words {
			if j := strings.Index(s.Text, w); j >= 0 && s.Dir == "<" {
				score, from, to = score+len(w), min(from, j), max(to, j+len(w))
			}
		}
		if score > best {
			at, best, mark = i, score, s.Text[from:to]
		}
	}
	if at >= 0 {
		steps[at].Mark = mark
	}
	return at
}

// bugReport writes a defect as Markdown for an issue tracker.
func bugReport(t *Target, d Defect) string {
	lines := []string{"expected: " + short(d.Expected, maxStepText), "seen:     " + short(d.Seen, maxStepText), ""}
	for _, s := range d.Exchange {
		lines = append(lines, s.Conn+" "+s.Dir+" "+s.Text)
	}
	if d.Command != "" {
		lines = append(lines, "", d.Command)
	}
	fence := mdFence(lines)
	return fmt.Sprintf("**%s**\n\n%s (%s)\n\nRule: %s (%s) %s\n\n%s\n%s\n%s\n", mdEscape(d.Headline), mdEscape(cmp.Or(t.Header.Software, t.Label)), mdEscape(d.scope()),
		mdEscape(short(d.Rule, maxMarkdownField)), mdEscape(d.Law), d.Link, fence, strings.Join(lines, "\n"), fence)
}

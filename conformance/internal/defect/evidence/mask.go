package evidence

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/result"

	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/corpus"
)

// Masked returns a result without secrets. Every result of a case passes through here before anything else sees it.
func Masked(c result.CaseResult, m *mask.Masker) result.CaseResult {
	// The records come first, since the texts may repeat a token of theirs without its name.
	x := maskRecords(m, c.Transcript)
	if c.Minimal != nil {
		minimal := map[string][]result.Record{}
		for _, records := range c.Minimal {
			maskRecords(m, records)
		}
		for headline, records := range c.Minimal {
			minimal[m.Text(headline)] = records
		}
		c.Minimal = minimal
	}
	c.Reason = x.Text(c.Reason)
	for i := range c.Findings {
		f := &c.Findings[i]
		f.Expected, f.Seen, f.Evidence, f.Doubt = x.Text(f.Expected), x.Text(f.Seen), x.Text(f.Evidence), x.Text(f.Doubt)
		f.Example = x.Text(f.Example)
		// Baselines know a finding by its wording, so that loses only known secrets.
		f.Reason, f.Check, f.Crash = m.Text(f.Reason), m.Text(f.Check), m.Text(f.Crash)
		f.Subject, f.Headline, f.Cause = m.Text(f.Subject), m.Text(f.Headline), m.Text(f.Cause)
		f.When, f.ExplainedBy, f.Exception = m.Text(f.When), m.Text(f.ExplainedBy), m.Text(f.Exception)
		f.Effect, f.Occurred = m.Text(f.Effect), m.Text(f.Occurred)
	}
	for i, n := range c.Notes {
		c.Notes[i] = result.Note{Key: m.Text(n.Key), Value: x.Text(n.Value)}
	}
	if c.Output != nil {
		c.Output = strings.Split(x.Text(strings.Join(c.Output, "\n")), "\n")
	}
	if c.Support != nil {
		s := *c.Support
		s.Spelling, s.Detail, s.Answer, s.Control = m.Text(s.Spelling), x.Text(s.Detail), x.Text(s.Answer), x.Text(s.Control)
		s.Played = s.Played.WithTexts(x.Text)
		c.Support = &s
	}
	c.Repros = maskedRepros(m, c.Repros)
	return c
}

// MaskedUsage masks in place the names of headers, which may repeat a secret.
func MaskedUsage(u *result.Usage, m *mask.Masker) *result.Usage {
	if u != nil {
		for i, use := range u.Uses {
			u.Uses[i] = m.Text(use)
		}
	}
	return u
}

// A stream is one direction of a connection.
type stream struct {
	records []*result.Record
	parts   []mask.Part
	hide    []func(string) string
}

// maskRecords masks in place, and returns what masks the texts that quote these records.
func maskRecords(m *mask.Masker, records []result.Record) *mask.Exchange {
	x := m.NewExchange()
	streams := streamsOf(m, x, records)
	for _, s := range streams {
		if isLogin(m, s.records[0]) {
			s.hide = append(s.hide, mask.StreamShape)
		} else if x.Foreign(s.records[0].Dir) {
			masked := x.Learn(mask.Joined(s.parts))
			s.hide = append(s.hide, func(string) string { return masked })
		}
	}
	// Any stream may repeat a token of another, so none is masked before all are read.
	for _, s := range streams {
		mask.Stream(s.parts, append(s.hide, m.AcrossChunks)...)
		for i, r := range s.records {
			if bytes.Contains(s.parts[i].Data, []byte("*")) {
				r.Text = result.Escape(s.parts[i].Data)
			}
		}
	}
	for i, r := range records {
		if r.Dir == "-" {
			records[i].Text = x.Text(r.Text)
		}
	}
	return x
}

// streamsOf sorts the records of bytes into streams, and adds them to x.
func streamsOf(m *mask.Masker, x *mask.Exchange, records []result.Record) []*stream {
	type source struct {
		conn, dir string
		login     int // all logins of a case have one name
	}
	streams, logins := map[source]*stream{}, 0
	for i := range records {
		r := &records[i]
		if r.Dir == "-" {
			continue
		}
		key := source{conn: r.Conn, dir: r.Dir}
		if isLogin(m, r) {
			if r.Dir == ">" { // a request is one write
				logins++
			}
			key.login = logins
		}
		if streams[key] == nil {
			streams[key] = &stream{}
		}
		data, _ := corpus.Unquote(r.Text) // Escape wrote it
		s, part := streams[key], mask.Part{Data: data, Cut: r.Cut}
		s.records, s.parts = append(s.records, r), append(s.parts, part)
		x.Add(r.Dir, part)
	}
	return slices.Collect(maps.Values(streams))
}

func isLogin(m *mask.Masker, r *result.Record) bool { return r.Conn == mask.LoginConn && m.LoggedIn() }

// givenIn returns where a text has secrets that the user has given, and can give a script again.
func givenIn(m *mask.Masker, text string) (spans [][2]int) {
	for _, run := range asterisks.FindAllStringIndex(m.Text(text), -1) {
		if part := text[run[0]:run[1]]; strings.Trim(part, "*") != "" && m.Given(part) {
			spans = append(spans, [2]int(run))
		}
	}
	return spans
}

var asterisks = regexp.MustCompile(`\*+`)

// maskedRepros has a program take the user's secrets from the environment. It drops one that holds others, since it would not work
// without them.
func maskedRepros(m *mask.Masker, repros map[string]*repro.Repro) map[string]*repro.Repro {
	if repros == nil {
		return nil
	}
	masked := map[string]*repro.Repro{}
	for headline, program := range repros {
		program = program.Hiding(func(raw string) [][2]int { return givenIn(m, raw) })
		switch {
		case program.None != "":
			program = &repro.Repro{None: m.Text(program.None)}
		case slices.ContainsFunc(program.Texts(), func(t repro.Text) bool { return m.Text(t.Raw()) != t.Raw() }):
			program = &repro.Repro{None: "the exchange holds a secret"}
		}
		masked[m.Text(headline)] = program
	}
	return masked
}

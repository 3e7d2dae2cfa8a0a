package evidence

import (
	"bytes"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/result"

	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/corpus"
)

// Masked returns a result without secrets. Every result of a case passes through here before anything else sees it.
func Masked(c result.CaseResult, m *mask.Masker) result.CaseResult {
	c.Reason = m.Text(c.Reason)
	for i := range c.Findings {
		f := &c.Findings[i]
		f.Reason, f.Expected, f.Seen = m.Text(f.Reason), m.Text(f.Expected), m.Text(f.Seen)
		f.Subject, f.Headline, f.Cause, f.Evidence = m.Text(f.Subject), m.Text(f.Headline), m.Text(f.Cause), m.Text(f.Evidence)
		f.When, f.ExplainedBy, f.Exception = m.Text(f.When), m.Text(f.ExplainedBy), m.Text(f.Exception)
		f.Effect, f.Occurred = m.Text(f.Effect), m.Text(f.Occurred)
		f.Check, f.Doubt, f.Crash = m.Text(f.Check), m.Text(f.Doubt), m.Text(f.Crash)
	}
	for i, n := range c.Notes {
		c.Notes[i] = result.Note{Key: m.Text(n.Key), Value: m.Text(n.Value)}
	}
	if c.Output != nil {
		c.Output = strings.Split(m.Text(strings.Join(c.Output, "\n")), "\n")
	}
	maskRecords(m, c.Transcript)
	if c.Minimal != nil {
		minimal := map[string][]result.Record{}
		for headline, records := range c.Minimal {
			maskRecords(m, records)
			minimal[m.Text(headline)] = records
		}
		c.Minimal = minimal
	}
	c.Repros = maskedRepros(m, c.Repros)
	return c
}

func maskRecords(m *mask.Masker, records []result.Record) {
	type source struct {
		conn, dir string
		login     int // all logins of a case have one name
	}
	streams, logins := map[source][]*result.Record{}, 0
	for i := range records {
		r := &records[i]
		key := source{conn: r.Conn, dir: r.Dir}
		if isLogin(m, r) {
			if r.Dir == ">" { // a request is one write
				logins++
			}
			key.login = logins
		}
		if r.Dir != "-" {
			streams[key] = append(streams[key], r)
		} else {
			r.Text = m.Text(r.Text)
		}
	}
	for _, stream := range streams {
		maskStream(m, stream)
	}
}

func isLogin(m *mask.Masker, r *result.Record) bool { return r.Conn == mask.LoginConn && m.LoggedIn() }

func maskStream(m *mask.Masker, records []*result.Record) {
	parts := make([]mask.Part, len(records))
	for i, r := range records {
		data, _ := corpus.Unquote(r.Text) // Escape wrote it
		parts[i] = mask.Part{Data: data, Cut: r.Cut}
	}
	if isLogin(m, records[0]) {
		mask.Stream(parts, m.Text, mask.StreamShape)
	} else {
		mask.Stream(parts, m.Text)
	}
	for i, r := range records {
		if bytes.Contains(parts[i].Data, []byte("*")) {
			r.Text = result.Escape(parts[i].Data)
		}
	}
}

// maskedRepros drops a program that holds a secret, since it would not work without it.
func maskedRepros(m *mask.Masker, repros map[string]*repro.Repro) map[string]*repro.Repro {
	if repros == nil {
		return nil
	}
	masked := map[string]*repro.Repro{}
	for headline, program := range repros {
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

package conformance

import (
	"bytes"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/corpus"
)

// Redact masks the credentials in a text that may quote an address or a command line. Results are masked already.
func Redact(text string) string { return mask.Found(text) }

func (p Profile) secrets() []string {
	all := slices.Concat(p.Secrets, mask.InHeaders(p.WebSocket.Header))
	for _, s := range p.Sections {
		if s, ok := s.(interface{ Secrets() []string }); ok {
			all = append(all, s.Secrets()...)
		}
	}
	return all
}

// newMasker returns the masker of a run. The laws and the cases supply the words that evidence is made of.
func (e *environment) newMasker(more ...string) *mask.Masker {
	var words []string
	for _, l := range e.laws.Laws(e.suite.Protocol) {
		words = append(words, l.Statement)
	}
	for _, c := range e.suite.Cases {
		words = append(words, c.ID, c.Title)
	}
	secrets := slices.Concat(e.cfg.Profile.secrets(), mask.InCommand(e.cfg.Target.Spec), more)
	if !e.cfg.Target.Reference() {
		secrets = append(secrets, mask.InEnvironment()...)
	}
	secrets = append(secrets, e.cfg.watchedSecrets...)
	if l := e.cfg.launched; l != nil {
		secrets, words = append(secrets, mask.InCommand(l.command)...), append(words, "tcp://"+l.address)
	}
	// A header or a variable may repeat an address, which does not make that a secret.
	words = append(words, e.cfg.Target.Scheme+"://"+e.cfg.Target.Address+"/", "http://"+e.cfg.Listen+"/")
	return mask.New(secrets, strings.Join(words, "\n"))
}

// masked returns a result without secrets. Every result of a case passes through here before anything else sees it.
func (c CaseResult) masked(m *mask.Masker) CaseResult {
	c.Reason = m.Text(c.Reason)
	for i := range c.Findings {
		f := &c.Findings[i]
		f.Reason, f.Expected, f.Seen = m.Text(f.Reason), m.Text(f.Expected), m.Text(f.Seen)
		f.Subject, f.Headline, f.Cause, f.Evidence = m.Text(f.Subject), m.Text(f.Headline), m.Text(f.Cause), m.Text(f.Evidence)
		f.When, f.ExplainedBy, f.Exception = m.Text(f.When), m.Text(f.ExplainedBy), m.Text(f.Exception)
	}
	for i, n := range c.Notes {
		c.Notes[i] = Note{m.Text(n.Key), m.Text(n.Value)}
	}
	c.Output = splitLines(m.Text(strings.Join(c.Output, "\n")))
	maskRecords(m, c.Transcript)
	if c.Minimal != nil {
		minimal := map[string][]Record{}
		for headline, records := range c.Minimal {
			maskRecords(m, records)
			minimal[m.Text(headline)] = records
		}
		c.Minimal = minimal
	}
	c.Repros = maskedRepros(m, c.Repros)
	return c
}

func maskRecords(m *mask.Masker, records []Record) {
	streams := map[[2]string][]*Record{}
	for i := range records {
		r := &records[i]
		if key := [2]string{r.Conn, r.Dir}; r.Dir != "-" {
			streams[key] = append(streams[key], r)
		} else {
			r.Text = m.Text(r.Text)
		}
	}
	for _, stream := range streams {
		maskStream(m, stream)
	}
}

func maskStream(m *mask.Masker, records []*Record) {
	parts := make([]mask.Part, len(records))
	for i, r := range records {
		data, _ := corpus.Unquote(r.Text) // Escape wrote it
		parts[i] = mask.Part{Data: data, Cut: r.Cut}
	}
	mask.Stream(parts, m.Text)
	for i, r := range records {
		if bytes.Contains(parts[i].Data, []byte("*")) {
			r.Text = Escape(parts[i].Data)
		}
	}
}

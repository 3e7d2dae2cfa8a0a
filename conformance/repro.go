package conformance

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/longlock"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/internal/repro"
)

// A Repro is the evidence of a finding as a program: connections, what is written, and what is expected. It was played on the target
// before it was reported. Reports write it as a Python script. If there is no program, None says why.
type Repro = repro.Repro

// maxReproAttempts is from how many cases a program for one headline is sought. The versions of a case count as one, since they
// fail alike.
const maxReproAttempts = 4

type reproAttempts struct {
	longlock.Mutex
	cases []string
	found bool
}

// reproduce gives a finding the program that its explanation has offered, and the exchange of that program.
func (r *run) reproduce(t *T, res *CaseResult, f Finding) {
	if t.reproduce == nil || res.unconfirmed || r.cfg.Target.Reference() || r.cfg.Out == "" && r.cfg.Keep == "" { // no report, and no replay
		return
	}
	// A defect lists the conditions of its findings, and shows one of them.
	stored, _ := r.repros.LoadOrStore([3]string{string(f.Verdict), f.Base(), f.Cause}, &reproAttempts{})
	attempts := stored.(*reproAttempts)
	attempts.Lock()
	defer attempts.Unlock()
	name, _, _ := strings.Cut(res.ID, "@")
	if attempts.found || len(attempts.cases) == maxReproAttempts || slices.Contains(attempts.cases, name) {
		return
	}
	attempts.cases = append(attempts.cases, name)
	program, outcome, err := t.reproduce()
	if t.ctx.Err() != nil {
		return
	}
	if res.Repros == nil {
		res.Repros = map[string]*Repro{}
	}
	if err != nil {
		res.Repros[f.Headline] = &Repro{None: err.Error()}
		return
	}
	attempts.found, res.Repros[f.Headline] = true, program
	switch {
	case r.cfg.Revive != nil && f.Kind != SymptomCrash: // the target was restarted just before the program of a crash was played
		r.rechecks.add(program, outcome)
	case outcome.Finished && outcome.Shows:
		res.exhibit(f.Headline, recordsOf(program, outcome))
	default:
		res.Repros[f.Headline] = &Repro{None: errNeedsRestart.Error()}
	}
}

func (c *CaseResult) exhibit(headline string, exchange []Record) {
	if c.Minimal == nil {
		c.Minimal = map[string][]Record{}
	}
	c.Minimal[headline] = exchange
}

func (t *T) attach(headline string, program *Repro) {
	if t.repros == nil {
		t.repros = map[string]*Repro{}
	}
	t.repros[headline] = program
}

func recordsOf(program *Repro, outcome repro.Outcome) (records []Record) {
	for _, e := range outcome.Exchange[:min(len(outcome.Exchange), maxRecords)] {
		record := Record{Conn: e.Conn, Dir: e.Dir, Text: e.Raw}
		if e.Dir != "-" {
			raw := []byte(program.Shown(e.Raw))
			record.Text, record.Octets, record.Cut = Escape(raw[:min(len(raw), maxRecordOctets)]), len(raw), len(raw) > maxRecordOctets
		}
		records = append(records, record)
	}
	return records
}

// maskedRepros drops a program that holds a secret, since it would not work without it.
func maskedRepros(m *mask.Masker, repros map[string]*Repro) map[string]*Repro {
	if repros == nil {
		return nil
	}
	masked := map[string]*Repro{}
	for headline, program := range repros {
		switch {
		case program.None != "":
			program = &Repro{None: m.Text(program.None)}
		case slices.ContainsFunc(program.Texts(), func(t repro.Text) bool { return m.Text(t.Raw()) != t.Raw() }):
			program = &Repro{None: "the exchange holds a secret"}
		}
		masked[m.Text(headline)] = program
	}
	return masked
}

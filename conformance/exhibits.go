package conformance

import (
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
)

// exhibits are the [casecontext.Evidence] of one attempt. Only the case's goroutine uses them.
type exhibits struct {
	laws   *spec.Catalogue
	masker *mask.Masker

	timeline     []Sample
	sweeps       []Sweep
	support      *result.Support
	minimal      map[string][]Record
	repros       map[string]*Repro
	played       any
	leftToOthers string
	output       string        // of a process that the case has seen fail
	crash        *crash.Report // of the testee or the adapter

	explain   func(*T, Finding) Explanation
	reproduce repro.Maker // for the finding that is being explained
}

func (x *exhibits) Level(id string) spec.Level {
	law, _ := x.laws.Law(id)
	return law.Level
}

func (x *exhibits) Masker() *mask.Masker { return x.masker }

func (x *exhibits) SetOutput(output string) { x.output = output }

func (x *exhibits) Measured(limit result.Limit) {
	x.support = &result.Support{Status: result.SupportMeasured, Limit: &limit}
}

func (x *exhibits) Reproduce(maker repro.Maker) { x.reproduce = maker }

func (x *exhibits) LeaveToOthers(headline string) { x.leftToOthers = headline }

func (x *exhibits) Attach(headline string, program *Repro) {
	if x.repros == nil {
		x.repros = map[string]*Repro{}
	}
	x.repros[headline] = program
}

// addTo puts the exhibits into the result of their attempt.
func (x *exhibits) addTo(res *CaseResult) {
	res.Timeline, res.Sweeps, res.Minimal, res.Repros, res.Played = x.timeline, x.sweeps, x.minimal, x.repros, x.played
	res.LeftToOthers = x.leftToOthers
	if res.Verdict.Decided() {
		res.Support = x.support
	}
	if res.Verdict != Pass {
		res.Output = splitLines(x.output)
	}
}

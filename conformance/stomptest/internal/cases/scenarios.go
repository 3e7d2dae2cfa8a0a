package cases

import (
	"cmp"
	_ "embed"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/corpus"
)

const casePrefix = "stomp/server/"

// ownScenarios panics at a mistake in an embedded file, which every test of the suite meets.
var ownScenarios = sync.OnceValue(func() (all []*scenario.Scenario) {
	files, _ := fs.Glob(corpus.FS, "stomp/scenarios/*"+scenario.Extension) // the pattern is valid
	known := Library.Vocabulary()
	for _, file := range files {
		data, _ := corpus.FS.ReadFile(file) // it was just listed
		scenarios, err := scenario.Parse("corpus/"+file, data, known)
		if err != nil {
			panic(err)
		}
		all = append(all, scenarios...)
	}
	return all
})

// order lists the cases, the basic ones of each group first. The varied sample and saved fuzz inputs choose a case by its place, so
// that must not depend on whether it is written in Go. A new case stays out of the list, or a saved input would play another.
//
//go:embed order.txt
var order string

func inListedOrder(cases []conformance.Case) (listed, unlisted []conformance.Case) {
	places := map[string]int{}
	for i, name := range strings.Fields(order) {
		places[casePrefix+name] = i + 1
	}
	place := func(c conformance.Case) int { return cmp.Or(places[c.ID], len(places)+1) }
	slices.SortStableFunc(cases, func(a, b conformance.Case) int { return place(a) - place(b) })
	return slices.Clip(cases[:len(places)]), cases[len(places):]
}

var Library = scripted.Library{
	Symptoms: namedSymptoms,
	Checks: map[string]func(*check.T, string){
		"delivery":     func(s *check.T, _ string) { delivers(s) },
		"headers":      func(s *check.T, _ string) { relaysHeaders(s) },
		"transactions": func(s *check.T, _ string) { transacts(s) },
		"redelivery":   func(s *check.T, mode string) { redelivers(cmp.Or(mode, "client"))(s) },
		"nack":         func(s *check.T, mode string) { nackActs(cmp.Or(mode, "client"))(s) },
		"every-frame":  func(s *check.T, _ string) { captureSession(s) },
		"serves-after": serves,
		"receipt": func(s *check.T, command string) {
			if !s.Receipts(command) {
				s.Unsupported("%s gets no RECEIPT, so nothing shows whether the frame was taken", command)
			}
		},
		"reference": func(s *check.T, _ string) {
			if !s.Target().Reference() {
				s.NotSetUp("the limit is the reference's own")
			}
		},
		"login-or-end": func(s *check.T, _ string) {
			if s.Section().Login == "" {
				s.Stop()
			}
		},
		"probe-delivered": func(s *check.T, _ string) {
			if s.Known.Undelivered != "" {
				s.Inconclusive("%s", s.Known.Undelivered)
			}
		},
	},
	CheckLaws: map[string]string{"serves-after": served},
	Unrelayed: func(s *check.T, raw string) {
		if hasUserHeader(raw, "SEND\n"+s.Lines("SEND", "")) {
			s.Control("unknown headers", takesUnknownHeaders)
		}
	},
}

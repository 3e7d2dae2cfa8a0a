// Package sample builds small results for the tests of reports.
package sample

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
)

// FailingWith returns a case that fails with the headline. The program may be nil.
func FailingWith(id, headline string, program *conformance.Repro) conformance.CaseResult {
	return conformance.CaseResult{
		ID: id, Verdict: conformance.Fail, Laws: []string{"STOMP-SEND-004"}, Repros: map[string]*conformance.Repro{headline: program},
		Findings:   []conformance.Finding{{Law: "STOMP-SEND-004", Verdict: conformance.Fail, Symptom: conformance.Symptom{Headline: headline}}},
		Transcript: []conformance.Record{{Conn: "a", Dir: ">", Text: `SEND\nx:a\\cb\n\n` + strings.Repeat("body ", 70) + `\0`}},
	}
}

// ShortestProgram returns a program that opens a connection and expects it to close.
func ShortestProgram() *conformance.Repro {
	return &conformance.Repro{
		Protocol: repro.STOMP, Scheme: "tcp", Steps: []repro.Step{{Conn: "a", Do: repro.Open}}, Expect: repro.Expectation{Conn: "a", Closes: true},
	}
}

// ResultWith returns the result of a STOMP run with the cases.
func ResultWith(cases ...conformance.CaseResult) *conformance.Result {
	return &conformance.Result{Header: conformance.Header{Suite: "stomp", Target: "tcp://127.0.0.1:1", Software: "Broker/2"}, Cases: cases}
}

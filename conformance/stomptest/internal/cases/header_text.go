package cases

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func headerTextCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/header/no-lf-for-1.0",
			Title:    "an LF that a later client escaped is not written raw into a 1.0 header",
			Laws:     []string{"STOMP-HDR-003"},
			Versions: traits.Only10,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				const reason = "a 1.0 header has no LF: a value with one cannot be said there, and must not become lines of its own"
				m := crossing(s, later(s), "STOMP-HDR-003", "x", "a\ninjected:1\n\ncut")
				_, injected := m.Lookup("injected")
				symptom := harms(conformance.SymptomNotEscaped, "LF in 1.0", "Writes a raw LF into a header for a STOMP 1.0 subscriber, so a sender can inject headers")
				s.Means(s.Showing(monitor.At("injected:", symptom), m))
				if !injected && string(m.Body) != crossed {
					s.Means(cmp.Or(s.WhatIsWrong(m, ""), symptom))
				}
				s.Check(!injected && string(m.Body) == crossed, "STOMP-HDR-003", reason, "no such header, and the body as sent", m.String())
			}),
		},
		{
			ID:       "stomp/server/header/ascii-for-1.0",
			Title:    "headers outside the grammar of 1.0 are not written to a 1.0 session",
			Laws:     []string{"STOMP-HDR-003"},
			Versions: traits.Only10,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				m := crossing(s, later(s), "STOMP-HDR-003", "x-text", "größe", "x-empty", "")
				for _, h := range m.Headers {
					if h.Value == "" || strings.ContainsFunc(h.Name+h.Value, func(r rune) bool { return r > 127 }) {
						s.Tolerated(conformance.Break{
							Law: "STOMP-HDR-003", Reason: "a 1.0 header is US-ASCII with a value", Expected: "no such header", Seen: fmt.Sprintf("%q:%q", h.Name, h.Value),
							Symptom: monitor.At(conformance.Escape([]byte(h.Name+":")), wrong(conformance.SymptomMalformed, "1.0 header", "Sends empty or non-ASCII header values to a STOMP 1.0 subscriber")),
						})
					}
				}
			}),
		},
	}
}

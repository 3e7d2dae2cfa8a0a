package server

import (
	"context"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/property"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/suitetest"
)

// inCase calls use in the repeat of a case, which has the patience to see a late RECEIPT.
func inCase(t *testing.T, target conformance.Target, use func(*conformance.T)) {
	used := false
	got := suitetest.One(t, Suite().WithCases(conformance.Case{
		ID: "stomp/server/diff/sessions", Laws: []string{"STOMP-SEND-004"}, Versions: []string{"1.2"},
		Needs: conformance.Needs{Options: []string{traits.Delivery}},
		Run: func(ctx context.Context, t *conformance.T) {
			if !casecontext.PaceOf(ctx).Patient() {
				t.Broken(conformance.Break{Law: "STOMP-SEND-004", Reason: "the case is repeated", Timed: true, Symptom: monitor.Lost})
			} else if !used {
				used = true
				use(t)
			}
		},
	}), conformance.Config{Target: target}, "stomp/server/diff/sessions@1.2")
	if !used {
		t.Error("the case was not repeated:", suitetest.Told(got))
	}
}

func TestADifferenceSaysWhyASessionEnded(t *testing.T) {
	t.Parallel()
	type connection struct {
		sends int
		held  []byte
	}
	answersWithTheNextFrame := perLink(func(c *connection, l *link, f *passing) {
		if f.is("SEND") {
			c.sends++
		}
		if f.is("MESSAGE", "RECEIPT") && c.sends == 20 {
			f.drop, c.held = true, append(c.held, f.Encode(l.version)...)
		} else if c.held != nil {
			_, _ = l.client.Write(c.held)
			c.held = nil
		}
	})
	afterTheLastMessage := func(delay time.Duration, frame string) fault {
		return fault{apply: perLink(func(messages *int, l *link, f *passing) {
			if !f.is("MESSAGE") {
				return
			}
			*messages++
			if *messages == 20 {
				time.AfterFunc(delay, func() { _, _ = l.client.Write([]byte(frame)) })
			}
		})}
	}
	quiet := conformance.Profile{}.Timing().Quiet
	for want, f := range map[string]fault{
		"step 2 gets its RECEIPT late":             {apply: answersWithTheNextFrame},
		"step 2 is refused":                        afterTheLastMessage(5*quiet, "ERROR\n\n\x00"),
		"step 2 gets a frame that no server sends": afterTheLastMessage(0, "BEGIN\n\n\x00"),
	} {
		virtual.Run(t, want, func(t *testing.T) {
			inCase(t, faulty(t), func(a *conformance.T) {
				inCase(t, faulty(t, f), func(b *conformance.T) {
					found, err := property.Repeat(a, b, []byte(`[{"op":"subscribe","mode":"auto"},{"op":"send","more":19}]`))
					if err != nil || len(found) != 1 || found[0].B != want {
						t.Errorf("%+v, %v", found, err)
					}
				})
			})
		})
	}
}

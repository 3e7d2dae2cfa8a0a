package driver

import (
	"context"

	"github.com/assay/assay/conformance"
)

type deviates struct{}

// Deviant marks cases whose broker breaks the protocol. A client may report that or close, but should not take its application along.
func Deviant(cases []conformance.Case) []conformance.Case {
	for i := range cases {
		own := cases[i]
		cases[i].Run = func(ctx context.Context, t *conformance.T) { own.Run(context.WithValue(ctx, deviates{}, own), t) }
	}
	return cases
}

// judgeCrash holds a crash against the client, unless the case has a finding of its own.
func (c *T) judgeCrash(running conformance.Case) {
	if v := c.Verdict(); c.crash == "" || v != conformance.Pass && v != conformance.Info {
		return
	}
	symptom := Symptom{
		Kind: conformance.SymptomCrash, Subject: "an invalid frame", Consequence: conformance.Crashes, InvalidInput: true, Exception: c.crash,
		Headline: "Crashes on an invalid frame",
	}
	c.Loose(conformance.Break{
		Law: running.Laws[0], Reason: "an invalid frame does not end the application", Seen: c.crash, Symptom: symptom.For("(" + running.Title + ")"),
		Expected: "an error that the application can handle, or the end of the connection",
	})
}

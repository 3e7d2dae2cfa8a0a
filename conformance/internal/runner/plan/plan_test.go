package plan

import (
	"fmt"
	"strings"
	"testing"
)

// written shows each phase in brackets. A job that runs alone has a "!", a trial a "?", and a prelude a "<".
func written(cases []Case, phases []Phase) (text string) {
	for _, phase := range phases {
		var words []string
		for _, g := range phase.Generators {
			words = append(words, "fuzz:"+cases[g.Case].Name)
		}
		for _, j := range phase.Jobs {
			mark := map[Role]string{Trial: "?", Prelude: "<"}[j.Role] + map[bool]string{true: "!"}[j.Alone]
			words = append(words, cases[j.Case].Name+mark)
		}
		if words != nil {
			text += fmt.Sprintf("[%s]", strings.Join(words, " "))
		}
	}
	return text
}

func TestPhases(t *testing.T) {
	cases := []Case{
		{Name: "leak", Last: true, Final: true, Alone: true},
		{Name: "plain"},
		{Name: "load", Alone: true},
		{Name: "idle", Alone: true, Idles: true},
		{Name: "long", Long: true},
		{Name: "explores", Explores: true},
		{Name: "unmet", Unmet: true},
		{Name: "sample", Last: true, HasBefore: true},
	}
	for i := range cases {
		cases[i].Selected = true
	}
	for want, o := range map[string]Options{
		"[sample<!][long plain idle?][load!][idle!][sample! leak!]":                         {},
		"[sample<!][explores long plain idle?][load!][idle!][sample!]":                      {Reference: true},
		"[sample<!][plain long idle?][load!][idle!][sample! leak!]":                         {Limited: true},
		"[long! plain! load! idle!][sample! leak!]":                                         {OneByOne: true, Replay: true},
		"[sample<!][fuzz:explores fuzz:long fuzz:plain fuzz:load fuzz:idle][sample! leak!]": {Campaign: true},
	} {
		if got := written(cases, Phases(cases, o)); got != want {
			t.Errorf("%+v:\n got %s\nwant %s", o, got, want)
		}
	}
}

// Package scripted has the player of STOMP scenarios. It plays written cases, features, recordings, the experiments of a diagnosis, and
// the steps that the guide of a generated session chooses.
package scripted

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/spec"
)

// A Library has what scenarios name and Go defines.
type Library struct {
	Symptoms  map[string]conformance.Symptom
	Checks    map[string]func(s *check.T, argument string)
	CheckLaws map[string]string // by the checks that can break one
	// Unrelayed is told of raw bytes whose message has rightly stayed away.
	Unrelayed func(s *check.T, raw string)
}

// noError names the symptom of an invalid frame that gets no ERROR, which depends on what it gets instead.
const noError = "no-error"

// UserLaw stands for the expectations of a user's scenario that cite no law.
var UserLaw = spec.Law{
	ID: "SCENARIO-OWN-001", Level: spec.Must, Role: "server", Title: "The broker does what your scenario expects",
	Statement: "Each expectation of a scenario holds. This is its author's requirement, and may be none of STOMP.", Source: "the scenario's file",
}

// Vocabulary returns the names that a scenario may use.
func (lib Library) Vocabulary() scenario.Vocabulary {
	v := scenario.Vocabulary{
		Symptoms: append(slices.Sorted(maps.Keys(lib.Symptoms)), noError), Checks: slices.Sorted(maps.Keys(lib.Checks)),
		Options: []string{
			traits.Delivery, traits.Queues, traits.Topics, traits.Transactions, traits.Acks, traits.ClientIndividual, traits.Nack, traits.HeartBeats,
			traits.Receipts, traits.Loopback, traits.Redelivery, traits.BinaryBodies, traits.Prefetch, traits.ByteStream,
		},
	}
	for _, law := range suitedef.LawsOf("stomp") {
		v.Laws = append(v.Laws, law.ID)
	}
	return v
}

// Cases returns a case for each name. A user's scenario may expect what no law demands, so its failure is reported as it is, and not
// explained as a fault in STOMP.
func (lib Library) Cases(prefix string, all []*scenario.Scenario, ofUser bool) (cases []conformance.Case) {
	byName := map[string][]*scenario.Scenario{}
	for _, sc := range all {
		byName[sc.Name] = append(byName[sc.Name], sc)
	}
	for _, sc := range all {
		if forms := byName[sc.Name]; forms[0] == sc {
			cases = append(cases, lib.caseOf(prefix, forms, ofUser))
		}
	}
	return cases
}

// caseOf joins the forms that a scenario has in different versions.
func (lib Library) caseOf(prefix string, forms []*scenario.Scenario, ofUser bool) conformance.Case {
	c := conformance.Case{ID: prefix + forms[0].Name, Title: cmp.Or(forms[0].Title, forms[0].Name)}
	for _, sc := range forms {
		c.Versions, c.Laws = union(c.Versions, sc.Versions), union(c.Laws, sc.Laws)
		c.Needs.Options, c.Needs.Transports = union(c.Needs.Options, sc.Needs), union(c.Needs.Transports, sc.Transports)
		c.Alone, c.Waits = c.Alone || sc.Alone, max(c.Waits, sc.Waiting)
		for _, st := range sc.Steps {
			if law := lib.CheckLaws[st.Of]; law != "" && (st.Do == scenario.Require || st.Do == scenario.Control) {
				c.Laws = union(c.Laws, []string{law})
			}
		}
	}
	slices.Sort(c.Versions)
	if ofUser {
		c.Laws = append(c.Laws, UserLaw.ID)
	}
	run := check.Run
	if ofUser && slices.ContainsFunc(forms, func(sc *scenario.Scenario) bool {
		return sc.Recording != nil || slices.ContainsFunc(sc.Steps, goesBeyondSTOMP)
	}) {
		run = check.RunShared
	}
	c.Run = run(func(s *check.T) {
		// A generator also plays a case in versions that it does not list.
		form := max(0, slices.IndexFunc(forms, func(sc *scenario.Scenario) bool { return slices.Contains(sc.Versions, s.Version()) }))
		x := &player{
			T: s, lib: lib, scenario: forms[form], title: c.Title, ofUser: ofUser,
			names: map[string]string{}, captures: map[string]*capture{},
		}
		x.play()
	})
	return c
}

var definedHeaders = strings.Fields("accept-version host login passcode heart-beat id ack receipt transaction message-id subscription content-length content-type")

// goesBeyondSTOMP reports whether a step may reach messages of others, or ask the broker to copy or change a message.
func goesBeyondSTOMP(st scenario.Step) bool {
	return st.Do == scenario.Send && (st.Frame.Command == "" || slices.ContainsFunc(st.Frame.Headers, func(h scenario.Header) bool {
		if name := h.Name.String(); name != "destination" {
			return !slices.Contains(definedHeaders, name)
		}
		return !freshDestination.MatchString(h.Value.String())
	}))
}

var freshDestination = regexp.MustCompile(`^\{(queue|topic|place)\d*\}$`)

func union(list, more []string) []string {
	for _, item := range more {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

var (
	rawConnect = regexp.MustCompile(`(?m)^(CONNECT|STOMP)\r?$`)
	headerLine = regexp.MustCompile(`(?m)^([^:\n]+):([^\r\n\x00]+)`)
	notSecret  = []string{"accept-version", "host", "heart-beat", "login", "client-id"}
)

// longestRepeatedSecret keeps the search for secrets from expanding large texts. The rest of a repetition is masked by its pieces.
const longestRepeatedSecret = 256

// Secrets returns the logins that a scenario spells out, in frames or in raw bytes, for reports to mask as they mask those of a profile.
func Secrets(sc *scenario.Scenario) (secrets []string) {
	unnamed := func(string) string { return "" }
	for _, st := range sc.Steps {
		text := st.Frame.Command
		if text == "" {
			text = st.Frame.Body.Abridged(longestRepeatedSecret).Expand(unnamed)
		}
		for _, h := range st.Frame.Headers {
			text += "\n" + h.Name.Abridged(longestRepeatedSecret).String() + ":" + h.Value.Abridged(longestRepeatedSecret).Expand(unnamed)
		}
		connects := rawConnect.MatchString(text)
		for _, line := range headerLine.FindAllStringSubmatch(text, -1) {
			name := line[1]
			isSetting := slices.Contains(notSecret, name) || sc.Recording != nil && monitor.IsSetting(name, line[2])
			if connects && !isSetting || mask.Find(name+"=x") != nil && name != "x-dead-letter-routing-key" {
				secrets = append(secrets, mask.Configured(map[string]string{name: line[2]})...)
			}
		}
	}
	return secrets
}

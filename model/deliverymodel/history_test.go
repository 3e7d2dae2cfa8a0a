package deliverymodel_test

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/assay/assay/model/deliverymodel"
	"github.com/assay/assay/model/substratemodel"
	"github.com/assay/assay/spec/testtier"
)

var everything = deliverymodel.Guarantees{"exactly-once", "ordered"}

func shown(h *deliverymodel.History, anomalies ...deliverymodel.Anomaly) (text string) {
	for _, a := range anomalies {
		if texts := h.Shows(a, everything); texts != nil {
			text += fmt.Sprintf("%v%v", a, texts)
		}
	}
	return text
}

func TestHistories(t *testing.T) {
	// Messages 1 to 5 have been sent and acknowledged. A digit is a delivery, ~ a gap, and !N says that N failed.
	for events, want := range map[string]string{
		"1 2 3 4 5":     "",
		"1 2 4 5":       "lost[3]",
		"1 2 3":         "stuck[4 5]",
		"1 2 1 2 3 4 5": "duplicated[1 2]",
		"1 3 2 4 5":     "reordered[2]",
		"1 2 x 4 5":     "corrupted[x]",
		"x 4 5":         "lost[2 3]corrupted[x]",
		"!2 1 3 4 5":    "",
		"!2 1 3 2 4 5":  "",
		"1 ~ 4 5":       "",
		"1 4 ~ 5":       "",
		"1 2 ~":         "",
		"1 ~ 3 5":       "lost[4]",
		"2 3 ~ 5":       "lost[1]",
		"2 3 4 ~ 5":     "lost[1]",
		"1 ~ 2 3 5":     "lost[4]",
		"3 2 ~ 5":       "reordered[2]",
	} {
		var h deliverymodel.History
		for _, text := range strings.Fields("1 2 3 4 5") {
			h.Add(deliverymodel.Event{Kind: deliverymodel.Sent, Text: text})
			h.Add(deliverymodel.Event{Kind: deliverymodel.Acked, Text: text})
		}
		for _, word := range strings.Fields(events) {
			kind := map[byte]deliverymodel.Kind{'~': deliverymodel.Gap, '!': deliverymodel.Failed}[word[0]]
			h.Add(deliverymodel.Event{Kind: cmp.Or(kind, deliverymodel.Got), Text: strings.TrimPrefix(word, "!")})
		}
		if got := shown(&h, deliverymodel.Anomalies()...); got != want {
			t.Errorf("%s: %q, want %q", events, got, want)
		}
	}
}

// Every history that the substrate's model allows is accepted: no state shows an anomaly that cannot be taken back, and no state in
// which all has settled shows any.
func TestAcceptsWhatTheSubstrateAllows(t *testing.T) {
	for _, scope := range substratemodel.PairScopes() {
		// A sender that pipelines does not conform, and one without a durable outbox makes no promise across a crash.
		onlySends := !slices.ContainsFunc(scope.Config.Script, func(k substratemodel.Kind) bool { return k != substratemodel.KindSend })
		large := slices.Contains([]string{"D2", "D3", "X2", "C1", "M1"}, scope.Name)
		if !onlySends || scope.Config.Pipeline || scope.Name == "V1" || large && !testtier.Full() {
			continue
		}
		pair, err := substratemodel.NewPair(scope.Config)
		if err != nil {
			t.Fatal(err)
		}
		type node struct {
			state  substratemodel.PairState
			events []deliverymodel.Event
		}
		seen, complete := map[string]bool{}, 0
		for stack := []node{{state: pair.Init()}}; len(stack) > 0; {
			at := stack[len(stack)-1]
			stack = stack[:len(stack)-1]
			var h deliverymodel.History
			for n := range scope.Config.Script {
				h.Add(deliverymodel.Event{Kind: deliverymodel.Sent, Text: strconv.Itoa(n + 1)})
			}
			for _, e := range at.events {
				h.Add(e)
			}
			anomalies := deliverymodel.Anomalies()[:deliverymodel.Stuck]
			if pair.Liveness().Goal(at.state) {
				anomalies, complete = deliverymodel.Anomalies(), complete+1
			}
			if got := shown(&h, anomalies...); got != "" {
				t.Fatalf("%s: %s in %v", scope.Name, got, at.events)
			}
			for action := range pair.Actions(at.state) {
				for state, outcome := range pair.Step(at.state, action) {
					events := append(slices.Clip(at.events), observed(outcome.Effects())...)
					key := pair.AppendKey(nil, state)
					for _, e := range events {
						key = append(key, e.Kind[0], e.Text[0])
					}
					if !seen[string(key)] {
						seen[string(key)], stack = true, append(stack, node{state, events})
					}
				}
			}
		}
		if complete == 0 {
			t.Errorf("%s: no history got to its end", scope.Name)
		}
	}
}

// observed returns what the two applications see of a step.
func observed(effects []substratemodel.Effect) (events []deliverymodel.Event) {
	for _, e := range effects {
		text := strconv.Itoa(int(e.Frame.Op))
		switch {
		case e.Frame.Op == 0 || e.Frame.Op >= substratemodel.OpOpenB: // of a third peer, or of B
		case e.What == substratemodel.WhatHanded && e.Side == substratemodel.B:
			events = append(events, deliverymodel.Event{Kind: deliverymodel.Got, Text: text})
		case e.What == substratemodel.WhatSettled && e.Frame.Code == substratemodel.CodeNone:
			events = append(events, deliverymodel.Event{Kind: deliverymodel.Acked, Text: text})
		case e.What == substratemodel.WhatSettled || e.What == substratemodel.WhatFailed:
			events = append(events, deliverymodel.Event{Kind: deliverymodel.Failed, Text: text})
		}
	}
	return events
}

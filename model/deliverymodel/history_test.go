package deliverymodel_test

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/deliverymodel"
	"github.com/assay/assay/model/substratemodel"
	"github.com/assay/assay/spec/testtier"
)

var everything = deliverymodel.Guarantees{"exactly-once", "ordered", "answered"}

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

func TestAnswersAndCrashes(t *testing.T) {
	kinds := map[byte]deliverymodel.Kind{
		's': deliverymodel.Sent, 'a': deliverymodel.Acked, 'f': deliverymodel.Failed, 'g': deliverymodel.Got, '|': deliverymodel.Restored,
		'.': deliverymodel.Settled, 'R': deliverymodel.ReceiverKilled, 'S': deliverymodel.SenderKilled, 'X': deliverymodel.Exited,
		'?': deliverymodel.Silenced, '!': deliverymodel.Noticed,
	}
	for events, want := range map[string]string{
		"s1 s2 g1 g2 a1":                "unanswered[2]",
		"s1 s2 g1 g2 a1 f2":             "",
		"s1 s2 s3 a1 g1 f2 | s4 a3 a4":  "stuck[3 4]",
		"s1 a1 g1 R g1":                 "again[1]",
		"s1 a1 g1 R g1 g1":              "duplicated[1]again[1]",
		"s1 a1 g1 R g1 R g1":            "again[1 1]",
		"s1 a1 g1 . s2 a2 g2 R g1 g2":   "duplicated[1]again[2]",
		"s1 a1 R g1 g1":                 "duplicated[1]",
		"s1 a1 R | s2 a2 g2":            "",
		"s1 a1 s2 a2 R | s3 a3 g3":      "lost[1 2]",
		"s1 a1 g1 R | s2 a2 s3 a3 g3":   "lost[2]",
		"s1 S | s2 a2 g2":               "",
		"s1 s2 a1 S | s3 g3":            "lost[1]unanswered[3]",
		"s1 g1 S g1":                    "duplicated[1]",
		"s1 a1 g1 Xpanic":               "crashed[panic]",
		"s1 a1 g1 ?sender":              "unnoticed[sender]",
		"s1 a1 g1 ?sender ! | s2 a2 g2": "",
	} {
		var h deliverymodel.History
		for word := range strings.FieldsSeq(events) {
			h.Add(deliverymodel.Event{Kind: kinds[word[0]], Text: word[1:]})
		}
		got := shown(&h, deliverymodel.Anomalies()...)
		if again := h.Redelivered(); again != nil {
			got += fmt.Sprint("again", again)
		}
		if got != want {
			t.Errorf("%s: %q, want %q", events, got, want)
		}
	}
}

// Every history that the substrate's model allows is accepted: no state shows an anomaly that cannot be taken back, and no state in
// which all has settled shows any.
func TestAcceptsWhatTheSubstrateAllows(t *testing.T) {
	testtier.Slow(t)
	scopes := substratemodel.PairScopes()
	// The scope in which a crash cuts a handler short has a request, which delivery does not know.
	i := slices.IndexFunc(scopes, func(s model.Scope[substratemodel.PairConfig]) bool { return s.Config.Handler })
	scopes[i].Config.Script = []substratemodel.Kind{substratemodel.KindSend, substratemodel.KindSend}
	redelivered := 0
	for _, scope := range scopes {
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
			redelivered += len(h.Redelivered())
			if got := shown(&h, anomalies...); got != "" {
				t.Fatalf("%s: %s in %v", scope.Name, got, at.events)
			}
			for action := range pair.Actions(at.state) {
				for state, outcome := range pair.Step(at.state, action) {
					events := append(slices.Clip(at.events), observed(scope.Config, action, outcome.Effects())...)
					key := pair.AppendKey(nil, state)
					for _, e := range events {
						key = append(key, string(e.Kind)+e.Text...)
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
	if redelivered == 0 {
		t.Error("no crash has cut a handler short")
	}
}

// observed returns what the two applications see of a step.
func observed(cfg substratemodel.PairConfig, action substratemodel.PairAction, effects []substratemodel.Effect) (events []deliverymodel.Event) {
	switch {
	case action.Op != substratemodel.OpCrash:
	case action.Side == substratemodel.A:
		events = append(events, deliverymodel.Event{Kind: deliverymodel.SenderKilled})
	case cfg.Handler:
		events = append(events, deliverymodel.Event{Kind: deliverymodel.ReceiverKilled})
	default: // a handover is one step, so a crash excuses nothing
		events = append(events, deliverymodel.Event{Kind: deliverymodel.Settled}, deliverymodel.Event{Kind: deliverymodel.ReceiverKilled})
	}
	for _, e := range effects {
		text := strconv.Itoa(int(e.Frame.Op))
		switch {
		case e.Frame.Op == 0 || e.Frame.Op >= substratemodel.OpOpenB: // of a third peer, or of B
		case (e.What == substratemodel.WhatHanded || e.What == substratemodel.WhatAgain) && e.Side == substratemodel.B:
			events = append(events, deliverymodel.Event{Kind: deliverymodel.Got, Text: text})
		case e.What == substratemodel.WhatSettled && e.Frame.Code == substratemodel.CodeNone:
			events = append(events, deliverymodel.Event{Kind: deliverymodel.Acked, Text: text})
		case e.What == substratemodel.WhatSettled || e.What == substratemodel.WhatFailed:
			events = append(events, deliverymodel.Event{Kind: deliverymodel.Failed, Text: text})
		}
	}
	return events
}

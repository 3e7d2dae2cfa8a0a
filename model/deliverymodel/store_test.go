package deliverymodel_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/model/deliverymodel"
)

func acknowledged(texts string) *deliverymodel.History {
	var h deliverymodel.History
	for _, text := range strings.Fields(texts) {
		h.Add(deliverymodel.Event{Kind: deliverymodel.Sent, Text: text})
		h.Add(deliverymodel.Event{Kind: deliverymodel.Acked, Text: text})
	}
	return &h
}

func TestAStoreIsJudgedStrictly(t *testing.T) {
	// A digit is a hand-over, and [123] a read of the store. Message 4 is sent after the kill.
	for events, want := range map[string]string{
		"1 kill 3 4":                     "",
		"1 2 kill 2 3 4":                 "",
		"1 kill 4":                       "lost[2 3]",
		"1 2 3 kill 5":                   "lost[4]",
		"stores 1 kill 3 4 [1234]":       "",
		"stores 1 kill 3 4 [134]":        "lost[2]",
		"stores 1 2 kill 3 4 [134]":      "lost[2]",
		"stores 1 2 kill 2 3 4 [1234]":   "",
		"stores 1 2 kill 2 3 4 [12234]":  "duplicated[2]",
		"stores 1 kill 2 3 4 [12234]":    "duplicated[2]",
		"stores 2 1 kill 3 4 x [1234]":   "",
		"stores 2 1 kill 3 4":            "",
		"stores 1 2 kill 3 4 [2134]":     "reordered[1]",
		"stores 1 2 kill 3 4 [1234x]":    "corrupted[x]",
		"stores 1 kill 3 4 [134] [1234]": "",
	} {
		h := acknowledged("1 2 3")
		for _, word := range strings.Fields(events) {
			switch {
			case word == "stores":
				h.Add(deliverymodel.Event{Kind: deliverymodel.Stores})
			case word == "kill":
				h.Add(deliverymodel.Event{Kind: deliverymodel.ReceiverKilled})
				for _, text := range []string{"4", "5"} {
					h.Add(deliverymodel.Event{Kind: deliverymodel.Sent, Text: text})
					h.Add(deliverymodel.Event{Kind: deliverymodel.Acked, Text: text})
				}
			case word[0] == '[':
				h.Add(deliverymodel.Event{Kind: deliverymodel.Read})
				for _, text := range strings.Split(strings.Trim(word, "[]"), "") {
					h.Add(deliverymodel.Event{Kind: deliverymodel.Stored, Text: text})
				}
			default:
				h.Add(deliverymodel.Event{Kind: deliverymodel.Got, Text: word})
			}
		}
		if got := shown(h, deliverymodel.Lost, deliverymodel.Duplicated, deliverymodel.Reordered, deliverymodel.Corrupted); got != want {
			t.Errorf("%s shows %q, want %q", events, got, want)
		}
	}
}

func TestWorkers(t *testing.T) {
	// a+1 says that worker a starts message 1, a-1 that it finishes and a!1 that it aborts. Each dot is 100 ms.
	for events, want := range map[string]string{
		"b+2 a+1 b-2 a-1":                 "",
		"a+1 b+2 b-2":                     "lost[1]",
		"a+1 a!1 b+2 b-2":                 "lost[1]",
		"a+1 b+2 b-2 b+1 ... b-1":         "duplicated[1]",
		"a+1 b+1 ... a!1 b-1 b+2 b-2":     "duplicated[1]",
		"a+1 b+1 . a-1 ... b-1 b+2 b-2":   "duplicated[1]",
		"a+1 b+1 ... a-1 b-1 b+2 b-2":     "duplicated[1]overlapped[1]",
		"a+1 b+1 ... b-1 ... a-1 b+2 b-2": "duplicated[1]overlapped[1]",
		"a+1 a+1 ... a-1 a-1 b+2 b-2":     "duplicated[1]overlapped[1]",
		"a+x a+1 a-1 a+2 a-2":             "corrupted[x]",
	} {
		h, at := acknowledged("1 2"), time.Duration(0)
		h.Add(deliverymodel.Event{Kind: deliverymodel.Competing})
		for _, word := range strings.Fields(events) {
			worker, _ := strconv.ParseInt(word[:1], 16, 0)
			switch {
			case word[0] == '.':
				at += time.Duration(len(word)) * 100 * time.Millisecond
			case word[1] == '+':
				h.Start(int(worker), word[2:], at)
			case word[1] == '-':
				h.Finish(int(worker), word[2:], at)
			default:
				h.Abort(int(worker), word[2:])
			}
		}
		if got := shown(h, deliverymodel.Anomalies()...); got != want {
			t.Errorf("%s shows %q, want %q", events, got, want)
		}
	}
}

package client

import (
	"reflect"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
)

const ofItsVersion = "later versions state it: recorded before them"

// The catalogue is as large and as wide as it is said to be.
func TestClientCatalogue(t *testing.T) {
	t.Parallel()
	cases := Suite().Cases
	options := append([]string(nil), driver.Options...)
	for i, name := range options {
		options[i] = driver.OptionOf(name)
	}
	options = append(options, driver.LeavesUnread, driver.Waits, driver.Habits, driver.Forwards, driver.ListsStuck)
	for field := range reflect.TypeFor[clientlimits.Limits]().Fields() {
		options = append(options, "limits."+field.Tag.Get("yaml"))
	}
	suitetest.Catalogue{
		Protocol: "stomp", Paths: []string{"stomp/client"}, Nested: "own", Least: 250,
		Groups: []string{
			"connect", "send", "escape", "subscribe", "ack", "transaction", "receipt", "disconnect", "decode", "chunk",
			"heart-beat", "error", "cut", "crossed", "habit", "forward", "deviant", "own", "limit", "ambiguity", "websocket",
		},
		Roles: []string{"client"}, Levels: []spec.Level{spec.Must, spec.Should},
		Hidden: map[string]string{
			"STOMP-NACK-004":    "whether a message was processed is known to the user of a library, who also decides to refuse it",
			raceLaw:             "the runner decides it, from the reports of the race detector",
			reuseLaw:            "only generators decide it",
			driver.GoesOnIn10:   "only generators decide it",
			"STOMP-RECEIPT-008": "only generators decide it",
		},
		Options: options,
		Records: map[string]string{
			"stomp/client/ambiguity/*":                            "what is left open is recorded in every version",
			"stomp/client/connect/connected-verbatim":             ofItsVersion,
			"stomp/client/decode/content-length-in-other-letters": ofItsVersion,
			"stomp/client/decode/first-of-repeats":                ofItsVersion,
			"stomp/client/deviant/lower-case-command":             ofItsVersion,
			"stomp/client/deviant/length-repeated":                ofItsVersion,
		},
	}.Check(t, cases)
	for _, c := range cases {
		if own := strings.HasPrefix(c.ID, "stomp/client/own/"); own != c.Needs.Reference {
			t.Errorf("case %s is about our own client: %v, and needs it: %v", c.ID, own, c.Needs.Reference)
		}
	}
}

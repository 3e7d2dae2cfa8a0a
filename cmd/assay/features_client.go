package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
)

// clientFeatures has the suites that measure a client, by the name of the suite that judges it.
var clientFeatures = map[string]func() *conformance.Suite{"stomp-client": stomptest.ClientFeatures, "sse-client": ssetest.ClientFeatures}

// namesClient reports whether one word is a whole target.
func namesClient(word string) bool {
	return word == "ref" || strings.HasPrefix(word, "lab:") || strings.HasPrefix(word, "exec:")
}

// takeClients turns the words of a command into one target.
func (c *featuresCommand) takeClients() error {
	if _, ofClient := clientFeatures[c.Suite]; !ofClient {
		return nil
	}
	first := c.Targets[0]
	switch other := slices.IndexFunc(c.Targets, func(word string) bool { return !namesClient(word) }); {
	case other > 0:
		return fmt.Errorf("%s is left over: write each of several clients in one word, as exec:'COMMAND…'", c.Targets[other])
	case other == 0 && !names(first):
		c.Targets = []string{conformance.ExecTarget(c.Targets).Spec}
	}
	return nil
}

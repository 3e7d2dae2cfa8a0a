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

// takeClients turns the words of a command into one target, and refuses the flags that are for brokers.
func (c *featuresCommand) takeClients() error {
	if _, ofClient := clientFeatures[c.Suite]; !ofClient {
		return nil
	}
	for flag, given := range map[string]bool{"--app": c.App != nil, "--scenarios": c.Scenarios != nil, "--start": c.Start != nil} {
		if given {
			return fmt.Errorf("%s is for brokers, and %s measures a client", flag, c.Suite)
		}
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

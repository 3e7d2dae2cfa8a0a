package main

import (
	"net"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec/testtier"
)

func TestDiffOfWhatOnlyOneBrokerCanDo(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	// It has no heart-beats, and accepts anybody.
	b, err := broker.New(broker.Config{})
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = b.Serve(t.Context(), l) }() // ends with the test
	plain := l.Addr().String()
	refusesBegin := peer.Serve(t, peer.Relays(plain, strings.NewReplacer("BEGIN\n", "BEGAN\n").Replace))
	for name, row := range map[string]struct {
		address, profile, only, says string
		exit                         int
	}{
		"no heart-beats":   {plain, "", "server-keeps-its-promise", "B: not supported: the target does no heart-beats", conformance.ExitBroken},
		"declared missing": {plain, "unsupported: {nack: planned}\n", "a-valid-nack-is-accepted", "B: not supported", conformance.ExitBroken},
		"undecided on one": {refusesBegin, "", "two-at-once", "decided on only one", conformance.ExitInconclusive},
		"no login to vary": {plain, "", "wrong-passcode", "0 differences", conformance.ExitHeld},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			status, text := command(t, "diff", "stomp", "ref", "tcp://"+row.address, "--profile", "", "--profile", writeFile(t, row.profile+"deadlines: {quiet: 100ms}\n"),
				"--only", "**/connect/connected@1.2", "--only", "**/"+row.only+"@1.2", "-o", t.TempDir())
			if status != row.exit || !strings.Contains(text, row.says) {
				t.Errorf("exit %d, want %d: %s", status, row.exit, text)
			}
		})
	}
}

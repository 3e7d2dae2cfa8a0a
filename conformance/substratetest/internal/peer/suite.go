package peer

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// Cases returns the test cases for a peer that listens on a WebSocket.
func Cases() []conformance.Case {
	all := slices.Concat(
		wireCases(), codecCases(), addrCases(), verbCases(), objCases(), seqCases(), outboxCases(), ackCases(),
		answerCases(), dedupeCases(), finalityCases(), tombstoneCases(), bounceCases(), handshakeCases(), authCases(),
		authzCases(), reconnectCases(), cutCases(), faultCases(),
	)
	for i := range all {
		all[i].Needs.Transports = []string{"ws", "wss"}
	}
	return all
}

// peerCase returns a peer test case that requires the given options.
func peerCase(name, title string, laws []string, options []string, do func(*wire.T)) conformance.Case {
	return conformance.Case{
		ID: "substrate/peer/" + name, Title: title, Laws: laws, Needs: conformance.Needs{Options: options}, Run: wire.Run(do),
	}
}

// Probe checks that the target can be tested at all: it completes a handshake, accepts an object, and answers a req.
func Probe(t *conformance.T) conformance.Capabilities {
	s := wire.NewT(t)
	p := s.PeerProfile()
	caps := conformance.Capabilities{Missing: map[string]string{}, Absent: map[string]string{}, Settings: map[string]string{}}
	for option, given := range map[string]bool{
		wire.Keys: p.Key != "", wire.Stranger: p.Stranger != "", wire.None: p.None != "" || p.Key == "", wire.Queues: p.Queue != "", wire.Rejects: p.Reject != "",
		wire.Silences: p.Silent != "", wire.Denials: p.Denied != "", wire.Commands: p.Commands,
	} {
		if !given {
			caps.Absent[option] = "configure it in the substrate section of the profile to test it"
		}
	}
	me := s.Party()
	l, err := me.TryDial()
	if err != nil {
		var not *wire.HandshakeError
		if errors.As(err, &not) {
			t.Inconclusive("%v: is %s the path of a substrate?", err, me.Path)
		}
		t.Inconclusive("no WebSocket can be opened: %v", err)
	}
	l.Greet("", "the target completes the handshake with the suite's peer")
	o := me.Live("session", p.Session)
	began := time.Now()
	if res := o.Ask("", "the application answers a req", []byte("hello"), "res"); string(res.Body) != "hello" {
		t.Inconclusive("the application answers a req with %q, which should be its own body", wire.ShortHex(res.Body))
	}
	caps.RTT = time.Since(began)
	if id, _ := l.Handshake.OK["peer"].(string); id != "" {
		caps.Settings["peer"] = id
	}
	return caps
}

// Alive checks that the target still works, by connecting and opening a session.
func Alive(_ context.Context, t *conformance.T) {
	if suitedef.OverNetwork(t) {
		wire.NewT(t).Session()
	}
}

package diagnosis

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reproduce"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// stoppageReproducer writes the exchange anew, since that of the case repeats its SENDs for as long as they take.
func stoppageReproducer(s *wire.Client, symptom conformance.Symptom, x traits.Stoppage) repro.Maker {
	return func() (*repro.Repro, repro.Outcome, error) {
		ref, err := reference.Start(s.Context())
		if err != nil {
			return nil, repro.Outcome{}, err
		}
		defer ref.Stop()
		f, version := finding(s, symptom, ref), s.Best()
		clear(f.Listed) // another destination need not have the fault
		write := func(conn int, frame *wire.Frame) {
			f.Events = append(f.Events, reproduce.Event{Conn: conn, Version: version, Wrote: s.WithProfile(frame).Encode(version)})
		}
		read := func(conn int, frame *wire.Frame) {
			f.Events = append(f.Events, reproduce.Event{Conn: conn, Got: frame.Encode(version)})
		}
		connect := func(conn int) {
			write(conn, s.ConnectFrame(version))
			read(conn, wire.NewFrame("CONNECTED"))
		}
		const first, sender, next = 0, 1, 2
		subscribe := wire.NewFrame("SUBSCRIBE", "id", "1", "destination", x.Name, "ack", "auto")
		connect(first)
		write(first, subscribe)
		connect(sender)
		write(sender, wire.NewFrame("SEND", "destination", x.Name).Carrying("before"))
		read(first, wire.NewFrame("MESSAGE").Carrying("before"))
		if x.After.Unsubscribes {
			write(first, wire.NewFrame("UNSUBSCRIBE", "id", "1"))
		}
		if x.After.Disconnects {
			write(first, wire.NewFrame("DISCONNECT"))
		}
		if x.After.Closes {
			f.Events = append(f.Events, reproduce.Event{Conn: first, Closes: true})
		}
		connect(next)
		write(next, subscribe)
		write(sender, wire.NewFrame("SEND", "destination", x.Name).Carrying("after"))
		return reproduce.Whole(f, "after")
	}
}

// mayFollowStoppage reports whether a refusal or a loss has come in an exchange that uses a destination after its last subscriber has left.
// Reports then list it under the stoppage, if the target has one.
func (e explanation) mayFollowStoppage(l *judge.Ledger) bool {
	if k := e.Symptom.Kind; k != conformance.SymptomRefused && k != conformance.SymptomMissing && k != conformance.SymptomCloses {
		return false
	}
	if e.least.ledger != nil {
		l = e.least.ledger
	}
	var subscriptions []*judge.Sent
	abandoned := map[string]bool{}
	for _, st := range l.Steps {
		name := st.Get("destination")
		if (st.Command == "SEND" || st.Command == "SUBSCRIBE") && abandoned[name] {
			return true
		}
		if st.Command == "SUBSCRIBE" {
			subscriptions = append(subscriptions, st)
			continue
		}
		subscriptions = slices.DeleteFunc(subscriptions, func(sub *judge.Sent) bool {
			ends := sub.Peer == st.Peer && (st.Leaves || st.Command == "DISCONNECT" || !st.Valid || st.Command == "UNSUBSCRIBE" && st.Get("id") == sub.Get("id"))
			abandoned[sub.Get("destination")] = abandoned[sub.Get("destination")] || ends
			return ends
		})
		for _, sub := range subscriptions {
			abandoned[sub.Get("destination")] = false
		}
	}
	return false
}

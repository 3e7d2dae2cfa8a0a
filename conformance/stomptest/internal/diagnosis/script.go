package diagnosis

import (
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reproduce"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A source is an exchange that has shown a symptom.
type source struct {
	ledger *judge.Ledger
	conn   record.ConnID // that has shown it; 0: any may have
	shared bool          // see [judge.Attempt]
}

var errNoRestart = errors.New("playing it again would bring the target down, and Assay cannot restart it without --start")

var errNoTrigger = errors.New("this run did not look further for the trigger; assay replay does")

var errUnrecorded = errors.New("it needs other clients that leave or are refused, which a script does not play; assay replay does")

// reproducer returns the function that makes the program for a symptom, from the first of the sources that yields one.
func reproducer(s *wire.Client, symptom conformance.Symptom, needs []need, sources ...source) repro.Maker {
	return func() (r *repro.Repro, outcome repro.Outcome, err error) {
		if symptom.Crash != "" && !s.CanRevive() {
			return nil, outcome, errNoTrigger
		}
		if symptom.Kind == conformance.SymptomCrash && !s.CanRevive() {
			return nil, outcome, errNoRestart
		}
		if symptom == judge.LosesInBurst {
			return nil, outcome, repro.ErrLong // a single message of the burst would be lost only by chance
		}
		ref, err := reference.Start(s.Context())
		if err != nil {
			return nil, outcome, err
		}
		defer ref.Stop()
		for _, from := range sources {
			if from.ledger == nil {
				continue
			}
			if from.ledger.Record.Lacking {
				return nil, outcome, errUnrecorded
			}
			// The journal lacks the bulk of a very large frame, and trying the rest would only wait out one deadline after another.
			if symptom.Subject == judge.SizeLimit && from.ledger.Record.Incomplete() {
				err = repro.ErrLong
				continue
			}
			f := finding(s, symptom, ref)
			from.describe(f, needs)
			if from.ledger.Record.Added != nil {
				allowForSettings(s, f, from)
			}
			if r, outcome, err = reproduce.Program(f); err == nil {
				break
			}
		}
		return r, outcome, err
	}
}

// maxSuspects is how many connections are tried where a check does not say which has shown its finding.
const maxSuspects = 4

// finding returns one that still lacks its exchange.
func finding(s *wire.Client, symptom conformance.Symptom, ref *conformance.Reference) *reproduce.Finding {
	f := &reproduce.Finding{
		Symptom: symptom, ClosedByTarget: map[int]bool{}, TargetScheme: s.Target().Scheme, Login: secretHeaders(s),
		Handshake: handshake(s), Listed: map[string]reproduce.Place{}, Timing: s.Timing(), Pause: 4 * s.Known.PerFrame,
	}
	f.OnReference = func(r *repro.Repro) repro.Outcome { return playOnReference(s.Context(), r, ref) }
	f.OnTarget = func(r *repro.Repro, places map[string]reproduce.Place) repro.Outcome {
		outcome := playOnTarget(s, r, places, targetPlay{})
		if symptom.Kind == conformance.SymptomCrash {
			outcome.Shows = s.Killed() && outcome.Shows
		}
		return outcome
	}
	if listed := s.Section().Destinations; listed != nil {
		for _, name := range listed.Queues {
			f.Listed[name] = reproduce.Queue
		}
		for _, name := range listed.Topics {
			f.Listed[name] = reproduce.Topic
		}
	}
	return f
}

// describe gives a finding the exchange.
func (from source) describe(f *reproduce.Finding, needs []need) {
	taken, features := from.ledger.Record, from.features(f.Symptom, needs)
	for i, e := range taken.Entries {
		n := int(e.Conn) - 1
		event := reproduce.Event{Conn: n, At: e.At, Version: e.Version, Wrote: e.Wrote, Closes: e.Leaves, Reset: e.Reset, HangsUp: e.HangsUp}
		if e.Got != nil {
			event.Got = wholeFrame(e.Got)
		}
		event.Features = features[i]
		f.Events = append(f.Events, event)
		f.Suspects = slices.Insert(slices.DeleteFunc(f.Suspects, func(o int) bool { return o == n }), 0, n)
	}
	for n, c := range taken.Conns {
		f.ClosedByTarget[n] = c.Ending != conformance.Open && c.Ending != conformance.Ours
		if c.Unfinished != nil {
			f.Events = append(f.Events, reproduce.Event{Conn: n, Got: c.Unfinished})
		}
	}
	f.Suspects = f.Suspects[:min(len(f.Suspects), maxSuspects)]
	if from.conn != 0 {
		f.Suspects = []int{int(from.conn) - 1}
	}
}

// features returns what the headline names, by the entries of the journal that end a frame which has it.
func (from source) features(symptom conformance.Symptom, needs []need) map[int][]string {
	if symptom.Base() == monitor.LastHeaderWins.Headline {
		needs = append(slices.Clip(needs), repeatNeed)
	}
	features := map[int][]string{}
	for _, st := range from.ledger.Steps {
		if st.Leaves {
			continue
		}
		for _, n := range needs {
			if n.in(inScenario(st.Step, "")) {
				features[st.Entry] = append(features[st.Entry], n.when)
			}
		}
		if symptom.InvalidInput && !st.Valid {
			features[st.Entry] = append(features[st.Entry], "a frame is invalid")
		}
	}
	return features
}

func wholeFrame(f *wire.Frame) []byte {
	if len(f.Raw) < codec.MaxKeptRaw {
		return f.Raw
	}
	return slices.Concat([]byte(f.Head+"\n\n"), f.Body, []byte{0})
}

// secretHeaders returns what the profile adds to CONNECT.
func secretHeaders(s *wire.Client) []wire.Header {
	return slices.DeleteFunc(s.ConnectFrame("").Headers, func(h wire.Header) bool { return h.Name == "accept-version" || h.Name == "host" })
}

func handshake(s *wire.Client) *reproduce.Handshake {
	if !strings.HasPrefix(s.Target().Scheme, "ws") {
		return nil
	}
	given, h := s.Profile().WebSocket, &reproduce.Handshake{}
	if given.Subprotocols == nil {
		given.Subprotocols = traits.Subprotocols
	}
	if len(given.Subprotocols) > 0 {
		h.Public = append(h.Public, wire.Header{Name: "Sec-WebSocket-Protocol", Value: strings.Join(given.Subprotocols, ", ")})
	}
	if given.Origin != "" {
		h.Public = append(h.Public, wire.Header{Name: "Origin", Value: given.Origin})
	}
	for _, name := range slices.Sorted(maps.Keys(given.Header)) {
		h.Secret = append(h.Secret, wire.Header{Name: name})
	}
	return h
}

// loginValues returns the lines that a script would take from the environment.
func loginValues(r *repro.Repro, login []wire.Header) map[string]string {
	values := map[string]string{}
	for _, n := range r.Names {
		values[n.Token] = ""
	}
	for _, h := range login {
		values[repro.FromEnvironment("STOMP", h.Name).Token] = h.Name + ":" + h.Value + "\n"
	}
	return values
}

// A targetPlay says how a program is played.
type targetPlay struct {
	lasts bool          // its subscriptions may outlast it
	quick time.Duration // see [repro.Peer]
}

func playOnTarget(s *wire.Client, r *repro.Repro, places map[string]reproduce.Place, how targetPlay) (outcome repro.Outcome) {
	s.Try(func(ctx context.Context, t *conformance.T) {
		x := wire.NewClient(t)
		values := loginValues(r, secretHeaders(s))
		for i, n := range r.Names {
			if n.Variable == "" {
				values[n.Token] = valueOf(x, n, places[n.Token])
			}
			if n.Variable == "" && !n.Unique {
				r.Names[i].Text = repro.TextOf(values[n.Token]) // the script uses the listed destinations that it was played on
			}
		}
		peer := repro.Peer{Dial: casecontext.ConnectionsOf(ctx).Dial, Values: values, Quick: how.quick}
		play := func(ctx context.Context) repro.Outcome {
			if how.lasts {
				removeSubscriptionsOf(x, r, values)
			}
			return r.Play(ctx, peer)
		}
		outcome = play(ctx)
		outcome.Again = func(ctx context.Context) repro.Outcome {
			for _, n := range r.Names {
				if n.Unique {
					values[n.Token] = valueOf(x, n, places[n.Token])
				}
			}
			return play(ctx)
		}
	})
	return outcome
}

// valueOf returns a fresh name, or a listed destination that is this trial's alone.
func valueOf(s *wire.Client, n repro.Name, place reproduce.Place) string {
	switch {
	case !n.Unique && place == reproduce.Queue:
		return s.Queue()
	case !n.Unique:
		return s.Topic()
	case place == reproduce.Queue:
		name := s.Unique(s.Known.NamePrefix() + "q")
		s.MayHold(s.Section().QueueName(name))
		return name
	case place == reproduce.Topic:
		name := s.Unique(s.Known.NamePrefix() + "t")
		s.MayHold(s.Section().TopicName(name))
		return name
	}
	return s.Unique("n")
}

// referenceIsDone is far longer than the reference needs to answer, also on a busy machine.
const referenceIsDone = 150 * time.Millisecond

func playOnReference(ctx context.Context, r *repro.Repro, ref *conformance.Reference) repro.Outcome {
	address := "tcp://" + ref.Address
	if strings.HasPrefix(r.Scheme, "ws") {
		address = ref.WebSocket
	}
	parsed, err := transport.ParseAddress(address, mask.AddressShape(address))
	if err != nil {
		return repro.Outcome{}
	}
	dialer, err := transport.NewDialer(parsed, transport.Options{Subprotocols: traits.Subprotocols})
	if err != nil {
		return repro.Outcome{}
	}
	own := conformance.SectionOf[traits.Section](ref.Profile)
	values := loginValues(r, []wire.Header{{Name: "login", Value: own.Login}, {Name: "passcode", Value: own.Passcode}})
	for _, n := range r.Names {
		if n.Variable == "" {
			values[n.Token] = n.Text.Raw() + rand.Text()[:8]
		}
	}
	return withReferenceTopics(r).Play(ctx, repro.Peer{Dial: dialer.Dial, Values: values, Quick: referenceIsDone})
}

var topicLine = regexp.MustCompile(`\ndestination:[^\r\n{]*(\{t\d+\})`)

// withReferenceTopics spells the topics of a program as the reference does. It would take "topic.x" for a queue, and a program would then
// accuse every target that gives a message to both of two subscribers.
func withReferenceTopics(r *repro.Repro) *repro.Repro {
	own := *r
	own.Steps = slices.Clone(r.Steps)
	for i, step := range own.Steps {
		own.Steps[i].Text = repro.TextOf(topicLine.ReplaceAllString(step.Text.Raw(), "\ndestination:/topic/$1"))
	}
	return &own
}

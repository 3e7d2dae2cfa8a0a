package wire

import (
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/internal/transport"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/reproduce"
)

// Subprotocols are offered on a WebSocket, unless the profile names others.
var Subprotocols = []string{"v12.stomp", "v11.stomp", "v10.stomp"}

// SizeLimit is the subject of the symptoms of a target that mishandles a frame over its size limit.
const SizeLimit = "limit"

// A source is an exchange that has shown a symptom.
type source struct {
	recorder *recorder
	conn     *Conn // that has shown it; nil: any may have
}

var errNoRestart = errors.New("playing it again would bring the target down, and Assay cannot restart it without --start")

var errNoTrigger = errors.New("this run did not look further for the trigger; assay replay does")

var errUnrecorded = errors.New("it needs other clients that leave or are refused, which a script does not play; assay replay does")

// reproducer returns the function that makes the program for a symptom, from the first of the sources that yields one.
func (s *T) reproducer(symptom conformance.Symptom, needs []need, sources ...source) repro.Maker {
	if s.Known.Reference == nil {
		return nil
	}
	return func() (r *repro.Repro, outcome repro.Outcome, err error) {
		if symptom.Crash != "" && !s.CanRevive() {
			return nil, outcome, errNoTrigger
		}
		if symptom.Kind == conformance.SymptomCrash && !s.CanRevive() {
			return nil, outcome, errNoRestart
		}
		if symptom == LosesInBurst {
			return nil, outcome, repro.ErrLong // a single message of the burst would be lost only by chance
		}
		ref, err := s.Known.Reference(s.Context())
		if err != nil {
			return nil, outcome, err
		}
		defer ref.Stop()
		for _, from := range sources {
			if from.recorder == nil {
				continue
			}
			if from.recorder.s.Unrecorded {
				return nil, outcome, errUnrecorded
			}
			// The journal lacks the bulk of a very large frame, and trying the rest would only wait out one deadline after another.
			if symptom.Subject == SizeLimit && from.recorder.s.ledgerSoFar().incomplete() {
				err = repro.ErrLong
				continue
			}
			f := s.finding(symptom, ref)
			from.describe(f, needs)
			if played := from.recorder.s; played.settings != nil {
				s.allowForSettings(f, played)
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
func (s *T) finding(symptom conformance.Symptom, ref *conformance.Reference) *reproduce.Finding {
	f := &reproduce.Finding{
		Symptom: symptom, ClosedByTarget: map[int]bool{}, TargetScheme: s.Target().Scheme, Login: s.secretHeaders(),
		Handshake: s.handshake(), Listed: map[string]reproduce.Place{}, Timing: s.Timing(), Pause: 4 * s.Known.perFrame,
	}
	f.OnReference = func(r *repro.Repro) repro.Outcome { return playOnReference(s.Context(), r, ref) }
	f.OnTarget = func(r *repro.Repro, places map[string]reproduce.Place) repro.Outcome {
		outcome := s.playOnTarget(r, places, targetPlay{})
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
	conns, features := from.recorder.conns, from.features(f.Symptom, needs)
	for i, e := range from.recorder.journal.entries {
		n := slices.Index(conns, e.conn)
		event := reproduce.Event{Conn: n, At: e.at, Version: e.version, Wrote: e.wrote, Closes: e.leaves, Reset: e.reset}
		if e.got != nil {
			event.Got = wholeFrame(e.got)
		}
		event.Features = features[i]
		f.Events = append(f.Events, event)
		f.Suspects = slices.Insert(slices.DeleteFunc(f.Suspects, func(o int) bool { return o == n }), 0, n)
	}
	for n, p := range conns {
		how, _ := p.Socket.Ending()
		f.ClosedByTarget[n] = how != conformance.Open && how != conformance.Ours
		if p.Reader.Partial() {
			f.Events = append(f.Events, reproduce.Event{Conn: n, Got: p.Reader.Buf})
		}
	}
	f.Suspects = f.Suspects[:min(len(f.Suspects), maxSuspects)]
	if n := slices.Index(conns, from.conn); n >= 0 {
		f.Suspects = []int{n}
	}
}

// features returns what the headline names, by the entries of the journal that end a frame which has it.
func (from source) features(symptom conformance.Symptom, needs []need) map[int][]string {
	if symptom.Base() == monitor.LastHeaderWins.Headline {
		needs = append(slices.Clip(needs), repeatNeed)
	}
	features := map[int][]string{}
	for _, st := range from.recorder.s.ledgerSoFar().steps {
		if st.leaves {
			continue
		}
		for _, n := range needs {
			if n.in(st.inScenario("")) {
				features[st.entry] = append(features[st.entry], n.when)
			}
		}
		if symptom.InvalidInput && !st.valid {
			features[st.entry] = append(features[st.entry], "a frame is invalid")
		}
	}
	return features
}

func wholeFrame(f *Frame) []byte {
	if len(f.Raw) < codec.MaxKeptRaw {
		return f.Raw
	}
	return slices.Concat([]byte(f.Head+"\n\n"), f.Body, []byte{0})
}

// secretHeaders returns what the profile adds to CONNECT.
func (s *T) secretHeaders() []Header {
	return slices.DeleteFunc(s.ConnectFrame("").Headers, func(h Header) bool { return h.Name == "accept-version" || h.Name == "host" })
}

func (s *T) handshake() *reproduce.Handshake {
	if !strings.HasPrefix(s.Target().Scheme, "ws") {
		return nil
	}
	given, h := s.Profile().WebSocket, &reproduce.Handshake{}
	if given.Subprotocols == nil {
		given.Subprotocols = Subprotocols
	}
	if len(given.Subprotocols) > 0 {
		h.Public = append(h.Public, Header{Name: "Sec-WebSocket-Protocol", Value: strings.Join(given.Subprotocols, ", ")})
	}
	if given.Origin != "" {
		h.Public = append(h.Public, Header{Name: "Origin", Value: given.Origin})
	}
	for _, name := range slices.Sorted(maps.Keys(given.Header)) {
		h.Secret = append(h.Secret, Header{Name: name})
	}
	return h
}

// loginValues returns the lines that a script would take from the environment.
func loginValues(r *repro.Repro, login []Header) map[string]string {
	values := map[string]string{}
	for _, n := range r.Names {
		values[n.Token] = ""
	}
	for _, h := range login {
		values[repro.FromEnvironment("STOMP", h.Name).Token] = h.Name + ":" + h.Value + "\n"
	}
	return values
}

// allowForSettings has the subscriptions of a finding's programs removed. The reference has none of a vendor's features, so for those the
// target itself says what is to be expected, when it gets the same program without the settings.
func (s *T) allowForSettings(f *reproduce.Finding, played *T) {
	f.OnTarget = func(r *repro.Repro, places map[string]reproduce.Place) repro.Outcome {
		return s.playOnTarget(r, places, targetPlay{lasts: true})
	}
	if !played.shared {
		return
	}
	f.OnReference = func(r *repro.Repro) repro.Outcome {
		plain, places := *r, map[string]reproduce.Place{}
		plain.Steps = slices.Clone(r.Steps)
		for i, step := range plain.Steps {
			plain.Steps[i].Text = repro.TextOf(played.settings.withoutSettings(step.Text.Raw()))
		}
		for _, n := range r.Names {
			places[n.Token] = map[string]reproduce.Place{"q": reproduce.Queue, "t": reproduce.Topic}[scenario.KindOf(n.Token)]
		}
		return s.playOnTarget(&plain, places, targetPlay{lasts: true, quick: s.Timing().Reply / 2})
	}
}

// A targetPlay says how a program is played.
type targetPlay struct {
	lasts bool          // its subscriptions may outlast it
	quick time.Duration // see [repro.Peer]
}

func (s *T) playOnTarget(r *repro.Repro, places map[string]reproduce.Place, how targetPlay) (outcome repro.Outcome) {
	s.Try(func(ctx context.Context, t *conformance.T) {
		x := NewT(t)
		values := loginValues(r, s.secretHeaders())
		for i, n := range r.Names {
			if n.Variable == "" {
				values[n.Token] = x.valueOf(n, places[n.Token])
			}
			if n.Variable == "" && !n.Unique {
				r.Names[i].Text = repro.TextOf(values[n.Token]) // the script uses the listed destinations that it was played on
			}
		}
		peer := repro.Peer{Dial: casecontext.ConnectionsOf(ctx).Dial, Values: values, Quick: how.quick}
		play := func(ctx context.Context) repro.Outcome {
			if how.lasts {
				x.removeSubscriptionsOf(r, values)
			}
			return r.Play(ctx, peer)
		}
		outcome = play(ctx)
		outcome.Again = func(ctx context.Context) repro.Outcome {
			for _, n := range r.Names {
				if n.Unique {
					values[n.Token] = x.valueOf(n, places[n.Token])
				}
			}
			return play(ctx)
		}
	})
	return outcome
}

// valueOf returns a fresh name, or a listed destination that is this trial's alone.
func (s *T) valueOf(n repro.Name, place reproduce.Place) string {
	switch {
	case !n.Unique && place == reproduce.Queue:
		return s.Queue()
	case !n.Unique:
		return s.Topic()
	case place == reproduce.Queue:
		name := s.Unique(s.Known.prefix() + "q")
		s.Known.MayHold(s.Section().QueueName(name))
		return name
	case place == reproduce.Topic:
		name := s.Unique(s.Known.prefix() + "t")
		s.Known.MayHold(s.Section().TopicName(name))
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
	dialer, err := transport.NewDialer(parsed, transport.Options{Subprotocols: Subprotocols})
	if err != nil {
		return repro.Outcome{}
	}
	own := conformance.SectionOf[Section](ref.Profile)
	values := loginValues(r, []Header{{Name: "login", Value: own.Login}, {Name: "passcode", Value: own.Passcode}})
	for _, n := range r.Names {
		if n.Variable == "" {
			values[n.Token] = n.Text.Raw() + rand.Text()[:8]
		}
	}
	return r.Play(ctx, repro.Peer{Dial: dialer.Dial, Values: values, Quick: referenceIsDone})
}

package wire

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/longlock"
	"github.com/assay/assay/conformance/internal/syncmap"
)

// Behaviour is how a target acts where STOMP leaves it a choice. The probe fills it in, and cases read it.
type Behaviour struct {
	Versions    []string // all that it negotiates, whatever the profile asks for
	Reorders    bool     // messages of one sender were seen to overtake each other
	LostInBurst bool     // a burst of the probe has lost messages
	paced       bool     // see [Section.Paced]
	MaxBody     int      // the largest body that it was seen to take; 0: it took every size tried
	MaxHeader   int      // the same of a header value
	MaxHeaders  int      // the same of the number of user headers
	// Undelivered says, with the remedy, that the target confirms what is sent to its queues or its topics and delivers none of it.
	Undelivered string
	// Reference starts the reference broker, which says what a reproduction is to expect; nil: none is made.
	Reference func(context.Context) (*conformance.Reference, error)
	// Play takes the steps of an experiment; nil: none is made.
	Play func(*Experiment)

	probing                    bool // so that it is not known yet which frames the target takes
	host, best                 string
	unreceipted                map[string]bool   // commands
	refused                    map[string]string // commands, with the message of the ERROR
	absent                     map[string]string // options, with the reason
	noQueueNames, noTopicNames bool              // nothing is delivered under such a name
	listed                     *listed           // nil: destinations are generated
	stopped                    []stoppage        // listed destinations that the probe has seen stop working
	noneLeft                   bool              // too few of the others are left for any case
	acksBySubscription         bool              // an ACK of 1.0 is refused unless it names the subscription, as one of 1.1 does
	redeliveryDelay            time.Duration     // after the consumer has left
	forms                      []form            // that it insists on
	overlooksResets            bool              // a consumer whose connection was reset goes on taking messages
	plain                      bool              // generated names are letters and digits only
	retains, topicsRetain      bool              // without a subscriber
	perFrame                   time.Duration     // that it takes for a frame of a burst
	age                        ageCounter
	deliversTwice              bool
	plainFaults                []string // headlines of what the monitor found in the plainest exchanges
	notes                      []conformance.Note
	taken, unreached           int // by the cleanups so far

	drainsPerConn atomic.Int32 // how many subscriptions it takes on one connection; 0: all of a drain
	found         syncmap.Map  // by Once
	emptied       syncmap.Map  // by Emptied
	unrefused     syncmap.Map  // the kinds of invalid frame that got no ERROR
	accepted      syncmap.Map  // by acceptanceKey
	unfit         syncmap.Map  // by unfitKey
	failsSplits   atomic.Bool  // an experiment has failed for nothing but a frame in two packets
	shortIDs      atomic.Int64
	errs          atomic.Bool // an ERROR has arrived in some case

	mu       sync.Mutex
	undrawn  map[string]bool // destinations that may still hold messages
	undo     []Undo
	declared map[string][]Header // by destination, since the last cleanup

	// RealNames is held by the one play that uses an application's own destinations.
	RealNames longlock.Mutex
}

func newBehaviour() *Behaviour {
	return &Behaviour{
		best: "1.2", unreceipted: map[string]bool{}, refused: map[string]string{}, absent: map[string]string{}, undrawn: map[string]bool{},
		declared: map[string][]Header{},
	}
}

func (b *Behaviour) note(key, format string, args ...any) {
	b.notes = append(b.notes, conformance.Note{Key: key, Value: fmt.Sprintf(format, args...)})
}

// Once returns what an experiment found when it was first run under that name.
func (b *Behaviour) Once(name string, experiment func() bool) bool {
	found, ok := b.found.Load(name)
	if !ok {
		found, _ = b.found.LoadOrStore(name, experiment())
	}
	return found.(bool)
}

// neverErrs reports whether several kinds of invalid frame have gone without an ERROR, and no frame has had one.
func (b *Behaviour) neverErrs() bool {
	return b.unrefused.Len() >= 3 && !b.errs.Load()
}

// TopicsRetain reports whether a topic keeps a message for a later subscriber.
func (b *Behaviour) TopicsRetain() bool { return b.topicsRetain }

// RedeliveryDelay returns how long a message took to return after its consumer had left.
func (b *Behaviour) RedeliveryDelay() time.Duration { return b.redeliveryDelay }

// leave takes over the balance of messages that a case sent and did not take.
func (b *Behaviour) leave(balance map[string]int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for destination, n := range balance {
		if kind := generatedKind(destination); n > 0 && b.retains && (kind == "q" || b.topicsRetain && kind == "t") {
			b.undrawn[strings.TrimLeft(destination, " ")] = true
		}
	}
}

// leftovers returns each destination once.
func (b *Behaviour) leftovers() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	defer clear(b.undrawn)
	return slices.Sorted(maps.Keys(b.undrawn))
}

// MayHold has a destination emptied at the end of the run, for a case that writes past the monitor.
func (b *Behaviour) MayHold(destination string) { b.leave(map[string]int{destination: 1}) }

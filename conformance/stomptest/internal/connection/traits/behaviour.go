package traits

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
)

// Behaviour is how a target acts where STOMP leaves it a choice. The probe fills it in, and each case gets a copy.
type Behaviour struct {
	Probing bool // the value is not complete yet, so that it is not known which frames the target takes

	Versions    []string // all that it negotiates, whatever the profile asks for
	Host, Best  string
	Unreceipted map[string]bool   // commands
	Refused     map[string]string // commands, with the message of the ERROR
	Absent      map[string]string // options, with the reason

	NoQueueNames, NoTopicNames bool // nothing is delivered under such a name
	Plain                      bool // generated names are letters and digits only
	Retains, TopicsRetain      bool // without a subscriber
	// Undelivered says, with the remedy, that the target confirms what is sent to its queues or its topics and delivers none of it.
	Undelivered string

	Listed   []string   // the existing destinations that cases use; nil: destinations are generated
	Stopped  []Stoppage // listed destinations that the probe has seen stop working
	NoneLeft bool       // too few of the others are left for any case

	Reorders        bool          // messages of one sender were seen to overtake each other
	LostInBurst     bool          // a burst of the probe has lost messages
	PerFrame        time.Duration // that it takes for a frame of a burst
	RedeliveryDelay time.Duration // after the consumer has left
	MaxBody         int           // the largest body that it was seen to take; 0: it took every size tried
	MaxHeader       int           // the same of a header value
	MaxHeaders      int           // the same of the number of user headers

	Paced              bool   // see [Section.Paced]
	Forms              []Form // that it insists on
	AcksBySubscription bool   // an ACK of 1.0 is refused unless it names the subscription, as one of 1.1 does
	OverlooksResets    bool   // a consumer whose connection was reset goes on taking messages
	DeliversTwice      bool
	PlainFaults        []string // headlines of what the monitor found in the plainest exchanges

	Notes []conformance.Note
}

// Unprobed returns what is assumed of a target before the probe.
func Unprobed() Behaviour {
	return Behaviour{Best: "1.2", Unreceipted: map[string]bool{}, Refused: map[string]string{}, Absent: map[string]string{}}
}

// clone shares nothing with b.
func (b Behaviour) clone() Behaviour {
	b.Unreceipted, b.Refused, b.Absent = maps.Clone(b.Unreceipted), maps.Clone(b.Refused), maps.Clone(b.Absent)
	b.Versions, b.Listed, b.Stopped = slices.Clone(b.Versions), slices.Clone(b.Listed), slices.Clone(b.Stopped)
	b.Forms, b.PlainFaults, b.Notes = slices.Clone(b.Forms), slices.Clone(b.PlainFaults), slices.Clone(b.Notes)
	return b
}

func (b *Behaviour) Note(key, format string, args ...any) {
	b.Notes = append(b.Notes, conformance.Note{Key: key, Value: fmt.Sprintf(format, args...)})
}

// OneRead is the size of the smallest usual read buffer.
const OneRead = 4 << 10

// A server may close a session that is sent more than it can take.
const HeavyTraffic = 512 << 10

// The most that the probe tries, or takes for granted. A server may have limits beyond them.
const (
	ProbedBody   = 64 << 10
	ProbedHeader = 1000
	ProbedSends  = 500
	FewHeaders   = 10
	FewOpen      = 8 // subscriptions, and transactions
)

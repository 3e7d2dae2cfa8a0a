package client

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A habit is what an application does with every message, inside its library's callback or loop.
type habit struct {
	name    string
	clause  string // completes "when the application …"
	order   driver.Fields
	needs   []string
	command string // of the frame that each message leads to, if any
}

var habits = []habit{
	{name: "slow", clause: "takes a moment for each message", order: driver.Fields{"do": "block", "wait": 1}},
	{
		name: "reply", clause: "replies to each message", command: "SEND",
		order: driver.Fields{"do": "send", "destination": "/queue/replies", "body": driver.Octets("reply"), "text": true},
	},
	{
		name: "forward", clause: "forwards each message", command: "SEND", needs: []string{driver.Forwards},
		order: driver.Fields{"do": "forward", "destination": onward},
	},
	{name: "ack", clause: "acknowledges each message", command: "ACK", needs: []string{driver.ChoiceOfAck}, order: driver.Fields{"do": "ack"}},
	{name: "nack", clause: "sends NACK for each message", command: "NACK", needs: []string{driver.ChoiceOfAck, traits.Nack}, order: driver.Fields{"do": "nack"}},
}

func (h habit) isPossible(c *driver.T) bool {
	lacks := func(option string) bool { return !c.Has(option) }
	return !slices.ContainsFunc(h.needs, lacks) && (h.command != "NACK" || c.Best() != "1.0")
}

// A routine is a session in which an application keeps to its habits while messages arrive.
type routine struct {
	Habits []string `json:"habits,omitempty"`
	// These are words and no numbers, since the smallest burst that has shown a race would seldom show it again.
	Burst string `json:"burst,omitempty"` // a key of bursts
	Body  string `json:"body,omitempty"`  // a key of bodySizes
	// Leaves is the order that the first callback carries out besides: unsubscribe or disconnect.
	Leaves string `json:"leaves,omitempty"`
	End    string `json:"end,omitempty"` // a key of endings: how the broker ends the connection behind the burst
}

// The larger bursts fill the queues that a library has between its socket and the application. One that takes turns at random between
// reading and writing falls behind by the square root of their length.
const (
	dozens   = "dozens"
	hundreds = "hundreds"
	thousand = "thousand"
)

var (
	bursts    = map[string]int{"": 2, dozens: 33, hundreds: 300, thousand: 1000}
	bodySizes = map[string]int{"": 0, "large": 40 << 10}
	leavings  = map[string]string{"": "", "unsubscribe": "unsubscribes", "disconnect": "disconnects"}
	endings   = map[string]string{"": "", "close": "closes the connection", "reset": "resets the connection", "error": "sends an ERROR"}
)

// habitCases are the routines of most consumers.
func habitCases() (cases []conformance.Case) {
	for _, x := range []struct {
		name, title string
		routine
	}{
		{"answers-a-burst", "each message can be answered and acknowledged while its burst is still coming", routine{Habits: []string{"reply", "ack"}, Burst: hundreds}},
		{"replies-slowly", "a slow application can reply to each of many large messages", routine{Habits: []string{"slow", "reply"}, Burst: dozens, Body: "large"}},
		{"loses-the-connection", "a slow application that replies to each message learns of a close", routine{Habits: []string{"slow", "reply"}, Burst: dozens, End: "close"}},
	} {
		needs := []string{driver.Habits}
		for _, h := range x.habits() {
			needs = append(needs, h.needs...)
		}
		cases = append(cases, conformance.Case{
			ID: "stomp/client/habit/" + x.name, Title: x.title, Laws: []string{callbackLaw}, Needs: conformance.Needs{Options: needs}, Run: driver.Run(x.play),
		})
	}
	return cases
}

func drawRoutine(c *driver.T, r *rand.Rand) routine {
	possible := slices.DeleteFunc(slices.Clone(habits), func(h habit) bool { return !h.isPossible(c) })
	x := routine{Burst: generate.OneOf(r, "", dozens, dozens, hundreds, thousand), End: generate.OneOf(r, "", "", "", "close", "reset", "error")}
	for _, h := range append(generate.UpTo(r, 2, possible...), generate.OneOf(r, possible...)) {
		if settlesTwice := h.settles() && slices.ContainsFunc(x.habits(), habit.settles); !settlesTwice && !slices.Contains(x.Habits, h.name) {
			x.Habits = append(x.Habits, h.name)
		}
	}
	if bursts[x.Burst] <= bursts[dozens] && r.IntN(3) == 0 {
		x.Body = "large"
	}
	if c.Has(driver.Reactions) && r.IntN(4) == 0 {
		x.Leaves = generate.OneOf(r, "unsubscribe", "disconnect")
	}
	return x
}

func (h habit) settles() bool { return h.command == "ACK" || h.command == "NACK" }

// habits returns them in the order in which the application carries them out.
func (x routine) habits() []habit {
	return slices.DeleteFunc(slices.Clone(habits), func(h habit) bool { return !slices.Contains(x.Habits, h.name) })
}

func (x routine) features() []string {
	return append(slices.Clone(x.Habits), "burst "+x.Burst, "body "+x.Body, "leaves "+x.Leaves, "ends "+x.End)
}

func (x routine) isValid() bool {
	_, burst := bursts[x.Burst]
	_, body := bodySizes[x.Body]
	_, leaves := leavings[x.Leaves]
	_, end := endings[x.End]
	return burst && body && leaves && end && len(x.habits()) == len(x.Habits)
}

// condition completes "when …".
func (x routine) condition() string {
	var clauses []string
	for _, h := range x.habits() {
		clauses = append(clauses, h.clause)
	}
	if x.Leaves != "" {
		clauses = append(clauses, leavings[x.Leaves]+" in a callback")
	}
	text := "the application " + english.OxfordWordSeries(clauses, "and")
	switch {
	case x.Burst != "":
		text += strings.Join(strings.Fields(fmt.Sprintf(", in a burst of %d %s messages", bursts[x.Burst], x.Body)), " ")
	case x.Body != "":
		text += ", with " + x.Body + " messages"
	}
	if x.End != "" {
		text += ", and the broker " + endings[x.End]
	}
	return text
}

// play holds a fault against the habits only if the same traffic does no harm without them.
func (x routine) play(c *driver.T) {
	switch {
	case !x.isValid():
		c.Inconclusive("the steps of the replay are invalid: %+v", x)
	case len(x.Habits) == 0 || slices.ContainsFunc(x.habits(), func(h habit) bool { return !h.isPossible(c) }):
		c.Unsupported("the testee has none of these habits: %v", x.Habits)
	}
	b := x.try(c)
	if c.Step(); b == nil {
		return
	}
	control := c.Try(driver.Run(func(c *driver.T) {
		if b := (routine{Burst: x.Burst, Body: x.Body, Leaves: x.Leaves, End: x.End}).try(c); b != nil {
			c.Unsupported("%s", b.Seen)
		}
		c.Step()
	}))
	if control.Verdict != conformance.Pass {
		c.Unsupported("the client does not get through this traffic even if the application has no habit: %s", control.Reason)
	}
	b.Law, b.Reason = callbackLaw, b.Reason+" whatever the application does with each message"
	b.Symptom = driver.Because(b.Reason, b.Symptom.If(x.condition()))
	c.Stopped(*b)
}

// try returns what has gone wrong; nil if nothing has.
func (x routine) try(c *driver.T) *conformance.Break {
	p, mode := c.Connect(), "auto"
	if slices.ContainsFunc(x.habits(), habit.settles) {
		mode = "client-individual"
		if p.Version == "1.0" {
			mode = "client"
		}
	}
	sub := c.SubscribeAs(p, "own", mode)
	x.install(c)
	if x.Leaves != "" || slices.Contains(x.Habits, "forward") {
		c.Unmonitored(p) // the application goes on after it has left, or gives a SEND the headers of a MESSAGE
	}
	// Once a connection is ending, any call may fail. Only an earlier message shows that the habits do anything.
	if x.Leaves != "" || x.End != "" {
		first := &burst{Subscription: sub, count: 1}
		first.write()
		if b := first.awaitHabits(x.habits()); b != nil {
			c.Unsupported("the habits fail even with one message, which other cases judge: %s", b.Seen)
		}
	}
	if x.Leaves != "" {
		c.Do("react", driver.Fields{"on": "message", "then": driver.Fields{"do": x.Leaves, "id": "own", "wait": c.Timing().Reply.Milliseconds() / 2}})
	}
	s := &burst{Subscription: sub, count: bursts[x.Burst], size: bodySizes[x.Body]}
	s.write()
	switch x.End {
	case "reset":
		p.Reset()
	case "error":
		p.Send(wire.NewFrame("ERROR", "message", "shutting down"))
		p.HangUp()
	case "close":
		p.HangUp()
	}
	switch {
	case x.Leaves != "":
		return s.awaitLeaving()
	case x.End != "":
		return s.awaitEnd()
	}
	return s.awaitHabits(x.habits())
}

func (x routine) install(c *driver.T) {
	wait := c.Timing().Reply.Milliseconds()
	var each []driver.Fields
	for _, h := range x.habits() {
		order := driver.Fields{"wait": wait}
		maps.Copy(order, h.order)
		each = append(each, order)
	}
	if each != nil {
		c.Do("habit", driver.Fields{"each": each})
	}
}

package sseserver

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/model/eventbusmodel"
)

// A history is the events of one case in one session, and the streams that have brought them. Events are numbered from 1. Each holds
// a token with its number, unless a witness numbers them.
type history struct {
	*wire.T
	session *wire.Session
	source  source   // nil: the feed makes its own events
	witness *witness // nil: events are recognised by their tokens
	known   behaviour
	prefix  string
	last    int
	refused map[int]bool // the target did not accept these, so they may arrive or not

	concurrent map[int]int // for events that were in flight together, the first of them

	monitor *monitor.Monitor
	ledger  *monitor.Ledger
	policy  monitor.Policy
	around  map[int][2]string // the text before and behind the token of each event that has any
	alone   map[int]string    // the text of each event that has no token

	trace       *trace // nil unless the case plays steps
	unmonitored bool   // the monitor knows nothing of restarts and evicted ids

	readers   map[string]*subscriber
	seen      map[int]*wire.Event // the events whose ids are known
	routine   []string            // the types of other events that come where there is no gap
	resumedAt map[string]cursor   // by reader, its latest Last-Event-ID
	counts    map[string]int
	points    []string // of coverage

	notedBuffer bool // its size
	lateHead    bool // the latest stream was answered only with its first event
	getsHistory bool // a new stream has brought earlier events

	unordered  int // the last event that was published together with others
	restarted  int // the last event before the latest restart
	unpromised int // the last event that a restart or large events may have pushed out of the replay buffer

	began       time.Time
	subscribers []*subscriber
	reader      *subscriber      // of the texts that deliver publishes
	fields      []publishedField // that are known to arrive
	choices     []string         // reasons that choseOnce has recorded
	generated   bool             // its input is
	isControl   bool             // it runs no controls of its own
	paused      bool             // the target or a connection has stood still during a control
	resumes     bool             // a stream was asked for with Last-Event-ID
	missed      int              // events, before the newest such stream
	limit       int              // of output tokens, with which an answer was asked for
	newLimitKey bool             // the server has refused max_tokens, and is sent max_completion_tokens
	changed     int              // the event whose text the monitor has found changed; 0: none
	largest     int              // octets behind a token
	when        string           // what the case adds to its controls, as the end of a headline
	example     string           // the values of this run that go with when
	sharedCheck bool             // other cases make the current check too
	simpler     func(*history)   // a further control for the current check
	attaches    bool             // the runner does not ask the case for a script
}

func newHistory(w *wire.T) *history {
	speak(w) // the login needs the version of HTTP
	return newHistoryIn(w, w.Open())
}

func newHistoryIn(w *wire.T, session *wire.Session) *history {
	known := speak(w)
	h := &history{
		T: w, session: session, known: known, prefix: w.Unique("assay") + "-n", refused: map[int]bool{}, concurrent: map[int]int{}, began: time.Now(),
		monitor: monitor.New(monitor.Config{}), policy: monitor.Policy{Known: known.shown}, around: map[int][2]string{}, alone: map[int]string{},
		readers: map[string]*subscriber{}, seen: map[int]*wire.Event{}, resumedAt: map[string]cursor{}, counts: map[string]int{},
	}
	h.source = sourceOf(h)
	h.ledger = h.monitor.Keep(&monitor.Ledger{Numbers: h.numbersIn, Bare: known.bare, Several: w.HTTP().Publish.Events > 1})
	h.ledger.Unordered = !h.orderIsJudged()
	if w.HTTP().SendsBase64() {
		h.ledger.Decode = decoded
	}
	return h
}

func (h *history) canPublish() bool { return h.source != nil }

func (h *history) token(n int) string { return fmt.Sprintf("%s%dx", h.prefix, n) }

// numbers returns those of the events that a stream has brought in e. A server may put several into one.
func (h *history) numbers(e *wire.Event) []int {
	if h.witness != nil {
		return h.witness.numbers(e)
	}
	return h.numbersIn(e.Data())
}

func (h *history) numbersIn(data string) (found []int) {
	for _, rest := range strings.Split(data, h.prefix)[1:] {
		digits, _, _ := strings.Cut(rest, "x")
		if n, err := strconv.Atoi(digits); err == nil && n > 0 && n <= h.last && !slices.Contains(found, n) {
			found = append(found, n)
		}
	}
	return found
}

// advance numbers the next event.
func (h *history) advance() {
	h.last++
	h.memory().published.Add(1)
}

// publish publishes plain events, each after the one before was accepted. With a witness, it returns once that has got as many.
func (h *history) publish(count int) {
	if h.witness != nil {
		h.witness.await(count)
		return
	}
	for range count {
		h.advance()
		text := h.markerText(h.last)
		h.source.publish(h.encode(text))
		h.ledger.Published(h.last, traffic.Publication{Text: text})
	}
}

// offer publishes a token with text around it, which the target may refuse. Fields are as for [wire.Session.Offer].
func (h *history) offer(before, after string, fields ...string) outcome {
	if before+after != "" && !h.fits(before+h.token(h.last+1)+after) {
		h.Unsupported("the text of this case is larger than http.largest-event")
	}
	h.largest, h.around[h.last+1] = max(h.largest, len(after)), [2]string{before, after}
	return h.submit(traffic.Publication{Text: before + h.token(h.last+1), Suffix: after}, fields...)
}

// submit asks the target to publish the next event.
func (h *history) submit(p traffic.Publication, fields ...string) outcome {
	h.advance()
	o := h.source.offer(h.encode(p.Text+p.Suffix), fields...)
	h.refused[h.last] = !o.accepted
	if o.accepted {
		h.ledger.Published(h.last, p)
	}
	return o
}

// expected returns the events up to last that the bus model gives a subscriber who resumes after an event.
func expected(after, last int) (numbers []int) {
	// The model's time grows with the square of the events, and a stall with small ones has thousands, for each reader.
	if last > 150 {
		for n := after + 1; n <= last; n++ {
			numbers = append(numbers, n)
		}
		return numbers
	}
	bus, err := eventbusmodel.NewBus(eventbusmodel.BusConfig{RingSize: last + 1, Slots: 1})
	if err != nil {
		panic(err)
	}
	state := bus.Init()
	do := func(a eventbusmodel.BusAction) (out eventbusmodel.BusOutput) {
		state, out, _ = bus.Do(state, a)
		return out
	}
	for range last {
		do(eventbusmodel.BusAction{Op: eventbusmodel.OpPublish, Input: eventbusmodel.Input{Type: "message"}})
	}
	do(eventbusmodel.BusAction{Op: eventbusmodel.OpSubscribe, Cursor: true, After: int64(after)})
	for {
		item := do(eventbusmodel.BusAction{Op: eventbusmodel.OpNext}).Item
		if item == nil {
			return numbers
		}
		if item.ID != 0 {
			numbers = append(numbers, int(item.ID))
		}
	}
}

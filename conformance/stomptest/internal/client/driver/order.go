package driver

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf16"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/stuck"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// Destinations of the control connection.
const (
	ordersPlace  = "/assay/orders"
	reportsPlace = "/assay/reports"
)

// steerPatience is how long the control connection may take to become one.
const steerPatience = 10 * time.Second

// Fields are the fields of an order.
type Fields map[string]any

// A Report is what a testee answered to an order.
type Report struct {
	N           int               `json:"n"`
	Unsupported string            `json:"unsupported"`
	Error       string            `json:"error"`
	Hangs       bool              `json:"hangs"`
	Panics      bool              `json:"panics"`
	Receipt     bool              `json:"receipt"`
	Timeout     bool              `json:"timeout"`
	Library     string            `json:"library"`
	Release     string            `json:"version"` // of the library for hello, of the protocol for connect
	Language    string            `json:"language"`
	Settings    string            `json:"settings"`
	Can         []string          `json:"can"`
	ID          string            `json:"id"`
	Event       string            `json:"event"`
	Message     int               `json:"message"`
	Headers     map[string]string `json:"headers"`
	Body        []byte            `json:"body"`
	Size        int               `json:"size"`
	SHA256      string            `json:"sha256"`
	Reason      string            `json:"reason"`
	Stacks      []stuck.Stack     `json:"stacks"`
}

// A Lost error says that an order has come to no end: the call hangs, or the testee has ended.
type Lost struct {
	Order     string
	ended     string // how the testee ended; empty if it still runs
	abandoned string // the testee's error, if it has reported the hang itself
}

func (e *Lost) Error() string {
	switch {
	case e.ended != "":
		return fmt.Sprintf("no report on %q: the client ended: %s", e.Order, e.ended)
	case e.abandoned != "":
		return "the testee reports a hang: " + e.abandoned
	}
	return fmt.Sprintf("no report on %q in time: the client hangs", e.Order)
}

// Hangs reports whether err says only that a call has not returned, which rests on a deadline.
func Hangs(err error) bool {
	e, ok := errors.AsType[*Lost](err)
	return ok && e.ended == ""
}

// steer starts the testee and takes its control connection in.
func (c *T) steer() {
	if c.ControlConn != nil {
		return
	}
	c.Process = c.T.Testee()
	c.Cleanup(c.keep)
	if kept, ok := c.Process.Kept().(process); ok {
		c.process = kept
		kept.ControlConn.MoveTo(c.T)
		return
	}
	conn, err := c.Process.AcceptControl("control")
	if failed, ok := errors.AsType[*conformance.AcceptError](err); ok && failed.Ended != "" {
		c.Inconclusive("the testee ended before it connected: %s", failed.Ended)
	} else if ok {
		c.OutOfTime("control connection: %v", err)
	} else if err != nil {
		c.Inconclusive("control connection: %v", err)
	}
	p := c.Wrap("control", conn)
	p.Reader.Version = "1.2"
	c.ControlConn = p
	f := c.controlled("CONNECT", wire.Is("CONNECT"), wire.Is("STOMP"))
	version := highest(f.Get("accept-version"))
	if version == "" {
		version = "1.0"
	}
	p.Version, p.Reader.Version = version, version
	p.Send(wire.NewFrame("CONNECTED", "version", version, "session", "control", "heart-beat", "0,0"))
	f = c.controlled("SUBSCRIBE to "+ordersPlace, wire.Is("SUBSCRIBE", "destination", ordersPlace))
	c.orders = f.Get("id")
	p.Confirm(f)
}

func (c *T) controlled(what string, matches ...wire.Match) *wire.Frame {
	o := c.ControlConn.Await(func(f *wire.Frame) bool {
		for _, m := range matches {
			if m(f) {
				return true
			}
		}
		return false
	}, steerPatience)
	if o.Frame == nil {
		if ended := c.Process.EndedWithin(c.Timing().Quiet); ended != "" {
			c.Inconclusive("the testee ended before its control connection sent %s: %s", what, ended)
		}
		if o.Timed {
			c.OutOfTime("control connection: no %s within %v", what, steerPatience)
		}
		c.Inconclusive("control connection: expected %s, seen %s", what, o)
	}
	return o.Frame
}

// highest returns the highest version of an accept-version header, empty if there is none.
func highest(accept string) string {
	best := ""
	for _, v := range strings.Split(accept, ",") {
		v = strings.TrimSpace(v)
		if v == "1.0" || v == "1.1" || v == "1.2" {
			best = max(best, v)
		}
	}
	return best
}

// An Order is one that was sent and not reported on yet.
type Order struct {
	Client *T
	n      int
	Text   string
	Wait   time.Duration
	Sent   time.Time

	respelled bool // it introduces an id that a seed has chosen
	asks      bool // it asks for a RECEIPT by a header of the user's
}

// Order tells the testee to do something. Its report must be taken before the next order. What may block
// in the library is given the reply deadline unless f says otherwise.
func (c *T) Order(do string, f Fields) *Order {
	c.steer()
	c.needsPendingOrder()
	c.Numbered++
	n := c.ordered + c.Numbered
	all := Fields{"n": n, "do": do}
	maps.Copy(all, f)
	respelled := c.respell(do, all) || c.MayRefuseID
	wait := c.Timing().Reply
	if w, ok := all["wait"].(time.Duration); ok {
		wait = w
	}
	if do == "connect" && c.sessions+len(c.Subjects) == 0 {
		wait += c.Traits.startup
	}
	all["wait"] = wait.Milliseconds()
	body, err := json.Marshal(all)
	if err != nil {
		panic(fmt.Sprintf("order %s: %v", do, err))
	}
	text := ascii(string(body))
	c.Event("orders", conformance.EscapeMax([]byte(text), 300))
	m := wire.NewFrame("MESSAGE", "destination", ordersPlace, "message-id", fmt.Sprintf("order-%d", n))
	if c.orders != "" {
		m.With("subscription", c.orders)
	}
	c.ControlConn.Send(m.With("content-type", "application/json").Carrying(text))
	headers, _ := all["headers"].(map[string]string)
	_, asks := headers["receipt"]
	c.pending = &Order{c, n, do, wait, time.Now(), respelled, asks}
	return c.pending
}

// ascii writes JSON in printable ASCII, which an order has to be (spec/testee.md).
func ascii(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r < 0x7f {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.String()
}

// Try waits for the report, whatever it says. Meanwhile the subjects' frames are taken in and the receipts
// that they ask for are given, as a broker does. The error is a [*Lost]. A report that says hangs comes with such an error too,
// so that no caller takes it for a refusal; that testee still takes orders.
func (o *Order) Try() (Report, error) {
	c := o.Client
	for deadline := time.Now().Add(o.Wait + c.Timing().Reply + time.Second); ; {
		for _, p := range c.Subjects {
			for p.Pull(time.Now()) {
			}
		}
		if got := c.ControlConn.Drain(wire.Is("SEND", "destination", reportsPlace)); len(got) > 0 {
			return o.read(got[0])
		}
		if c.ControlConn.Pull(time.Now().Add(4 * time.Millisecond)) {
			continue
		}
		if e, _ := c.ControlConn.Socket.Ending(); e != conformance.Open {
			// The process may be a moment behind its connection.
			ended := c.Process.EndedWithin(c.Timing().Quiet)
			if ended == "" {
				ended = "control connection " + e.String()
			}
			c.Event("reports", ended)
			c.crash = ended
			return Report{}, &Lost{Order: o.Text, ended: ended}
		}
		if !time.Now().Before(deadline) || c.Context().Err() != nil {
			c.Event("reports", "nothing")
			c.Spent = true
			return Report{}, &Lost{Order: o.Text}
		}
	}
}

func (o *Order) read(f *wire.Frame) (Report, error) {
	c := o.Client
	c.Event("reports", conformance.EscapeMax(f.Body, 300))
	c.ControlConn.Confirm(f)
	c.Fed.settled = c.Fed.settled || o.Text != "receive"
	var r Report
	if err := json.Unmarshal(f.Body, &r); err != nil || r.N != o.n {
		c.Inconclusive("the testee breaks spec/testee.md: report %s on order %d: %v", wire.Quoted(string(f.Body), 200), o.n, err)
	}
	c.pending, c.Spent = nil, c.Spent || r.Hangs
	if r.Panics {
		c.crash = cmp.Or(r.Reason, r.Error)
	}
	if o.Text == "connect" {
		c.Limited = r.Timeout
	}
	if r.Unsupported != "" {
		c.Unsupported("the testee says: %s", r.Unsupported)
	}
	if r.Hangs && o.asks && slices.ContainsFunc(c.Subjects, func(p *check.Conn) bool { return !p.Receipts }) {
		c.Unsupported("the library waits by itself for a RECEIPT under an id of the user's, which this case gives only after the call")
	}
	if r.Hangs {
		return r, &Lost{Order: o.Text, abandoned: r.Error}
	}
	if o.respelled && r.Error != "" {
		c.Unsupported("the library refuses that id, as it may: %s", r.Error)
	}
	return r, nil
}

// needsPendingOrder ends the case as unsupported if the testee lacks the order whose report has not been taken yet. The library was
// then asked for nothing, so what it has left undone is neither a fault nor a pass.
func (c *T) needsPendingOrder() {
	if c.pending == nil {
		return
	}
	if r, _ := c.pending.peek(); r.Unsupported != "" {
		_, _ = c.pending.Try()
	}
}

// EndLaw is broken by a call that outlasts its connection.
const EndLaw = "STOMP-ERROR-013"

// TryAfterEnd is Try for a call whose connection the broker has ended. The call has nothing left to wait for, so a hang breaks [EndLaw].
func (o *Order) TryAfterEnd() (Report, error) {
	r, err := o.Try()
	if c := o.Client; Hangs(err) && !c.Found(EndLaw) {
		c.Broken(conformance.Break{
			Law: EndLaw, Reason: "a call that waits for the broker returns when the connection ends", Expected: o.Text + " fails", Seen: err.Error(), Timed: true,
			Symptom: Symptom{
				Kind: conformance.SymptomCrash, Subject: strings.ToUpper(o.Text), Consequence: conformance.Crashes,
				Headline: "Hangs in " + o.Text + " when the connection ends",
			},
		})
	}
	return r, err
}

// Done waits for the report and needs it to tell of no error; else the case is blocked.
func (o *Order) Done() Report {
	r := o.Survived("")
	if r.Error != "" {
		o.Client.Blocked("prerequisite", "%s failed in the library: %s", o.Text, r.Error)
	}
	return r
}

// Survived waits for the report, whatever it says. A client that ends or hangs instead breaks law; an empty law blocks.
func (o *Order) Survived(law string) Report {
	r, err := o.Try()
	switch {
	case err == nil:
	case law == "":
		o.Client.Blocked("prerequisite", "%v", err)
	default:
		o.Client.Stopped(conformance.Break{
			Law: law, Reason: "the client neither ends nor hangs at a valid " + o.Text, Expected: o.Text + " returns", Seen: err.Error(), Timed: Hangs(err),
			Symptom: o.Undone(err),
		})
	}
	return r
}

// DoneUnder is Done for the order that a case is about, where a failure breaks law. An empty law blocks.
func (o *Order) DoneUnder(law string) {
	if law == "" {
		o.Done()
	} else if r := o.Survived(law); r.Error != "" {
		o.Client.Stopped(conformance.Break{
			Law: law, Reason: "a valid " + o.Text + " is carried out", Expected: o.Text + " succeeds", Seen: "the library fails: " + r.Error,
			Symptom: o.Undone(nil),
		})
	}
}

// Do gives an order and waits until it is done.
func (c *T) Do(do string, f Fields) Report { return c.Order(do, f).Done() }

// Octets are a body in an order.
func Octets(body string) string { return base64.StdEncoding.EncodeToString([]byte(body)) }

// LongestShown is how many octets of a body a testee reports as they are.
const LongestShown = 64 << 10

// Shown is how a body appears in an event: as it is, or by its size and digest when it is long.
func Shown(body string) string {
	if len(body) <= LongestShown {
		return body
	}
	return digest(len(body), fmt.Sprintf("%x", sha256.Sum256([]byte(body))))
}

func digest(size int, sum string) string { return fmt.Sprintf("%d octets with SHA-256 %s", size, sum) }

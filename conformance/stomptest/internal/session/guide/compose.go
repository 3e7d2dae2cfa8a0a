package guide

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// A composer fills in what the steps of a session leave open: ids, bodies and receipts. Its frames are those of an ordinary scenario.
type composer struct {
	s        *check.T
	judge    *oracle.Judge
	version  string
	ids      ids
	receipts int // that it has made up
}

func add(f *scenario.Frame, name, value string) {
	f.Headers = append(f.Headers, session.Header(name, value))
}

// destinationOf leaves out the suffix, which the value of the name has already.
func destinationOf(st Step) scenario.Text { return scenario.Text{{Name: session.Destination(st)}} }

// frame returns that of a step which has no body, without its receipt.
func (c *composer) frame(st Step) scenario.Frame {
	f := scenario.Frame{Command: st.Frame.Command}
	for _, h := range st.Frame.Headers {
		switch name := h.Name.String(); name {
		case "receipt":
		case "destination":
			f.Set(name, destinationOf(st))
		case session.IDHeader(st):
			add(&f, name, c.ids.onWire(handleOf(st)))
		default:
			add(&f, name, h.Value.String())
		}
	}
	return f
}

// opening returns the frame that makes a subscription or a transaction, behind the others of its kind that stay open.
func (c *composer) opening(st Step, wanted, place string) (frames []scenario.Frame) {
	h := handleOf(st)
	c.ids.open(h, wanted, place)
	for range st.Again {
		other := c.frame(st)
		other.Set(h.header, scenario.Literal(c.ids.take(h, c.ids.unused(h, "", stemOf(h, "more")))))
		frames = append(frames, other)
	}
	return append(frames, c.frame(st))
}

// message returns the next SEND of a step, and its key.
func (c *composer) message(st Step) (f scenario.Frame, key string) {
	text, size := session.Body(st)
	body, key := c.judge.NewBody(text, size, session.IsEmpty(st))
	f = scenario.Frame{Command: "SEND", Body: scenario.Literal(body)}
	f.Set("destination", destinationOf(st))
	isText := codec.IsText(body)
	switch contentType := st.Frame.Get("content-type"); {
	case session.MediaType(st) != "" && body == text && !c.profileHas("content-type"):
		add(&f, "content-type", contentType)
	case !isText:
		add(&f, "content-type", "application/octet-stream")
	case contentType == session.MadeUpType:
		add(&f, "content-type", contentType)
	}
	for _, h := range session.UserHeaders(st) {
		if name := session.LiteralOf(h.Name); f.Value(name) == nil && !c.profileHas(name) {
			add(&f, name, h.Value.String())
		}
	}
	if st.Frame.Value(session.RepeatedHeader) != nil && c.version != "1.0" {
		add(&f, session.RepeatedHeader, "first")
		add(&f, session.RepeatedHeader, "second")
	}
	if st.Frame.Value(session.TagHeader) != nil {
		add(&f, session.TagHeader, c.s.Unique("tag"))
	}
	if session.Uncounted(st) && isText {
		f.Headers = append(f.Headers, session.NoLength)
	}
	if session.InTransaction(st) {
		add(&f, "transaction", c.ids.onWire(handleOf(st)))
	}
	return f, key
}

// profileHas reports whether the profile gives every SEND that header, which a drawn one must not override.
func (c *composer) profileHas(name string) bool {
	_, has := c.s.WithProfile(codec.NewFrame("SEND")).Lookup(name)
	return has
}

// receipt returns the id that the last frame of a step asks for.
func (c *composer) receipt(st Step) string {
	conn, id := session.Conn(st), session.Receipt(st)
	if last := c.judge.LastReceipt(conn); st.Frame.Value("receipt").Has(scenario.NameAgain) && c.judge.HasAnswered(conn, last) {
		return last
	}
	for id == "" || c.judge.HasAsked(conn, id) {
		c.receipts++
		id = fmt.Sprint("r", c.receipts)
	}
	return id
}

// unordered returns the steps that write frames back to back. The last of them has the framing; if that is "packed", all share a packet.
func unordered(conn string, how scenario.Packing, frames ...scenario.Frame) []Step {
	steps := make([]Step, len(frames))
	for i, f := range frames {
		steps[i] = Step{Of: conn, Frame: f, Unordered: true, Packing: scenario.Packing{Packed: i > 0 && how.Framing == "packed"}}
	}
	last := &steps[len(steps)-1].Packing
	last.Framing, last.Position = how.Framing, how.Position
	return steps
}

// raw returns the step that writes bytes as they are.
func raw(conn, octets string) Step {
	return Step{Of: conn, Frame: scenario.Frame{Body: scenario.Literal(octets)}, Unordered: true}
}

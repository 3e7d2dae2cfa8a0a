package limits

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

func (j *judge) shapeOf(s step) framelimits.Shape {
	taken, refused := j.limits.Around(j.name, s.Form)
	if s.Over > 0 {
		refused.Size += s.Over - 1
		return refused
	}
	taken.Size = max(taken.Size+s.Over, 1)
	return taken
}

// control returns a small shape of the same form.
func (j *judge) control(s step) framelimits.Shape {
	const enough = 8 // for a character or an escape
	return framelimits.Shape{Part: j.name, Form: s.Form, Size: min(enough, j.number/2+1)}
}

func (j *judge) words(shape framelimits.Shape) string {
	return strings.TrimSpace(fmt.Sprintf("%s of size %d %s", j.what, shape.Size, shape.Form))
}

// leaveOut notes a form at which the client fails even when it is small. That is a defect for other cases to find, and no limit.
func (j *judge) leaveOut(s step, o limit.Outcome) {
	if s.Form == "" && len(s.Cuts) == 0 {
		j.require(o, "frame")
	}
	j.Note("left out", "%s %s, in %d pieces, fails even when it is small: %s", j.what, s.Form, len(s.Cuts)+1, describe(o))
}

func (j *judge) playReceived(steps []step) {
	j.listen(nil)
	j.modelListens()
	for _, s := range steps {
		if (len(s.Cuts) > 0 || s.Unfinished) && j.Traits.NoSpanning || !slices.Contains(formsOf(j.name, j.limits), s.Form) {
			continue
		}
		small := j.control(s).Bytes(j.head()...)
		if !j.modelReceives(small).allowed() {
			continue // the version has no such form
		}
		if got := j.receive(small, controlCuts(s, small), false); got.Beyond != "" || !got.wentOn {
			j.leaveOut(s, got.Outcome)
			return
		}
		if s.Unfinished {
			j.playUnfinished(s.Form)
			return
		}
		shape, head := j.shapeOf(s), j.head()
		frame := shape.Bytes(head...)
		switch v := j.modelReceives(frame); {
		case v.allowed():
			o := j.receive(frame, j.cutsOf(s, head), false).Outcome
			if o.Beyond != "" && j.name == framelimits.Line && s.Over == 0 {
				o.Answer = strings.TrimSpace(o.Answer + " (if its limit counts the LF, state one less)")
			}
			j.within(refuses, j.words(shape), o)
			j.reached.at = j.reached.at || s.Over == 0
		case v.over == j.name:
			j.beyond(j.words(shape), j.receive(frame, j.cutsOf(s, head), true))
			return
		}
	}
}

// controlCuts split a small frame at each of its last bytes, if the step splits its own.
func controlCuts(s step, frame []byte) (cuts []int) {
	for at := max(len(frame)-12, 1); len(s.Cuts) > 0 && at < len(frame); at++ {
		cuts = append(cuts, at)
	}
	return cuts
}

// cutsOf returns the offsets of a step's cuts.
func (j *judge) cutsOf(s step, head []string) (cuts []int) {
	if len(s.Cuts) == 0 {
		return nil
	}
	_, refused := j.limits.Around(j.name, s.Form)
	frame := refused.Bytes(head...)
	edge := j.crossing(frame)
	if refused.Part == framelimits.Body {
		edge = len(frame) - len("A\x00") // also where the length has said so before
	}
	for _, distance := range s.Cuts {
		cuts = append(cuts, edge+distance)
	}
	slices.Sort(cuts)
	return cuts
}

// crossing returns the offset of the byte at which the codec model refuses a frame, or the frame's length.
func (j *judge) crossing(frame []byte) int {
	cfg := j.limits.Codec()
	cfg.Version = stompcodec.Version(j.conn.Version)
	if decoded, _ := stompcodec.Decode(cfg, [][]byte{frame}, false); decoded.Err != nil { // the settings are valid
		return decoded.Err.Offset
	}
	return len(frame)
}

// playUnfinished stops a frame behind a length that is too large, or lets it go on past the limit.
func (j *judge) playUnfinished(form framelimits.Form) {
	_, refused := j.limits.Around(j.name, form)
	frame := refused.Bytes(j.head()...)
	if j.modelReceives(frame).over != j.name || j.name == framelimits.Frame && form != framelimits.Uncounted {
		return
	}
	start, filler, more := frame[:j.crossing(frame)], "A", parsefuzz.Allowance(j.number)
	expected := fmt.Sprintf("%s is refused at most %d bytes past the limit", j.what, more)
	switch {
	case j.name == framelimits.Headers:
		start, filler = frame[:len(start)+1], "h:"+framelimits.Padding(largestBody(64, j.limits.Line))+"\n"
	case j.name == framelimits.Body && form != framelimits.Uncounted:
		start, more, expected = frame[:bytes.Index(frame, []byte("\n\n"))+2], 0, "a content-length over the limit is refused before its body"
	}
	until := time.Now().Add(8 * j.patienceFor(more)) // a parser may read all again at each piece
	switch o, law := j.unfinished(start, filler, more, until, j.Timing().Reply), j.reach(earlyLaw); {
	case o.Beyond == result.BeyondExit:
		j.fail(perishes, law, expected, o)
	case o.Beyond == "" && o.Reached < more-len(filler):
		j.OutOfTime("the client has read only %d of the %d bytes within which it has to notice the limit", o.Reached, more)
	// A client that skips such a frame may drop its bytes as they come, which nothing shows.
	case o.Beyond == "" && !j.reached.drops:
		j.fail(buffers, law, expected, outcome(result.BeyondWaiting, ""))
	}
}

func (j *judge) playSent(steps []step) {
	plain, o := j.send(outgoing{body: 1})
	j.require(o, "send")
	for _, s := range steps {
		if !slices.Contains(formsOf(j.name, j.limits), s.Form) {
			continue
		}
		small := outgoingOf(j.control(s), len(plain.Headers))
		if !j.modelSendsLike(plain, small).allowed() {
			continue
		}
		if _, o := j.send(small); o.Beyond != "" {
			j.leaveOut(step{Form: s.Form}, o)
			return
		}
		shape := j.shapeOf(s)
		m := outgoingOf(shape, len(plain.Headers))
		switch v := j.modelSendsLike(plain, m); {
		case v.allowed():
			_, o := j.send(m)
			j.within(refuses, j.words(shape), o)
			j.reached.at = j.reached.at || s.Over == 0
		case v.over == j.name:
			_, o := j.send(m)
			if !j.refused(j.words(shape), o, func() bool { return false }) {
				return
			}
		}
	}
}

// modelSendsLike gives the model a message with the headers that the library has added to a plain one.
func (j *judge) modelSendsLike(plain *wire.Frame, m outgoing) verdict {
	f := stompcodec.Frame{Command: "SEND"}
	for _, h := range plain.Headers {
		if h.Name != "content-length" {
			f.Headers = append(f.Headers, stompcodec.Header{Name: h.Name, Value: h.Value})
		}
	}
	for name, value := range m.headers {
		f.Headers = append(f.Headers, stompcodec.Header{Name: name, Value: value})
	}
	// The model adds content-length to any body, and this library may not.
	if driver.HeaderNamed(plain, "content-length") || j.name == framelimits.SendBody {
		f.Body = m.content()
	}
	return j.modelDoes(stompmodel.SessionAction{Op: stompmodel.SessionSend, Frame: f})
}

package parts

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/model/replaymodel"
)

// A Method is what a call calls, by its name in spec/adapter-parts.md.
type Method string

// The methods of all roles.
const (
	Append    Method = "append"
	After     Method = "after"
	Subscribe Method = "subscribe"
	Publish   Method = "publish"
	Poll      Method = "poll"
	Close     Method = "close"
	Push      Method = "push"
	Claim     Method = "claim"
	Reopen    Method = "reopen"
	Advance   Method = "advance"
	Topic     Method = "topic" // chooses the topic of later calls
	Wait      Method = "wait"  // begins a read that may block
	Woken     Method = "woken" // asks what has become of that read
	Release   Method = "release"
	Size      Method = "size"

	// These are what the caller does with a list that the part has returned.
	Overwrite Method = "overwrite"
	Reread    Method = "reread"

	// These are no calls of an adapter's part, but things that a target does to the part.
	Kill    Method = "kill"    // ends the part without a close, and opens its storage again
	Replace Method = "replace" // makes a new, empty part
	Measure Method = "measure" // looks at the process that the part runs in
)

// A Call is one call of a part's method.
type Call struct {
	Method Method
	Scope  Text
	Text   Text // data, a cursor or an id
	// Number is a sequence number, a subscriber or milliseconds. For Append and After it names an event in printed calls, and for Claim
	// under a window it is the id without its wrap-around.
	Number uint64
}

// Arguments returns pointers to the arguments of the call, in the order of spec/adapter-parts.md.
func (c *Call) Arguments() []any {
	switch c.Method {
	case Append, After, Publish, Topic:
		return []any{&c.Text.Value}
	case Push:
		return []any{&c.Number, &c.Text.Value}
	case Claim, Release:
		return []any{&c.Scope.Value, &c.Text.Value}
	case Reopen, Size, Overwrite, Reread:
		return nil
	}
	return []any{&c.Number}
}

// A Text is a string that remembers how it was made, so that many calls can be printed as a loop.
type Text struct {
	Value string

	number  uint64
	counted bool  // it has a number
	prefix  int32 // length of what comes before the number
	padding int32 // dots after it
}

func literal(s string) Text { return Text{Value: s} }

func numbered(prefix string, n uint64) Text {
	return Text{Value: prefix + strconv.FormatUint(n, 10), number: n, counted: true, prefix: int32(len(prefix))}
}

func (t Text) paddedTo(size int) Text {
	if size > len(t.Value) {
		t.padding = int32(size - len(t.Value))
		t.Value += strings.Repeat(".", int(t.padding))
	}
	return t
}

// A Result is what a call returned.
type Result struct {
	ID       string              `json:"id,omitempty"`
	Events   []replaymodel.Event `json:"events,omitempty"`
	Data     string              `json:"data,omitempty"`
	Released []string            `json:"released,omitempty"`
	Error    string              `json:"error,omitempty"`
	Gap      bool                `json:"gap,omitempty"`
	Ended    bool                `json:"ended,omitempty"`
	First    bool                `json:"first,omitempty"`
	Size     int                 `json:"size,omitempty"`
	Changed  bool                `json:"changed,omitempty"`
	// Blocked says that the topic's last publish is still waiting, now that the part is idle. Waiting says the same of a read.
	Blocked bool `json:"blocked,omitempty"`
	Waiting bool `json:"waiting,omitempty"`
	// Start and End order concurrent calls: they are values of one counter, from before and after the call.
	Start int64 `json:"start,omitempty"`
	End   int64 `json:"end,omitempty"`

	// Sent is when a remote target has sent the call, which may be before it was asked to.
	Sent time.Time `json:"-"`

	took     time.Duration // of virtual time, if the part has slept
	from, to time.Duration // the call lies between these times of its session
	usage    *usage        // of Measure; nil if the target cannot tell
}

// NoSize is the result of Size for a part that has none.
var NoSize = Result{Error: "no size"}

// A Target makes calls on one instance of a part. An error is a [*Crash], or else leaves the sequence undecided.
type Target interface {
	// Call makes the first of the calls. The others will follow unless it fails, so a remote target may send them along.
	Call(calls []Call) (Result, error)
	// Together makes the calls of each thread in order, and runs the threads concurrently.
	Together(threads [][]Call) ([][]Result, error)
}

// ErrorText returns the [Result.Error] of err, which is empty only for nil.
func ErrorText(err error) string {
	if err == nil {
		return ""
	}
	return cmp.Or(err.Error(), "an error without a text")
}

// Package play plays one schedule of messages and faults on a library, and records what happened. It knows no case.
package play

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
)

// The links, by the side that dials.
const (
	Sender   = "sender"
	Receiver = "receiver"
)

// Broker is the third process that can crash.
const Broker = "broker"

// Worker is the process of a crash that meets one of several receivers.
const Worker = "worker"

// What can be done to a worker other than killing it.
const (
	Stop  = "stop"  // SIGTERM
	Pause = "pause" // SIGSTOP, until another worker has taken over
	Cut   = "cut"   // its link is down until then
)

// A Schedule is the messages and faults of one run. Zero values are the simplest, so that it can be shrunk as JSON.
type Schedule struct {
	Steps []Step `json:"steps"`
	// Workers compete in place of the receiver, and take WorkMS for each message.
	Workers int `json:"workers,omitempty"`
	WorkMS  int `json:"work_ms,omitempty"`
	// Age is how many messages are delivered before the first step, a few at a time.
	Age int `json:"age,omitempty"`
	// Bystander says that the schedule has no fault, and sends those messages slowly while other runs have theirs.
	Bystander bool `json:"bystander,omitempty"`
	// WatchMS is how long the run stays open behind its last step, for a duplicate that a timer brings.
	WatchMS int `json:"watch_ms,omitempty"`
}

// A Step sends a burst. Its fault counts bytes from the start of that burst.
type Step struct {
	Burst Messages `json:"burst,omitempty"`
	Link  string   `json:"link,omitempty"` // that Fault breaks, or on which Crash drops bytes
	Fault *Fault   `json:"fault,omitempty"`
	Crash *Crash   `json:"crash,omitempty"`
	Hold  *Hold    `json:"hold,omitempty"`
}

// A Crash kills a process and starts it again. If its step names a link, the exchange stops at a byte of that link until then, or
// with Offline the link is down before it begins. Otherwise the burst races the crash.
type Crash struct {
	Process string   `json:"process"`
	PauseMS int      `json:"pause_ms,omitempty"` // the broker is not killed, but stopped for so long
	Offline bool     `json:"offline,omitempty"`
	Back    bool     `json:"back,omitempty"`
	At      int      `json:"at,omitempty"`
	LeadMS  int      `json:"lead_ms,omitempty"` // the burst is sent so long before
	During  Messages `json:"during,omitempty"`  // sent while it is down, unless it is the sender
	Point   string   `json:"point,omitempty"`   // the side waits there for the kill, once At messages have passed
	How     string   `json:"how,omitempty"`     // a worker is not killed, but meets Stop, Pause or Cut
	// Idle says that nothing is sent after the restart, until all that is owed has arrived or is overdue.
	Idle bool `json:"idle,omitempty"`
	// AfterAck, with Offline, has the kill come the moment that the burst is acknowledged.
	AfterAck bool `json:"after_ack,omitempty"`
	// Work places the kill of a side by that side's progress through the burst.
	Work *Work `json:"work,omitempty"`
	// Message, which is Dropped or Passed, stops the link at the first message of the burst, and not at a byte.
	Message string `json:"message,omitempty"`
	// Recovering has the crash come during the recovery from that of the step before. Its own step has no burst: At counts from the
	// restart, and Point and Message wait until the message that the earlier crash has met comes again.
	Recovering bool `json:"recovering,omitempty"`
	Worker     int  `json:"worker,omitempty"` // the one that it meets; 0: the first
}

// What becomes of the message at which a link stops.
const (
	Dropped = "dropped"
	Passed  = "passed" // and its answer is dropped
)

func (c *Crash) victim() int { return max(1, c.Worker) }

// Like reports whether the same processes and crashes can serve both schedules.
func (s Schedule) Like(other Schedule) bool {
	return s.Workers == other.Workers && slices.EqualFunc(s.Crashes(), other.Crashes(), func(a, b *Crash) bool {
		return a.Process == b.Process && a.PauseMS == b.PauseMS && a.How == b.How && a.AfterAck == b.AfterAck &&
			a.Recovering == b.Recovering && a.victim() == b.victim()
	})
}

// Messages has an element for each message: the bytes by which its text is padded.
type Messages []int

// A Fault breaks a link, and says what happens until it is restored.
type Fault struct {
	Kind proxy.Kind `json:"kind,omitempty"`
	Back bool       `json:"back,omitempty"` // At counts the bytes that flow against the messages
	At   int        `json:"at,omitempty"`
	// During are sent in the outage: the first at once, the others when the library has had a moment to notice.
	During   Messages `json:"during,omitempty"`
	OutageMS int      `json:"outage_ms,omitempty"` // new connections are refused for so long
	Hold     string   `json:"hold,omitempty"`      // "request" or "reply": that part of the reconnect's handshake waits for During
	HoldMS   int      `json:"hold_ms,omitempty"`   // and for so long; after the recovery, all connections but the newest are reset
	Then     *Fault   `json:"then,omitempty"`      // breaks the link again; its At counts from the reconnect
	NoticeMS int      `json:"notice_ms,omitempty"` // within which the library promises to give up a silent connection
	// After are sent while the library recovers from the last fault of the step; see [Setup.Gaps]. Only the first fault has them.
	After Messages `json:"after,omitempty"`
}

// Bounds of a schedule, which may come from a file.
const (
	MaxBacklog  = 20_000
	maxMessages = MaxBacklog + 200
	maxAfter    = 20
	maxPadding  = 64 << 10
	maxFaults   = 20
	maxOutageMS = 20 * 60_000
	MaxWorkers  = 16
	MaxAge      = 70_000
)

// Validate reports why s cannot be played on these links.
func (s Schedule) Validate(links []string) error {
	if err := s.validateWorkers(); err != nil {
		return err
	}
	if s.Age < 0 || s.Age > MaxAge || s.Bystander && (s.Faults() > 0 || s.Workers > 0) {
		return fmt.Errorf("a schedule has an age of up to %d messages, and a bystander has no fault", MaxAge)
	}
	if !validTime(s.WatchMS) {
		return fmt.Errorf("a schedule watches for duplicates for up to %v", maxOutageMS*time.Millisecond)
	}
	faults := 0
	for i, step := range s.Steps {
		if (step.Fault != nil || step.Crash != nil && step.Link != "") && !slices.Contains(links, step.Link) {
			return fmt.Errorf("it breaks the link %q, and this set-up has only: %s", step.Link, strings.Join(links, ", "))
		}
		for f := step.Fault; f != nil; f = f.Then {
			faults++
			if !f.valid() {
				return fmt.Errorf("fault %d is not one that Assay knows", faults)
			}
		}
		if step.Hold != nil && (len(s.Steps) > 1 || step.Fault != nil || step.Crash != nil || len(step.Burst) == 0 || !step.Hold.valid(s.Workers)) {
			return errors.New("what it does at a point is nothing that Assay knows")
		}
		if step.Crash == nil {
			continue
		}
		if step.Crash.Recovering && (i == 0 || s.Steps[i-1].Crash == nil || len(step.Burst) > 0 || step.Crash.Offline || step.Crash.How != "") {
			return errors.New("a crash during a recovery follows another crash, and has no burst")
		}
		c := step.Crash
		if c.Work != nil && (step.Link != "" || c.Point != "" || len(step.Burst) == 0) {
			return errors.New("a kill at work has a burst, and no other place")
		}
		needsLink := c.Offline || c.Message != ""
		if c.Process != s.Crash().Process || step.Fault != nil || !c.valid() || needsLink && step.Link == "" || c.Point != "" && step.Link != "" {
			return errors.New("its crash is not one that Assay knows")
		}
		if own := step.Crash.Process; step.Link != "" && SideOf(step.Link) != own && slices.Contains(links, own) {
			return fmt.Errorf("a crash of the %s does not break %s", own, LinkName(step.Link))
		}
	}
	all := s.messages()
	if len(all)+faults == 0 || len(all) > maxMessages || s.Faults() > maxFaults || slices.ContainsFunc(all, func(n int) bool { return n < 0 || n > maxPadding }) {
		return fmt.Errorf("a schedule has up to %d faults and %d messages of up to %d bytes, and is not empty", maxFaults, maxMessages, maxPadding)
	}
	return nil
}

func (s Schedule) validateWorkers() error {
	crash := s.Crash()
	switch ofWorker := crash != nil && crash.Process == Worker; {
	case s.Workers == 0 && s.WorkMS == 0 && !ofWorker:
		return nil
	case s.Workers < 2 || s.Workers > MaxWorkers || !validTime(s.WorkMS):
		return fmt.Errorf("a schedule has 2 to %d workers, or none", MaxWorkers)
	case s.Links() != nil || crash != nil && !ofWorker:
		return errors.New("a schedule with workers has no other fault than that of a worker")
	}
	gone := map[int]bool{}
	for _, c := range s.Crashes() {
		if c.victim() >= s.Workers || gone[c.victim()] {
			return errors.New("a fault meets neither the last worker nor one that is gone")
		}
		gone[c.victim()] = c.How == "" || c.How == Stop
	}
	return nil
}

func validTime(ms int) bool { return ms >= 0 && ms <= maxOutageMS }

func (f *Fault) valid() bool {
	return f.At >= 0 && validTime(f.OutageMS) && validTime(f.NoticeMS) && validTime(f.HoldMS) && (f.Kind == proxy.Silent) == (f.NoticeMS > 0) &&
		verbs[f.Kind] != "" && slices.Contains([]string{"", "request", "reply"}, f.Hold) && len(f.After) <= maxAfter
}

func (c *Crash) valid() bool {
	return c.At >= 0 && validTime(c.PauseMS) && c.LeadMS >= 0 && int64(c.LeadMS) <= MaxLead.Milliseconds() &&
		(c.Process == Broker || c.PauseMS == 0 && slices.Contains([]string{Sender, Receiver, Worker}, c.Process)) &&
		(c.Point == "" && c.Work == nil || c.Process == Receiver || c.Process == Sender) &&
		(c.Work == nil || c.Work.Percent >= 0 && c.Work.Percent <= 100) && (!c.AfterAck || c.Offline) &&
		slices.Contains([]string{"", Dropped, Passed}, c.Message) && c.Worker >= 0 &&
		(c.How == "" || c.Process == Worker && workerVerbs[c.How] != "")
}

func (s Schedule) messages() (all Messages) {
	for _, step := range s.Steps {
		all = append(all, step.Burst...)
		for f := step.Fault; f != nil; f = f.Then {
			all = slices.Concat(all, f.During, f.After)
		}
		if step.Crash != nil {
			all = append(all, step.Crash.During...)
		}
		if step.Crash != nil && step.Crash.Work != nil {
			all = append(all, step.Burst...)
		}
	}
	return all
}

// longestWait returns for how long s keeps a link unusable, or watches for duplicates, at most.
func (s Schedule) longestWait() time.Duration {
	d := time.Duration(s.WatchMS) * time.Millisecond
	for _, step := range s.Steps {
		if f := step.Fault; f != nil {
			d = max(d, time.Duration(f.OutageMS+f.HoldMS)*time.Millisecond)
		}
	}
	return d
}

// MessageCount returns how many messages s names.
func (s Schedule) MessageCount() int { return s.Age + len(s.messages()) }

// Faults returns how often s breaks a link, disturbs a process or holds a side.
func (s Schedule) Faults() (n int) {
	for _, step := range s.Steps {
		for f := step.Fault; f != nil; f = f.Then {
			n++
		}
		if step.Crash != nil || step.Hold != nil {
			n++
		}
	}
	return n
}

// Crashes returns those of s, in order. They all meet the same kind of process.
func (s Schedule) Crashes() (all []*Crash) {
	for _, step := range s.Steps {
		if step.Crash != nil {
			all = append(all, step.Crash)
		}
	}
	return all
}

// DisturbsRecovery reports whether s has a crash during the recovery from another.
func (s Schedule) DisturbsRecovery() bool {
	return slices.ContainsFunc(s.Crashes(), func(c *Crash) bool { return c.Recovering })
}

// Crash returns the first crash of s; nil if it has none.
func (s Schedule) Crash() *Crash {
	for _, step := range s.Steps {
		if step.Crash != nil {
			return step.Crash
		}
	}
	return nil
}

// Hold returns what s does at a point without killing anything; nil if it does no such thing.
func (s Schedule) Hold() *Hold {
	if len(s.Steps) == 0 {
		return nil
	}
	return s.Steps[0].Hold
}

// Point returns the last point at which s stops a side; both are empty if there is none.
func (s Schedule) Point() (side, point string) {
	if h := s.Hold(); h != nil {
		return h.Side, h.Point
	}
	for _, c := range slices.Backward(s.Crashes()) {
		if c.Point != "" {
			return c.Process, c.Point
		}
	}
	return "", ""
}

// Clone copies steps, faults and crashes, so that they can be changed.
func (s Schedule) Clone() Schedule {
	s.Steps = slices.Clone(s.Steps)
	for i, step := range s.Steps {
		for f := &s.Steps[i].Fault; *f != nil; f = &(*f).Then {
			*f = new(**f)
		}
		if step.Crash != nil {
			s.Steps[i].Crash = new(*step.Crash)
		}
	}
	return s
}

// Links returns those on which s has a fault or drops bytes, sorted.
func (s Schedule) Links() (links []string) {
	for _, step := range s.Steps {
		if step.Fault != nil || step.Crash != nil && step.Link != "" {
			links = append(links, step.Link)
		}
	}
	slices.Sort(links)
	return slices.Compact(links)
}

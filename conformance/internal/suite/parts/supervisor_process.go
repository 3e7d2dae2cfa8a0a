package parts

import (
	"bufio"
	"encoding/gob"
	"errors"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/process/panics"
)

// A process is one that runs [Local.Serve].
type process struct {
	*child.Process
	conn     net.Conn
	requests *gob.Encoder
	replies  *gob.Decoder
	recent   [][]Step // its last sequences, newest first
}

// ErrNoProcess says that a second process cannot get to the part.
var ErrNoProcess = errors.New("a second process of the test does not get as far as the first")

func startProcess(socket string, start func(socket string) (*child.Process, error)) (*process, error) {
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNoProcess, err)
	}
	defer listener.Close()
	started, err := start(socket)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNoProcess, err)
	}
	go func() {
		// A test may wait for something that its first process holds, such as the lock of a database.
		select {
		case <-started.Done():
		case <-time.After(startTime):
		}
		_ = listener.Close()
	}()
	conn, err := listener.Accept()
	if err != nil {
		started.Kill()
		return nil, fmt.Errorf("%w (%s)", ErrNoProcess, started.Exit().Status)
	}
	return &process{Process: started, conn: conn, requests: gob.NewEncoder(conn), replies: gob.NewDecoder(bufio.NewReader(conn))}, nil
}

const (
	// startTime is for all that the test does before it calls its helper, and stopTime for its cleanups.
	startTime = time.Minute
	stopTime  = 10 * time.Second
	// recentSequences is how far back the cause of a death is looked for. A goroutine may die while the next parts are being played.
	recentSequences = 8
)

// ask returns nil if the process dies before it has answered.
func (p *process) ask(r request, follow func(progress)) *answer {
	if !r.Prepare {
		p.begin(r.Steps)
	}
	if p.requests.Encode(r) != nil {
		return nil
	}
	for {
		var one reply
		if p.replies.Decode(&one) != nil {
			return nil
		}
		if one.Answer != nil {
			return one.Answer
		}
		if one.Progress.Begins {
			p.begin(one.Progress.Steps)
		}
		follow(*one.Progress)
	}
}

func (p *process) begin(steps []Step) {
	p.recent = slices.Insert(p.recent[:min(len(p.recent), recentSequences-1)], 0, steps)
}

// stop lets the process end its test, so that its cleanups run and its coverage counts.
func (p *process) stop() {
	_ = p.conn.Close()
	select {
	case <-p.Done():
	case <-time.After(stopTime):
		p.Kill()
	}
}

// testOutput returns the end of what the test of a process has printed, without the lines of go test itself.
func (p *process) testOutput() string {
	return strings.TrimSpace(testFraming.ReplaceAllString(p.Tail(2<<10), ""))
}

var testFraming = regexp.MustCompile(`(?m)^ *(=== [A-Z]+ .*|--- [A-Z]+: .*|PASS|FAIL)\n`)

// A death is the end of a process that nobody has asked for.
type death struct {
	crash    *Crash // nil if the process was killed from outside
	status   string
	ofBubble bool
	recent   [][]Step
}

// bubbleError matches what Go says when something of a bubble is used outside it. No program meets such an error outside a test.
var bubbleError = regexp.MustCompile(`(?m)^fatal error: .*synctest`)

// firstGoroutine matches the stack of the goroutine that has ended a process. Number 0 is that of the runtime.
var firstGoroutine = regexp.MustCompile(`(?s)\ngoroutine [1-9].*?(\n\n|$)`)

// death describes the end of a stopped process. Its crash has no key if the process has only exited.
func (p *process) death() *death {
	exit := p.Exit()
	d := &death{status: exit.Status, recent: p.recent, ofBubble: bubbleError.MatchString(exit.Output)}
	if report := crash.Of(*exit); report != nil {
		at := max(0, strings.LastIndex(exit.Output, report.Output[0]))
		site := Site{Key: report.Key, Stack: panics.Stack(firstGoroutine.FindString(exit.Output[at:]))}
		d.crash = &Crash{Fault: Exits, Seen: report.Output[0], Site: site}
	} else if exit.Signal == 0 {
		lines := strings.Split(p.testOutput(), "\n")
		d.crash = &Crash{Fault: Exits, Seen: strings.TrimSuffix(exit.Status+", after: "+lines[len(lines)-1], ", after: ")}
	}
	return d
}

// doubt is for a death that the part cannot be blamed for.
func (d *death) doubt() error { return &Doubt{Seen: "the part's process has ended (" + d.status + ")"} }

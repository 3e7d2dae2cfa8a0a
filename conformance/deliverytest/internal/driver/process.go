package driver

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/input"
	"github.com/assay/assay/conformance/internal/shell"
)

// Limits on a driver's standard output.
const (
	maxLine     = 1 << 20
	floodWindow = 10 * time.Second
	floodLines  = 500_000
	floodBytes  = 64 << 20
	shownLog    = 300 // bytes
)

// A Process is a driver program, as a Library.
type Process struct {
	proc    *shell.Process
	stdin   *os.File
	stdout  *os.File
	read    chan struct{} // closed when its output has been read
	writing sync.Mutex

	mu    sync.Mutex
	runs  map[string]*run
	log   string // its last line that was no event
	ended error
}

type run struct {
	events Events
	ready  chan struct{}
}

type request struct {
	Op     string `json:"op"`
	Run    string `json:"run"`
	Role   string `json:"role,omitempty"`
	Host   string `json:"host,omitempty"`
	Port   int    `json:"port,omitempty"`
	Listen bool   `json:"listen,omitempty"`
	State  string `json:"state,omitempty"`
	Resume bool   `json:"resume,omitempty"`
	Text   string `json:"text,omitempty"`
}

// Start starts a command line. The caller must call Close.
func Start(command string) (*Process, error) {
	proc, stdin, stdout, err := shell.StartPiped(command)
	if err != nil {
		return nil, err
	}
	p := &Process{proc: proc, stdin: stdin, stdout: stdout, read: make(chan struct{}), runs: map[string]*run{}}
	go p.readAll()
	return p, nil
}

// An ExitError says that a driver has ended by itself, with a status other than 0.
type ExitError struct {
	error
	Exception string // the last error that it printed
	Output    string // the end of its standard error
}

// Done is closed when the driver can no longer be used.
func (p *Process) Done() <-chan struct{} { return p.read }

// Kill sends SIGKILL, and returns when all events that the driver has written have been passed on.
func (p *Process) Kill() {
	p.proc.Kill()
	select {
	case <-p.read:
	case <-time.After(time.Second): // a process that has left the group holds the pipe
	}
	p.Close()
}

// Close ends the driver. It first gets the end of its input, and a moment to disconnect.
func (p *Process) Close() {
	_ = p.stdin.Close()
	select {
	case <-p.proc.Done():
	case <-time.After(200 * time.Millisecond):
	}
	_ = p.proc.Close()
	_ = p.stdout.Close()
	<-p.read
}

// Err returns why the driver can no longer be used; nil while it can.
func (p *Process) Err() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.ended
}

// Printed returns the last error or line that the driver has logged, as the end of a sentence; empty if there is nothing.
func (p *Process) Printed() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if text := cmp.Or(shell.ErrorLine(p.proc.Process), p.log); text != "" {
		return "; it printed: " + text
	}
	return ""
}

// LastLines returns the end of the driver's standard error.
func (p *Process) LastLines() string { return shell.LastLines(p.proc.Process) }

func (p *Process) readAll() {
	defer close(p.read)
	err := p.readLines()
	if err == nil {
		err = p.whyOutputEnded()
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.ended = err
}

func (p *Process) whyOutputEnded() error {
	select {
	case <-p.proc.Done():
	case <-time.After(time.Second):
		return fmt.Errorf("the driver closed its standard output%s", p.Printed())
	}
	exit := p.proc.Exit()
	err := fmt.Errorf("the driver ended (%s)%s", exit.Status, p.Printed())
	if p.proc.ExitCode() == 0 {
		return err
	}
	return &ExitError{err, cmp.Or(shell.ErrorLine(p.proc.Process), exit.Status), p.LastLines()}
}

func (p *Process) readLines() error {
	lines := bufio.NewScanner(input.UTF8(p.stdout))
	lines.Buffer(make([]byte, 64<<10), maxLine)
	var since time.Time
	var count, size int
	for lines.Scan() {
		if time.Since(since) > floodWindow {
			since, count, size = time.Now(), 0, 0
		}
		count, size = count+1, size+len(lines.Bytes())
		if count > floodLines || size > floodBytes {
			return fmt.Errorf("the driver floods its output: the limit is %d lines or %d MiB in %v", floodLines, floodBytes>>20, floodWindow)
		}
		if err := p.handle(lines.Bytes()); err != nil {
			return err
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return fmt.Errorf("the driver floods its output: the limit is %d MiB in one line", maxLine>>20)
	}
	return nil
}

func (p *Process) handle(line []byte) error {
	var e struct {
		Run, Event string
		Text       json.RawMessage
	}
	named := bytes.Contains(line, []byte(`"event"`))
	isEvent := named && json.Unmarshal(line, &e) == nil && e.Event != "" && e.Run != ""
	p.mu.Lock()
	r := p.runs[e.Run]
	if !isEvent && len(bytes.TrimSpace(line)) > 0 {
		p.log = shell.Shorten(string(line))
	}
	p.mu.Unlock()
	// An event that is glued to a log would be missed, and its message be taken for lost.
	if !isEvent && named && gluedEvent.Match(line) && !json.Valid(line) {
		return fmt.Errorf("the driver printed an event that is not alone on its line: %s", conformance.EscapeMax(line, shownLog))
	}
	if !isEvent || r == nil {
		return nil
	}
	var text string
	withText := map[string]func(string){"got": r.events.Got, "acked": r.events.Acked, "failed": r.events.Failed}[e.Event]
	switch {
	case withText != nil && (string(e.Text) == "null" || json.Unmarshal(e.Text, &text) != nil):
		return fmt.Errorf("the driver's event %q needs a string as its text: %s", e.Event, conformance.EscapeMax(line, shownLog))
	case withText != nil:
		withText(text)
	case e.Event == "gap":
		r.events.Gap()
	case e.Event == "ready":
		select {
		case r.ready <- struct{}{}:
		default:
		}
	}
	return nil
}

var gluedEvent = regexp.MustCompile(`\{ ?"(run": ?"\w+", ?"event|event)": ?"(got|gap|failed)"`)

func (p *Process) write(q request) {
	line, _ := json.Marshal(q) // plain fields
	p.writing.Lock()
	defer p.writing.Unlock()
	_, _ = p.stdin.Write(append(line, '\n')) // the end of the driver shows on its output
}

func (p *Process) open(ctx context.Context, role string, e Endpoint, events Events) error {
	p.mu.Lock()
	r := p.runs[e.Run]
	if r == nil {
		r = &run{events, make(chan struct{}, 1)}
		p.runs[e.Run] = r
		context.AfterFunc(ctx, func() {
			p.mu.Lock()
			delete(p.runs, e.Run)
			p.mu.Unlock()
			p.write(request{Op: "close", Run: e.Run})
		})
	}
	p.mu.Unlock()
	select {
	case <-r.ready: // the other side said it twice
	default:
	}
	p.write(request{Op: "open", Run: e.Run, Role: role, Host: e.Host, Port: e.Port, Listen: e.Listen, State: e.State, Resume: e.Resume})
	select {
	case <-r.ready:
		return nil
	case <-ctx.Done(): // whoever watches Done ends it if the driver dies
		return ctx.Err()
	}
}

// Sender opens the sender of a run.
func (p *Process) Sender(ctx context.Context, e Endpoint, events Events) (func(string), error) {
	return func(text string) { p.write(request{Op: "send", Run: e.Run, Text: text}) }, p.open(ctx, "sender", e, events)
}

// Receiver opens the receiver of a run.
func (p *Process) Receiver(ctx context.Context, e Endpoint, events Events) error {
	return p.open(ctx, "receiver", e, events)
}

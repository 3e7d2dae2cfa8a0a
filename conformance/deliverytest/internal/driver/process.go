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
	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/process/shell"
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
	reads int // that have not been answered
}

type run struct {
	events Events
	ready  chan bool // whether the side has a store
	stored chan content
	// pointed is the side that stops at its points. There is at most one, so a point need not name it. The process's lock guards it.
	pointed Events
}

// content is the answer to a read.
type content struct {
	texts    []string
	ofSender bool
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
	Points bool   `json:"points,omitempty"`
	Worker int    `json:"worker,omitempty"`
	WorkMS int64  `json:"work_ms,omitempty"`
	Point  string `json:"point,omitempty"`
	Text   string `json:"text,omitempty"`

	DatabasePort   int    `json:"database_port,omitempty"`
	DatabaseDirect string `json:"database_direct,omitempty"`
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
	Printed   bool   // it has printed an error; otherwise Exception is its exit status
}

// Done is closed when the driver can no longer be used.
func (p *Process) Done() <-chan struct{} { return p.read }

// Kill sends SIGKILL, and returns when all events that the driver has written have been passed on.
func (p *Process) Kill() {
	p.proc.Kill()
	p.drain()
}

// Stop is Kill that begins with SIGTERM, to the driver alone and not to its children, and waits for so long. It calls signalled at once.
func (p *Process) Stop(ctx context.Context, grace time.Duration, signalled func()) error {
	err := shell.Signal(p.proc, shell.Terminate)
	signalled()
	if err == nil {
		select {
		case <-p.proc.Done():
		case <-time.After(grace):
		case <-ctx.Done():
		}
	}
	p.Kill()
	return err
}

// Pause stops the driver and its children with SIGSTOP, until resume.
func (p *Process) Pause() (resume func(), err error) {
	return func() { _ = shell.Signal(p.proc, shell.Resume) }, shell.Signal(p.proc, shell.Pause) // its end shows on its output
}

func (p *Process) drain() {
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
	exception := shell.ErrorLine(p.proc.Process)
	return &ExitError{err, cmp.Or(exception, exit.Status), p.LastLines(), exception != "" && p.proc.ExitCode() > 0}
}

func (p *Process) readLines() error {
	lines := bufio.NewScanner(input.UTF8(p.stdout))
	lines.Buffer(make([]byte, 64<<10), floodBytes)
	lines.Split(func(data []byte, atEOF bool) (int, []byte, error) {
		n, line, err := bufio.ScanLines(data, atEOF)
		if (line == nil && len(data) > maxLine || len(line) > maxLine) && !p.isRead() {
			return 0, nil, bufio.ErrTooLong
		}
		return n, line, err
	})
	var since time.Time
	var count, size int
	for lines.Scan() {
		if time.Since(since) > floodWindow {
			since, count, size = time.Now(), 0, 0
		}
		count++
		if !p.isRead() {
			size += len(lines.Bytes())
		}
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

// isRead reports whether the whole of a store may come in one line.
func (p *Process) isRead() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.reads > 0
}

// An event is a line of a driver. Its values are decoded by the kind of event, since others may give those names another meaning.
type event struct {
	Run, Event                             string
	Text, Texts, Store, Point, Role, Raise json.RawMessage
}

func (p *Process) handle(line []byte) error {
	var e event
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
	if needs := p.pass(e, r); needs != "" {
		return fmt.Errorf("the driver's event %q needs %s: %s", e.Event, needs, conformance.EscapeMax(line, shownLog))
	}
	return nil
}

// pass gives an event to its run, or returns what it lacks.
func (p *Process) pass(e event, r *run) (needs string) {
	decode := func(raw json.RawMessage, into any) bool {
		return string(raw) != "null" && json.Unmarshal(raw, into) == nil
	}
	handler := HandlerOf(r.events)
	withText := map[string]func(string){
		"got": r.events.Got, "acked": r.events.Acked, "failed": r.events.Failed,
		"started": handler.Started, "finished": handler.Finished, "aborted": handler.Aborted,
	}[e.Event]
	var text, point string
	if (withText != nil || e.Event == "point") && !decode(e.Text, &text) {
		return "a string as its text"
	}
	switch e.Event {
	case "gap":
		r.events.Gap()
	case "ready":
		offer(r.ready, string(e.Store) == "true")
	case "stored":
		var texts []string
		if json.Unmarshal(e.Texts, &texts) != nil { // null is how Go writes an empty list
			return "a list of strings as its texts"
		}
		offer(r.stored, content{texts, string(e.Role) == `"sender"`})
	case "point":
		if !decode(e.Point, &point) || point == "" {
			return "a name as its point"
		}
		go p.answerPoint(r, request{Op: "continue", Run: e.Run, Point: point, Text: text}, string(e.Raise) == "true")
	default:
		if withText != nil {
			withText(text)
		}
	}
	return ""
}

func (p *Process) answerPoint(r *run, answer request, mayRaise bool) {
	p.mu.Lock()
	side := r.pointed
	p.mu.Unlock()
	if !mayRaise {
		HandlerOf(side).Reach(answer.Point, answer.Text)
	} else if Failpoint(side, answer.Point, answer.Text) != nil {
		answer.Op = "raise"
	}
	p.write(answer)
}

// offer drops an answer that nobody has asked for.
func offer[T any](answers chan T, answer T) {
	select {
	case answers <- answer:
	default:
	}
}

var gluedEvent = regexp.MustCompile(`\{ ?"(run": ?"\w+", ?"event|event)": ?"(got|gap|failed|started|finished|aborted|point|stored)"`)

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
		r = &run{events, make(chan bool, 1), make(chan content, 1), events}
		p.runs[e.Run] = r
		context.AfterFunc(ctx, func() {
			p.mu.Lock()
			delete(p.runs, e.Run)
			p.mu.Unlock()
			p.write(request{Op: "close", Run: e.Run})
		})
	}
	if e.Points {
		r.pointed = events
	}
	p.mu.Unlock()
	select {
	case <-r.ready: // the other side said it twice
	default:
	}
	p.write(request{
		Op: "open", Run: e.Run, Role: role, Host: e.Host, Port: e.Port, Listen: e.Listen, State: e.State, Resume: e.Resume,
		Points: e.Points, Worker: e.Worker, WorkMS: e.Work.Milliseconds(), DatabasePort: e.DatabasePort, DatabaseDirect: e.DatabaseDirect,
	})
	select {
	case store := <-r.ready:
		if store {
			HandlerOf(events).Store(func(ctx context.Context) ([]string, error) { return p.readStore(ctx, e.Run, role, r) })
		}
		return nil
	case <-ctx.Done(): // whoever watches Done ends it if the driver dies
		return ctx.Err()
	}
}

func (p *Process) readStore(ctx context.Context, name, role string, r *run) ([]string, error) {
	count := func(n int) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.reads += n
	}
	select {
	case <-r.stored: // it is older than this read
	default:
	}
	count(1)
	p.write(request{Op: "read", Run: name, Role: role})
	select {
	case answer := <-r.stored:
		count(-1)
		if role == "sender" && !answer.ofSender {
			return nil, ErrNoSenderStore
		}
		return answer.texts, nil
	case <-ctx.Done():
		return nil, ctx.Err() // a late answer is still no flood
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

package sseproxy

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httputil"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// The connections of a program.
const (
	clientConn   = "c"
	upstreamConn = "u"
)

var errGzip = errors.New("the upstream of a script does not compress")

// A claim is what a case has expected of an exchange after so many steps.
type claim struct {
	law   string
	steps int
	repro.Expectation
	about string // the data of the event, if it is about one of many
}

func (x *exchange) logged(step repro.Step) {
	step.Millis = repro.UsualPause
	x.steps = append(x.steps, step)
}

func (x *exchange) loggedHead(status int, fields string) {
	x.chunked = x.call.ProtoAtLeast(1, 1) && status == http.StatusOK
	fields += "Connection: close\r\n"
	if x.chunked {
		fields += "Transfer-Encoding: chunked\r\n"
	}
	head := fmt.Sprintf("HTTP/1.1 %d %s\r\n%s\r\n", status, http.StatusText(status), fields)
	x.logged(repro.Step{Conn: upstreamConn, Do: repro.Send, Text: repro.TextOf(head)})
}

func (x *exchange) loggedEnd() {
	if x.chunked {
		x.loggedWrite("")
	}
	x.logged(repro.Step{Conn: upstreamConn, Do: repro.Close})
}

// loggedBreak notes the end of a response that is not complete. Without chunks only a reset tells that.
func (x *exchange) loggedBreak() {
	step := repro.Step{Conn: upstreamConn, Do: repro.Reset}
	if x.chunked {
		step.Do = repro.Close
	}
	x.logged(step)
}

// loggedWrite notes text of the upstream's body.
func (x *exchange) loggedWrite(text string) {
	x.logged(repro.Step{Conn: upstreamConn, Do: repro.Send, Text: repro.TextOf(text), Chunk: x.chunked})
}

// claims says what a program of the exchange so far is to expect, in place of what was said before.
func (x *exchange) claims(law string, e repro.Expectation) {
	e.Millis = x.t.Timing().Reply.Milliseconds()
	x.claim = &claim{law: law, steps: len(x.steps), Expectation: e}
}

func atClient(wanted bool, parts ...string) repro.Expectation {
	return repro.Expectation{Conn: clientConn, Match: repro.Matching(parts...), Wanted: wanted}
}

var plainWords = regexp.MustCompile(`^[\w .]+$`)

// intactClaim returns the expectation of the first event that did not arrive as it was sent; nil if a script could not tell.
func (x *exchange) intactClaim() *claim {
	want, got := x.relay.Want(), x.relay.Got()
	parts := func(e eventdiff.Event) []string {
		parts := []string{"EVENT", "\n\n" + e.Data + "\x00"}
		if e.ID != "" {
			parts = append(parts, "\nid:"+e.ID+"\n")
		}
		if e.Type != "" && e.Type != "message" {
			parts = append(parts, "\nevent:"+e.Type+"\n")
		}
		return parts
	}
	exact := x.up.format == plainText && x.down == plainText
	for _, e := range want {
		switch {
		case slices.Contains(got, e):
		case exact:
			x.claims(lawIntact, atClient(true, parts(e)...))
			x.claim.about = e.Data
			return x.claim
		case plainWords.MatchString(e.Data): // no format escapes these
			x.claims(lawIntact, atClient(true, "EVENT", e.Data))
			x.claim.about = e.Data
			return x.claim
		}
	}
	for _, e := range got {
		if exact && !slices.ContainsFunc(want, func(o eventdiff.Event) bool { return o.Data == e.Data }) {
			x.claims(lawIntact, atClient(false, parts(e)[:2]...))
			return x.claim
		}
	}
	return nil
}

// program returns one that shows a finding of the case, and what came of it.
func (t *T) program(run *conformance.T, f conformance.Finding) (*repro.Repro, repro.Outcome, error) {
	if f.Kind == conformance.SymptomCrash {
		return t.crashProgram(run)
	}
	if f.Law == lawAnswer && t.planned != nil {
		return t.answerProgram(run, f)
	}
	if len(t.exchanges) != 1 || t.exchanges[0].call == nil {
		return nil, repro.Outcome{}, wire.ErrNoProgram
	}
	x := t.exchanges[0]
	if x.gzip != nil {
		return nil, repro.Outcome{}, errGzip
	}
	c := x.claim
	if f.Law == lawIntact {
		c = x.intactClaim()
	}
	if c == nil || c.law != f.Law {
		return nil, repro.Outcome{}, wire.ErrNoProgram
	}
	steps := x.steps[:c.steps]
	if fewer := x.withOneEvent(steps, c.about); fewer != nil {
		if r, outcome, err := x.play(run, fewer, c); err == nil {
			return r, outcome, nil
		}
	}
	return x.play(run, steps, c)
}

var endsBlock = regexp.MustCompile(`(?s).*?(\n\n|\r\r|\r\n\r\n)`)

// withOneEvent returns the steps of a whole response with only the first event that has some data, in one write; nil if there is none.
func (x *exchange) withOneEvent(steps []repro.Step, data string) []repro.Step {
	line, _, _ := strings.Cut(data, "\n")
	blocks := endsBlock.FindAllString(string(x.sent), -1)
	i := slices.IndexFunc(blocks, func(block string) bool { return strings.Contains(block, line) })
	if line == "" || i < 0 || len(steps) < 2 {
		return nil
	}
	body := steps[1]
	alone := x.up.speakerFor(x.call.asks)
	alone.wrap(data) // which the closing may repeat
	body.Text = repro.TextOf(alone.opening + blocks[i] + alone.closing())
	ending := slices.DeleteFunc(slices.Clone(steps[1:]), func(s repro.Step) bool { return s.Text != "" })
	return append([]repro.Step{steps[0], body}, ending...)
}

func (x *exchange) play(run *conformance.T, steps []repro.Step, c *claim) (*repro.Repro, repro.Outcome, error) {
	t := x.t
	p := t.NewProgram()
	p.Listen, p.Expect = t.upstream.address, c.Expectation
	p.Request(clientConn, x.client.Request, repro.Match{}, 0)
	p.Steps = append(append(p.Steps, repro.Step{Conn: upstreamConn, Do: repro.Accept}), steps...)
	if _, err := p.Python(repro.Heading{}); err != nil {
		return nil, repro.Outcome{}, err
	}
	// The reference does not translate.
	if x.up.format == x.down {
		if outcome := playOnReference(run, p); !outcome.Finished || outcome.Shows {
			return nil, outcome, wire.ErrNoProgram
		}
	}
	return p.Confirm(run, func(ctx context.Context, r *repro.Repro) repro.Outcome {
		return t.playOnTarget(ctx, r, p.Target(run), x.token)
	})
}

// playOnTarget takes the relay's request from the run's upstream, which knows it by its token.
func (t *T) playOnTarget(ctx context.Context, r *repro.Repro, peer repro.Peer, token string) repro.Outcome {
	if t.oneAtATime {
		t.turn.Lock()
		defer t.turn.Unlock()
	}
	if t.tokenless {
		t.opening.Lock()
		defer t.opening.Unlock()
		token = ""
	}
	expected := t.upstream.expect(token, http.StatusServiceUnavailable)
	defer t.upstream.forget(token, expected)
	peer.Accept = func(ctx context.Context) (transport.Stream, string, error) {
		select {
		case <-ctx.Done():
			return nil, "", ctx.Err()
		case c := <-expected.first:
			defer close(c.done)
			head, _ := httputil.DumpRequest(c.Request, false)
			conn, _, err := http.NewResponseController(c.w).Hijack()
			tcp, isTCP := conn.(network.Conn)
			if !isTCP {
				return nil, "", fmt.Errorf("the upstream's connection cannot be taken over: %w", err)
			}
			return transport.TCP(tcp), string(head), nil
		}
	}
	return r.Play(ctx, peer)
}

// referenceIsDone is far longer than the reference needs to pass something on, also on a busy machine.
const referenceIsDone = 300 * time.Millisecond

func playOnReference(run *conformance.T, p *wire.Program) repro.Outcome {
	ref, err := Serve(run.Context(), referenceProxy)
	if err != nil {
		return repro.Outcome{}
	}
	defer ref.Stop()
	dialer, err := transport.NewDialer(transport.Address{Scheme: "http", HostPort: ref.Address}, transport.Options{})
	if err != nil {
		return repro.Outcome{}
	}
	peer := p.Target(run)
	peer.Dial, peer.Quick = dialer.Dial, referenceIsDone
	peer.Accept = func(ctx context.Context) (transport.Stream, string, error) {
		defer context.AfterFunc(ctx, func() { _ = ref.Upstream.Close() })()
		conn, err := ref.Upstream.Accept()
		if err != nil {
			return nil, "", err
		}
		return transport.TCP(conn.(network.Conn)), "", nil
	}
	return p.Play(run.Context(), peer)
}

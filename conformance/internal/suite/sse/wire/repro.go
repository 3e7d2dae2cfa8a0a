package wire

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// Why a finding has no program.
var (
	ErrNoProgram  = errors.New("no single event, or its absence, shows this kind of fault")
	ErrNotAgain   = errors.New("the fault did not show when the plainest exchange for it was played")
	ErrSessionURL = errors.New("a script cannot follow the URL that http.open gives")
	errSource     = errors.New("a script sends all its requests to the target, and runs no command")
	errSubscribe  = errors.New("a script cannot send http.subscribe")
	errHTTP2      = errors.New("the target speaks only HTTP/2, which Python's standard library does not")
	errLogin      = errors.New("a script would hold the values of http.open, which may be secrets")
)

// A Writer returns the program that shows a finding, and what came of it.
type Writer func(*conformance.T, conformance.Finding) (*repro.Repro, repro.Outcome, error)

// OfferProgram has the runner ask for the program that shows a finding of the case.
func (w *T) OfferProgram(program Writer) {
	w.Explain(w.WithProgram(program))
}

// WithProgram returns the function for [conformance.T.Explain] that leaves a finding as it is, and offers its program.
func (w *T) WithProgram(program Writer) func(*conformance.T, conformance.Finding) conformance.Explanation {
	return func(t *conformance.T, f conformance.Finding) conformance.Explanation {
		casecontext.EvidenceOf(t.Context()).Reproduce(func() (*repro.Repro, repro.Outcome, error) {
			if err := w.unscriptable(); err != nil {
				return nil, repro.Outcome{}, err
			}
			return program(t, f)
		})
		return conformance.Explanation{Symptom: f.Symptom}
	}
}

// unscriptable returns why no script can talk to the target, if none can.
func (w *T) unscriptable() error {
	switch p := w.HTTP(); {
	case w.HTTP2:
		return errHTTP2
	case p.Command != "" || p.Publish.Origin() != "":
		return errSource
	case p.Subscribe.Given():
		return errSubscribe
	}
	return nil
}

// A Program is a reproduction over HTTP that is being written.
type Program struct {
	repro.Repro
	values  map[string]string
	secrets map[string]string // the profile's headers that may be credentials
	open    Request
}

// NewProgram returns one without steps.
func (w *T) NewProgram() *Program {
	p := &Program{values: map[string]string{"host": w.Target().Address}, secrets: map[string]string{}}
	p.Protocol, p.Scheme = repro.SSE, w.Target().Scheme
	p.open = w.HTTP().Open
	if address := w.Target().URL; address != nil {
		p.Address = address.RequestURI()
	}
	p.findSecrets(w.HTTP())
	return p
}

func (p *Program) findSecrets(http HTTP) {
	for _, r := range []Request{http.Stream, http.Open, http.Init, http.Publish} {
		for name, value := range r.withHeaders(http.Header, false).Header {
			if mask.InHeaders(map[string]string{name: value}) != nil {
				p.secrets[name] = value
			}
		}
	}
}

var requestLine = regexp.MustCompile(`(?m)^([\w-]+): (.*)\r\n`)

// Request adds a connection that sends a request. Its credentials come from the environment, and its host from the script's argument.
func (p *Program) Request(conn, request string, answer repro.Match, pause int64) {
	p.Steps = append(p.Steps,
		repro.Step{Conn: conn, Do: repro.Open},
		repro.Step{Conn: conn, Do: repro.Send, Text: p.portable(request, ""), Match: answer, Millis: cmp.Or(pause, repro.UsualPause)})
}

// portable returns a request with names in place of its host and credentials. user begins the names of a second user's variables.
func (p *Program) portable(request, user string) repro.Text {
	head, body, _ := strings.Cut(request, "\r\n\r\n")
	head = requestLine.ReplaceAllStringFunc(head+"\r\n", func(line string) string {
		groups := requestLine.FindStringSubmatch(line)
		name, value := groups[1], groups[2]
		if name == "Host" && value == p.values["host"] {
			return "Host: {host}\r\n"
		}
		if secret, known := p.secrets[name]; !known || secret != value {
			return line
		}
		variable := repro.FromEnvironment("HTTP", user+name)
		variable.Text = repro.TextOf(name)
		p.Name(variable, line)
		return "{" + variable.Token + "}"
	})
	return repro.TextOf(head + "\r\n" + body)
}

// Words that stand in a request until it is encoded, since braces would be escaped.
var feedPlaceholders = strings.NewReplacer("xTEXTx", "{text}", "xSESSIONx", "{session}", "xCURSORx", "{cursor}", "xIDx", "{id}")

// FeedClient returns the requests of a session's user, for the script of a [repro.Feed].
func (p *Program) FeedClient(session *Session) (c repro.FeedClient, err error) {
	w, user := session.T, ""
	profile := w.HTTP()
	switch {
	case w.unscriptable() != nil:
		return c, w.unscriptable()
	case profile.Open.GivesURL():
		return c, ErrSessionURL
	case mask.InLogin(profile.Open.Path, profile.Open.Body) != nil:
		return c, errLogin
	case w.profile != nil:
		user = "Other-"
	}
	p.findSecrets(profile)
	text := func(request string) repro.Text {
		if request == "" {
			return ""
		}
		return p.portable(feedPlaceholders.Replace(request), user)
	}
	x := &Session{T: w, Place: session.Place}
	if profile.Open.Given() {
		x.ID = "xSESSIONx"
		open, confirm := x.OpeningText()
		c.Open, c.Init, c.Session, c.SessionHeader = text(open), text(confirm), profile.Open.Session, profile.Open.SessionHeader
	}
	c.Stream = text(x.AskingText(StreamRequest{}))
	c.Resume = text(x.AskingText(StreamRequest{After: "xCURSORx", Resume: profile.Resume}))
	if profile.Publish.Given() {
		c.Publish = text(w.encode(x.publishing("xTEXTx", "id", "xIDx"), closing))
	}
	return c, nil
}

// Name adds a name, with the value that it has when Assay plays the program.
func (p *Program) Name(n repro.Name, value string) {
	p.values[n.Token] = value
	if !slices.Contains(p.Names, n) {
		p.Names = append(p.Names, n)
	}
}

// Target returns the target as the peer of one play of the program. A unique name gets as many new letters as a script appends.
func (p *Program) Target(t *conformance.T) repro.Peer {
	values := maps.Clone(p.values)
	for _, n := range p.Names {
		if n.Unique {
			values[n.Token] = n.Text.Raw() + strings.ToLower(rand.Text()[:8])
		}
	}
	learn := func(answer string) {
		var response Response
		body := response.feed([]byte(answer))
		p.open.learn(casecontext.EvidenceOf(t.Context()).Masker(), &response, body)
	}
	return repro.Peer{Dial: casecontext.ConnectionsOf(t.Context()).Dial, Values: values, LoggedIn: learn}
}

// Confirm plays the program, and returns it if it makes a script and the fault shows.
func (p *Program) Confirm(t *conformance.T, play func(context.Context, *repro.Repro) repro.Outcome) (*repro.Repro, repro.Outcome, error) {
	if repro.LogsIn(p.Steps) && mask.InLogin(p.open.Path, p.open.Body) != nil {
		return nil, repro.Outcome{}, errLogin
	}
	if _, err := p.Python(repro.Heading{}); err != nil {
		return nil, repro.Outcome{}, err
	}
	r := p.Repro
	outcome := play(t.Context(), &r)
	if !outcome.Finished || !outcome.Shows {
		return nil, outcome, ErrNotAgain
	}
	outcome.Again = func(ctx context.Context) repro.Outcome { return play(ctx, &r) }
	return &r, outcome, nil
}

// OpeningText returns the request that opens a session, and the one that confirms it if there is one.
func (x *Session) OpeningText() (open, confirm string) {
	w := x.T
	open = w.encode((&Session{T: w, Place: x.Place}).fill(w.HTTP().Open), closing)
	if w.HTTP().Init.Given() {
		confirm = w.encode(x.fill(w.HTTP().Init), closing)
	}
	return open, confirm
}

// PublishingText returns the request that publishes a text.
func (x *Session) PublishingText(text string) string { return x.T.encode(x.publishing(text), closing) }

// AskingText returns the request for the event stream.
func (x *Session) AskingText(a StreamRequest) string { return x.T.encode(x.asking(a)) }

// RequestText returns the request that AskWith sends.
func (x *Session) RequestText(r Request) string { return x.T.encode(x.askingWith(r), nil) }

package wire

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// A Section is the event bus part of a profile.
type Section struct {
	HTTP HTTP `yaml:"http"`
}

// Validate reports what is wrong with p, naming the field.
func (p Section) Validate() error { return p.HTTP.validate() }

// HTTP describes where a target serves its event streams and how to make it publish events. With the zero value only the address is
// known: the stream is read and resumed, and nothing is published.
//
// Requests and paths may contain placeholders: {session} is the opened session, {version} the protocol version of the case, {text} a word
// that must appear in an event, and {count} a number of events.
type HTTP struct {
	// Events is the path and query of an event stream; empty: those of the target's address.
	Events string `yaml:"events"`
	// Stream is the request that starts a stream, if that is not a plain GET. Its path defaults to Events.
	Stream Request `yaml:"stream"`
	// Init is sent after Open, for sessions that must be confirmed before use.
	Init Request `yaml:"init"`
	// Open creates a separate session for each case. Without it, all cases share one stream.
	Open Request `yaml:"open"`
	// Publish makes the target emit events, at least one of which contains {text}. Its path, like that of Burst, may be a whole URL
	// on another origin, to which Header is not sent.
	Publish Request `yaml:"publish"`
	// Burst makes the target emit {count} events or a few more, as fast as it can, with {text} in their data.
	Burst Request `yaml:"burst"`
	// Shut ends a session.
	Shut Request `yaml:"shut"`
	// Capabilities is the path of the document that lists features; empty: there is none.
	Capabilities string `yaml:"capabilities"`
	// Header is sent with every request.
	Header map[string]string `yaml:"header"`
	// Ring is the size of the target's replay buffer, in events; 0: unknown.
	Ring int `yaml:"ring"`
	// Subscribers is how many streams of one session the target serves at a time; 0: unknown.
	Subscribers int `yaml:"subscribers"`

	// The remaining fields are read by the suite sse-server only.

	// Version is "1.1" or "2"; empty: HTTP/1.1, or HTTP/2 if the target serves nothing over HTTP/1.1.
	Version string `yaml:"version"`
	// Resume is the query that resumes a stream in place of Last-Event-ID, such as "?since={id}".
	Resume string `yaml:"resume"`
	// ID is the member of an event's JSON data that holds its id, for a target that sends no id field. Dots separate nested members.
	ID string `yaml:"id"`
	// Base64 says where {text} is in base64: "publish", "events" or "both"; empty: nowhere.
	Base64 string `yaml:"base64"`
	// LargestEvent is the size of the largest event that the target takes, in bytes; 0: no limit is known.
	LargestEvent int `yaml:"largest-event" unit:"bytes"`
	// KeepAlive is the interval at which the target sends something on an idle stream; 0: it is not tested.
	KeepAlive conformance.Duration `yaml:"keep-alive"`
	// Idle is how long to leave a stream through a proxy idle, to see whether it survives; 0: it is not tested.
	Idle conformance.Duration `yaml:"idle"`
	// Gap says how the target tells a client that events are lost. A gap that is not announced is then a fail.
	Gap Gap `yaml:"gap"`
	// Lossy says that the target may skip events, as a ticker does.
	Lossy bool `yaml:"lossy"`
	// Limits say how far Assay goes to exhaust the target's buffers and slots.
	Limits Limits `yaml:"limits"`
	// Other is a second user, whose events the first must not see, nor the other way round.
	Other Identity `yaml:"other"`
	// Replicas are the origins of further instances that serve the same feed, such as "http://127.0.0.1:8001".
	Replicas []string `yaml:"replicas"`
	// Subscribe is sent for each stream once its first event has come. {first.NAME} is that member of the event's JSON data, and {first}
	// the whole data.
	Subscribe Request `yaml:"subscribe"`
	// Unordered says that the target promises no order of events.
	Unordered bool `yaml:"unordered"`
	// Command is a shell command that makes the target emit an event, in place of Publish. It gets the text on standard input and in the
	// variable ASSAY_TEXT. No file sets it, since a profile may be somebody else's.
	Command string `yaml:"-"`
}

// Bounds of what a profile may state. A smaller event has no room for the text by which it is recognised.
const (
	minLargestEvent = 128
	MaxKeepAlive    = 5 * time.Minute
	MaxIdle         = time.Hour
)

// PublishesBase64 reports whether a request to publish takes its text in base64.
func (p HTTP) PublishesBase64() bool { return p.Base64 == "publish" || p.Base64 == "both" }

// SendsBase64 reports whether events hold the published text in base64.
func (p HTTP) SendsBase64() bool { return p.Base64 == "events" || p.Base64 == "both" }

// A Request is an HTTP request defined in a profile. A Request without a method counts as not configured.
type Request struct {
	Method string            `yaml:"method" letters:"upper"`
	Path   string            `yaml:"path"`
	Body   string            `yaml:"body"`
	Header map[string]string `yaml:"header"`
	// Status is the status code that means success; 0: any from 200 to 299.
	Status int `yaml:"status"`
	// Session is the member of the JSON response that contains the session id. Dots separate nested members.
	Session string `yaml:"session"`
	// SessionHeader is the response header that contains the session id, as an alternative to Session.
	SessionHeader string `yaml:"session-header"`
	// URL is the member of the JSON response that contains the URL of the session's stream. Other paths may begin with {url}.
	URL string `yaml:"url"`
	// URLHeader is the response header that contains that URL, such as Location.
	URLHeader string `yaml:"url-header"`
	// Events is the minimum number of events that one such request produces; 0 means 1.
	Events int `yaml:"events"`
}

// Given reports whether the request is configured.
func (r Request) Given() bool { return r.Method != "" }

// Worked reports whether status means that the request succeeded.
func (r Request) Worked(status int) bool {
	if r.Status != 0 {
		return status == r.Status
	}
	redirects := r.URLHeader != "" && (status == http.StatusFound || status == http.StatusSeeOther)
	return status >= 200 && status <= 299 || redirects
}

// validate reports what is wrong with p, naming the field.
func (p HTTP) validate() error {
	if p.Stream.Given() && p.Stream.Path == "" {
		p.Stream.Path = "/"
	}
	for _, f := range []struct {
		name string
		r    Request
	}{{"stream", p.Stream}, {"init", p.Init}, {"open", p.Open}, {"publish", p.Publish}, {"burst", p.Burst}, {"shut", p.Shut}, {"subscribe", p.Subscribe}} {
		if f.r.Origin() != "" && f.name != "publish" && f.name != "burst" {
			return fmt.Errorf("http: %s: the path does not begin with /; only publish and burst may go to another origin", f.name)
		}
		if err := f.r.validate(); err != nil {
			return fmt.Errorf("http: %s: %w", f.name, err)
		}
		if strings.HasPrefix(f.r.Path, sessionURL) && (!p.Open.GivesURL() || f.name == "open") {
			return fmt.Errorf("http: %s: {url} needs an earlier request, open, with url or url-header", f.name)
		}
	}
	switch {
	case p.Open.Given() && p.Open.Session == "" && p.Open.SessionHeader == "" && !p.Open.GivesURL():
		return fmt.Errorf("http: open: session is empty: it names the member that holds the session's id, or session-header the header; url or url-header name the URL of its stream")
	case p.Publish.Given() && !p.Publish.holds("{text}"):
		return fmt.Errorf("http: publish: neither path nor body holds {text}")
	case p.Burst.Given() && !p.Burst.holds("{count}"):
		return fmt.Errorf("http: burst: neither path nor body holds {count}")
	case p.Ring < 0:
		return fmt.Errorf("http: ring %d is negative", p.Ring)
	case p.Subscribers < 0:
		return fmt.Errorf("http: subscribers %d is negative", p.Subscribers)
	case p.Version != "" && p.Version != "1.1" && p.Version != "2":
		return fmt.Errorf("http: version %q is neither 1.1 nor 2", p.Version)
	case p.Resume != "" && !resumeQuery.MatchString(p.Resume):
		return fmt.Errorf("http: resume: %q is no query with {id}, such as ?since={id}", p.Resume)
	case p.Base64 != "" && !p.PublishesBase64() && !p.SendsBase64():
		return fmt.Errorf("http: base64 %q is none of publish, events, both", p.Base64)
	case p.LargestEvent != 0 && p.LargestEvent < minLargestEvent:
		return fmt.Errorf("http: largest-event %d is below %d bytes", p.LargestEvent, minLargestEvent)
	case p.KeepAlive < 0 || time.Duration(p.KeepAlive) > MaxKeepAlive:
		return fmt.Errorf("http: keep-alive %v is outside 0 to %v", time.Duration(p.KeepAlive), MaxKeepAlive)
	case p.Idle < 0 || time.Duration(p.Idle) > MaxIdle:
		return fmt.Errorf("http: idle %v is outside 0 to %v", time.Duration(p.Idle), MaxIdle)
	}
	for name, path := range map[string]string{"events": p.Events, "capabilities": p.Capabilities} {
		ofSession := p.Open.GivesURL() && strings.HasPrefix(path, sessionURL)
		if path != "" && !strings.HasPrefix(path, "/") && !ofSession {
			return fmt.Errorf("http: %s: %q does not begin with /", name, path)
		}
	}
	return p.validateFeed()
}

var resumeQuery = regexp.MustCompile(`^\??[^\s?#/]+=[^\s#]*\{id\}[^\s#]*$`)

func (r Request) validate() error {
	switch {
	case !r.Given() && (r.Path != "" || r.Body != ""):
		return fmt.Errorf("method is empty")
	case !r.Given():
		return nil
	case !slices.Contains([]string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete}, r.Method):
		return fmt.Errorf("method %q is none of GET, POST, PUT, PATCH, DELETE", r.Method)
	case r.Origin() != "" && !isOrigin(r.Origin()):
		return errors.New("the path is no URL such as http://127.0.0.1:5561/publish; put credentials under header")
	case !strings.HasPrefix(r.Path, "/") && !strings.HasPrefix(r.Path, sessionURL) && r.Origin() == "":
		return fmt.Errorf("path %q does not begin with /", r.Path)
	case r.Status != 0 && (r.Status < 200 || r.Status > 299):
		return fmt.Errorf("status %d is outside 200 to 299", r.Status)
	case r.Events < 0:
		return fmt.Errorf("events %d is negative", r.Events)
	}
	return nil
}

// Sets reports whether the request has a placeholder, such as {type}, anywhere.
func (r Request) Sets(word string) bool {
	for _, value := range r.Header {
		if strings.Contains(value, word) {
			return true
		}
	}
	return r.holds(word)
}

func (r Request) holds(word string) bool {
	return strings.Contains(r.Path, word) || strings.Contains(r.Body, word)
}

var shellVariable = regexp.MustCompile(`\$\{\w+\}|\$[A-Z_][A-Z0-9_]+$`)

// LoginAdvice says what to do about status 401 or 403.
func (p HTTP) LoginAdvice() string {
	for _, name := range slices.Sorted(maps.Keys(p.Header)) {
		// The name of the variable is not quoted, since it may be a part of a secret after all.
		if shellVariable.MatchString(p.Header[name]) {
			return "the header " + name + " seems to name a variable, which was sent as it stands. In a profile, write {env: NAME, prefix: 'Bearer '}"
		}
	}
	if len(mask.InHeaders(p.Header)) > 0 {
		return "the server does not accept the credentials that were sent"
	}
	return "pass credentials with --header 'Authorization: Bearer ...'"
}

// Secrets returns what must not appear in a result.
func (p Section) Secrets() []string {
	h := p.HTTP
	all := slices.Concat(mask.Configured(h.Header), mask.InRequest(h.Events, ""), mask.InRequest(h.Capabilities, ""), mask.InRequest(h.Resume, ""))
	for _, r := range []Request{h.Stream, h.Init, h.Open, h.Publish, h.Burst, h.Shut, h.Subscribe} {
		all = slices.Concat(all, mask.Configured(r.Header), mask.InRequest(r.Path, r.Body))
	}
	all = slices.Concat(all, mask.InLogin(h.Open.Path, h.Open.Body), mask.InCommand(h.Command))
	if h.Other.Publish.Given() {
		all = append(all, Section{h.AsOther()}.Secrets()...)
	}
	return slices.DeleteFunc(all, func(secret string) bool { return secret == "{session}" })
}

// RequestHeader returns the headers of every request that belongs to no session.
func (p Section) RequestHeader() http.Header {
	header := http.Header{}
	for name, value := range (Request{}).withHeaders(p.HTTP.Header, false).Header {
		header.Set(name, value)
	}
	return header
}

package conformance

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/spec"
)

// A Suite holds the cases of one protocol and the settings needed to run them.
type Suite struct {
	Name     string // used on the command line and in results: "stomp-client"
	Protocol string // the protocol whose laws it checks: "stomp"
	Title    string // what it tests, shown before "conformance of" in a report: "STOMP client"
	Cases    []Case
	// Laws are those that the cases cite: Go values, or a file read with [spec.ParseCustom]. The laws of [spec.Load] may be left out,
	// and results hold the texts of all others.
	Laws []spec.Law
	// WebSocket makes the suite's listeners accept WebSocket as well as TCP. A WebSocket handshake is recognized by its first byte, G, so
	// the protocol itself must never start with that byte.
	WebSocket bool
	// Subprotocols are offered on a WebSocket.
	Subprotocols []string
	// OwnWebSocket means that the suite implements WebSocket itself, so that it can cut a connection at any byte. A ws or wss target is
	// then dialled with plain TCP or TLS.
	OwnWebSocket bool
	// Schemes are the target schemes that the suite supports besides the reference, such as "tcp" and "exec".
	Schemes []string
	// Section is a zero value of the suite's profile section; nil: it has none.
	Section Section
	// Check, if not nil, refuses settings that do not fit the suite, before anything runs.
	Check func(Config) error
	// Reference starts the reference implementation in-process; nil: there is none.
	Reference func(ctx context.Context) (*Reference, error)
	// Clients marks a client suite: it acts as the server, and the target is the command of a testee or adapter, or the reference.
	Clients bool
	// Testees says that every case drives a [Testee]. Only a few processes then start at a time, and [Testee.Keep] has an effect.
	Testees bool
	// Proxies says that the target is dialled and itself dials Assay, at [T.ListenRun].
	Proxies bool
	// Probe detects the target's capabilities. If the target cannot be tested at all, it calls [T.Inconclusive], and no case runs.
	// If it is nil, the target is taken to have them all.
	Probe func(ctx context.Context, t *T) Capabilities
	// Alive is the health check. It repeats a minimal exchange that the target has completed before, and reports a failure through t. If
	// it is nil, there are no health checks.
	Alive func(ctx context.Context, t *T)
	// Responds, if not nil, takes the place of Alive in the search for a hang: for a suite whose Alive may pass on a target that
	// hangs, or asks for something that one may put off. It also runs after a case in which a connection has got no answer. A target hangs
	// if this fails again and again, each time no sooner than the reply deadline.
	Responds func(ctx context.Context, t *T)
	// Greeting, if not nil, returns bytes that a target over TCP or TLS answers once it has started; see [Launch].
	Greeting func(Config) []byte
	// Refusal, if not nil, asks for a session before the probe has run. It returns the words with which the target turns that down, as
	// one may while it loads its data, and reports any other failure through t. [Launch] waits for the refusals to end.
	Refusal func(ctx context.Context, t *T) string
	// Diagnose, if not nil, gets what a case hands over with [T.Diagnose], so that no case has to know the experiments that name a cause.
	// It may play them at once and report what they show, or leave them to [T.Explain].
	Diagnose func(t *T, attempt any)
	// Generators are cases that run only in a campaign; see [Suite.Campaign].
	Generators []Case
	// SelfTest selects, as [Selection.Only] does, the quick cases that a [Calibrator] runs on the reference; nil: all.
	SelfTest []string
	// Invariants are laws that any case, and the probe, may report as broken without citing them.
	Invariants []string
	// Symptoms gives, by law, the symptom of a finding that names none, and thus its headline and its defect.
	Symptoms map[string]Symptom
	// Parallel is the default for [Config.Parallel]. If it is set, the versions of an Alone case also run in parallel with each other.
	Parallel int
	// Share, if not nil, wraps each run of a case and of its trials ([T.Try]), and calls start to run it. It may first wait for a
	// resource that only one case can use at a time.
	Share func(ctx context.Context, caps Capabilities, c *Case, start Start) CaseResult
	// Cleanup runs after the last case, if the probe passed. It returns a description of what the run may have left on the target.
	Cleanup func(ctx context.Context, t *T) (remains string)
	// Death is the law that a target breaks if a case leaves it unable to serve other clients.
	Death string
	// Crash is the law that a crash of a started server breaks, for a suite without Death.
	Crash string
	// Race is the law, a SHOULD, that a library breaks by a data race, if its testee or adapter is built with Go's race detector.
	Race string
	// Secrets are credentials that the cases hold. Results mask them like those of the profile.
	Secrets []string

	whole *Suite // the one that WithCases made this of
}

// Judges returns nil if the suite supports the target's scheme, and otherwise an error that lists the supported schemes.
func (s *Suite) Judges(target Target) error {
	if target.Reference() && s.Reference == nil {
		return fmt.Errorf("%s has no reference implementation, so it needs a target", s.Name)
	}
	if target.Reference() || slices.Contains(s.Schemes, target.Scheme) {
		return nil
	}
	return fmt.Errorf("target %s: %s judges targets of the kinds %s", Redact(target.Spec), s.Name, strings.Join(s.Schemes, ", "))
}

// TakesCommands reports whether a target of the suite can be a command.
func (s *Suite) TakesCommands() bool { return slices.Contains(s.Schemes, "exec") }

// Options returns the sorted names of the options that the suite's cases need. A profile can list them as unsupported.
func (s *Suite) Options() []string {
	var out []string
	for _, c := range s.Cases {
		out = append(out, c.Needs.Options...)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// Understands returns an error if p lists an option or version that the suite does not know. A misspelt one would otherwise be ignored,
// or skip cases, without warning.
func (s *Suite) Understands(p Profile) error {
	isPointerToOwn := func(section Section) bool {
		return s.Section != nil && reflect.TypeOf(section) == reflect.PointerTo(reflect.TypeOf(s.Section))
	}
	if slices.ContainsFunc(p.Sections, isPointerToOwn) {
		return errors.New("one of its Sections is a pointer: leave out the &")
	}
	if s.whole != nil {
		return s.whole.Understands(p)
	}
	options := s.Options()
	for _, option := range slices.Sorted(maps.Keys(p.Unsupported)) {
		if !slices.Contains(options, option) {
			return fmt.Errorf("unsupported: %q is no option of %s, known: %s", option, s.Name, strings.Join(options, ", "))
		}
	}
	known := versionsOf(Instances(s.Cases))
	for _, v := range p.Versions {
		if len(known) > 0 && !slices.Contains(known, v) {
			return fmt.Errorf("versions: %q is no version of %s, known: %s", v, s.Name, strings.Join(known, ", "))
		}
	}
	return nil
}

// ReadsGauges reports whether the suite has a case that reads the gauges of [Profile.Leak].
func (s *Suite) ReadsGauges() bool {
	return slices.ContainsFunc(s.Cases, func(c Case) bool { return c.Final })
}

// Ignores returns the keys that p sets and the suite does not read.
func (s *Suite) Ignores(p Profile) (keys []string) {
	if s.whole != nil {
		return s.whole.Ignores(p)
	}
	if len(p.Versions) > 0 && len(versionsOf(Instances(s.Cases))) == 0 {
		keys = append(keys, "versions")
	}
	if !reflect.ValueOf(p.Leak).IsZero() && !s.ReadsGauges() {
		keys = append(keys, "leak")
	}
	if p.TLS != (ProfileTLS{}) && slices.Equal(s.Schemes, []string{"exec"}) {
		keys = append(keys, "tls")
	}
	if !reflect.ValueOf(p.WebSocket).IsZero() && (s.OwnWebSocket || !slices.Contains(s.Schemes, "ws")) {
		keys = append(keys, "websocket")
	}
	for _, section := range p.Sections {
		v := reflect.ValueOf(section)
		if v.Kind() != reflect.Struct || v.Type() == reflect.TypeOf(s.Section) {
			continue
		}
		for field, value := range v.Fields() {
			if !value.IsZero() {
				keys = append(keys, field.Tag.Get("yaml"))
			}
		}
	}
	return keys
}

// A Reference is Assay's own implementation of a protocol, running in-process.
type Reference struct {
	Address string  // host:port where it listens
	Profile Profile // its configuration; used if the caller names no profile
	Stop    func()  // stops it and waits until it has exited
	// Testee is the reference client of a client suite, which needs no Address. It connects to address, runs until its control connection
	// closes or ctx is done, and returns after everything that it started has stopped. If Transports has ws, address is a ws:// URL in the
	// cases that need that transport.
	Testee func(ctx context.Context, address string) error
	// Adapter answers the requests of spec/adapter.md.
	Adapter adapter.Adapter
	// Transports are the values of [Needs.Transports] that the reference supports; nil: tcp.
	Transports []string
	// WebSocket is the reference's ws:// address, for cases that need that transport. If it is empty, they use Address.
	WebSocket string
	// Upstream is the listener that the reference of a suite for proxies dials.
	Upstream net.Listener
}

// WithCases returns a copy of the suite with the given cases. It accepts the same profiles as s.
func (s *Suite) WithCases(cases ...Case) *Suite {
	c := *s
	c.Cases, c.whole = cases, s
	return &c
}

// hostAndPath matches a URL that lacks its scheme.
var hostAndPath = regexp.MustCompile(`^([\w.-]+|\[[\da-fA-F:]+\]):\d+(/|$)|^(localhost|[\w-]+\.[\w.-]+)/`)

// ParseTarget is like the function [ParseTarget], but reads a bare host:port as tcp://host:port if the suite supports tcp.
func (s *Suite) ParseTarget(spec string) (Target, error) {
	_, port, _ := net.SplitHostPort(spec)
	if _, err := strconv.ParseUint(port, 10, 16); err == nil && slices.Contains(s.Schemes, "tcp") {
		spec = "tcp://" + spec
	}
	if hostAndPath.MatchString(spec) && slices.Contains(s.Schemes, "http") && !slices.Contains(s.Schemes, "tcp") {
		return Target{}, fmt.Errorf("target %q names no scheme: http://%[1]s or https://%[1]s?", mask.AddressShape(spec))
	}
	return ParseTarget(spec)
}

// carrier returns the target as the suite dials it.
func (s *Suite) carrier(t Target) Target {
	if s.OwnWebSocket {
		switch t.Scheme {
		case "ws":
			t.Scheme = "tcp"
		case "wss":
			t.Scheme = "tls"
		}
	}
	return t
}

package conformance

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/adapter"
)

// A Suite is the cases of one protocol and what a run needs to know about it.
type Suite struct {
	Name     string // by which the command line and results know it: "stomp-client"
	Protocol string // whose laws it judges by: "stomp"
	Title    string // what it judges, before "conformance of" in a page: "STOMP client"
	Cases    []Case
	// WebSocket says that what the suite plays a server for may come over WebSocket. The protocol's first octet is then never G, as
	// that of every WebSocket is.
	WebSocket bool
	// Subprotocols are offered on a WebSocket.
	Subprotocols []string
	// OwnWebSocket says that the suite speaks WebSocket itself, so that it can break it off at any octet: a target of the scheme ws or
	// wss is dialled by TCP or TLS alone.
	OwnWebSocket bool
	// Schemes are those of the targets that the suite can judge besides the reference: "tcp", "exec".
	Schemes []string
	// Section is a zero value of what the suite reads from a profile besides what all read; nil: nothing.
	Section Section
	// Reference starts the reference inside the process.
	Reference func(ctx context.Context) (*Reference, error)
	// Clients says that the suite judges clients: it plays the server, and the target is the command of a
	// testee or adapter, or the reference.
	Clients bool
	// Probe finds out what the target can do. It ends its T as inconclusive when the target cannot be
	// judged at all; then nothing else runs.
	Probe func(ctx context.Context, t *T) Capabilities
	// Alive repeats the shortest useful dialogue with a target that once managed it, and reports
	// through T if it does not any more. Nil: that is never asked.
	Alive func(ctx context.Context, t *T)
	// Generators are cases that run only in a campaign; see [Suite.Campaign].
	Generators []Case
	// SelfTest selects, as [Selection.Only] does, the quick cases that a [Calibrator] runs on the reference; nil: all.
	SelfTest []string
	// Invariants are laws that any case, and the probe, may find broken without citing them.
	Invariants []string
	// Parallel is how many cases run at a time unless Config says otherwise; 0: see there. A suite that sets it also has the versions
	// of a case that needs to be alone run side by side.
	Parallel int
	// Share, if not nil, starts each run of a case and of its trials. It may first wait for what only one case can use at a time.
	Share func(ctx context.Context, caps Capabilities, c *Case, start Start) CaseResult
	// Cleanup runs after the last case, if the probe passed. It returns what the run may have left there.
	Cleanup func(ctx context.Context, t *T) (remains string)
	// Death is the law that a target breaks when a case leaves it unable to serve others.
	Death string

	whole *Suite // the one that WithCases made this of
}

// Judges returns nil if the suite can judge such a target, and otherwise says which it can.
func (s *Suite) Judges(target Target) error {
	if target.Reference() || slices.Contains(s.Schemes, target.Scheme) {
		return nil
	}
	return fmt.Errorf("target %s: %s judges targets of the kinds %s", target.Spec, s.Name, strings.Join(s.Schemes, ", "))
}

// TakesCommands reports whether a target of the suite can be a command.
func (s *Suite) TakesCommands() bool { return slices.Contains(s.Schemes, "exec") }

// Options returns the names that a profile can list as unsupported, sorted: those that some case needs.
func (s *Suite) Options() []string {
	var out []string
	for _, c := range s.Cases {
		out = append(out, c.Needs.Options...)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// Understands returns nil if every option that p lists as unsupported and every version is one of the suite's. A misspelt one
// would excuse nothing, or skip cases, and say nothing.
func (s *Suite) Understands(p Profile) error {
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

// Ignores returns the keys that p sets and the suite does not read.
func (s *Suite) Ignores(p Profile) (keys []string) {
	if s.whole != nil {
		return s.whole.Ignores(p)
	}
	if len(p.Versions) > 0 && len(versionsOf(Instances(s.Cases))) == 0 {
		keys = append(keys, "versions")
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

// A Reference is our own implementation, running inside the process.
type Reference struct {
	Address string  // host:port where it listens
	Profile Profile // how it is set up; used when the caller names no profile
	Stop    func()  // ends it and waits for it
	// Testee is the client for a suite that judges clients, which needs no Address: it connects to the
	// address, serves until its control connection or ctx ends, and returns when all that it started has ended.
	Testee func(ctx context.Context, address string) error
	// Adapter answers the requests of spec/adapter.md.
	Adapter adapter.Adapter
	// Transports are those of Needs.Transports over which the reference can be judged; nil: tcp.
	Transports []string
	// WebSocket is its ws:// address, for the cases that need that transport; empty: they are run at Address.
	WebSocket string
}

// WithCases returns the suite with other cases. It takes the same profiles.
func (s *Suite) WithCases(cases ...Case) *Suite {
	c := *s
	c.Cases, c.whole = cases, s
	return &c
}

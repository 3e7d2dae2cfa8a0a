// Package profilegen writes the commented profiles of assay init. They can be committed: in place of each secret they name an
// environment variable.
package profilegen

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
)

// A writer collects the text of a profile, and the variables that it names.
type writer struct {
	strings.Builder
	profile   conformance.Profile
	secrets   []string
	variables []string
}

func (w *writer) line(format string, args ...any) { fmt.Fprintf(w, format+"\n", args...) }

var notInName = regexp.MustCompile(`\W`)

func (w *writer) variable(name string) string {
	name = "ASSAY_" + notInName.ReplaceAllString(strings.ToUpper(name), "_")
	w.variables = append(w.variables, name)
	return name
}

func (w *writer) secret(name string) string { return "{env: " + w.variable(name) + "}" }

// value is for a setting that is usually no secret, but may have come from the environment.
func (w *writer) value(key, text string) string {
	if slices.ContainsFunc(w.secrets, func(s string) bool { return s != "" && strings.Contains(text, s) }) {
		return w.secret(key)
	}
	return strconv.Quote(text)
}

func (w *writer) given(key, text string) {
	if text != "" {
		w.line("%s: %s", key, w.value(strings.TrimSpace(key), text))
	}
}

func (w *writer) file(name string) string {
	if abs, err := filepath.Abs(w.profile.Path(name)); name != "" && err == nil {
		return abs
	}
	return name
}

func (w *writer) probed(caps conformance.Capabilities) {
	if len(caps.Behaviour) == 0 {
		return
	}
	w.line("# What the probe saw. Every run probes again, so none of this needs to be declared.")
	for _, n := range caps.Behaviour {
		w.line("#   %s: %s", n.Key, report.Line(n.Value))
	}
}

// common writes the settings that the profiles of all suites have.
func (w *writer) common() {
	p := w.profile
	if p.TLS != (conformance.ProfileTLS{}) {
		w.line("tls:")
		w.given("  ca", w.file(p.TLS.CA))
		w.given("  cert", w.file(p.TLS.Cert))
		w.given("  key", w.file(p.TLS.Key))
		w.given("  server-name", p.TLS.ServerName)
	}
	if t := p.Timing(); t != conformance.DefaultTiming() {
		w.line("deadlines: {reply: %v, close: %v, quiet: %v, heartbeat: %v, case: %v}", t.Reply, t.Close, t.Quiet, t.HeartBeat, t.Case)
	}
	w.given("baseline", w.file(p.Baseline))
}

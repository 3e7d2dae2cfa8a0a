// Package profilegen writes the commented profile of assay init.
package profilegen

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
)

// Text writes a profile that can be committed: in place of each secret it names an environment variable.
func Text(p conformance.Profile, caps conformance.Capabilities) (text string, variables []string) {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	secret := func(name string) string {
		name = "ASSAY_" + regexp.MustCompile(`\W`).ReplaceAllString(strings.ToUpper(name), "_")
		variables = append(variables, name)
		return "{env: " + name + "}"
	}
	headers := func(key string, of map[string]string) {
		line("  %s:", key)
		for _, name := range slices.Sorted(maps.Keys(of)) {
			line("    %q: %s", name, secret(key+"_"+name))
		}
	}
	stomp := conformance.SectionOf[stomptest.Section](p)
	// The passcode is left out: it may well be part of another setting, as guest is of the login guest.
	secrets := slices.Concat(p.Secrets, stomptest.Section{Headers: stomp.Headers}.Secrets())
	// value is for a setting that is usually no secret, but may have come from the environment.
	value := func(key, text string) string {
		if slices.ContainsFunc(secrets, func(s string) bool { return s != "" && strings.Contains(text, s) }) {
			return secret(key)
		}
		return strconv.Quote(text)
	}
	given := func(key, text string) {
		if text != "" {
			line("%s: %s", key, value(strings.TrimSpace(key), text))
		}
	}
	file := func(name string) string {
		if abs, err := filepath.Abs(p.Path(name)); name != "" && err == nil {
			return abs
		}
		return name
	}
	line("# What the probe saw. Every run probes again, so none of this needs to be declared.")
	for _, n := range caps.Behaviour {
		line("#   %s: %s", n.Key, report.Line(n.Value))
	}
	product, _, _ := strings.Cut(report.Line(caps.Software), "/")
	given("name", cmp.Or(p.Name, strings.ToLower(product), "my-broker"))
	given("title", p.Title)
	line("# A run exits 2 if the broker stops speaking one of these.\nversions: [%s]", strings.Join(caps.Versions, ", "))
	line("# The virtual host of CONNECT.\nhost: %s", value("host", caps.Settings["host"]))
	given("login", stomp.Login)
	if stomp.Passcode != "" {
		line("passcode: %s", secret("passcode"))
	}
	if d := stomp.Destinations; d != nil {
		line("# Existing destinations. A run consumes whatever is in them.\ndestinations:")
		for i, names := range [][]string{d.Queues, d.Topics} {
			key := []string{"queues", "topics"}[i]
			line("  %s:", key)
			for n, name := range names {
				line("    - %s", value(fmt.Sprint(key, "_", n+1), name))
			}
		}
	} else {
		line("# How destinations are spelled.")
		given("queue", stomp.QueueName("{name}"))
		given("topic", stomp.TopicName("{name}"))
	}
	line("# Headers for every frame of a command. On RabbitMQ these two make Assay's queues expire.\nheaders:")
	extra := cmp.Or(stomp.Headers, &stomptest.Headers{})
	for i, of := range []map[string]string{extra.Send, extra.Subscribe} {
		key := []string{"send", "subscribe"}[i]
		if len(of) == 0 {
			line("  # %s: {x-expires: 60000}", key)
			continue
		}
		line("  %s:", key)
		for _, name := range slices.Sorted(maps.Keys(of)) {
			line("    %q: %s", name, value(key+"_"+name, of[name]))
		}
	}
	if extra.Connect != nil {
		headers("connect", extra.Connect)
	}
	if w := p.WebSocket; w.Header != nil || w.Origin != "" || w.Subprotocols != nil {
		line("websocket:\n  origin: %s", value("origin", w.Origin))
		if w.Subprotocols != nil {
			line("  subprotocols: [%s]", strings.Join(w.Subprotocols, ", "))
		}
		headers("header", w.Header)
	}
	if p.TLS != (conformance.ProfileTLS{}) {
		line("tls:")
		given("  ca", file(p.TLS.CA))
		given("  cert", file(p.TLS.Cert))
		given("  key", file(p.TLS.Key))
		given("  server-name", p.TLS.ServerName)
	}
	if t := p.Timing(); t != conformance.DefaultTiming() {
		line("deadlines: {reply: %v, close: %v, quiet: %v, heartbeat: %v, case: %v}", t.Reply, t.Close, t.Quiet, t.HeartBeat, t.Case)
	}
	given("baseline", file(p.Baseline))
	line("# Features that the broker lacks on purpose. Their cases are skipped instead of failed.\nunsupported:")
	for _, option := range slices.Sorted(maps.Keys(p.Unsupported)) {
		given("  "+option, p.Unsupported[option])
	}
	for _, option := range []string{stomptest.Receipts, stomptest.Transactions, stomptest.Acks, stomptest.Nack} {
		if p.Unsupported[option] == "" {
			line("  # %s: say why", option)
		}
	}
	return b.String(), variables
}

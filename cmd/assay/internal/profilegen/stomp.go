package profilegen

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
)

// Text writes the profile of a broker.
func Text(p conformance.Profile, caps conformance.Capabilities) (text string, variables []string) {
	stomp := conformance.SectionOf[stomptest.Section](p)
	// The passcode is left out: it may well be part of another setting, as guest is of the login guest.
	w := &writer{profile: p, secrets: slices.Concat(p.Secrets, stomptest.Section{Headers: stomp.Headers}.Secrets())}
	headers := func(key string, of map[string]string) {
		w.line("  %s:", key)
		for _, name := range slices.Sorted(maps.Keys(of)) {
			w.line("    %q: %s", name, w.secret(key+"_"+name))
		}
	}
	w.probed(caps)
	product, _, _ := strings.Cut(report.Line(caps.Software), "/")
	w.given("name", cmp.Or(p.Name, strings.ToLower(product), "my-broker"))
	w.given("title", p.Title)
	w.line("# A run exits 2 if the broker stops speaking one of these.\nversions: [%s]", strings.Join(caps.Versions, ", "))
	w.line("# The virtual host of CONNECT.\nhost: %s", w.value("host", caps.Settings["host"]))
	w.given("login", stomp.Login)
	if stomp.Passcode != "" {
		w.line("passcode: %s", w.secret("passcode"))
	}
	if d := stomp.Destinations; d != nil {
		w.line("# Existing destinations. A run consumes whatever is in them.\ndestinations:")
		for i, names := range [][]string{d.Queues, d.Topics} {
			key := []string{"queues", "topics"}[i]
			w.line("  %s:", key)
			for n, name := range names {
				w.line("    - %s", w.value(fmt.Sprint(key, "_", n+1), name))
			}
		}
	} else {
		w.line("# How destinations are spelled.")
		w.given("queue", stomp.QueueName("{name}"))
		w.given("topic", stomp.TopicName("{name}"))
	}
	w.line("# Headers for every frame of a command. On RabbitMQ these two make Assay's queues expire.\nheaders:")
	extra := cmp.Or(stomp.Headers, &stomptest.Headers{})
	for i, of := range []map[string]string{extra.Send, extra.Subscribe} {
		key := []string{"send", "subscribe"}[i]
		if len(of) == 0 {
			w.line("  # %s: {x-expires: 60000}", key)
			continue
		}
		w.line("  %s:", key)
		for _, name := range slices.Sorted(maps.Keys(of)) {
			w.line("    %q: %s", name, w.value(key+"_"+name, of[name]))
		}
	}
	if extra.Connect != nil {
		headers("connect", extra.Connect)
	}
	if ws := p.WebSocket; ws.Header != nil || ws.Origin != "" || ws.Subprotocols != nil {
		w.line("websocket:\n  origin: %s", w.value("origin", ws.Origin))
		if ws.Subprotocols != nil {
			w.line("  subprotocols: [%s]", strings.Join(ws.Subprotocols, ", "))
		}
		headers("header", ws.Header)
	}
	w.common()
	w.line("# Features that the broker lacks on purpose. Their cases are skipped instead of failed.\nunsupported:")
	for _, option := range slices.Sorted(maps.Keys(p.Unsupported)) {
		w.given("  "+option, p.Unsupported[option])
	}
	for _, option := range []string{stomptest.Receipts, stomptest.Transactions, stomptest.Acks, stomptest.Nack} {
		if p.Unsupported[option] == "" {
			w.line("  # %s: say why", option)
		}
	}
	return w.String(), w.variables
}

package profilegen

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
)

// SSE writes the profile of an SSE server.
func SSE(p conformance.Profile, caps conformance.Capabilities) (text string, variables []string) {
	section := conformance.SectionOf[ssetest.Section](p)
	w := &writer{profile: p, secrets: slices.Concat(p.Secrets, section.Secrets())}
	w.probed(caps)
	w.given("name", cmp.Or(p.Name, "my-server"))
	w.given("title", p.Title)
	w.line("http:")
	w.members(reflect.ValueOf(section.HTTP), nil)
	w.source(section.HTTP, caps)
	if section.HTTP.Ring == 0 {
		w.line("  # How many missed events the server promises to a client that comes back with Last-Event-ID.\n  # ring: 100")
	}
	if !section.HTTP.Open.Given() {
		w.line("  # For a stream that belongs to a job or a login: the request that creates it. Other requests can then use {session}.")
		w.line("  # open: {method: POST, path: /jobs, session: result.id}")
	}
	w.common()
	w.line("# Features that the server lacks on purpose. Their cases are skipped instead of failed.\nunsupported:")
	for _, option := range slices.Sorted(maps.Keys(p.Unsupported)) {
		w.given("  "+option, p.Unsupported[option])
	}
	for _, option := range []string{"replay", "fan-out"} {
		if p.Unsupported[option] == "" {
			w.line("  # %s: say why", option)
		}
	}
	return w.String(), w.variables
}

// source proposes where a run is to get its events from.
func (w *writer) source(p ssetest.HTTP, caps conformance.Capabilities) {
	if member := caps.Settings[ssetest.SettingClient]; member != "" {
		w.line("  # The stream has sent one event, which names the client. If a request has to subscribe that client, this is it:")
		w.line(`  # subscribe: {method: POST, path: /subscribe, body: '{"%s":"{first.%[1]s}"}'}`, member)
	}
	if p.Publish.Given() || p.Command != "" {
		return
	}
	if rate := caps.Settings[ssetest.SettingFeed]; rate != "" {
		w.line("  # The feed makes its own events, %s. Assay judges delivery and replay by those, and needs no profile for that.", rate)
		w.line("  # To test texts, large events and slow readers too, name a request that makes the server send {text} as an event.")
	} else {
		w.line("  # A request that makes the server send {text} as an event on this stream. Most cases need one.")
	}
	w.line("  # Its path may be a URL on another port. If a command causes events, leave this out and pass --publish 'COMMAND'.")
	w.line(`  # publish: {method: POST, path: /publish, body: '{"text":"{text}"}'}`)
}

// members writes those of a struct that are set. path has the keys from below http to the struct.
func (w *writer) members(of reflect.Value, path []string) {
	indent := strings.Repeat("  ", 1+len(path))
	for field, member := range of.Fields() {
		key := field.Tag.Get("yaml")
		if member.IsZero() || key == "-" {
			continue
		}
		below := append(slices.Clip(path), key)
		switch v := member.Interface().(type) {
		case string:
			w.line("%s%s: %s", indent, key, w.value(strings.Join(below, "_"), v))
		case int, bool:
			w.line("%s%s: %v", indent, key, v)
		case []string:
			w.line("%s%s:", indent, key)
			for _, item := range v {
				w.line("%s  - %q", indent, item)
			}
		case conformance.Duration:
			w.line("%s%s: %v", indent, key, time.Duration(v))
		case map[string]string:
			w.line("%s%s:", indent, key)
			for _, name := range slices.Sorted(maps.Keys(v)) {
				w.line("%s  %q: %s", indent, name, w.header(path, name, v[name]))
			}
		default:
			w.line("%s%s:", indent, key)
			w.members(member, below)
		}
	}
}

// header keeps the word Bearer out of the variable, since a token is stored without it.
func (w *writer) header(path []string, name, value string) string {
	if strings.EqualFold(name, "Authorization") && strings.HasPrefix(value, "Bearer ") && value != "Bearer {session}" {
		return "{env: " + w.variable(strings.Join(append(slices.Clip(path), "token"), "_")) + `, prefix: "Bearer "}`
	}
	return w.value(strings.Join(append(slices.Clip(path), name), "_"), value)
}

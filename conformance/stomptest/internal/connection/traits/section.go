package traits

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A Section is the STOMP part of a profile. The zero value suits a server that needs no credentials and names destinations /queue/NAME
// and /topic/NAME.
type Section struct {
	Login    string `yaml:"login"`
	Passcode string `yaml:"passcode"`
	Host     string `yaml:"host"`  // value of the host header; default: the address's host
	Queue    string `yaml:"queue"` // destination pattern for queues; {name} stands for the name
	Topic    string `yaml:"topic"` // destination pattern for topics
	// Headers are added to frames; nil: none.
	Headers *Headers `yaml:"headers"`
	// Destinations are existing destinations to use instead of generated ones; nil: the server creates destinations on demand.
	Destinations *Destinations `yaml:"destinations"`
	// Paced has each write wait until the server has read the one before, so that a burst does not split a frame by chance.
	Paced bool `yaml:"paced"`
	// RealNames has a recording played under the application's own names, so that it takes the messages that wait in those queues.
	// No file sets it, since a profile may be somebody else's.
	RealNames bool `yaml:"-"`
}

// Destinations are existing queues and topics, written as in a destination header. A run consumes any messages in them.
type Destinations struct {
	Queues []string `yaml:"queues"`
	Topics []string `yaml:"topics"`
}

// maxListed is as many destinations as the probe can drain within its deadline.
const maxListed = 256

func (d *Destinations) validate() error {
	if d == nil {
		return nil
	}
	all := slices.Concat(d.Queues, d.Topics)
	if len(all) < 2 || len(all) > maxListed {
		return fmt.Errorf("destinations: queues and topics list %d, allowed are 2 to %d: the last one takes Assay's own messages", len(all), maxListed)
	}
	for i, name := range all {
		switch {
		case strings.TrimSpace(name) != name || name == "" || strings.ContainsAny(name, "\r\n\x00"):
			return fmt.Errorf("destinations: %q is empty, or has a space at an end, a line end or a NUL", name)
		case strings.Contains(name, "{name}"):
			return fmt.Errorf("destinations: %q is a pattern; list each destination as it is spelled", name)
		case slices.Contains(all[:i], name):
			return fmt.Errorf("destinations: %q is listed twice", name)
		}
	}
	return nil
}

// Headers are extra headers for every frame of a command, such as a token in CONNECT or x-expires in SEND and SUBSCRIBE.
type Headers struct {
	Connect   map[string]string `yaml:"connect"`
	Send      map[string]string `yaml:"send"`
	Subscribe map[string]string `yaml:"subscribe"`
}

// Of returns the headers of a command in a fixed order.
func (h *Headers) Of(command string) (all []codec.Header) {
	if h == nil {
		return nil
	}
	given := map[string]map[string]string{"CONNECT": h.Connect, "SEND": h.Send, "SUBSCRIBE": h.Subscribe}[command]
	for _, name := range slices.Sorted(maps.Keys(given)) {
		all = append(all, codec.Header{Name: name, Value: given[name]})
	}
	return all
}

// Validate reports what is wrong with p, naming the field.
func (p Section) Validate() error {
	for _, h := range append(p.Headers.Of("CONNECT"), codec.Header{Name: "login", Value: p.Login}, codec.Header{Name: "passcode", Value: p.Passcode}) {
		if h.Name == "" || strings.Contains(h.Name, ":") || strings.ContainsAny(h.Name+h.Value, "\n\x00") {
			return fmt.Errorf("CONNECT cannot carry the header %q: it has a line end or a NUL, or its name a colon", h.Name)
		}
	}
	for _, f := range []struct{ name, pattern string }{{"queue", p.Queue}, {"topic", p.Topic}} {
		if f.pattern != "" && !strings.Contains(f.pattern, "{name}") {
			return fmt.Errorf("%s: %q does not contain {name}", f.name, f.pattern)
		}
	}
	return p.Destinations.validate()
}

// QueueName returns the destination of the named queue.
func (p Section) QueueName(name string) string { return spell(p.Queue, "/queue/{name}", name) }

// TopicName returns the destination of the named topic.
func (p Section) TopicName(name string) string { return spell(p.Topic, "/topic/{name}", name) }

func spell(pattern, fallback, name string) string {
	if pattern == "" {
		pattern = fallback
	}
	return strings.ReplaceAll(pattern, "{name}", name)
}

// Secrets returns what must not appear in a result.
func (p Section) Secrets() []string {
	all := []string{p.Passcode}
	if p.Headers != nil {
		all = append(all, mask.Configured(p.Headers.Connect)...)
	}
	for _, h := range append(p.Headers.Of("SEND"), p.Headers.Of("SUBSCRIBE")...) {
		if mask.Find(h.Name+"=x") != nil || !mask.Ordinary(h.Value) {
			all = append(all, mask.InHeaders(map[string]string{h.Name: h.Value})...)
		}
	}
	return all
}

package recording

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

var (
	// A broker creates what is named behind these prefixes on demand, and routes to it by that name alone.
	onDemand = regexp.MustCompile(`^(/(queue|topic|temp-queue|temp-topic)/|/exchange/(amq\.topic|amq\.direct|)/|(queue|topic)://)`)
	// The broker's settings or the broker itself give these their meaning, so a fresh name would not work or not be private.
	predefined = regexp.MustCompile(`(?i)^/exchange/|^/amq/queue/|activemq\.(advisory|notifications|management|statistics)`)
	// A broker makes these up for the temporary queue of a client.
	brokerNamed = regexp.MustCompile(`^/(reply-queue|remote-temp-queue|remote-temp-topic)/`)
	wildcard    = regexp.MustCompile(`[*#>]`)
)

// isTopic and isQueue go by what was seen, and by the name only until then. A name may be neither.
func (d *destination) isTopic() bool {
	name := strings.ToLower(d.name)
	return !d.isQueue() && (d.fansOut || strings.Contains(name, "topic") || strings.HasPrefix(name, "/exchange/"))
}

func (d *destination) isQueue() bool {
	return !d.copies && (strings.Contains(d.name, "/queue/") || strings.Contains(d.name, "-queue/"))
}

// ownPart returns a destination without the prefix that says what it is, and without options.
func ownPart(destination string) (prefix, name, options string) {
	prefix = onDemand.FindString(destination)
	if prefix == "" && strings.HasPrefix(destination, existingQueue) {
		prefix = existingQueue
	}
	name, options, hasOptions := strings.Cut(destination[len(prefix):], "?")
	if hasOptions {
		options = "?" + options
	}
	return prefix, name, options
}

const existingQueue = "/amq/queue/"

// names gives the destinations of a conversation a part that is unique to each play, so that a play meets only its own messages. That
// part goes to the end, since brokers match their settings by the beginning. A pattern gets it as a level before its first wildcard,
// and so does every name that the pattern may match.
type names struct {
	roots    []string        // what stands before the wildcards
	declared map[string]bool // the names that the conversation creates
	fixed    map[string]bool // destinations that cannot be renamed
	within   map[string]string
}

func newNames(c *conversation) *names {
	n := &names{declared: map[string]bool{}, fixed: map[string]bool{}, within: map[string]string{}}
	for _, s := range c.subscriptions {
		for part := range strings.SplitSeq(s.destination.name, ",") {
			_, name, _ := ownPart(part)
			if at := wildcard.FindStringIndex(name); at != nil {
				n.roots = append(n.roots, name[:strings.LastIndexAny(name[:at[0]], "./")+1])
			}
		}
		n.declare(s.destination.name, &s.event)
	}
	slices.SortFunc(n.roots, func(a, b string) int { return len(a) - len(b) })
	for _, m := range c.messages {
		n.declare(m.destination.name, &m.send)
	}
	for _, m := range c.messages {
		for _, d := range m.deliveries {
			if m.request == nil {
				n.keepRoute(m.destination.name, d.subscription.destination.name)
			}
		}
	}
	return n
}

func (n *names) declare(destination string, e *event) {
	if prefix, name, _ := ownPart(destination); prefix == "/queue/" {
		n.declared[name] = true
	}
	for _, h := range e.frame().Headers {
		if monitor.NamesSomething(h.Name) {
			n.declared[h.Value], n.within[h.Value] = true, ""
		}
	}
}

// keepRoute sees to it that what is sent to one destination still reaches a subscription to another.
func (n *names) keepRoute(from, to string) {
	_, received, _ := ownPart(to)
	_, receivedIsBelow := n.rootOf(received)
	inner, isKnown := n.within[received]
	namedByHeader := isKnown && inner == ""
	for part := range strings.SplitSeq(from, ",") {
		_, sent, _ := ownPart(part)
		root, isBelow := n.rootOf(sent)
		switch {
		case sent == received, namedByHeader, isBelow && strings.Contains(to, root) && wildcard.MatchString(to) && strings.HasPrefix(received, root):
			return
		case receivedIsBelow:
			// Its level of {fresh} would part it from the name that was sent to, as in a pattern over virtual topics.
		case strings.Contains(to, sent+"::"), strings.Contains(to, sent+","), !isBelow && strings.HasSuffix(sent, received):
			return
		case strings.Contains(received, sent):
			n.within[received] = sent
			return
		}
	}
	n.fixed[to] = true // the broker's settings route there, as to a dead-letter queue
}

// rootOf returns the shortest root below which a name is.
func (n *names) rootOf(name string) (root string, found bool) {
	for _, root := range n.roots {
		if strings.HasPrefix(name, root) || root != "" && name == root[:len(root)-1] {
			return root, true
		}
	}
	return "", false
}

// destination renames each part of a destination. hide replaces the secrets in a name.
func (n *names) destination(whole string, hide func(string) string) (text scenario.Text) {
	for i, part := range strings.Split(whole, ",") {
		if i > 0 {
			text = append(text, scenario.Part{Literal: ","})
		}
		prefix, name, options := ownPart(part)
		text = append(text, scenario.Part{Literal: prefix})
		if n.fixed[whole] || name == "" || prefix == existingQueue && !n.declared[name] || predefined.MatchString(name) {
			text = append(text, scenario.Part{Literal: hide(name + options)})
			continue
		}
		for j, half := range strings.Split(name, "::") {
			if j > 0 {
				text = append(text, scenario.Part{Literal: "::"})
			}
			text = append(text, n.name(half, hide)...)
		}
		text = append(text, scenario.Part{Literal: hide(options)})
	}
	return text
}

func (n *names) name(name string, hide func(string) string) scenario.Text {
	before, after := name, ""
	root, isBelow := n.rootOf(name)
	switch inner := n.within[name]; {
	case isBelow && root == "":
		before, after = "", "."+name
	case isBelow && len(name) < len(root):
		before = root
	case isBelow:
		before, after = root, name[len(root)-1:]
	case inner != "":
		before, after, _ = strings.Cut(name, inner)
		return slices.Concat(scenario.Literal(hide(before)), n.name(inner, hide), scenario.Literal(hide(after)))
	}
	return scenario.Text{{Literal: hide(before)}, {Name: scenario.Fresh}, {Literal: hide(after)}}
}

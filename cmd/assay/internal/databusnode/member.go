package databusnode

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/assay/assay/cmd/assay/internal/console"
	"github.com/assay/assay/impl/databus"
	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/impl/databus/host"
)

// pollEvery is how often a member polls its cluster.
const pollEvery = 100 * time.Millisecond

// MaxCommand bounds a command, in bytes. It is above the limit of a publication.
const MaxCommand = 2 << 20

// A member is a bus that takes typed commands and shows its cluster.
type member struct {
	print  *console.Printer
	screen *console.Screen
	host   *host.Host
	bus    *databus.Bus

	mu            sync.Mutex
	subscriptions map[string]*databus.Subscription

	// What was shown last; of watch alone.
	last  cluster.Snapshot
	names map[string]string // of processes, by worker
	texts map[string]string // topics, by key
}

// shown shortens a text and quotes it if it is not printable.
func shown(text string) string {
	const most = 200
	more := ""
	if len(text) > most {
		text, more = strings.ToValidUTF8(text[:most], ""), "..."
	}
	if text == "" || strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
		return strconv.Quote(text) + more
	}
	return text + more
}

func (m *member) subscribe(topic string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.subscriptions[topic] != nil {
		return nil
	}
	s, err := m.bus.Subscribe(topic, func(topic string, data json.RawMessage) { m.print.Line("%s < %s", shown(topic), shown(string(data))) })
	if err == nil {
		m.subscriptions[topic] = s
	}
	return err
}

func (m *member) unsubscribe(topic string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := m.subscriptions[topic]
	if s == nil {
		return fmt.Errorf("%s is not subscribed", shown(topic))
	}
	delete(m.subscriptions, topic)
	s.Unsubscribe()
	return nil
}

// readCommands reads commands until there are no more, or one says quit. A line that is too long is not kept, and those after it count.
func (m *member) readCommands(ctx context.Context, in io.Reader, quit func()) {
	lines := bufio.NewReaderSize(in, MaxCommand)
	for ctx.Err() == nil {
		line, more, err := lines.ReadLine()
		if err != nil {
			return
		}
		if more {
			m.print.Line("error: a command of more than %d bytes", MaxCommand)
			for more && err == nil {
				_, more, err = lines.ReadLine()
			}
			continue
		}
		m.screen.Typed()
		verb, rest, _ := strings.Cut(strings.TrimSpace(string(line)), " ")
		if verb == "quit" {
			quit()
			return
		}
		if err := m.command(verb, strings.TrimSpace(rest)); err != nil {
			m.print.Error(err)
		}
	}
}

func (m *member) command(verb, rest string) error {
	topic, data, more := strings.Cut(rest, " ")
	switch verb {
	case "":
	case "subscribe", "unsubscribe":
		if topic == "" || more {
			return fmt.Errorf("%s %s: say %s TOPIC, in one word", verb, shown(rest), verb)
		}
		if verb == "subscribe" {
			return m.subscribe(topic)
		}
		return m.unsubscribe(topic)
	case "publish":
		if topic == "" || !more {
			return fmt.Errorf("publish %s: say publish TOPIC JSON", shown(rest))
		}
		m.print.Line("%s > %s", shown(topic), shown(data))
		m.bus.Publish(topic, json.RawMessage(data))
	case "status":
		for _, row := range m.rows(m.bus.Snapshot()) {
			m.print.Line("%s", row)
		}
	default:
		return fmt.Errorf("%q is none of subscribe, unsubscribe, publish, status, quit", verb)
	}
	return nil
}

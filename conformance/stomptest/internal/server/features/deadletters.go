package features

import (
	"slices"
	"time"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// sharedDeadLetters are the queues that ActiveMQ Classic has by default, and those that the command "artemis create" sets up.
var sharedDeadLetters = []string{"/queue/ActiveMQ.DLQ", "DLQ", "ExpiryQueue"}

// deadLetterQueues returns where Assay may look for the dead letters of a queue. Even with a selector it reads a shared queue only on a
// test instance, since a broker that ignores the selector would hand out the messages of others.
func (b *meter) deadLetterQueues(o Options, queue string) []string {
	switch {
	case b.Target().Reference():
		return []string{"/queue/dead-letter" + queue}
	case o.TestInstance || b.Section().RealNames:
		return sharedDeadLetters
	}
	return nil
}

const tagHeader = "assayfate"

// A tracked message has a header by which it is found among those of others.
type tracked struct {
	tag     string
	headers []string // further names and values
}

func (m tracked) frame(destination, body string) *wire.Frame {
	return wire.NewFrame("SEND", append([]string{"destination", destination, tagHeader, m.tag}, m.headers...)...).Carrying(body)
}

func (m tracked) hasTag(f *wire.Frame) bool {
	return f.Command == "MESSAGE" && f.Get(tagHeader) == m.tag
}

// lookFor takes m from the queue of a route; found is nil if it is not there. A marker that is sent behind it has to arrive, since a
// consumer that gets nothing may only be stuck behind the messages of others. After the marker, m may be late by the given time.
func (b *meter) lookFor(m tracked, r *route, late time.Duration) (found, marker *wire.Frame, failure limit.Outcome) {
	b.write(r.producer, m.frame(r.destination, b.marker()))
	for within := b.patience(); found == nil || marker == nil; {
		reply := b.await(r.consumer, m.hasTag, within)
		switch {
		case reply.Frame == nil && reply.Timed && marker != nil:
			return nil, marker, limit.Outcome{}
		case reply.Frame == nil:
			return nil, nil, b.failure(reply)
		case isMarker(reply.Frame):
			marker, within = reply.Frame, late
		default:
			found = reply.Frame
		}
		b.confirm(r.consumer, r.consumer.AckFrame("ACK", reply.Frame))
	}
	return found, marker, limit.Outcome{}
}

// whereabouts are those of a message that has left its queue.
type whereabouts struct {
	found    string   // the queue that has it
	added    []string // the headers that it has got on its way there
	searched []string // the queues that do not have it
	tried    bool     // Assay was allowed to look
}

// String never says that the message was dropped, since the broker's settings may name any queue for dead letters.
func (w whereabouts) String() string {
	switch {
	case w.found != "":
		return "moved to " + w.found
	case w.searched != nil:
		return "no longer in its queue; not found in " + english.WordSeries(w.searched, "or")
	case w.tried:
		return "no longer in its queue; no dead-letter queue could be read"
	}
	return "no longer in its queue; not looked for in shared dead-letter queues without --real-names"
}

type deadLettersKey struct{}

func (b *meter) searchDeadLetters(m tracked, queues []string) whereabouts {
	// If the broker ignores selectors, two searches at once would hold each other's messages.
	searching := casecontext.Shared[longlock.Mutex](b.Context(), deadLettersKey{})
	searching.Lock()
	defer searching.Unlock()
	w := whereabouts{tried: queues != nil}
	for _, queue := range queues {
		found, marker := b.searchQueue(m, queue)
		if found != nil {
			return whereabouts{found: queue, added: addedHeaders(found, marker)}
		}
		if marker != nil {
			w.searched = append(w.searched, queue)
		}
	}
	return w
}

// searchQueue acknowledges only Assay's own messages, one by one. marker is nil if the queue cannot be read.
func (b *meter) searchQueue(m tracked, queue string) (found, marker *wire.Frame) {
	defer b.closeAll()
	p := b.connect("dead")
	selector := tagHeader + " = '" + m.tag + "'"
	if b.subscribe(p, wire.NewFrame("SUBSCRIBE", "id", "1", "destination", queue, "ack", "client-individual", "selector", selector)).Beyond != "" {
		return nil, nil
	}
	found, marker, _ = b.lookFor(m, &route{p, p, queue}, b.Timing().Quiet/2)
	return found, marker
}

// addedHeaders returns the names that a dead letter has, and a plain message from the same queue has not.
func addedHeaders(dead, plain *wire.Frame) (names []string) {
	sent := []string{"expires", "expiration"}
	for _, h := range dead.Headers {
		if _, usual := plain.Lookup(h.Name); !usual && !slices.Contains(sent, h.Name) {
			names = append(names, h.Name)
		}
	}
	return names
}

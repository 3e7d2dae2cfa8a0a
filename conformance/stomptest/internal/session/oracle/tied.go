package oracle

import (
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A tie is a queue that a SEND with persistent:false may have made for its own connection; see [Config.TiesQueues]. The queue ends with
// that connection, or with its subscription. Until then other connections are refused, unless they have raced the SEND.
type tie struct {
	queue   string
	owner   *connection
	receipt string // that confirms the queue; empty if none does
	raced   bool
}

func (t *tie) hasEnded() bool {
	return t.owner.gone || slices.ContainsFunc(t.owner.subs, func(sub *subscription) bool { return sub.dest == t.queue && sub.closing })
}

// noteTies takes in a frame that the book does not have yet.
func (j *Judge) noteTies(s *connection, f *codec.Frame) {
	queue := f.Get("destination")
	if !j.tiesQueues || j.IsTopic(queue) {
		return
	}
	for _, t := range j.ties {
		t.raced = t.raced || t.queue == queue && t.owner != s && t.owner.receipts[t.receipt] != receiptAnswered
	}
	if f.Command != "SEND" || f.Get("persistent") != "false" || j.hasMade(s, queue) {
		return
	}
	t := &tie{queue: queue, owner: s}
	if f.Get("transaction") == "" {
		t.receipt = f.Get("receipt")
	}
	t.raced = slices.ContainsFunc(j.sessions, func(other *connection) bool { return other != s && other.to(queue) != nil }) ||
		j.anyPost(func(_ string, p *post) bool { return p.dest == queue && p.session != s })
	j.ties = append(j.ties, t)
}

// hasMade reports whether a connection has made sure that a queue exists. A SEND in a transaction may take effect only later.
func (b *book) hasMade(s *connection, queue string) bool {
	return s.to(queue) != nil || b.anyPost(func(_ string, p *post) bool { return p.session == s && p.dest == queue && p.fate == postPlain })
}

// isOrphaned reports whether a message may have gone to a tied queue that has ended.
func (j *Judge) isOrphaned(p *post) bool {
	return slices.ContainsFunc(j.ties, func(t *tie) bool { return t.queue == p.dest && (t.owner == p.session || t.raced) && t.hasEnded() })
}

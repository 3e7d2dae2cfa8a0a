package property

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
)

// The approximate numbers of adapter requests and of commits in the dialogue. If a target needs fewer, the last cases inject no fault,
// which is harmless.
const (
	dialogueRequests = 40
	dialogueCommits  = 38
)

// invariants returns the laws that a checkedPeer checks.
func invariants() []string {
	return suitedef.Laws(
		"SUBSTRATE-RECONNECT-001", "SUBSTRATE-DEDUPE-001", "SUBSTRATE-DEDUPE-008", "SUBSTRATE-SEQ-003", "SUBSTRATE-OUTBOX-002",
		"SUBSTRATE-OUTBOX-003", "SUBSTRATE-OUTBOX-004", "SUBSTRATE-OUTBOX-006", "SUBSTRATE-ACK-002", "SUBSTRATE-ACK-006",
		"SUBSTRATE-ACK-007", "SUBSTRATE-ANSWER-001",
		"SUBSTRATE-BOUNCE-001",
	)
}

// CrashCases runs one fixed dialogue many times: with a crash after each request in turn, and with each commit failing in turn.
func CrashCases() []conformance.Case {
	laws := invariants()
	var out []conformance.Case
	for _, store := range []string{driver.StoreHost, driver.StoreFile} {
		for at := 1; at <= dialogueRequests; at++ {
			if store == driver.StoreFile && at%2 == 0 {
				continue // a file store is slower and gets the same writes, so test every other point
			}
			out = append(out, driver.Case(fmt.Sprintf("crash/%s-%02d", store, at),
				fmt.Sprintf("the process dies after request %d of a dialogue, seen by nobody or by the peer; store %s", at, store),
				laws, driver.StoreNeeds(store), func(t *driver.T) {
					dialogue(t, store, fault{at: at, crash: true, lost: true})
					dialogue(t, store, fault{at: at, crash: true})
				}))
		}
	}
	for at := 1; at <= dialogueCommits; at++ {
		title := fmt.Sprintf("commit %d of a dialogue is refused, or three from there", at)
		out = append(out, driver.Case(fmt.Sprintf("crash/refused-%02d", at), title,
			laws, suitedef.Needs(driver.Refusing), func(t *driver.T) {
				dialogue(t, t.Lasting(), fault{at: at, times: 1})
				dialogue(t, t.Lasting(), fault{at: at, times: 3})
			}))
	}
	return out
}

// dialogue has both sides open objects and exchange sends and reqs, including across a disconnect, with fault m injected.
func dialogue(t *driver.T, store string, m fault) {
	h := newCheckedPeer(t.New(driver.Setup{Store: store}))
	h.mishap = m
	if m.times > 0 {
		h.n.Refuse(m.at-1, m.times)
	}
	h.connect()
	theirs, ours := h.object(t.Unique("o"), "session"), h.object(t.Unique("o"), "queue")
	h.queue(theirs, theirs.Make("open", ""))
	h.quiet()
	opened := h.call("open", ours, "") != nil
	h.quiet()
	for _, word := range []string{"one", "two"} {
		h.queue(theirs, theirs.Make("send", word))
		h.queue(theirs, theirs.Make("req", word))
		h.call("send", theirs, word)
		h.call("req", theirs, word)
		if opened {
			h.call("send", ours, word)
			h.queue(ours, ours.Make("send", word))
		}
		h.quiet()
	}
	h.disconnect()
	h.call("send", theirs, "later")
	h.queue(theirs, theirs.Make("send", "later"))
	h.connect()
	h.quiet()
	h.finish()
	if h.broke != nil {
		t.Broken(*h.broke)
	}
}

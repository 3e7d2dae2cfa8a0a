package cases

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
)

// A mutated session is the writes of one connection after CONNECT. Whatever the broker answers, it must go on serving others.
type mutated struct {
	Writes [][]byte `json:"writes"`
	Reset  bool     `json:"reset,omitempty"`
}

// ownPlace stands for the destination's line and the profile's headers. They are never mutated, so that no frame reaches
// somebody else's destination.
const ownPlace = "{destination}\n"

func drawMutated(r *rand.Rand) (m mutated) {
	frames := [][]string{
		{"SEND\n", ownPlace},
		{"SEND\n", ownPlace, "transaction:t\n"},
		{"SEND\n", ownPlace, "content-length:1\n"},
		{"SUBSCRIBE\n", ownPlace, "id:1\n", "ack:client\n"},
		{"SUBSCRIBE\n", ownPlace, "id:2\n"},
		{"UNSUBSCRIBE\n", "id:1\n"},
		{"ACK\n", "id:1\n", "message-id:1\n", "subscription:1\n"},
		{"NACK\n", "id:1\n", "message-id:1\n", "subscription:1\n"},
		{"BEGIN\n", "transaction:t\n"},
		{"COMMIT\n", "transaction:t\n"},
		{"ABORT\n", "transaction:t\n"},
		{"DISCONNECT\n", "receipt:r\n"},
		{"CONNECT\n", "accept-version:1.2\n", "heart-beat:1,1\n"},
	}
	odd := []string{"", "-1", "0", "2147483648", "99999999999999999999", `\`, `\t`, "\x00", "\xff", "\r", ":", ",", "__proto__", strings.Repeat("a", 9000)}
	for range 1 + r.IntN(6) {
		lines := slices.Clone(frames[r.IntN(len(frames))])
		end := "\n\x00"
		if lines[0] == "SEND\n" {
			end = "\nx\x00"
		}
		at, value := r.IntN(len(lines)), odd[r.IntN(len(odd))]
		name, _, _ := strings.Cut(strings.TrimSpace(lines[at]), ":")
		switch kind := r.IntN(12); {
		case kind < 2:
			lines = slices.Delete(lines, at, at+1)
		case kind == 2:
			lines = append(lines, lines[at])
		case kind == 3:
			lines = append(lines, value+"\n")
		case kind == 4:
			end = value
		case kind < 7 && lines[at] != ownPlace:
			lines[at] = name + ":" + value + "\n"
		}
		m.Writes = append(m.Writes, []byte(strings.Join(lines, "")+end))
	}
	m.Reset = r.IntN(2) == 0
	return m
}

func mutations(s *check.T) {
	var sessions []mutated
	if raw := s.Replaying(); raw == nil {
		for range s.Sessions(60) {
			sessions = append(sessions, drawMutated(s.Rand()))
		}
	} else if err := json.Unmarshal(raw, &sessions); err != nil {
		s.Inconclusive("the steps of the replay cannot be read: %v", err)
	}
	// The monitor's rules are for valid input.
	s = check.NewT(s.T)
	place, start := s.Place(), time.Now()
	s.MayHold(place)
	for i, m := range sessions {
		if i > 1 && s.Replaying() == nil && time.Since(start) > s.Timing().Reply {
			break
		}
		// If connecting fails the case ends, and the runner finds out whether the broker is dead.
		p := s.Connect("mutated")
		s.Rewind()
		s.Played(sessions[:i+1])
		for _, w := range m.Writes {
			command, _, _ := strings.Cut(string(w), "\n")
			if command != "SUBSCRIBE" {
				command = "SEND"
			}
			p.RawString(strings.ReplaceAll(string(w), ownPlace, s.Lines(command, place)))
		}
		p.Ends(s.Timing().Quiet / 30)
		if m.Reset {
			p.Reset()
		} else {
			p.HangUp()
		}
	}
	s.Connect("after").Ends(s.Timing().Quiet / 3)
	s.Connect("last")
}

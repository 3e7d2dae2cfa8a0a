package recording

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// longPause is the silence of a client from which a broker or a proxy may act on it. A play does not wait that long.
const longPause = longestWait

// mostAdded bounds the names of the headers that a broker adds, which it may make up.
const mostAdded = 40

// remarks are what the head of one scenario says about its steps.
type remarks struct {
	leftOut leftOut
	dropped map[loss][]string // the headers that kept frames lack
	added   map[string]bool   // by the broker
}

// A loss is what some dropped headers have in common.
type loss struct {
	command  string
	harmless bool
}

func newRemarks() remarks {
	return remarks{leftOut: leftOut{}, dropped: map[loss][]string{}, added: map[string]bool{}}
}

func (r remarks) drop(command, header string, harmless bool) {
	if l := (loss{command, harmless}); !slices.Contains(r.dropped[l], header) {
		r.dropped[l] = append(r.dropped[l], header)
	}
}

func (r remarks) noteAdded(name string) {
	if len(r.added) < mostAdded {
		r.added[name] = true
	}
}

// recording returns the head of the scenario of some connections.
func (r remarks) recording(software string, connections []*connection) *scenario.Recording {
	head := &scenario.Recording{Software: software, Added: slices.Sorted(maps.Keys(r.added)), LeftOut: pauses(connections)}
	head.LeftOut = append(head.LeftOut, r.leftOut.lines()...)
	for _, command := range commands {
		for _, harmless := range []bool{false, true} {
			if names := r.dropped[loss{command, harmless}]; names != nil {
				why := map[bool]string{false: "which may hold a secret", true: "which a play sets or does without"}[harmless]
				text := fmt.Sprintf("the %s %s of %s, %s", english.PluralWord(len(names), "header", ""), english.OxfordWordSeries(names, "and"), command, why)
				head.LeftOut = append(head.LeftOut, scenario.Omission{Text: text, Harmless: harmless})
			}
		}
	}
	if head.WebSocket = slices.ContainsFunc(connections, func(c *connection) bool { return c.webSocket }); head.WebSocket {
		head.LeftOut = append(head.LeftOut, scenario.Omission{Text: "the HTTP request that opens a WebSocket, for which a play has its own", Harmless: true})
	}
	return head
}

// pauses returns the longest of the connections without heart-beats, and that of the others.
func pauses(connections []*connection) (lines []scenario.Omission) {
	longest := map[bool]time.Duration{}
	for _, c := range connections {
		longest[c.beats] = max(longest[c.beats], c.pause)
	}
	for _, beats := range []bool{false, true} {
		if pause := longest[beats]; pause > longPause {
			but := map[bool]string{false: "no frame and no heart-beat", true: "only heart-beats"}[beats]
			lines = append(lines, scenario.Omission{Text: fmt.Sprintf("a pause of %d s, in which a connection sent %s", int(pause.Seconds()), but)})
		}
	}
	return lines
}

// sendsBeats reports whether a client has to send heart-beats, by its CONNECT and the answer.
func sendsBeats(connect, connected *codec.Frame) bool {
	promised, _, _ := strings.Cut(connect.Get("heart-beat"), ",")
	_, wanted, _ := strings.Cut(connected.Get("heart-beat"), ",")
	return strings.Trim(promised, "0 ") != "" && strings.Trim(wanted, "0 ") != ""
}

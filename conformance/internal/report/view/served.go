package view

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/defect/repro"
)

// ServedProtocol returns the protocol in which Assay has played the server to the target; empty if it has not.
func (t *Target) ServedProtocol() repro.Protocol {
	return map[string]repro.Protocol{"stomp-client": repro.STOMP, "sse-client": repro.SSE}[t.Header.Suite]
}

// The connections of a transcript on which a library is steered.
const (
	ordersConn  = "orders"
	reportsConn = "reports"
	adapterConn = "adapter"
)

var errCut = errors.New("a frame, event or call of the exchange is too long for a script")

// servingScript returns the script that plays the server's side of a finding's exchange.
func servingScript(protocol repro.Protocol, d Deviation, h repro.Heading) (string, error) {
	served := repro.Served{Protocol: protocol, Expected: cmp.Or(d.Finding.Expected, d.Finding.Reason), Seen: d.Finding.Seen}
	chunked := map[string]bool{}
	for _, r := range d.records() {
		m := repro.Move{At: time.Duration(r.Millis * float64(time.Millisecond)), Conn: r.Conn, Raw: repro.Text(r.Text).Raw()}
		switch {
		case r.Conn == ordersConn, r.Conn == adapterConn && r.Dir == ">":
			call, err := describeCall(m.Raw)
			if err != nil && r.Conn == ordersConn {
				return "", errCut
			}
			m.Raw = call
			if call != "" {
				m.Kind = repro.Called
			}
		case r.Conn == reportsConn, r.Conn == adapterConn:
		case r.Dir == "<":
			m.Kind = repro.Asked
		case r.Cut:
			return "", errCut
		case r.Dir == ">":
			m.Kind = repro.Answered
			if chunks, whole := repro.Chunks(m.Raw); whole && len(chunks) == 1 && chunked[r.Conn] {
				m.Kind, m.Raw = repro.Chunked, chunks[0]
			}
			chunked[r.Conn] = chunked[r.Conn] || repro.AnnouncesChunks(m.Raw)
		case r.Text == transport.EventHeld:
			return "", errNoProgram // a script reads all that comes
		case transport.CloseFrameStatus(r.Text) != 0:
			m.Kind, m.Status = repro.SentClose, transport.CloseFrameStatus(r.Text)
		default:
			m.Kind = servedEvents[r.Text]
		}
		served.Moves = append(served.Moves, m)
	}
	served.Moves = withoutIdle(served.Moves)
	if protocol == repro.STOMP {
		served.Moves = withHandshake(served.Moves, d.Case.Version)
	}
	return served.Python(h)
}

var servedEvents = map[string]repro.MoveKind{
	transport.EventConnected: repro.Connected, transport.Ours.String(): repro.Closed, transport.EventReset: repro.WasReset,
}

// withoutIdle drops the moves in which nothing happens, and the closing at the end. The script then lasts as long as the case has
// waited, and a moment for the library to show what it makes of the last write.
func withoutIdle(moves []repro.Move) []repro.Move {
	if len(moves) == 0 {
		return nil
	}
	last := repro.Move{At: moves[len(moves)-1].At + time.Second, Kind: repro.Waited}
	moves = slices.DeleteFunc(moves, func(m repro.Move) bool { return m.Kind == repro.Waited })
	for len(moves) > 0 && moves[len(moves)-1].Kind == repro.Closed {
		closed := moves[len(moves)-1]
		moves = slices.DeleteFunc(moves[:len(moves)-1], func(m repro.Move) bool { return m.Kind == repro.SentClose && m.Conn == closed.Conn })
	}
	return append(moves, last)
}

// withHandshake opens the session of an exchange that begins inside one, as that of a generated input does.
func withHandshake(moves []repro.Move, version string) []repro.Move {
	i := slices.IndexFunc(moves, func(m repro.Move) bool { return m.Kind != repro.Called && m.Kind != repro.Waited })
	if i < 0 || moves[i].Kind == repro.Connected || version == "" {
		return moves
	}
	conn, at := moves[i].Conn, moves[0].At
	return append([]repro.Move{
		{At: at, Kind: repro.Called, Raw: fmt.Sprintf("connect version=%q", version)},
		{At: at, Kind: repro.Connected, Conn: conn},
		{At: at, Kind: repro.Asked, Conn: conn, Raw: "CONNECT\n\n\x00"},
		{At: at, Kind: repro.Answered, Conn: conn, Raw: "CONNECTED\nversion:" + version + "\n\n\x00"},
	}, moves...)
}

// describeCall says what an order to a testee, or a request to an adapter, has the application do; empty if that only waits.
func describeCall(request string) (string, error) {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal([]byte(request), &fields); err != nil {
		return "", err
	}
	var verb string
	_ = json.Unmarshal(slices.Concat(fields["do"], fields["op"]), &verb)
	if slices.Contains([]string{"", "receive", "collect", "hello", "reset"}, verb) {
		return "", nil
	}
	var body string
	if json.Unmarshal(fields["body"], &body) == nil && fields["do"] != nil {
		text, _ := base64.StdEncoding.DecodeString(body)
		fields["body"] = fmt.Appendf(nil, "%q", text)
	}
	words := []string{verb}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if !slices.Contains([]string{"do", "op", "n", "wait", "url", "types", "text"}, name) {
			words = append(words, name+"="+string(fields[name]))
		}
	}
	return strings.Join(words, " "), nil
}

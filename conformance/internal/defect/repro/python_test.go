package repro

import (
	"errors"
	"flag"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/assay/assay/spec/testtier"
)

var update = flag.Bool("update", false, "rewrite the scripts in testdata")

func sample(scheme string) *Repro {
	return &Repro{
		Protocol: STOMP, Scheme: scheme, Upgrade: TextOf("Sec-WebSocket-Version: 13\n"),
		Names: []Name{FromEnvironment("STOMP", "login"), {Token: "q1", Text: "assayq1x", Unique: true}},
		Steps: []Step{
			{Conn: "a", Do: Open},
			{Conn: "a", Do: Send, Text: TextOf("CONNECT\n{login}\n\x00"), Match: Matching("CONNECTED")},
			{Conn: "a", Do: Need, Match: Matching("MESSAGE").Times(2), Token: "id1", Header: "ack"},
			{Conn: "a", Do: Reset, Millis: 200},
			{Conn: "b", Do: Reopen},
			{Conn: "b", Do: Send, Text: TextOf("SEND\n\n" + strings.Repeat("ab", 4000) + "\x001"), Millis: 500},
		},
		Expect: Expectation{Conn: "b", Match: Match{Parts: []Text{"MESSAGE"}, Lacks: `\nack:`}, Closes: true, Millis: 2000},
	}
}

// make lint checks these files as Python.
func TestScripts(t *testing.T) {
	testtier.Slow(t)
	for _, scheme := range []string{"tcp", "wss", "https"} {
		r := sample(scheme)
		if scheme == "wss" {
			r.Steps = r.Steps[:3]
			r.Expect.Conn, r.Expect.Controls = "a", []string{"a"}
		}
		if scheme == "https" {
			r.Protocol, r.Listen, r.Expect.Conn = SSE, "127.0.0.1:1", "u"
			r.Steps = []Step{{Conn: "u", Do: Accept}, {Conn: "u", Do: Send, Text: `data: a\n\n`, Chunk: true}, {Conn: "u", Do: Control}}
		}
		script, err := r.Python(Heading{File: "x.py", Headline: "Loses a message", Law: "STOMP-SEND-004", Link: "https://example.org/"})
		if err != nil {
			t.Fatal(err)
		}
		golden(t, string(r.Protocol)+"_"+scheme+".py", script)
	}
}

func golden(t *testing.T, name, script string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		if err := os.WriteFile(file, []byte(script), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, _ := os.ReadFile(file)
	if diff := cmp.Diff(string(want), script); diff != "" {
		t.Errorf("%s (-update rewrites it):\n%s", file, diff)
	}
}

func TestServingScripts(t *testing.T) {
	const attack = "\"'\\\r\n\u2028import evil"
	for protocol, moves := range map[Protocol][]Move{
		STOMP: {
			{Kind: Asked, Raw: "STOMP\n\n\x00"},
			{Kind: Answered, Raw: "CONNECTED\n\n\x00"},
			{Kind: Asked, Raw: "SUBSCRIBE\nid:7\ndestination:/q\n"},
			{Kind: Asked, Raw: "receipt:r\n\n\x00"},
			{Kind: Answered, Raw: "RECEIPT\nreceipt-id:r\n\n\x00"},
			{Kind: Answered, Raw: "MESSAGE\nsubscription:7\n\n" + attack + "\x00"},
			{Kind: Asked, Raw: "\n", At: time.Second},
			{Kind: Closed, At: 2 * time.Second},
		},
		SSE: {{Kind: Answered, Raw: "HTTP/1.1 200 OK\r\n\r\n"}, {Kind: Chunked, Raw: "data: " + attack}, {Kind: WasReset}},
	} {
		moves = append([]Move{{Kind: Called, Raw: attack}, {Kind: Connected}}, moves...)
		script, err := Served{protocol, moves, attack, attack}.Python(Heading{File: "x.py", Headline: attack, Law: attack})
		if err != nil {
			t.Fatal(err)
		}
		golden(t, string(protocol)+"_served.py", script)
	}
}

func TestALongProgramMakesNoScript(t *testing.T) {
	r := sample("tcp")
	for range MaxLines {
		r.Steps = append(r.Steps, Step{Conn: "b", Do: Send, Text: "x"})
	}
	if _, err := r.Python(Heading{}); !errors.Is(err, ErrLong) {
		t.Errorf("%v, want %v", err, ErrLong)
	}
}

// A stored result may hold a program whose script had exactly the most lines.
func TestTheLongestStoredProgramsStillFit(t *testing.T) {
	r := sample("tcp")
	r.Steps = append(r.Steps, slices.Repeat([]Step{{Conn: "b", Do: Send, Text: "x"}}, 12)...)
	if script, err := r.Python(Heading{}); err != nil || strings.Count(script, "\n") > MaxLines+maskLines+issuedLines {
		t.Error(err, script)
	}
	served := Served{Protocol: STOMP, Moves: append(slices.Repeat([]Move{{Kind: Called}}, 20), Move{Kind: Connected})}
	if script, err := served.Python(Heading{}); err != nil || strings.Count(script, "\n") > MaxLines+maskLines {
		t.Error(err, script)
	}
}

func TestNoTextOfAResultBecomesCode(t *testing.T) {
	const attack = "\"'\\\r\n\f\u2028import evil # coding: utf-7"
	r := sample("ws")
	r.Steps = []Step{{Conn: "a", Do: Send, Text: TextOf(attack), Match: Matching(attack)}, {Conn: "a", Do: Need, Token: attack, Header: attack}}
	r.Upgrade, r.Names = attack, []Name{{Token: attack, Text: attack}, {Token: attack, Text: attack, Variable: attack}}
	script, err := r.Python(Heading{attack, attack, attack, attack})
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(script) {
		if strings.HasPrefix(line, "import evil") || strings.ContainsFunc(strings.TrimSuffix(line, "\n"), func(r rune) bool { return r < ' ' || r > '~' }) {
			t.Errorf("a text has left its line: %q", line)
		}
	}
	for _, invalid := range []Step{{Conn: "a; evil()", Do: Open}, {Conn: "a", Do: "evil()"}} {
		r.Steps = []Step{invalid}
		if _, err := r.Python(Heading{}); !errors.Is(err, errInvalid) {
			t.Errorf("%+v: %v, want %v", invalid, err, errInvalid)
		}
	}
}

func TestPythonReadsALiteralAsItsBytes(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	piece := rapid.Custom(func(t *rapid.T) string {
		unit := rapid.SliceOfN(rapid.SampledFrom([]byte("\x00\x01\n\r\"'\\07a{\xff")), 1, 3).Draw(t, "unit")
		return strings.Repeat(string(unit), rapid.SampledFrom([]int{1, 1, 2, 60}).Draw(t, "times"))
	})
	var program, want strings.Builder
	for seed := range 300 {
		raw := strings.Join(rapid.SliceOfN(piece, 0, 6).Example(seed), "")
		program.WriteString("sys.stdout.buffer.write(" + literal(raw) + ")\n")
		want.WriteString(raw)
	}
	cmd := exec.CommandContext(t.Context(), "python3", "-")
	cmd.Stdin = strings.NewReader("import sys\n" + program.String())
	got, err := cmd.Output()
	if diff := cmp.Diff(want.String(), string(got)); err != nil || diff != "" {
		t.Error(err, diff)
	}
}

func TestDeliveryScripts(t *testing.T) {
	send := DeliveryMove{Do: SendMessages, Paddings: []int{0, 0}, Millis: 50}
	arm := DeliveryMove{Do: ArmFault, Link: "receiver", Kind: "swallow", Way: 1, At: 7}
	fault := []DeliveryMove{arm, send, {Do: BreakLink, Link: "receiver", Kind: Holding}, send, send, {Do: RestoreLink, Link: "receiver"}}
	kill := func(process string) []DeliveryMove {
		return []DeliveryMove{send, {Do: Rest, Millis: 2000}, arm, send, {Do: KillProcess, Link: process, Paddings: []int{0}}, send}
	}
	for name, d := range map[string]Delivery{
		"half_open": {Anomaly: "reordered", Broker: "127.0.0.1:1", Moves: append(fault,
			DeliveryMove{Do: SendSlower, Paddings: []int{0, 9}, Millis: 4}, send, DeliveryMove{Do: EndStale, Link: "receiver"}, send)},
		"silent":   {Anomaly: "unnoticed", Moves: append(fault[:3:3], DeliveryMove{Do: AwaitNotice, Link: "receiver", Millis: 3000})},
		"broker":   {Anomaly: "lost", Broker: "127.0.0.1:1", State: true, Moves: kill("broker")},
		"receiver": {Anomaly: "duplicated", State: true, Moves: kill("receiver")},
		"point": {Anomaly: "lost", State: true, Store: true, Moves: []DeliveryMove{
			{Do: SendToPoint, Kind: "mark written", At: 1, Paddings: []int{0, 0}}, {Do: KillProcess, Link: "receiver"}, send,
		}},
		"outbox": {Anomaly: "stranded", State: true, Store: true, Outbox: true, Database: "127.0.0.1:2", Moves: []DeliveryMove{
			{Do: RaiseAtPoint, Link: "sender", Kind: "committed", Paddings: []int{0}},
			{Do: ResetOlder, Link: "receiver"},
			{Do: KillProcess, Link: "sender"},
			{Do: StayIdle},
			{Do: SendUntilAcked, Paddings: []int{0}},
		}},
		"workers":       {Anomaly: "overlapped", Broker: "127.0.0.1:1", Workers: &Workers{Count: 3, WorkMS: 2000, Fault: "pause", LeaseMS: 30_000}},
		"workers_store": {Anomaly: "duplicated", Broker: "127.0.0.1:1", Store: true, Workers: &Workers{Count: 2, WorkMS: 500, Fault: "cut", LeaseMS: 30_000}},
		"race": {Anomaly: "duplicated", Store: true, Outbox: true, Database: "127.0.0.1:2", Workers: &Workers{
			Count: 2, LeaseMS: 30_000, Race: &Race{Point: "checked", Retry: true, SecondFirst: true, Raise: true},
		}},
	} {
		d.Listens, d.WaitMS = "sender", 90_000
		script, err := (&Repro{Delivery: &d}).Python(Heading{File: "x.py", Headline: "Loses a message", Law: "DELIVERY-LOSS-001"})
		if err != nil {
			t.Fatal(name, err)
		}
		golden(t, "delivery_"+name+".py", script)
	}
}

func TestFeedScript(t *testing.T) {
	const attack = "\"'\\\r\n\u2028import evil"
	request := TextOf("GET / HTTP/1.1\r\n{http_cookie}\r\n")
	feed := &Feed{ID: attack, Routine: []string{attack}, Clients: []FeedClient{{Open: request, Stream: request, Resume: request, Publish: request, Session: attack}}}
	witnessed := &Feed{ID: attack, Clients: feed.Clients, Witness: "id,data"}
	for _, action := range slices.Sorted(maps.Keys(feedActions)) {
		step := FeedStep{Do: action, Reader: "a", N: 1, Text: attack}
		if action == FeedSameEvents || action == FeedResumes || action == FeedOldID || action == FeedLongerIDs {
			witnessed.Steps = append(witnessed.Steps, step)
		} else {
			feed.Steps = append(feed.Steps, step)
		}
	}
	withWitness, err := (&Repro{Feed: witnessed}).Python(Heading{File: "witness.py", Headline: "Loses events", Law: "SSE-DELIVERY-003"})
	if err != nil {
		t.Fatal(err)
	}
	golden(t, "sse_witness.py", withWitness)
	r := Repro{Feed: feed, Names: []Name{FromEnvironment("HTTP", "Cookie")}}
	script, err := r.Python(Heading{File: "feed.py", Headline: "Loses events", Law: "SSE-DELIVERY-003"})
	if err != nil {
		t.Fatal(err)
	}
	golden(t, "sse_feed.py", script)
	feed.Steps[0].Do = "exec"
	if _, err := r.Python(Heading{}); err == nil {
		t.Error("an unknown action has become a call")
	}
}

package stored

import (
	"bytes"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// everything is what a target without limits can do.
func everything(version string, peers int) session.Abilities {
	late := version != "1.0"
	return session.Abilities{Peers: peers, Version: version, Acks: true, Individual: late, Nack: late, Txs: true, Topics: true, Stream: true, Binary: late}
}

// The file has inputs of go test -fuzz, each with the moves that the generator of c62bafb2 made of it. One comparison so checks both that
// a saved input keeps its meaning, and that stored moves do.
func TestSavedInputsAndTheirMovesGiveTheSameSession(t *testing.T) {
	generators := map[string]struct {
		generator.Recipe
		peers int
	}{
		"sessions": {generator.Whole, 6}, "messages": {generator.Messages, 2}, "websocket": {generator.Fragments, 2}, "acks": {generator.Acks, 3},
		"deliveries": {generator.Deliveries, 6}, "words": {generator.Words, 2}, "related": {generator.Related, 2}, "many": {generator.Many, 2},
		"hurried": {generator.Hurried, 2}, "repeats": {generator.Repeats, 3}, "bystanders": {generator.Bystanders, 6},
	}
	data, err := os.ReadFile("testdata/inputs.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	met := map[string]bool{}
	for line := range bytes.Lines(data) {
		var saved struct {
			Generator, Version string
			Input              []byte
			Moves              Session
		}
		if err := json.Unmarshal(line, &saved); err != nil {
			t.Fatal(err)
		}
		of := generators[saved.Generator]
		g := generator.Generator{
			Abilities: everything(saved.Version, of.peers), Recipe: of.Recipe, Parallel: 32,
			PlainFrames: saved.Generator == "repeats" || saved.Generator == "bystanders",
		}
		g.WebSocket = saved.Generator == "websocket"
		if diff := cmp.Diff(session.Text(saved.Moves), session.Text(g.FromInput(saved.Input))); diff != "" {
			t.Errorf("%s@%s, %x: %s", saved.Generator, saved.Version, saved.Input, diff)
		}
		met[saved.Generator] = true
	}
	if len(met) != len(generators) {
		t.Errorf("the file has inputs only of %v", met)
	}
}

func TestMovesThatNoInputDrawsBecomeSteps(t *testing.T) {
	const moves = `[{"op":"setting","setting":"a \"it\" SUBSCRIBE x:1","omitted":true},{"op":"subscribe","mode":"auto","defaultMode":true},
		{"op":"send","repeats":true,"insists":true,"headers":[{"name":"tenant","value":"1","custom":true}]},{"op":"pause","seconds":5},
		{"op":"visit","dest":2},{"op":"leave","leaves":"full buffer"},{"op":"disconnect","awaits":2},{"op":"end"}]`
	want := []string{
		"model",
		`without a "it" SUBSCRIBE x:1`,
		"c0 > SUBSCRIBE id:s0 destination:{queue}",
		`c0 > SEND destination:{queue} "{own}tenant":1 assaytwice:first assaytwice:second receipt:{always}`,
		"wait 5.7s",
		"visitors > SUBSCRIBE destination:{topic}",
		"visitors leave overflow",
		"c0 awaits 2",
		"c0 > DISCONNECT",
	}
	text := session.Text(FromCorpus([]byte(moves)))
	if diff := cmp.Diff(want, strings.Split(strings.TrimSpace(text), "\n")); diff != "" {
		t.Error(diff)
	}
	if again := session.Text(FromCorpus([]byte(text))); again != text {
		t.Errorf("as an entry of today it reads as\n%s", again)
	}
}

func TestInputsOfGeneratorsThatAreGoneBecomeSessions(t *testing.T) {
	const send = "c0 > SEND destination:{queue}"
	for _, c := range []struct {
		read   Reader
		stored string
		want   []string
	}{
		{
			Consumers, `[{"mode":"client","picks":[1,0,0],"nack_last":true}]`,
			[]string{"c1 > SUBSCRIBE id:s0 destination:{queue} ack:client", send, send, send, "c1 > ACK 2", "c1 > NACK"},
		},
		{
			Workloads, `[{"topic":true,"subscribers":[{"ack":"client"}],"size":[{},{}],"transaction":true}]`,
			[]string{
				"c1 > SUBSCRIBE id:s0 destination:{topic} ack:client", "c0 > BEGIN transaction:t1", `c0 > SEND destination:{topic} transaction:t1 "b"*256`,
				"c0 > COMMIT transaction:t1", "c1 > ACK",
			},
		},
		{
			Messages, `[{"sends":[{"headers":[{"name":"ua","value":["a",":"]}],"framing":"crlf"}],"unfinished":1}]`,
			[]string{"c1 > SUBSCRIBE id:s0 destination:{queue} ack:auto", send + ` ua:a: "" framed crlf`, "c0 leave cut"},
		},
	} {
		a := everything("1.2", session.MaxPeers)
		sessions, err := c.read(json.RawMessage(c.stored), a)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(session.Text(session.Lines(c.want...)), session.Text(generator.Tidy(a, sessions[0]))); diff != "" {
			t.Errorf("%s: %s", c.stored, diff)
		}
	}
}

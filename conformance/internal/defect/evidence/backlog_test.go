package evidence

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/result"
)

func TestATokenOfAnUnseenTranscriptIsMaskedLater(t *testing.T) {
	const token = "q8Zr4Kx1Vb7Nw2Lp"
	m := mask.New(nil, "")
	m.Server = &mask.Server{}
	var unseen Backlog
	unseen.Add([]result.Record{{Conn: "a", Dir: "<", Text: `data: {"reconnect_token":"` + token + `"}\n\n`}})

	unseen.Teach(m)
	later := Masked(result.CaseResult{Transcript: []result.Record{{Conn: "b", Dir: "<", Text: "data: " + token}}}, m)
	if text := later.Transcript[0].Text; strings.Contains(text, token) {
		t.Error(text)
	}
}

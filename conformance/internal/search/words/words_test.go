package words

import (
	"encoding/json"
	"encoding/xml"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	got, err := Parse("# words\r\n\n\"a b\"\n  name@2 = \"\\x00\\xff\\\\\\\"é\"\nk=\"#=\"")
	if want := []string{"a b", "\x00\xff\\\"é", "#="}; err != nil || !slices.Equal(got, want) {
		t.Errorf("%q, %v", got, err)
	}
	for _, bad := range []string{`word`, `"open`, `""`, `"\n"`, `"\x4"`, `"a\"`, `"a" # b`, `"` + strings.Repeat("a", longestWord+1) + `"`} {
		if _, err := Parse("\"good\"\n" + bad); err == nil || !strings.HasPrefix(err.Error(), "line 2: ") {
			t.Errorf("%s: %v", bad, err)
		}
	}
	if _, err := Parse("# nothing\n"); err == nil {
		t.Error("a dictionary without words is accepted")
	}
}

// A broker may refuse a body that is not what its type says.
func TestBodiesFitTheirTypes(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 300 {
		c := DrawContent(r)
		badJSON := strings.Contains(c.Type, "json") && !strings.Contains(c.Type, "ndjson") && !json.Valid([]byte(c.Body))
		badXML := strings.HasSuffix(c.Type, "xml") && xml.Unmarshal([]byte(c.Body), new(struct{})) != nil
		if badJSON || badXML || strings.Contains(c.Body, "%!") {
			t.Fatalf("%q", c)
		}
	}
}

func TestEverySourceAndRelationIsDrawn(t *testing.T) {
	r, d := rand.New(rand.NewPCG(1, 1)), New([]string{"mine"})
	d.Hear("x-node", "node-7")
	var drawn, related []string
	for range 500 {
		drawn, related = append(drawn, d.Value(r)), append(related, Related(r, "sub-1"))
	}
	for _, word := range []string{"mine", "x-node", "node-7", "a%20b"} {
		if !slices.Contains(drawn, word) {
			t.Errorf("%s is never drawn", word)
		}
	}
	for _, rel := range Relations {
		if !rel.Holds(rel.A, rel.B) || !slices.ContainsFunc(related, func(other string) bool { return rel.Holds("sub-1", other) }) {
			t.Errorf("no value %s another", rel.Verb)
		}
	}
}

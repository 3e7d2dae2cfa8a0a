package speclink

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/spec"
)

func TestEveryLinkLeadsToAHeading(t *testing.T) {
	data, err := os.ReadFile("testdata/anchors.txt")
	if err != nil {
		t.Fatal(err)
	}
	anchors := map[string][]string{}
	for line := range strings.Lines(string(data)) {
		words := strings.Fields(line)
		anchors[words[0]] = words[1:]
	}
	laws, err := spec.Load()
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range laws.All() {
		if !strings.Contains(l.Source, " spec: ") && !strings.Contains(l.Source, "HTML standard") {
			continue
		}
		for _, version := range append(spec.Versions(l.Protocol), "") {
			link := For(l.Source, version)
			if page, anchor, _ := strings.Cut(link, "#"); !slices.Contains(anchors[page], anchor) {
				t.Errorf("%s in version %q: %q is no heading", l.ID, version, link)
			}
		}
	}
}

func TestLinkIsToTheVersionOfTheSession(t *testing.T) {
	const source = "STOMP 1.0 spec: SEND/MESSAGE; STOMP 1.1 spec: Value Encoding; STOMP 1.2 spec: Body"
	for version, want := range map[string]string{
		"1.0": "1.0.html#frame-SEND", "1.1": "1.1.html#Value_Encoding", "1.2": "1.2.html#Body", "": "1.2.html#Body",
	} {
		if got := For(source, version); !strings.HasSuffix(got, want) {
			t.Errorf("version %q: got %s, want %s", version, got, want)
		}
	}
}

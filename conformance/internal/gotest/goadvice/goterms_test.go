package goadvice

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func TestText(t *testing.T) {
	terms := Of(&conformance.Suite{Section: wire.Section{}})
	for text, want := range map[string]string{
		"set http.publish or deadlines.reply.":            "set Section.HTTP.Publish or Profile.Deadlines.Reply.",
		"add http.keep-alive to it, or pass --keep-alive": "add Section.HTTP.KeepAlive to it",
		"no http.keep-alive":                              "no Section.HTTP.KeepAlive",
		"check --data and --header":                       "check Section.HTTP.Stream.Body and Section.HTTP.Header",
		"profile: versions does not list 1.2":             "profile: versions does not list 1.2 (in Go: Profile.Versions)",
		"two versions of /http.publish --x":               "two versions of /http.publish --x",
	} {
		if got := terms.Text(text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

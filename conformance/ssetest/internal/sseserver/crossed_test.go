package sseserver

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
)

// A hub lets the publisher choose type and id. Its functions, if not nil, change what passes.
type hub struct {
	kind, replayedID, cursor func(string) string

	journal[hubEvent]
}

type hubEvent struct{ kind, id, text string }

func through(change func(string) string, text string) string {
	if change == nil {
		return text
	}
	return change(text)
}

func (h *hub) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		h.log(hubEvent{through(h.kind, r.FormValue("type")), r.FormValue("id"), r.FormValue("text")})
		return
	}
	before, cursor := h.log(), through(h.cursor, r.Header.Get("Last-Event-ID"))
	next := cmp.Or(1+slices.IndexFunc(before, func(e hubEvent) bool { return e.id == cursor }), len(before))
	w.Header().Set("Content-Type", "text/event-stream")
	for ; r.Context().Err() == nil; h.await(r, next) {
		for _, e := range h.log()[next:] {
			if next < len(before) {
				e.id = through(h.replayedID, e.id)
			}
			next++
			fmt.Fprintf(w, "event: %s\nid: %s\ndata: %s\n\n", e.kind, e.id, e.text)
		}
		w.(http.Flusher).Flush()
	}
}

func TestValuesAsTypesAndIDs(t *testing.T) {
	t.Parallel()
	p := byForm
	p.Publish.Body, p.Ring = "text={text}&type={type}&id={id}", 100
	noZeros := strings.NewReplacer("007", "7").Replace
	unescaped := func(id string) string {
		text, _ := url.PathUnescape(id)
		return text
	}
	for name, c := range map[string]struct {
		hub  *hub
		want string
	}{
		"sound":                   {&hub{}, ""},
		"keeps < out of a type":   {&hub{kind: strings.NewReplacer("<", "_").Replace}, ""},
		"parses the type":         {&hub{kind: noZeros}, "Parses the event type and writes it anew when it looks like a number"},
		"parses a stored id":      {&hub{replayedID: func(id string) string { return strings.TrimLeft(id, "0") }}, "Parses the id and writes it anew when it looks like a number on a resumed stream"},
		"unescapes Last-Event-ID": {&hub{cursor: unescaped}, "Does not replay the events after Last-Event-ID when the id looks like an escape sequence"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			res := judgeServer(t, Suite(), c.hub, p, conformance.Selection{Only: []string{"**/crossed/{numbers,escapes}"}})
			var headlines []string
			for _, result := range res.Cases {
				for _, f := range result.Findings {
					headlines = append(headlines, f.Headline)
				}
				if result.Verdict != conformance.NotRun && !result.Verdict.Decided() {
					t.Error(suitetest.Told(result))
				}
			}
			if got := strings.Join(headlines, "; "); got != c.want {
				t.Errorf("%q, want %q", got, c.want)
			}
		})
	}
}

// Such a server is right to parse what is sent as JSON.
func TestTextThatLooksLikeJSONIsPublishedAsText(t *testing.T) {
	t.Parallel()
	v := &variant{}
	res := judgeServer(t, Suite(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			v.ServeHTTP(w, r)
			return
		}
		text, _ := io.ReadAll(r.Body)
		if r.Header.Get("Content-Type") == "application/json" {
			text = bytes.ReplaceAll(text, []byte(" "), nil)
		}
		v.log(string(text))
	}), wire.HTTP{Publish: wire.Request{Method: "POST", Path: "/", Body: "{text}"}}, conformance.Selection{Only: []string{"**/crossed/json"}})
	if res.Footer.Counts[conformance.Pass] != 1 {
		t.Error(res.Footer.Counts)
	}
}

package sseserver

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
)

func TestAGreetingThatAllClientsGetIsNoted(t *testing.T) {
	t.Parallel()
	const greeting = "welcome"
	for name, c := range map[string]struct{ toNewcomer, toAll, withEachEvent bool }{
		"to all":          {toAll: true},
		"to the newcomer": {toNewcomer: true},
		"with each event": {withEachEvent: true},
		"none":            {},
	} {
		t.Run(name, func(t *testing.T) {
			var texts journal[string]
			server := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Method == http.MethodPost {
					if texts.log(r.FormValue("text")); c.withEachEvent {
						texts.log(greeting)
					}
					return
				}
				w.Header().Set("Content-Type", "text/event-stream")
				next := len(texts.log())
				if c.toAll {
					texts.log(greeting)
				}
				if c.toNewcomer {
					io.WriteString(w, dataBlock(greeting))
				}
				for ; r.Context().Err() == nil; texts.await(r, next) {
					for _, text := range texts.log()[next:] {
						io.WriteString(w, dataBlock(text))
						next++
					}
					w.(http.Flusher).Flush()
				}
			})
			res := judgeServer(t, Suite(), server, byForm, only("delivery/while-another-joins"))
			got, text := caseOf(res, "delivery/while-another-joins"), briefly(t, res)
			if got.Verdict != conformance.Pass || strings.Contains(text, "unexplained: whenever a client connects") != c.toAll {
				t.Errorf("%s\n%s", suitetest.Told(got), text)
			}
		})
	}
}

package client

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/generate"
)

const (
	lawClosed = "SSE-WHATWG-037"
	lawReused = "SSE-WHATWG-039"
	lawKept   = "SSE-WHATWG-040"
)

// An application is something that a program does with its client while the server stays correct. Zero values are the simplest.
type application struct {
	Do       string `json:"do,omitempty"`       // an action of [sseclient.Reaction], or reopen
	OnError  bool   `json:"onError,omitempty"`  // it acts in the callback that tells of a broken connection, not in that of an event
	Every    bool   `json:"every,omitempty"`    // it blocks or throws at every event, not only at the first
	Leftover string `json:"leftover,omitempty"` // the end of the stream that it leaves before a reopen; empty: a data line

	burst
}

const reopen = "reopen"

// conditions complete a headline, by what the application does.
var conditions = map[string]string{
	sseclient.Throw:     "a callback throws",
	sseclient.Block:     "a callback blocks for a while",
	sseclient.Shut:      "a callback closes the client",
	sseclient.Keep:      "the application keeps its events",
	sseclient.Resume:    "a callback closes the client and opens another",
	sseclient.Overwrite: "the application reuses the buffer that it has fed",
	reopen:              "the same client object is started again",
}

// applicationCases are the habits that most applications have. The generator crosses them with the rest.
func applicationCases() []conformance.Case {
	fixed := func(name, title string, a application) conformance.Case {
		return clientCase("application/"+name, title, []string{a.law()}, a.play)
	}
	return []conformance.Case{
		fixed("slow", "a slow callback costs no event, although the stream ends during a burst",
			application{Do: sseclient.Block, Every: true, burst: burst{Behind: 129, Packed: true, Lost: true}}),
		fixed("keeps-events", "an event that the application keeps stays as it was",
			application{Do: sseclient.Keep, burst: burst{Behind: 17, Padding: 5000}}),
		fixed("resumes", "a callback can close the client, and open another with the id of its event",
			application{Do: sseclient.Resume, burst: burst{Behind: 17, Packed: true}}),
		leftoversCase(),
	}
}

func applicationGenerator() conformance.Case {
	const title = "a callback that throws, blocks or closes the client, and a reused client, cost no event"
	laws := []string{lawEvents, lawClosed, lawReused, lawKept}
	c := clientCase("fuzz/applications", title, laws, func(c *client) {
		var tested sync.Map // laws
		defer func() {
			for _, law := range laws {
				if _, ok := tested.Load(law); !ok {
					c.Untested(law)
				}
			}
		}()
		generate.Inputs[application]{
			Runs: 24, AtOnce: fewestAtOnce, Draw: drawApplication,
			Features: func(a application) []string {
				return []string{
					fmt.Sprint(a.Do, " ", a.OnError, a.Every, a.Leftover), fmt.Sprint("burst ", a.Behind, a.Packed),
					fmt.Sprint("size ", a.Padding), fmt.Sprint("lost ", a.Lost),
				}
			},
			Check: func(a application) func(context.Context, *conformance.T) {
				return runClient(func(c *client) {
					a.play(c)
					tested.Store(a.law(), true)
				})
			},
		}.Judge(c.T)
	})
	c.Explores = true
	return c
}

func drawApplication(r *rand.Rand) application {
	a := application{burst: drawBurst(r), Do: generate.OneOf(r,
		sseclient.Throw, sseclient.Block, sseclient.Block, sseclient.Shut, sseclient.Shut, sseclient.Keep, sseclient.Resume, sseclient.Overwrite, reopen,
	)}
	// Several libraries define an exception from the error callback as the way to stop them.
	a.OnError = (a.Do == sseclient.Block || a.Do == sseclient.Shut) && r.IntN(3) == 0
	a.Every = (a.Do == sseclient.Block || a.Do == sseclient.Throw) && !a.OnError && r.IntN(3) > 0
	// An exception may end the client, and the other actions end the connection themselves.
	a.Lost = (a.Do == sseclient.Block || a.Do == sseclient.Keep || a.Do == sseclient.Overwrite) && !a.OnError && r.IntN(2) == 0
	a.Cut = a.Cut || a.Do == sseclient.Overwrite // only an unfinished line tempts a parser to keep a chunk
	if a.Do == reopen {
		a.Leftover = generate.OneOf(r, "", "data: left", "da", ": a comm", "unknown: fie", "event: other\n")
	}
	return a
}

func (a application) law() string {
	switch a.Do {
	case sseclient.Shut:
		return lawClosed
	case sseclient.Keep:
		return lawKept
	case reopen:
		return lawReused
	}
	return lawEvents
}

package sseserver

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// sending sends each stream these blocks, one a second. It ignores what is published.
func sending(blocks ...string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			return
		}
		w.Header().Set("Content-Type", "text/event-stream")
		for _, block := range blocks {
			io.WriteString(w, block+"\n\n")
			w.(http.Flusher).Flush()
			select {
			case <-time.After(time.Second):
			case <-r.Context().Done():
			}
		}
	})
}

var onlyStatus = conformance.Selection{Only: []string{"**/stream/status"}}

func TestStreamOfOnlyErrorsIsNotJudged(t *testing.T) {
	for name, blocks := range map[string][]string{
		"named":             {"event: error\ndata: no such feed", "event: error\ndata: no such feed"},
		"longer name":       {"event: connection_error\ndata: no such feed"},
		"GraphQL":           {"event: next\n" + `data: {"errors":[{"message":"no such feed"}]}`, "event: complete\ndata:"},
		"GraphQL with null": {`data: {"data":{"feed":null},"errors":[{"message":"no such feed"}]}`},
		"in a payload":      {`data: {"id":"1","payload":{"errors":[{"message":"no such feed"}]}}`},
		"JSON-RPC":          {`data: {"jsonrpc":"2.0","id":1,"error":{"code":-32601,"message":"no such feed"}}`},
		"JSON-RPC batch":    {`data: [{"jsonrpc":"2.0","id":1,"error":{"message":"no such feed"}}]`},
		"typed in JSON":     {`data: {"type":"error","message":"no such feed"}`, "data: [DONE]"},
		"after a greeting":  {"data: connected", `data: {"error":"no such feed"}`, "event: ping\ndata: 1"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, p := range []wire.HTTP{{}, byForm} {
				f := judgeServer(t, Suite(), sending(blocks...), p, onlyStatus).Footer
				if f.Exit != conformance.ExitInconclusive || !strings.Contains(f.Stopped, "no such feed") {
					t.Errorf("exit %d: %q", f.Exit, f.Stopped)
				}
			}
		})
	}
}

func TestFeedWithSomeErrorsIsJudged(t *testing.T) {
	for name, blocks := range map[string][]string{
		"error first":    {"event: error\ndata: busy", "event: error\ndata: busy", "data: 1"},
		"error later":    {"data: 1", "event: error\ndata: busy"},
		"partial result": {`data: {"data":{"a":0,"b":null},"errors":[{"message":"busy"}]}`},
		"empty members":  {`data: {"error":null,"errors":[]}`},
		"figures":        {`data: {"errors":3,"error":0.2}`},
		"a log":          {`data: {"level":"error","message":"disk full"}`},
		"only pings":     {"event: ping\ndata: 1"},
	} {
		t.Run(name, func(t *testing.T) {
			if f := judgeServer(t, Suite(), sending(blocks...), wire.HTTP{}, onlyStatus).Footer; f.Exit != conformance.ExitHeld || f.Counts[conformance.Pass] != 1 {
				t.Errorf("exit %d: %q", f.Exit, f.Stopped)
			}
		})
	}
}

func TestRunWithoutPublishingSaysSo(t *testing.T) {
	caveat := judgeServer(t, Suite(), sending("event: price\ndata: 42", "data: 43"), wire.HTTP{}, onlyStatus).Footer.Caveat
	if !strings.HasPrefix(caveat, "Delivery was not tested") || !strings.Contains(caveat, `event: price\ndata: 42`) {
		t.Errorf("without publishing: %q", caveat)
	}
	if caveat := judgeServer(t, Suite(), &variant{}, byForm, onlyStatus).Footer.Caveat; caveat != "" {
		t.Errorf("with publishing: %q", caveat)
	}
}

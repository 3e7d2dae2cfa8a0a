package sseserver

import (
	"encoding/pem"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// overHTTP2 runs the cases that want names on a server that answers HTTP/1.1 as Node.js does, or without TLS not at all.
func overHTTP2(t *testing.T, secure bool, h http.Handler, p wire.HTTP, want verdicts) *conformance.Result {
	t.Helper()
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ProtoMajor != 2 {
			http.Error(w, "Missing ALPN Protocol", http.StatusForbidden)
			return
		}
		h.ServeHTTP(w, r)
	}))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	defer server.Close()
	cfg := conformance.Config{Profile: conformance.Profile{Sections: []conformance.Section{wire.Section{HTTP: p}}}}
	cfg.Profile.Deadlines.Close = noLateCrash
	if secure {
		server.EnableHTTP2 = true
		server.StartTLS()
		cfg.Profile.TLS.CA = filepath.Join(t.TempDir(), "ca.pem")
		if err := os.WriteFile(cfg.Profile.TLS.CA, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
			t.Fatal(err)
		}
	} else {
		server.Config.Protocols = new(http.Protocols)
		server.Config.Protocols.SetUnencryptedHTTP2(true)
		server.Start()
	}
	cfg.Target = suitetest.Target(t, server.URL)
	for id := range want {
		cfg.Selection.Only = append(cfg.Selection.Only, "sse/server/"+id)
	}
	res, err := conformance.Run(t.Context(), Suite(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range res.Cases {
		if verdict := want[strings.TrimPrefix(c.ID, "sse/server/")]; verdict != "" && c.Verdict != verdict {
			t.Errorf("%s is %s; want %s", c.ID, suitetest.Told(c), verdict)
		}
	}
	return res
}

func TestHTTP2(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	var wg sync.WaitGroup
	defer wg.Wait()
	for _, secure := range []bool{false, true} {
		wg.Go(func() {
			overHTTP2(t, secure, &faulty{faults: []string{"trims"}}, byForm, verdicts{
				"data/large": conformance.Pass, "resume/after-a-cut": conformance.Pass, "data/leading-spaces": conformance.Fail,
				"stream/complete": conformance.Unsupported,
			})
		})
	}
	for body, want := range (verdicts{token: conformance.Pass, token + "data: a\n": conformance.Fail}) {
		wg.Go(func() {
			overHTTP2(t, false, script{writes: []write{{0, body}}}, wire.HTTP{}, verdicts{"stream/complete": want})
		})
	}
	// A stream that is reset has not ended inside an event by the server's choice.
	overHTTP2(t, false, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		script{writes: []write{{0, token + "data: a\n"}}}.ServeHTTP(w, r)
		panic(http.ErrAbortHandler)
	}), wire.HTTP{}, verdicts{"stream/complete": conformance.Unsupported})
}

func TestRefusalOverHTTP2IsTheOneReported(t *testing.T) {
	t.Parallel()
	res := overHTTP2(t, true, http.NotFoundHandler(), wire.HTTP{}, verdicts{"stream/status": conformance.Inconclusive})
	if !strings.Contains(res.Footer.Stopped, "404") {
		t.Error(res.Footer.Stopped)
	}
}

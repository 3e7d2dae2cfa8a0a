package ssetest_test

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/eventbus"
	"github.com/assay/assay/impl/eventbus/sse"
	"github.com/assay/assay/spec/testtier"
)

func newServer(t testing.TB) (http.Handler, conformance.Profile) {
	bus, err := eventbus.New(eventbus.Config{})
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/events", sse.TextHandler(bus))
	mux.HandleFunc("/publish", func(_ http.ResponseWriter, r *http.Request) {
		bus.Publish(eventbus.Input{Type: "message", Value: r.FormValue("text")})
	})
	how := ssetest.HTTP{Publish: ssetest.Request{Method: "POST", Path: "/publish?text={text}"}}
	return mux, conformance.Profile{Sections: []conformance.Section{ssetest.Section{HTTP: how}}}
}

func FuzzAHandler(f *testing.F) {
	handler, profile := newServer(f)
	ssetest.FuzzServer(f, handler, "/events", suitetest.Options{Profile: profile, Only: testtier.Pick([]string{"fuzz/resumes"}, nil)})
}

func TestAHandler(t *testing.T) {
	testtier.Slow(t)
	handler, profile := newServer(t)
	var served atomic.Bool
	noting := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		served.Store(true)
		handler.ServeHTTP(w, r)
	})
	ssetest.TestServer(t, noting, "/events", suitetest.Options{
		Profile: profile,
		Only:    testtier.Pick([]string{"sse/server/{stream,delivery,resume}/*"}, nil),
	})
	if !served.Load() {
		t.Error("another process has served, and so has run this package's TestMain again")
	}
}

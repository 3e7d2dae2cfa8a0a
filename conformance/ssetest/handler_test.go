package ssetest_test

import (
	"net/http"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/eventbus"
	"github.com/assay/assay/impl/eventbus/sse"
	"github.com/assay/assay/spec/testtier"
)

func TestAHandler(t *testing.T) {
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
	ssetest.TestServer(t, mux, "/events", suitetest.Options{
		Profile: conformance.Profile{Sections: []conformance.Section{ssetest.Section{HTTP: how}}},
		Only:    testtier.Pick([]string{"eventbus/sse/{stream,delivery,resume}/*"}, nil),
	})
}

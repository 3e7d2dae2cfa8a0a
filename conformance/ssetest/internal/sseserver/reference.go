package sseserver

import (
	"context"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/impl/eventbus"
	"github.com/assay/assay/impl/eventbus/sse"
	"github.com/assay/assay/model/llmmodel"
)

const referenceRing = 100

// Serve serves h on a free loopback port until stop is called. Its requests carry the network of ctx.
func Serve(ctx context.Context, h http.Handler) (address string, stop func(), err error) {
	l, err := network.Listen(ctx, "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	server := &http.Server{Handler: h, ReadHeaderTimeout: 10 * time.Second}
	// Closing a connection does not end the context of a request from which net/http has stopped reading.
	requests, cancel := context.WithCancel(context.WithoutCancel(ctx))
	server.BaseContext = func(net.Listener) context.Context { return requests }
	go func() { _ = server.Serve(l) }() // ends with Close
	return l.Addr().String(), func() {
		_ = server.Close()
		cancel()
	}, nil
}

var referenceHTTP = wire.HTTP{
	Events: "/events", Ring: referenceRing,
	Publish: wire.Request{Method: "POST", Path: "/publish", Body: `{"text":"{text}"}`},
	Burst:   wire.Request{Method: "POST", Path: "/publish", Body: `{"text":"{text}","count":{count}}`},
}

func answerHandler(w http.ResponseWriter, r *http.Request) {
	var asked struct {
		Limit int `json:"max_tokens"`
	}
	_ = json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20)).Decode(&asked) // any other body has no limit
	w.Header().Set("Content-Type", "text/event-stream")
	answer := llmmodel.Answer{Text: "Hello, world", Ending: llmmodel.Stop}
	if asked.Limit > 0 && asked.Limit < len(answer.Text) { // a token is a letter
		answer.Text, answer.Ending = answer.Text[:asked.Limit], llmmodel.Length
	}
	answer.Usage = llmmodel.Usage{Input: 3, Output: len(answer.Text), Total: 3 + len(answer.Text)}
	events := llmmodel.Write(llmmodel.Chat, answer, llmmodel.Style{Piece: 5})
	for _, e := range events {
		_, _ = io.WriteString(w, e.String()) // a client may leave
	}
}

func reference(ctx context.Context) (*conformance.Reference, error) {
	bus, err := eventbus.New(eventbus.Config{RingSize: referenceRing})
	if err != nil {
		return nil, err
	}
	otherBus, err := eventbus.New(eventbus.Config{RingSize: referenceRing})
	if err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	mux.Handle("/", referenceHandler(bus))
	mux.Handle("/other/", http.StripPrefix("/other", referenceHandler(otherBus)))
	p := referenceHTTP
	p.Limits.Release = conformance.Duration(3 * time.Second)
	p.Other = wire.Identity{Events: "/other/events", Publish: wire.Request{Method: "POST", Path: "/other/publish", Body: p.Publish.Body}}
	address, stop, err := Serve(ctx, mux)
	return &conformance.Reference{Address: address, Stop: stop, Transports: []string{"http"}, Profile: conformance.Profile{
		Name: "ref", Title: "Assay's reference SSE server", Sections: []conformance.Section{wire.Section{HTTP: p}},
	}}, err
}

func referenceHandler(bus *eventbus.Bus) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /events", sse.TextHandler(bus))
	mux.HandleFunc("POST "+feed.ReferenceAnswer.Path, answerHandler)
	mux.HandleFunc("POST /publish", func(w http.ResponseWriter, r *http.Request) {
		var order struct {
			Text  string
			Count uint8
		}
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20)).Decode(&order); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		for range max(1, order.Count) {
			bus.Publish(eventbus.Input{Type: "message", Value: order.Text})
		}
	})
	return mux
}

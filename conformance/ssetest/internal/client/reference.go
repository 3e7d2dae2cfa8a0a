package client

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"strconv"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/impl/eventbus/sse"
)

// clientReference is our own client of event streams behind its adapter, inside the process.
func clientReference(ctx context.Context) (*conformance.Reference, error) {
	return &conformance.Reference{
		Adapter: onNetworkOf(ctx, sseclient.Adapter(sseclient.Library{Software: "assay sse", Run: RunReference})),
		Profile: conformance.Profile{Name: "ref", Title: "Assay's reference client of event streams", Deadlines: suitedef.InProcessDeadlines()},
		Stop:    func() {},
	}, nil
}

// onNetworkOf has an adapter in this process dial on the network of ctx.
func onNetworkOf(ctx context.Context, serve adapter.Adapter) adapter.Adapter {
	n := network.From(ctx)
	return func(ctx context.Context, r io.Reader, w io.Writer) error { return serve(network.With(ctx, n), r, w) }
}

func RunReference(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
	transport := &http.Transport{DialContext: network.DialContext, DisableCompression: true}
	header := http.Header{}
	for name, value := range order.Headers {
		header.Set(name, value)
	}
	cfg := sse.ClientConfig{URL: order.URL, HTTP: &http.Client{Transport: transport}, Header: header, LastEventID: order.LastEventID}
	if order.MaxQueued != 0 {
		at, err := url.Parse(order.URL)
		if err != nil {
			return err
		}
		cfg.MaxQueued, cfg.Capabilities = order.MaxQueued, (&url.URL{Scheme: at.Scheme, Host: at.Host, Path: "/capabilities"}).String()
	}
	client, err := sse.NewClient(cfg)
	if err != nil {
		return err
	}
	run := func(ctx context.Context) error {
		defer transport.CloseIdleConnections()
		return readReference(ctx, client, order, source)
	}
	source.Reusable(run)
	return run(ctx)
}

func readReference(ctx context.Context, client *sse.Client, order sseclient.Order, source *sseclient.Source) error {
	source.Watch(func() string { return client.State().String() })
	if order.As == sseclient.Envelope {
		left, err := readEnvelopes(ctx, client, order.StopAt, source)
		if left {
			_, err = readEnvelopes(ctx, client, 0, source)
		}
		return err
	}
	for m, err := range client.Messages(ctx) {
		if err != nil {
			return err
		}
		source.Lasting(func() sseclient.Event { return sseclient.Event{Type: m.Type, Data: string(m.Data), ID: m.ID} })
	}
	return nil
}

// readEnvelopes reads until the end of the client, or until it leaves within the event of id stopAt.
func readEnvelopes(ctx context.Context, client *sse.Client, stopAt int64, source *sseclient.Source) (left bool, err error) {
	for e, err := range client.Events(ctx) {
		if err != nil {
			return false, err
		}
		if stopAt != 0 && e.ID == stopAt {
			return true, nil
		}
		out := sseclient.Event{Type: e.Type, Data: string(e.Data)}
		if e.ID != 0 {
			out.ID = strconv.FormatInt(e.ID, 10)
		}
		source.Event(out)
	}
	return false, nil
}

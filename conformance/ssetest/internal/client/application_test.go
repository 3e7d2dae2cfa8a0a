package client

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/eventbus/sse"
)

type runFunc = func(context.Context, sseclient.Order, *sseclient.Source) error

func suiteWith(run runFunc) *conformance.Suite {
	suite := faultySuite("only to skip the probe")
	suite.Reference = func(ctx context.Context) (*conformance.Reference, error) {
		return &conformance.Reference{Adapter: onNetworkOf(ctx, sseclient.Adapter(sseclient.Library{Run: run})), Stop: func() {}}, nil
	}
	return suite
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// readWith reads with our own client, and lets a test see each request and event.
func readWith(ctx context.Context, url string, before func(*http.Transport, *http.Request), each func(data string)) error {
	transport := &http.Transport{DialContext: network.DialContext}
	defer transport.CloseIdleConnections()
	client, err := sse.NewClient(sse.ClientConfig{URL: url, HTTP: &http.Client{Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
		if before != nil {
			before(transport, r)
		}
		return transport.RoundTrip(r)
	})}})
	if err != nil {
		return err
	}
	for m, err := range client.Messages(ctx) {
		if err != nil {
			return err
		}
		each(string(m.Data))
	}
	return nil
}

// asksTwice sends an extra request before each reconnection, and gives it up after so long.
func asksTwice(lasts time.Duration) runFunc {
	return func(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
		var extras sync.WaitGroup
		defer extras.Wait()
		requests := 0
		before := func(transport *http.Transport, r *http.Request) {
			if requests++; requests == 1 {
				return
			}
			extras.Go(func() {
				ctx, cancel := context.WithTimeout(ctx, lasts)
				defer cancel()
				if response, err := transport.RoundTrip(r.Clone(ctx)); err == nil {
					_ = response.Body.Close()
				}
			})
			time.Sleep(time.Millisecond)
		}
		return readWith(ctx, order.URL, before, func(text string) { source.Event(data(text)) })
	}
}

func TestTwoRequestsFailOnlyIfBothStayOpen(t *testing.T) {
	t.Parallel()
	for lasts, want := range map[time.Duration]conformance.Verdict{time.Hour: conformance.Fail, 50 * time.Millisecond: conformance.Pass} {
		for _, name := range []string{"after-a-reset", "same-request"} {
			got := runOne(t, suiteWith(asksTwice(lasts)), conformance.Config{Target: suitetest.Target(t, "ref")}, "sse/client/reconnect/"+name)
			if got.Verdict != want || want == conformance.Fail && got.Findings[0].Key() != "duplicate:request" {
				t.Errorf("%s with an extra request for %v: %s", name, lasts, suitetest.Told(got))
			}
		}
	}
}

func dropsAfterASlowCallback(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
	slow := false
	return readWith(ctx, order.URL, nil, func(text string) {
		start := time.Now()
		if !slow {
			source.Event(data(text))
		}
		slow = time.Since(start) > 0 // time is virtual
	})
}

func keepsItsBuffer(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
	source.Reusable(func(ctx context.Context) error {
		return readWith(ctx, order.URL, nil, func(text string) { source.Event(data("left over\n" + text)) })
	})
	return readWith(ctx, order.URL, nil, func(text string) { source.Event(data(text)) })
}

// sharesItsBuffer hands out each event in the buffer of the one before.
func sharesItsBuffer(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
	var buffer string
	return readWith(ctx, order.URL, nil, func(text string) {
		buffer = text
		source.Lasting(func() sseclient.Event { return data(buffer) })
	})
}

// queued hands out events from a queue of 16, which a reader fills. overflow decides what happens with a further event.
func queued(overflow func(*sseclient.Source)) runFunc {
	return func(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
		queue := make(chan string, 16)
		var consumer sync.WaitGroup
		defer consumer.Wait()
		defer close(queue)
		consumer.Go(func() {
			for text := range queue {
				source.Event(data(text))
			}
		})
		return readWith(ctx, order.URL, nil, func(text string) {
			select {
			case queue <- text:
			case <-time.After(time.Microsecond): // time is virtual, so it passes only while the callback blocks
				overflow(source)
			}
		})
	}
}

// keepsTheFirstID has a last event id that all its clients share, and that only the first sets.
func keepsTheFirstID() runFunc {
	var first sync.Map // by address
	return func(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
		id, _ := first.LoadOrStore(order.URL, order.LastEventID)
		order.LastEventID = id.(string)
		return RunReference(ctx, order, source)
	}
}

func TestStandingHabits(t *testing.T) {
	t.Parallel()
	copies := func(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
		return readWith(ctx, order.URL, nil, func(text string) { source.Event(data(text)) })
	}
	for _, c := range []struct {
		name     string
		run      runFunc
		want     conformance.Verdict
		headline string
	}{
		{"slow", RunReference, conformance.Pass, ""},
		{"slow", queued(func(*sseclient.Source) {}), conformance.Fail, "when a callback blocks for a while"},
		{"slow", queued(func(s *sseclient.Source) { s.Fail("the queue is full") }), conformance.Pass, ""},
		{"keeps-events", RunReference, conformance.Pass, ""},
		{"keeps-events", sharesItsBuffer, conformance.Lax, "Changes an event after handing it to the application"},
		{"keeps-events", copies, conformance.Unsupported, ""},
		{"resumes", RunReference, conformance.Pass, ""},
		{"resumes", copies, conformance.Pass, ""},
		{"resumes", keepsTheFirstID(), conformance.Fail, "when a callback closes the client and opens another"},
	} {
		suite := suiteWith(c.run)
		got := runOne(t, suite, conformance.Config{Target: suitetest.Target(t, "ref")}, "sse/client/application/"+c.name)
		if got.Verdict != c.want || c.want.Deviation() && !strings.HasSuffix(got.Findings[0].Headline, c.headline) {
			t.Errorf("%s, want %s: %s", c.name, c.want, suitetest.Told(got))
		}
	}
}

func TestApplicationsFindTheFaultsThatTheyProvoke(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		run  runFunc
		do   string
		want conformance.Verdict
	}{
		{RunReference, "block", conformance.Pass},
		{RunReference, "shut", conformance.Pass},
		{RunReference, reopen, conformance.Pass},
		{RunReference, "throw", conformance.Unsupported},
		{dropsAfterASlowCallback, "block", conformance.Fail},
		{dropsAfterASlowCallback, reopen, conformance.Unsupported},
		{keepsItsBuffer, reopen, conformance.Lax},
	} {
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: []byte(`[{"behind":2,"do":"` + c.do + `"}]`)}
		got := runOne(t, suiteWith(c.run).Campaign(), cfg, "sse/client/fuzz/applications")
		if got.Verdict != c.want || c.want.Deviation() && !strings.HasSuffix(got.Findings[0].Headline, conditions[c.do]) {
			t.Errorf("%s, want %s: %s", c.do, c.want, suitetest.Told(got))
		}
	}
}

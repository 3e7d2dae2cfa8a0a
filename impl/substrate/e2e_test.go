package substrate_test

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/impl/substrate"
	"github.com/assay/assay/impl/substrate/handshake"
	"github.com/assay/assay/impl/substrate/wire"
)

// tagging is a suite that puts its own text before a body.
type tagging string

func (s tagging) Outbound(body []byte) ([]byte, error) { return append([]byte(s), body...), nil }

func (s tagging) Inbound(sent []byte) ([]byte, error) {
	body, ok := bytes.CutPrefix(sent, []byte(s))
	if !ok {
		return nil, errors.New("wrong tag")
	}
	return body, nil
}

func withSuites(c substrate.Config, sign tagging) substrate.Config {
	c.Seal, c.Sign = handshake.Registry{{Name: "test", Suite: tagging("sealed:")}}, handshake.Registry{{Name: "test", Suite: sign}}
	return c
}

func TestSuitesBetweenPeers(t *testing.T) { // SUBSTRATE-E2E-003
	bodies := []string{"a", "", strings.Repeat("x", wire.MaxBody)}
	for sign, want := range map[tagging][]string{"signed:": bodies, "forged:": nil} {
		virtual(t, func(w *world) {
			var a record
			c := withSuites(config("gate"), "signed:")
			c.Handler = a.handler(w.t)
			w.listen(c)
			ctx, cancel := context.WithTimeout(w.t.Context(), time.Second)
			defer cancel()
			o, err := w.dial(withSuites(config("me"), sign)).Open(ctx, substrate.Session, "work", substrate.OpenOptions{})
			must(w.t, err)
			for _, body := range bodies {
				if err := o.Send(ctx, []byte(body)); want != nil {
					must(w.t, err)
				}
			}
			<-ctx.Done()
			if got := a.got("work"); !slices.Equal(got, want) {
				w.t.Errorf("%s %.20q", sign, got)
			}
		})
	}
}

func TestEdgeCarriesSealedBodies(t *testing.T) {
	virtual(t, func(w *world) {
		s := memoryStream(w.t)
		s.publish("me", "news", []byte("signed:sealed:down"))
		w.listen(withSuites(edge(s), "signed:"))
		var a record
		p := w.dial(withSuites(browser(w.t, &a, nil), "signed:"))
		must(w.t, p.Follow(w.t.Context(), substrate.Session, "news", 0))
		must(w.t, p.Object("work").Send(w.t.Context(), []byte("up")))
		time.Sleep(time.Second) // virtual
		if up, down := s.stored(), a.got("news"); !slices.Equal(up, []string{"signed:sealed:up"}) || !slices.Equal(down, []string{"down"}) {
			w.t.Errorf("stored %q, fed %q", up, down)
		}
	})
}

package server

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/neterr"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

func TestEachAbnormalEndOfAWebSocketIsTried(t *testing.T) {
	t.Parallel()
	for event, c := range map[string]struct {
		overlooks func(error) bool
		headline  string
	}{
		transport.EventReset:  {neterr.Reset, "was reset"},
		transport.EventHangUp: {func(err error) bool { return errors.Is(err, io.EOF) }, "without a Close frame"},
	} {
		virtual.Run(t, event, func(t *testing.T) {
			target := behindWebSocket(t, func(_ *websocket.Conn, _ []byte, err error) bool {
				if err != nil && c.overlooks(err) {
					<-t.Context().Done()
				}
				return err == nil
			})
			got := suitetest.One(t, Suite(), conformance.Config{Target: target}, "stomp/server/disconnect/reset-ends-subscriptions")
			isTold := slices.ContainsFunc(got.Transcript, func(r conformance.Record) bool { return r.Text == event })
			if got.Verdict != conformance.Fail || !strings.HasSuffix(got.Findings[0].Headline, c.headline) || !isTold {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

func TestMessagesThatAResetTakesBeforeItIsNoticedAreNoLoss(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		target := behindWebSocket(t, func(_ *websocket.Conn, _ []byte, err error) bool {
			if err != nil {
				time.Sleep(time.Second) // the behaviour under test
			}
			return err == nil
		})
		if got := suitetest.One(t, Suite(), conformance.Config{Target: target}, "stomp/server/disconnect/reset-ends-subscriptions"); got.Verdict != conformance.Pass {
			t.Error(suitetest.Told(got))
		}
	})
}

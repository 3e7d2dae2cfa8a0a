package relay

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/connection/watch"
	"github.com/assay/assay/conformance/internal/text/mask"
)

type idleMonitor struct{ watch.Monitor }

func (idleMonitor) Tick(time.Time) {}
func (idleMonitor) Finish()        {}

func TestADialThatStopCutsShortIsNotHeldAgainstTheTarget(t *testing.T) {
	for _, refused := range []bool{false, true} {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer listener.Close()
		dialling := make(chan struct{})
		log := NewLog(nil, func(...string) *mask.Masker { return mask.New(nil, "") }, nil)
		relay := Start(listener, func(ctx context.Context) (transport.Stream, error) {
			close(dialling)
			if refused {
				return nil, errors.New("refused")
			}
			<-ctx.Done()
			return nil, ctx.Err()
		}, idleMonitor{}, log)
		client, err := net.Dial("tcp", listener.Addr().String())
		<-dialling
		if err == nil { // the reset may come before Dial returns
			defer client.Close()
		}
		relay.Stop(t.Context())
		log.Close()
		if (log.Unread == 1) != refused {
			t.Errorf("refused %v: %d connections are not judged", refused, log.Unread)
		}
	}
}

package reference

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

// Config is how the suite sets up the reference broker: with a login, so that refusing one
// can be judged, and with heart-beats short enough to watch.
func Config() broker.Config {
	return broker.Config{
		Credentials: map[string]string{"assay": "passcode"},
		HeartBeat:   heartbeat.Pair{Send: 300, Want: 300},
	}
}

// Profile is the profile that goes with Config.
func Profile() conformance.Profile {
	return conformance.Profile{
		Name: "ref", Title: "Assay's reference broker", Versions: traits.AllVersions,
		Sections: []conformance.Section{traits.Section{Login: "assay", Passcode: "passcode", Host: "assay.test"}},
	}
}

// Start starts the reference broker on a free port of the loopback interface.
func Start(ctx context.Context) (*conformance.Reference, error) {
	b, err := broker.New(Config())
	if err != nil {
		return nil, err
	}
	l, err := network.Listen(ctx, conformance.DefaultListen)
	if err != nil {
		return nil, fmt.Errorf("listen: %w", err)
	}
	webListener, err := network.Listen(ctx, conformance.DefaultListen)
	if err != nil {
		_ = l.Close()
		return nil, fmt.Errorf("listen: %w", err)
	}
	web := &http.Server{Handler: b, ReadHeaderTimeout: time.Minute}
	var serving sync.WaitGroup
	serving.Go(func() { _ = b.Serve(context.Background(), l) })
	serving.Go(func() { _ = web.Serve(webListener) })
	return &conformance.Reference{
		Address:    l.Addr().String(),
		Profile:    Profile(),
		WebSocket:  "ws://" + webListener.Addr().String(),
		Transports: []string{"tcp", "ws"},
		Stop: func() {
			_ = b.Close()
			_ = web.Close()
			serving.Wait()
		},
	}, nil
}

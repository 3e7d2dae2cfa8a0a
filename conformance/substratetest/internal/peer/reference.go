package peer

import (
	"context"
	"encoding/hex"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/impl/substrate"
	"github.com/assay/assay/impl/substrate/handshake"
)

// The reference's peer id, and the path at which it listens with auth none.
const (
	referenceID   = "ref"
	ReferenceNone = "/none"
)

// Profile returns the profile of the reference.
func Profile() conformance.Profile {
	return conformance.Profile{
		Name: "ref", Title: "Assay's reference peer",
		// The deadlines are generous, because they matter only when the machine is busy.
		Deadlines: conformance.ProfileDeadlines{
			Reply: conformance.Duration(5 * time.Second), Close: conformance.Duration(6 * time.Second), Case: conformance.Duration(time.Minute),
		},
		Sections: []conformance.Section{wire.Section{Substrate: wire.Peer{
			ID: referenceID, Peer: "{name}", Key: hex.EncodeToString(bridge.ReferenceKey[:]), Stranger: "stranger-{name}", None: ReferenceNone,
			Session: "{name}", Queue: "queue/{name}", Reject: "reject/{name}", Silent: "silent/{name}", Denied: "denied/{name}", Commands: true,
		}}},
	}
}

// ServeReference serves the reference on a free loopback port until stop is called: with keys at /, and with auth none at ReferenceNone.
// around wraps its HTTP handler, and handler wraps its application.
func ServeReference(
	around func(http.Handler) http.Handler, handler func(substrate.Handler) substrate.Handler,
) (address string, stop func(), err error) {
	mux := http.NewServeMux()
	var stops []func()
	ends := func() {
		for _, stop := range stops {
			stop()
		}
	}
	for path, auth := range map[string]handshake.Auth{"/{$}": handshake.HMAC(bridge.ReferenceKeys), ReferenceNone: handshake.None()} {
		l, end, err := referenceListener(auth, handler)
		if err != nil {
			ends()
			return "", nil, err
		}
		stops = append(stops, end)
		mux.Handle(path, l)
	}
	socket, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		ends()
		return "", nil, fmt.Errorf("listen: %w", err)
	}
	server := &http.Server{
		Handler: around(mux), ReadHeaderTimeout: 10 * time.Second, MaxHeaderBytes: 64 << 10, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError),
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = server.Serve(socket)
	}()
	return socket.Addr().String(), func() {
		ends()
		_ = server.Close()
		<-done
	}, nil
}

func referenceListener(auth handshake.Auth, handler func(substrate.Handler) substrate.Handler) (*substrate.Listener, func(), error) {
	a := newApp()
	l, err := substrate.NewListener(substrate.Config{
		ID: referenceID, Auth: auth, Handler: handler(a.handler()), MaxPeers: 1 << 20, Authorize: a.gate,
	})
	if err != nil {
		return nil, nil, err
	}
	a.listener = l
	return l, func() {
		a.end()
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		_ = l.Close(ctx)
		a.tasks.Wait()
	}, nil
}

// Unchanged returns x. It is the no-op wrapper for ServeReference.
func Unchanged[T any](x T) T { return x }

// Reference starts the reference on a WebSocket, and also provides the adapter for its engine.
func Reference(context.Context) (*conformance.Reference, error) {
	address, stop, err := ServeReference(Unchanged[http.Handler], Unchanged[substrate.Handler])
	if err != nil {
		return nil, fmt.Errorf("reference peer: %w", err)
	}
	return &conformance.Reference{
		Address: address, Profile: Profile(), Stop: stop, Transports: []string{"ws", "exec"}, Adapter: bridge.ServeReference,
	}, nil
}

package lab

import (
	"context"
	"fmt"
	"net"
	"time"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/service"
)

// tryLimit cuts one try short, so that an endpoint that accepts and says nothing is asked again.
const tryLimit = 3 * time.Second

// awaitListener returns when the address that the command names, if any, accepts a connection.
func (c command) awaitListener(ctx context.Context, proc *child.Process, limit time.Duration) error {
	if c.listens == "" {
		return nil
	}
	wait, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	tries, err := service.Await(wait, proc, tryLimit, func(ctx context.Context) error {
		var d net.Dialer
		conn, err := d.DialContext(ctx, "tcp", c.listens)
		if err != nil {
			return err
		}
		return conn.Close()
	})
	if err != nil {
		return fmt.Errorf("wait for %s to listen on %s (%d tries): %w", c.name, c.listens, tries, err)
	}
	return nil
}

// await returns when every endpoint of the process has answered. All of them share the limit.
func (r *Running) await(ctx context.Context, proc *child.Process, limit time.Duration) error {
	wait, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	for _, e := range r.Targets {
		tries, err := service.Await(wait, proc, tryLimit, func(ctx context.Context) error {
			_, err := Probe(ctx, r.Suite, e, r.Profile)
			return err
		})
		switch {
		case err == nil:
		case !proc.Alive():
			return proc.Exit()
		case ctx.Err() != nil:
			return fmt.Errorf("wait for %s: %w (%d tries, last: %v)", e.URL, ctx.Err(), tries, err)
		default:
			return &NotReadyError{Endpoint: e, Limit: limit, Tries: tries, Last: err}
		}
	}
	return nil
}

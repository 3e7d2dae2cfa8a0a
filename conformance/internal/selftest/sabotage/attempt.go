package sabotage

import (
	"context"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
)

// An attempt is one play of a case, with its trials. A nil one stands for the probe, a health check or the cleanup.
type attempt struct {
	mu      sync.Mutex
	spoiled []spoiledUnit
}

type spoiledUnit struct {
	Unit
	at time.Time
}

func (a *attempt) spoil(unit Unit) {
	if a == nil {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.spoiled = append(a.spoiled, spoiledUnit{unit, time.Now()})
}

// missed returns the first unit that was spoiled, for an attempt that ends now. On virtual time a unit of the last instant is one for
// which the attempt has not waited.
func (a *attempt) missed() (unit Unit, found bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(a.spoiled) == 0 || !a.spoiled[0].at.Before(time.Now()) {
		return Unit{}, false
	}
	return a.spoiled[0].Unit, true
}

func (a *attempt) hasSpoiled(matches func(Unit) bool) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.ContainsFunc(a.spoiled, func(s spoiledUnit) bool { return matches(s.Unit) })
}

type attemptKey struct{}

// withAttempt takes a function, since a relay may accept a connection before the dial that names its attempt has returned.
func withAttempt(ctx context.Context, find func() *attempt) context.Context {
	return context.WithValue(ctx, attemptKey{}, find)
}

func attemptOf(ctx context.Context) *attempt {
	if find, ok := ctx.Value(attemptKey{}).(func() *attempt); ok {
		return find()
	}
	return nil
}

// dialled knows the attempt of each of Assay's connections, by its local address.
type dialled struct{ attempts sync.Map }

func (d *dialled) by(address net.Addr) *attempt {
	found, _ := d.attempts.Load(address.String())
	a, _ := found.(*attempt)
	return a
}

// A notingNetwork fills in dialled.
type notingNetwork struct {
	network.Network
	dialled *dialled
}

func (n notingNetwork) Dial(ctx context.Context, address string) (network.Conn, error) {
	c, err := n.Network.Dial(ctx, address)
	if err == nil {
		n.dialled.attempts.Store(c.LocalAddr().String(), attemptOf(ctx))
	}
	return c, err
}

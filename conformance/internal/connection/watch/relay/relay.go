// Package relay passes other people's traffic on unchanged, and has a monitor judge it.
package relay

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/connection/watch"

	"github.com/assay/assay/conformance/internal/connection/transport"
)

const (
	relayBuffer = 32 << 10
	// relayLinger is how long the last bytes of a command that has ended may take.
	relayLinger = time.Second
)

// A Relay forwards connections to the target, and shows their bytes to a monitor.
type Relay struct {
	dial     func(context.Context) (transport.Stream, error)
	listener net.Listener
	judge    *judge
	ctx      context.Context
	cancel   context.CancelFunc
	serving  sync.WaitGroup
	accepted int
	bytes    [2]atomic.Uint64
}

// relayed is one connection through a relay.
type relayed struct {
	*judgedConn
	ends   [2]transport.Stream
	broken atomic.Bool // a write has failed
}

// Start relays what listener accepts to connections that dial opens.
func Start(listener net.Listener, dial func(context.Context) (transport.Stream, error), monitor watch.Monitor, log *Log) *Relay {
	x := &Relay{dial: dial, listener: listener, judge: startJudge(monitor, log)}
	x.ctx, x.cancel = context.WithCancel(context.Background())
	x.serving.Go(x.accept)
	return x
}

// Stop lets connections end by themselves for a moment, unless ctx has ended, and then closes them. It returns when all has been judged.
func (x *Relay) Stop(ctx context.Context) {
	// A command may have ended before its last connection was accepted.
	_ = x.listener.(*net.TCPListener).SetDeadline(time.Now().Add(judgeTick))
	defer time.AfterFunc(relayLinger, x.cancel).Stop()
	defer context.AfterFunc(ctx, x.cancel)()
	x.serving.Wait()
	x.cancel()
	x.judge.finish()
}

// Traffic returns how many connections a stopped relay has accepted, and how many bytes each side has sent.
func (x *Relay) Traffic() (connections int, fromClients, fromServer uint64) {
	return x.accepted, x.bytes[watch.ClientSide].Load(), x.bytes[watch.ServerSide].Load()
}

func (x *Relay) accept() {
	for {
		client, err := x.listener.Accept()
		if errors.Is(err, net.ErrClosed) || errors.Is(err, os.ErrDeadlineExceeded) {
			return
		}
		if err != nil {
			time.Sleep(judgeTick) // out of file descriptors, which other connections will give back
			continue
		}
		x.accepted++
		name := client.RemoteAddr().String()
		x.serving.Go(func() { x.serve(name, transport.TCP(client.(*net.TCPConn))) })
	}
}

func (x *Relay) serve(name string, client transport.Stream) {
	server, err := x.dial(x.ctx)
	if err != nil {
		_ = client.Reset()
		if x.ctx.Err() == nil { // a dial that Stop has cut short says nothing of the target
			x.judge.unreachable(name, err)
		}
		return
	}
	c := &relayed{judgedConn: x.judge.open(name), ends: [2]transport.Stream{watch.ClientSide: client, watch.ServerSide: server}}
	defer x.judge.close(c.judgedConn)
	closeBoth := func() {
		_ = client.Close()
		_ = server.Close()
	}
	defer closeBoth()
	defer context.AfterFunc(x.ctx, closeBoth)()
	var back sync.WaitGroup
	back.Go(func() { x.forward(c, watch.ServerSide) })
	x.forward(c, watch.ClientSide)
	back.Wait()
}

// forward copies what one side sends, and passes on how it ends.
func (x *Relay) forward(c *relayed, side watch.Side) {
	from, to := c.ends[side], c.ends[side.Other()]
	buffer := make([]byte, relayBuffer)
	for {
		n, err := from.Read(buffer)
		if n > 0 && x.pass(c, side, buffer[:n]) != nil {
			// The peer is gone. What it wrote before may still be on its way, and gets a moment before this side is told.
			c.broken.Store(true)
			time.Sleep(judgeTick)
			_ = from.Reset()
			return
		}
		switch {
		// A failed write takes the error of a reset away, and leaves the read with what looks like an orderly end.
		case err == io.EOF && !c.broken.Load():
			x.ended(c, side, watch.EOF)
			_ = to.CloseWrite()
			return
		case err != nil:
			x.ended(c, side, watch.Reset)
			_ = to.Reset()
			return
		}
	}
}

func (x *Relay) pass(c *relayed, side watch.Side, data []byte) error {
	c.stalled[side].Store(true)
	defer c.stalled[side].Store(false)
	at := time.Now()
	x.bytes[side].Add(uint64(len(data)))
	x.judge.wrote(c.judgedConn, side, data, at)
	_, err := c.ends[side.Other()].Write(data)
	if now := time.Now(); now.Sub(at) > judgeTick {
		x.judge.wrote(c.judgedConn, side, nil, now)
	}
	return err
}

func (x *Relay) ended(c *relayed, side watch.Side, how watch.Ending) {
	if x.ctx.Err() == nil {
		x.judge.ended(c.judgedConn, side, how)
	}
}

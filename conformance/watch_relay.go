package conformance

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/neterr"
	"github.com/assay/assay/conformance/internal/transport"
)

const (
	relayBuffer = 32 << 10
	// relayLinger is how long the last bytes of a command that has ended may take.
	relayLinger = time.Second
)

// A relay forwards connections to the target, and shows their bytes to a judge.
type relay struct {
	run      *run
	listener net.Listener
	judge    *watchJudge
	ctx      context.Context
	cancel   context.CancelFunc
	serving  sync.WaitGroup
	accepted int
	bytes    [2]atomic.Uint64

	reviving sync.Mutex
	deaths   int
}

// relayed is one connection through a relay.
type relayed struct {
	*judgedConn
	ends   [2]transport.Stream
	broken atomic.Bool // a write has failed
}

func startRelay(r *run, listener net.Listener, j *watchJudge) *relay {
	x := &relay{run: r, listener: listener, judge: j}
	x.ctx, x.cancel = context.WithCancel(context.Background())
	x.serving.Go(x.accept)
	return x
}

// stop lets connections end by themselves for a moment, unless ctx has ended, and then closes them.
func (x *relay) stop(ctx context.Context) {
	// A command may have ended before its last connection was accepted.
	_ = x.listener.(*net.TCPListener).SetDeadline(time.Now().Add(judgeTick))
	defer time.AfterFunc(relayLinger, x.cancel).Stop()
	defer context.AfterFunc(ctx, x.cancel)()
	x.serving.Wait()
	x.cancel()
}

func (x *relay) accept() {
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
		name := strconv.Itoa(x.accepted)
		x.serving.Go(func() { x.serve(name, transport.TCP(client.(*net.TCPConn))) })
	}
}

func (x *relay) serve(name string, client transport.Stream) {
	server, err := x.dial()
	if err != nil {
		_ = client.Reset()
		x.judge.unreachable(name, err)
		return
	}
	c := &relayed{judgedConn: x.judge.open(name), ends: [2]transport.Stream{ClientSide: client, ServerSide: server}}
	defer x.judge.close(c.judgedConn)
	closeBoth := func() {
		_ = client.Close()
		_ = server.Close()
	}
	defer closeBoth()
	defer context.AfterFunc(x.ctx, closeBoth)()
	var back sync.WaitGroup
	back.Go(func() { x.forward(c, ServerSide) })
	x.forward(c, ClientSide)
	back.Wait()
}

// dial connects to the target, and restarts one that Assay has started and that has died.
func (x *relay) dial() (transport.Stream, error) {
	dial := func() (transport.Stream, error) {
		ctx, cancel := context.WithTimeout(x.ctx, 5*x.run.timing.Reply)
		defer cancel()
		return x.run.dialer.Dial(ctx)
	}
	server, err := dial()
	if !neterr.Refused(err) || x.run.cfg.Revive == nil {
		return server, err
	}
	x.reviving.Lock()
	defer x.reviving.Unlock()
	if x.deaths < maxRevivals && x.run.refuses(x.ctx) {
		x.died()
		if err := x.run.cfg.Revive(x.ctx); err != nil {
			return nil, err
		}
	}
	return dial()
}

func (x *relay) died() {
	x.deaths++
	x.run.keepOutput(CaseResult{})
}

// forward copies what one side sends, and passes on how it ends.
func (x *relay) forward(c *relayed, side Side) {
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
			x.ended(c, side, EOF)
			_ = to.CloseWrite()
			return
		case err != nil:
			x.ended(c, side, Reset)
			_ = to.Reset()
			return
		}
	}
}

func (x *relay) pass(c *relayed, side Side, data []byte) error {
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

func (x *relay) ended(c *relayed, side Side, how Ending) {
	if x.ctx.Err() == nil {
		x.judge.ended(c.judgedConn, side, how)
	}
}

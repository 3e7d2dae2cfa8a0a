// Package databusnode is the interactive process of assay serve databus.
package databusnode

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/assay/assay/cmd/assay/internal/console"
	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/impl/databus"
	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/impl/databus/host"
	"github.com/assay/assay/impl/databus/socket"
)

// endWithin bounds the shutdown of the bus, and then that of its server.
const endWithin = 10 * time.Second

// Config has the flags of the command, which explains them.
type Config struct {
	Dir       string
	Upstream  string
	Listen    string
	Topic     []string
	Cluster   string
	ID        string
	Rules     string
	Heartbeat time.Duration
	TTL       time.Duration
}

// Run joins the cluster and runs until ctx ends or a command says quit.
func (c *Config) Run(ctx context.Context, s console.Streams) (err error) {
	if c.Upstream == "" && c.Listen == "" {
		return exit.Usage(errors.New("say where the server is: --upstream URL, or --listen ADDRESS to be it"))
	}
	if c.Heartbeat < time.Millisecond || c.TTL < 2*c.Heartbeat {
		// DATABUS-TTL-003
		return exit.Usage(fmt.Errorf("--heart-beat %v, --ttl %v: the one is at least 1ms and the other at least twice that", c.Heartbeat, c.TTL))
	}
	screen := console.NewScreen(s)
	defer screen.Clear()
	p := &console.Printer{W: screen}
	url, failed, shut, err := c.listen(p)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, shut()) }()
	m, err := c.join(ctx, url, p)
	if err != nil {
		return err
	}
	m.screen = screen
	ctx, quit := context.WithCancel(ctx)
	defer quit()
	if s.In != nil {
		// Nothing can interrupt the reading of a terminal: it ends with the process.
		go m.readCommands(ctx, s.In, quit)
	}
	watched := make(chan struct{})
	go func() {
		defer close(watched)
		m.watch(ctx)
	}()
	select {
	case <-ctx.Done():
	case err = <-failed:
	}
	quit()
	<-watched
	end, cancel := context.WithTimeout(context.WithoutCancel(ctx), endWithin)
	defer cancel()
	if err := errors.Join(err, m.host.Close(end)); err != nil {
		return err
	}
	p.Line("left")
	return nil
}

// listen starts the server if there is to be one. It returns the URL to connect to, a channel for the server's failure, and its shutdown.
func (c *Config) listen(p *console.Printer) (url string, failed chan error, shut func() error, err error) {
	failed, shut = make(chan error, 1), func() error { return nil }
	if c.Listen == "" {
		return c.Upstream, failed, shut, nil
	}
	// A client that does not answer the close must not fail the shutdown.
	server, err := socket.NewServer(socket.ServerConfig{Timeout: endWithin / 2})
	if err != nil {
		return "", nil, nil, err
	}
	l, err := net.Listen("tcp", c.Listen)
	if err != nil {
		return "", nil, nil, err
	}
	url = "ws://" + l.Addr().String()
	p.Line("server on %s", url)
	if c.Upstream != "" {
		url = c.Upstream
	}
	web := &http.Server{Handler: server, ReadHeaderTimeout: 10 * time.Second}
	done := make(chan struct{})
	go func() {
		defer close(done)
		if err := web.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			failed <- err
		}
	}()
	return url, failed, func() error {
		end, cancel := context.WithTimeout(context.Background(), endWithin)
		defer cancel()
		err := errors.Join(server.Close(end), web.Shutdown(end))
		<-done
		return err
	}, nil
}

// join joins the cluster.
func (c *Config) join(ctx context.Context, url string, p *console.Printer) (*member, error) {
	transport, err := socket.New(socket.Config{URL: url, Ended: p.Error})
	if err != nil {
		return nil, exit.Usage(err)
	}
	h, err := host.Open(host.Config{Dir: c.Dir, Fault: p.Error})
	if err != nil {
		var config *host.ConfigError
		if errors.As(err, &config) {
			return nil, exit.Usage(err)
		}
		return nil, err
	}
	key := c.Cluster
	if key == "" {
		key = url
	}
	rules := cluster.Fenced()
	if c.Rules == "v010" {
		rules = cluster.V010()
	}
	b, err := h.New(databus.Config{
		Transport: transport, ClusterKey: key, Rules: rules, TabID: c.ID, Heartbeat: c.Heartbeat.Milliseconds(), TTL: c.TTL.Milliseconds(),
	})
	if err != nil {
		return nil, errors.Join(exit.Usage(err), h.Close(ctx))
	}
	m := &member{print: p, host: h, bus: b, subscriptions: map[string]*databus.Subscription{}}
	p.Line("databus %s in %s for %s (%s)", shown(b.Snapshot().Self.TabID), c.Dir, url, c.Rules)
	b.OnError(p.Error)
	b.OnStatus(func(s databus.Status) { p.Line("transport %s", s) })
	for _, topic := range c.Topic {
		if err := m.subscribe(topic); err != nil {
			return nil, errors.Join(exit.Usage(err), h.Close(ctx))
		}
	}
	if err := b.Start(ctx); err != nil {
		return nil, errors.Join(err, h.Close(context.WithoutCancel(ctx)))
	}
	return m, nil
}

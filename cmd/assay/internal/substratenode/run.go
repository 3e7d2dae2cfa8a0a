// Package substratenode is the interactive node of assay serve substrate.
package substratenode

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/assay/assay/cmd/assay/internal/console"
	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/impl/substrate"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/handshake"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/observe/slogsink"
)

// Config has the flags of the command, which explains them.
type Config struct {
	ID      string
	Listen  string
	Connect string
	Remote  string
	Peer    map[string]string
	Auth    string
	DB      string
	Verbose bool
}

// Run serves until ctx ends or a command says quit.
func (c *Config) Run(ctx context.Context, s console.Streams) error {
	auth, err := c.auth()
	if err != nil {
		return exit.Usage(err)
	}
	n := &node{print: &console.Printer{W: s.Out}}
	cfg := substrate.Config{ID: c.ID, Auth: auth, Authorize: engine.AllowAll, DBPath: c.DB, Handler: n.handler(), Observe: c.observe(s)}
	l, err := substrate.NewListener(cfg)
	if err != nil {
		return configFault(err)
	}
	n.listener = l
	ln, err := net.Listen("tcp", c.Listen)
	if err != nil {
		return errors.Join(err, l.Close(context.WithoutCancel(ctx)))
	}
	n.print.Line("substrate %s on ws://%s", c.ID, ln.Addr())
	server := &http.Server{Handler: l, ReadHeaderTimeout: 10 * time.Second}
	served := make(chan error, 1)
	go func() { served <- server.Serve(ln) }()

	ctx, quit := context.WithCancel(ctx)
	defer quit()
	if c.Connect != "" {
		cfg.Remote = c.Remote
		if cfg.DBPath != "" {
			// A file has one owner, and here the listener has the other.
			cfg.DBPath += ".dialled"
		}
		err = n.dial(ctx, c.Connect, cfg)
	}
	if err == nil {
		if s.In != nil {
			// Nothing can interrupt the reading of a terminal: it ends with the process.
			go func() { n.readCommands(ctx, s.In, quit) }()
		}
		select {
		case <-ctx.Done():
		case err = <-served:
		case err = <-n.failed:
		}
	}
	end, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
	defer cancel()
	quit()
	return errors.Join(configFault(err), n.close(end), server.Shutdown(end))
}

// configFault marks a fault of the command line.
func configFault(err error) error {
	var config *substrate.ConfigError
	if errors.As(err, &config) {
		return exit.Usage(err)
	}
	return err
}

// auth returns the choice that the flags make. There is no default (SUBSTRATE-AUTH-001).
func (c *Config) auth() (handshake.Auth, error) {
	switch {
	case c.Auth != "" && c.Auth != "none":
		return nil, fmt.Errorf("--auth %s: the only choice besides --peer is none", c.Auth)
	case len(c.Peer) == 0 && c.Auth == "":
		return nil, errors.New("say who may come: --peer NAME=KEY for each, or --auth none to believe anybody")
	case len(c.Peer) == 0:
		return handshake.None(), nil
	case c.Auth != "":
		return nil, errors.New("--auth none goes with no --peer")
	}
	records := map[string]handshake.Record{}
	for name, text := range c.Peer {
		key, err := hex.DecodeString(text)
		if err != nil || len(key) != len(handshake.Key{}) {
			return nil, fmt.Errorf("--peer %s: a key has %d hexadecimal digits, found %d characters", name, 2*len(handshake.Key{}), len(text))
		}
		records[name] = handshake.Record{Key: handshake.Key(key)}
	}
	return handshake.HMAC(func(peer string) (handshake.Record, bool) {
		r, ok := records[peer]
		return r, ok
	}), nil
}

// observe logs warnings, and with -v everything.
func (c *Config) observe(s console.Streams) observe.Bag {
	level := slog.LevelWarn
	if c.Verbose {
		level = slog.LevelInfo
	}
	sink := slogsink.New(slog.New(slog.NewTextHandler(s.Err, &slog.HandlerOptions{Level: level})))
	return observe.Bag{Logger: sink}
}

package main

import (
	"context"

	"github.com/assay/assay/cmd/assay/internal/substratenode"
)

type serveSubstrateCommand struct {
	ID      string            `name:"id" help:"Name of this node." required:"" placeholder:"NAME"`
	Listen  string            `help:"TCP address." default:"127.0.0.1:7801" placeholder:"A"`
	Connect string            `help:"Node to dial, and to dial again whenever the connection is lost." placeholder:"URL"`
	Remote  string            `help:"Name of the node at --connect; default: whoever answers first." placeholder:"NAME"`
	Peer    map[string]string `help:"A node that may come, or be dialled, and the key shared with it: 64 hexadecimal digits. Any number." mapsep:"none" placeholder:"NAME=KEY"`
	Auth    string            `help:"none believes what a node claims to be, and is the only alternative to --peer." placeholder:"none"`
	DB      string            `name:"db" help:"SQLite file for durable state; that for the node at --connect is in FILE.dialled. Left out: memory." type:"path" placeholder:"FILE"`
	Verbose bool              `short:"v" help:"Log what the node does."`
}

// Help is shown below the flags.
func (serveSubstrateCommand) Help() string {
	return `A node prints one line for whatever happens, and reads commands, one a line:
  open [session|queue] OBJECT   open an object; the other node accepts it
  send OBJECT TEXT              queued: it is written here; acked: the other node has written it
  req OBJECT TEXT               the other node answers with the same text
  close OBJECT
  disconnect, connect           cut the connection; dial again
  objects                       what is shared with the peer, and what waits
  peers                         who is there; a star marks whom the commands are for
  to NAME                       choose another peer; at first it is the one dialled, or the first to come
  quit

What is queued while there is no connection is sent when there is one, once and in order.

Examples:
  assay serve substrate --id c1 --listen 127.0.0.1:7801 --auth none
  assay serve substrate --id c2 --listen 127.0.0.1:7802 --connect ws://127.0.0.1:7801 --auth none --db c2.db

Exit status: 0 it was told to quit, or interrupted; 2 it cannot listen, or failed; 64 usage.`
}

// Run executes the command.
func (c *serveSubstrateCommand) Run(ctx context.Context, s streams) error {
	return (*substratenode.Config)(c).Run(ctx, s.console())
}

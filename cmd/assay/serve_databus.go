package main

import (
	"context"
	"time"

	"github.com/assay/assay/cmd/assay/internal/databusnode"
)

type serveDatabusCommand struct {
	Dir       string        `help:"Directory that the processes share: their storage and their sockets." required:"" type:"path" placeholder:"DIR"`
	Upstream  string        `help:"Server that publications go to and come from; default: the one at --listen." placeholder:"URL"`
	Listen    string        `help:"Address to serve such a server at, besides." placeholder:"A"`
	Topic     []string      `help:"Topic to subscribe. Any number." sep:"none" placeholder:"T"`
	Cluster   string        `help:"Processes with another key do not see each other; default: the address of the server." placeholder:"KEY"`
	ID        string        `name:"id" help:"Name of this process, which no other one may have; default: a random one." placeholder:"NAME"`
	Rules     string        `name:"version" help:"What to serve: v010, as the bus was first released, races included, or fenced, the least that ends them." enum:"v010,fenced" default:"fenced" placeholder:"V"`
	Heartbeat time.Duration `name:"heart-beat" help:"Time between two heart-beats." default:"3s" placeholder:"D"`
	TTL       time.Duration `name:"ttl" help:"A process that was silent for longer is dead, at least two heartbeats." default:"10s" placeholder:"D"`
}

// Help is shown below the flags.
func (serveDatabusCommand) Help() string {
	return `Processes with the same directory and the same key share one subscription at the server for each topic: one of them owns it
and hands what comes to the others. When it leaves it hands the topic over; when it dies another one takes it over.

A process prints one line for whatever happens, below which a terminal shows the cluster live, and reads commands, one a line:
  subscribe TOPIC, unsubscribe TOPIC
  publish TOPIC JSON
  status                        who is there, and who owns what
  quit

Examples:
  assay serve databus --dir bus --listen 127.0.0.1:7900 --topic price.feed
  assay serve databus --dir bus --upstream ws://127.0.0.1:7900 --topic price.feed

Exit status: 0 it was told to quit, or interrupted, and has left in order; 2 it cannot open the directory, listen or connect; 64 usage.`
}

// Run executes the command.
func (c *serveDatabusCommand) Run(ctx context.Context, s streams) error {
	return (*databusnode.Config)(c).Run(ctx, s.console())
}

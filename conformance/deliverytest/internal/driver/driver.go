// Package driver reaches the library under test: in this process, or through a program that speaks the JSON lines of docs/delivery.md.
package driver

import (
	"context"
	"net"
	"strconv"
)

// A Library opens senders and receivers. Many runs are open at once. Both methods return when their side is ready, and that side is
// closed when ctx ends. In between, the library reconnects by itself.
type Library interface {
	// Sender returns the function that sends a message. It is called from one goroutine, in order, and may block.
	Sender(ctx context.Context, e Endpoint, events Events) (send func(text string), err error)
	Receiver(ctx context.Context, e Endpoint, events Events) error
}

// An Endpoint says where one side of a run connects or listens.
type Endpoint struct {
	Run    string // letters and digits, unique across invocations, so that it can name a topic or a client
	Host   string
	Port   int
	Listen bool
	State  string // a folder for the store of this side; empty unless processes are to be killed
	Resume bool   // this side was open before, in a process that has been killed
}

// Address returns host:port.
func (e Endpoint) Address() string { return net.JoinHostPort(e.Host, strconv.Itoa(e.Port)) }

// Events takes what a library tells its user. It is safe for concurrent use.
type Events interface {
	Got(text string)    // the receiver's library handed over a message
	Acked(text string)  // the sender's library confirmed a message
	Failed(text string) // the sender's library reported that a message failed
	Gap()               // the receiver's library announced a loss
}

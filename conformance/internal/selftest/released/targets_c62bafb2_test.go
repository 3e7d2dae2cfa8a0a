package released

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net"
	"os"
	"strings"

	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/impl/stomp/broker"
)

// serveLoudBus is the faulty target on which c62bafb2 wrote its files of the dialect bounded. It delivers the events that it should only
// retain, so an input that loses its moves of that dialect misses the fault.
func serveLoudBus() {
	requests, changed := io.Pipe()
	go func() {
		defer changed.Close()
		for in := bufio.NewReader(os.Stdin); ; {
			line, err := in.ReadString('\n')
			if _, failed := io.WriteString(changed, strings.Replace(line, `"op":"retain"`, `"op":"publish"`, 1)); err != nil || failed != nil {
				return
			}
		}
	}()
	_ = eventbustest.ServeReference(context.Background(), requests, os.Stdout)
}

// serveWithoutShop is the broker on which c62bafb2 played its recording. It drops a client that asks for the virtual host shop.
func serveWithoutShop(ctx context.Context, l net.Listener) error {
	reference, err := broker.New(broker.Config{Server: "no-shop/1"})
	if err != nil {
		return err
	}
	return reference.Serve(ctx, noShopListener{l})
}

type noShopListener struct{ net.Listener }

func (l noShopListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return noShopConn{c}, err
}

type noShopConn struct{ net.Conn }

func (c noShopConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if bytes.Contains(p[:n], []byte("\nhost:shop\n")) {
		return 0, io.EOF
	}
	return n, err
}

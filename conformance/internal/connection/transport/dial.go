package transport

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"

	"github.com/assay/assay/conformance/internal/connection/network"
)

// Options say how to get into a target.
type Options struct {
	Header       map[string]string // of the WebSocket handshake
	Origin       string
	Subprotocols []string
	ServerName   string // default: the address's host
	CA           string // PEM file; default: the system's authorities
	Cert, Key    string // PEM files; without Key, Cert holds both
	// MaskError, if not nil, gets the error of a WebSocket handshake, which may quote the server.
	MaskError func(error) error
}

// A Dialer opens streams to one address.
type Dialer struct {
	target       Address
	tls          *tls.Config
	subprotocols []string
	client       *http.Client
	header       http.Header
	tcp          *redialer
	maskError    func(error) error
}

// NewDialer reads the files that o names, and opens no connection.
func NewDialer(target Address, o Options) (*Dialer, error) {
	d := &Dialer{tcp: &redialer{turn: make(chan struct{}, 1)}, target: target, subprotocols: o.Subprotocols, header: http.Header{}}
	d.maskError = o.MaskError
	for name, value := range o.Header {
		d.header.Set(name, value)
	}
	if o.Origin != "" {
		d.header.Set("Origin", o.Origin)
	}
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}
	transport.DialContext = func(ctx context.Context, _, address string) (net.Conn, error) { return network.Dial(ctx, address) }
	d.client = &http.Client{Transport: transport, CheckRedirect: sameOrigin}
	if !target.secure() {
		return d, nil
	}
	var err error
	if d.tls, err = clientTLS(cmp.Or(o.ServerName, target.URL.Hostname()), o); err != nil {
		return nil, err
	}
	transport.TLSClientConfig = d.tls
	return d, nil
}

// Dial opens a stream. ctx bounds only the opening.
func (d *Dialer) Dial(ctx context.Context) (Stream, error) {
	switch d.target.Scheme {
	case "tcp", "http", "ref":
		c, err := d.tcp.dial(ctx, d.target.HostPort)
		if err != nil {
			return nil, err
		}
		return tcpStream{c}, nil
	case "tls", "https":
		c, err := network.Dial(ctx, d.target.HostPort)
		if err != nil {
			return nil, err
		}
		secure := tls.Client(c, d.tls)
		if err := secure.HandshakeContext(ctx); err != nil {
			_ = c.Close()
			return nil, err
		}
		return tlsStream{secure}, nil
	case "ws", "wss":
		return d.dialWebSocket(ctx)
	default:
		return nil, fmt.Errorf("a target of the scheme %q cannot be dialled", d.target.Scheme)
	}
}

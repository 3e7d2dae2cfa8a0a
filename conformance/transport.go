package conformance

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"time"
)

// stream is a connection to a target, whatever carries it.
type stream interface {
	io.ReadWriteCloser
	// CloseWrite ends the sending direction, where the transport can.
	CloseWrite() error
	// Reset ends the connection abruptly, discarding what is unsent.
	Reset() error
	// SetWriteDeadline bounds the writes that follow.
	SetWriteDeadline(time.Time) error
}

// A dialer opens streams to one target.
type dialer struct {
	target       Target
	tls          *tls.Config
	subprotocols []string
	client       *http.Client
	header       http.Header
}

// maxMessage bounds one WebSocket message from a target, in octets.
const maxMessage = 32 << 20

func newDialer(target Target, p Profile, subprotocols []string) (*dialer, error) {
	d := &dialer{target: target, subprotocols: subprotocols, header: http.Header{}}
	for name, value := range p.WebSocket.Header {
		d.header.Set(name, value)
	}
	if p.WebSocket.Origin != "" {
		d.header.Set("Origin", p.WebSocket.Origin)
	}
	if p.WebSocket.Subprotocols != nil {
		d.subprotocols = p.WebSocket.Subprotocols
	}
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}
	d.client = &http.Client{Transport: transport, CheckRedirect: sameOrigin}
	if target.Scheme != "tls" && target.Scheme != "wss" && target.Scheme != "https" {
		return d, nil
	}
	d.tls = &tls.Config{MinVersion: tls.VersionTLS12, ServerName: target.URL.Hostname()}
	if p.TLS.ServerName != "" {
		d.tls.ServerName = p.TLS.ServerName
	}
	if p.TLS.CA != "" {
		pem, err := os.ReadFile(p.Path(p.TLS.CA))
		if err != nil {
			return nil, fmt.Errorf("profile: tls.ca: %w", err)
		}
		d.tls.RootCAs = x509.NewCertPool()
		if !d.tls.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("profile: tls.ca: %s: %w", p.TLS.CA, errNoCA)
		}
	}
	if p.TLS.Cert != "" || p.TLS.Key != "" {
		pair, err := tls.LoadX509KeyPair(p.Path(p.TLS.Cert), p.Path(cmp.Or(p.TLS.Key, p.TLS.Cert)))
		if err != nil {
			return nil, fmt.Errorf("profile: tls.cert and tls.key: %w", err)
		}
		d.tls.Certificates = []tls.Certificate{pair}
	}
	transport.TLSClientConfig = d.tls
	return d, nil
}

// Dial opens a byte stream to a target as a run does, whatever carries it. ctx bounds the opening only.
func Dial(ctx context.Context, target Target, p Profile, subprotocols []string) (io.ReadWriteCloser, error) {
	d, err := newDialer(target, p, subprotocols)
	if err != nil {
		return nil, err
	}
	return d.dial(ctx)
}

func (d *dialer) dial(ctx context.Context) (stream, error) {
	switch d.target.Scheme {
	case "tcp", "http", "ref":
		var nd net.Dialer
		c, err := nd.DialContext(ctx, "tcp", d.target.Address)
		if err != nil {
			return nil, err
		}
		return tcpStream{c.(*net.TCPConn)}, nil
	case "tls", "https":
		td := tls.Dialer{Config: d.tls}
		c, err := td.DialContext(ctx, "tcp", d.target.Address)
		if err != nil {
			return nil, err
		}
		return tlsStream{c.(*tls.Conn)}, nil
	case "ws", "wss":
		return d.dialWebSocket(ctx)
	default:
		return nil, fmt.Errorf("target %s cannot be dialled", d.target.Spec)
	}
}

type tcpStream struct{ *net.TCPConn }

func (s tcpStream) Reset() error {
	_ = s.SetLinger(0)
	return s.Close()
}

type tlsStream struct{ *tls.Conn }

func (s tlsStream) Reset() error {
	if c, ok := s.NetConn().(*net.TCPConn); ok {
		_ = c.SetLinger(0)
	}
	return s.NetConn().Close()
}

package transport

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// issue returns a certificate with only a Common Name, after edit. Without an issuer it is self-signed.
func issue(t *testing.T, issuer *tls.Certificate, edit func(*x509.Certificate)) *tls.Certificate {
	t.Helper()
	public, key, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{Subject: pkix.Name{CommonName: "broker"}, NotAfter: time.Now().Add(time.Hour)}
	if edit != nil {
		edit(template)
	}
	if issuer == nil {
		issuer = &tls.Certificate{Leaf: template, PrivateKey: key}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, issuer.Leaf, public, issuer.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	leaf, _ := x509.ParseCertificate(der)
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key, Leaf: leaf}
}

// hintOfHandshake returns "accepted", or the hint for the error.
func hintOfHandshake(t *testing.T, server *tls.Config, trusted *tls.Certificate) string {
	t.Helper()
	listener, err := tls.Listen("tcp", "127.0.0.1:0", server)
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	go func() {
		if c, err := listener.Accept(); err == nil {
			_, _ = c.Write([]byte("x"))
			_, _ = c.(*tls.Conn).NetConn().Read(make([]byte, 1<<10))
			_ = c.Close()
		}
	}()
	var o Options
	if trusted != nil {
		o.CA = filepath.Join(t.TempDir(), "ca.pem")
		if err := os.WriteFile(o.CA, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: trusted.Leaf.Raw}), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	hostPort := listener.Addr().String()
	target := Address{Scheme: "tls", HostPort: hostPort, URL: &url.URL{Host: hostPort}}
	dialer, err := NewDialer(target, o)
	if err != nil {
		t.Fatal(err)
	}
	stream, err := dialer.Dial(t.Context())
	if err == nil {
		defer stream.(tlsStream).Conn.Close()
		_, err = stream.(tlsStream).Conn.Read(make([]byte, 1))
	}
	if err == nil {
		return "accepted"
	}
	return Hint(target, err)
}

func TestOnlyAPinnedCertificateNeedsNoName(t *testing.T) {
	authority := issue(t, nil, func(c *x509.Certificate) { c.Subject.CommonName, c.IsCA, c.BasicConstraintsValid = "ca", true, true })
	bare, issued := issue(t, nil, nil), issue(t, authority, nil)
	expired := issue(t, nil, func(c *x509.Certificate) { c.NotAfter = time.Now().Add(-time.Hour) })
	forClients := issue(t, nil, func(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth} })
	forOther := issue(t, nil, func(c *x509.Certificate) { c.DNSNames = []string{"other.test"} })
	named := issue(t, authority, func(c *x509.Certificate) { c.IPAddresses = []net.IP{{127, 0, 0, 1}} })
	for name, c := range map[string]struct {
		served, trusted *tls.Certificate
		want            string
	}{
		"pinned":                  {bare, bare, "accepted"},
		"issued and pinned":       {issued, issued, "accepted"},
		"issued with a name":      {named, authority, "accepted"},
		"issued without a name":   {issued, authority, "names no host"},
		"another is pinned":       {bare, issue(t, nil, nil), "--ca FILE"},
		"nothing is pinned":       {bare, nil, "--ca FILE"},
		"pinned and expired":      {expired, expired, "renew"},
		"pinned for clients":      {forClients, forClients, "serverAuth"},
		"pinned for another host": {forOther, forOther, "tls.server-name"},
	} {
		if got := hintOfHandshake(t, &tls.Config{Certificates: []tls.Certificate{*c.served}}, c.trusted); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestEachAlertHasItsOwnHint(t *testing.T) {
	pinned := issue(t, nil, nil)
	served := []tls.Certificate{*pinned}
	noCertificate := func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return nil, nil }
	for want, server := range map[string]*tls.Config{
		"wants a client certificate:": {Certificates: served, ClientAuth: tls.RequireAnyClientCert},
		"TLS 1.2 or 1.3":              {Certificates: served, MinVersion: tls.VersionTLS10, MaxVersion: tls.VersionTLS11},
		"no cipher suite":             {Certificates: served, MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{tls.TLS_RSA_WITH_RC4_128_SHA}},
		"no host of that name":        {GetCertificate: noCertificate},
	} {
		if got := hintOfHandshake(t, server, pinned); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

package repro

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/spec/testtier"
)

// issue returns a certificate that names no host, unless it is given one. A nil issuer has it sign itself.
func issue(t *testing.T, issuer *tls.Certificate, template x509.Certificate) *tls.Certificate {
	public, key, _ := ed25519.GenerateKey(nil)
	template.Subject, template.NotBefore = pkix.Name{CommonName: rand.Text()}, time.Now().Add(-2*time.Hour)
	if template.NotAfter.IsZero() {
		template.NotAfter = time.Now().Add(time.Hour)
	}
	if issuer == nil {
		issuer = &tls.Certificate{Leaf: &template, PrivateKey: key}
	}
	der, err := x509.CreateCertificate(rand.Reader, &template, issuer.Leaf, public, issuer.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	leaf, _ := x509.ParseCertificate(der) // it was just made
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key, Leaf: leaf}
}

// greet returns the address of a server that sends CONNECTED over TLS.
func greet(t *testing.T, certificate *tls.Certificate) string {
	listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: []tls.Certificate{*certificate}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for c, err := listener.Accept(); err == nil; c, err = listener.Accept() {
			_, _ = c.Write([]byte("CONNECTED\n\n\x00"))
			_, _ = c.Read(make([]byte, 1))
			_ = c.Close()
		}
	}()
	return "tls://" + listener.Addr().String()
}

// The table is that of TestOnlyAPinnedCertificateNeedsNoName in package transport.
func TestAScriptTrustsTheCertificatesThatAssayDoes(t *testing.T) {
	testtier.Slow(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	r := Repro{Protocol: STOMP, Scheme: "tls", Steps: []Step{{Conn: "a", Do: Open}}, Expect: Expectation{Conn: "a", Match: Matching("CONNECTED"), Wanted: true, Millis: 5000}}
	script, err := r.Python(Heading{})
	if err != nil {
		t.Fatal(err)
	}
	authority := issue(t, nil, x509.Certificate{IsCA: true, BasicConstraintsValid: true})
	bare, issued := issue(t, nil, x509.Certificate{}), issue(t, authority, x509.Certificate{})
	forOther, expired := issue(t, nil, x509.Certificate{DNSNames: []string{"other.test"}}), issue(t, nil, x509.Certificate{NotAfter: time.Now().Add(-time.Hour)})
	for name, c := range map[string]struct {
		served, trusted *tls.Certificate
		accepted        bool
	}{
		"pinned":                  {bare, bare, true},
		"issued and pinned":       {issued, issued, true},
		"issued for the host":     {issue(t, authority, x509.Certificate{IPAddresses: []net.IP{{127, 0, 0, 1}}}), authority, true},
		"issued without a name":   {issued, authority, false},
		"another is pinned":       {bare, issued, false},
		"pinned and expired":      {expired, expired, false},
		"pinned for another host": {forOther, forOther, false},
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "trusted.pem")
			if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.trusted.Leaf.Raw}), 0o600); err != nil {
				t.Fatal(err)
			}
			cmd := exec.CommandContext(t.Context(), "python3", "-", greet(t, c.served))
			cmd.Stdin, cmd.Env = strings.NewReader(script), append(os.Environ(), "SSL_CERT_FILE="+file)
			out, err := cmd.CombinedOutput()
			if (err == nil) != c.accepted || strings.Contains(string(out), "SSLCertVerificationError") == c.accepted {
				t.Errorf("%v: %s", err, out)
			}
		})
	}
}

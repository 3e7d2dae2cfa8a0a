package transport

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
)

// clientTLS reads the files that o names, for a server with that name.
func clientTLS(name string, o Options) (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12, ServerName: name}
	if o.CA != "" {
		pem, err := os.ReadFile(o.CA)
		if err != nil {
			return nil, fmt.Errorf("tls.ca: %w", err)
		}
		roots := x509.NewCertPool()
		if !roots.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("tls.ca: %s has no certificate in PEM; keytool writes that with -rfc, and openssl with -outform PEM", o.CA)
		}
		// crypto/tls cannot leave out the name alone, so verify takes over all of its checks.
		config.InsecureSkipVerify = true
		config.VerifyConnection = func(state tls.ConnectionState) error { return verify(state.PeerCertificates, roots, name) }
	}
	if o.Cert != "" || o.Key != "" {
		pair, err := tls.LoadX509KeyPair(o.Cert, cmp.Or(o.Key, o.Cert))
		if err != nil {
			return nil, fmt.Errorf("tls.cert and tls.key: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, nil
}

// verify checks a server's certificates as crypto/tls does, with one exception: a certificate that names no host needs no name if the
// user trusts that very certificate. It then stands for one key, and no authority could have issued it to another server.
func verify(sent []*x509.Certificate, roots *x509.CertPool, name string) error {
	leaf, intermediates := sent[0], x509.NewCertPool()
	for _, c := range sent[1:] {
		intermediates.AddCert(c)
	}
	chains, err := leaf.Verify(x509.VerifyOptions{Roots: roots, Intermediates: intermediates})
	if err == nil {
		if pinned := len(chains[0]) == 1; !pinned || namesHosts(leaf) {
			err = leaf.VerifyHostname(name)
		}
	}
	if err != nil {
		return &tls.CertificateVerificationError{UnverifiedCertificates: sent, Err: err}
	}
	return nil
}

// namesHosts reports whether a certificate has a host among its alternative names. Its Common Name does not count (RFC 9525, 2).
func namesHosts(c *x509.Certificate) bool { return len(c.DNSNames)+len(c.IPAddresses) > 0 }

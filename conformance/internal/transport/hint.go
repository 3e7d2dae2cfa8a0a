package transport

import (
	"crypto/tls"
	"errors"
	"io"
	"net"

	"github.com/assay/assay/conformance/internal/neterr"
)

// Hint returns the likely remedy for a connection that could not be opened; empty if none is known.
func Hint(target Address, err error) string {
	name, _ := errors.AsType[*net.DNSError](err)
	op, _ := errors.AsType[*net.OpError](err)
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	_, noTLS := errors.AsType[tls.RecordHeaderError](err)
	switch {
	case target.HostPort == "":
		return ""
	case neterr.Refused(err):
		return "does the target run, and is " + target.HostPort + " where it listens?"
	case name != nil && name.IsNotFound:
		return "is the name right?"
	case !target.secure():
		return ""
	case op != nil && op.Op == "remote error": // a TLS alert, whose type is not exported
		return "does the target want a client certificate? Pass --cert FILE --key FILE"
	case untrusted:
		return "a profile names the authority to trust and the name to verify: tls: {ca: FILE, server-name: NAME}"
	case noTLS || errors.Is(err, io.EOF) || neterr.Reset(err):
		return "the TLS handshake failed: does " + target.HostPort + " speak TLS?"
	}
	return ""
}

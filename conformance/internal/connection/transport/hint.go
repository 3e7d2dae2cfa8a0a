package transport

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"reflect"

	"github.com/assay/assay/conformance/internal/connection/neterr"
)

// Hint returns the likely remedy for a connection that could not be opened; empty if none is known.
func Hint(target Address, err error) string {
	name, _ := errors.AsType[*net.DNSError](err)
	op, _ := errors.AsType[*net.OpError](err)
	untrusted, _ := errors.AsType[*tls.CertificateVerificationError](err)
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
	case op != nil && op.Op == "remote error":
		return alertHint(op.Err)
	case untrusted != nil:
		return certificateHint(untrusted)
	case noTLS || errors.Is(err, io.EOF) || neterr.Reset(err):
		return "the TLS handshake failed: does " + target.HostPort + " speak TLS?"
	}
	return ""
}

const refusesOurs = "the target refuses the client certificate of --cert: "

// alertHints are by the number of a TLS alert (RFC 8446, 6). Before TLS 1.3 a missing client certificate has no alert of its own.
var alertHints = map[uint64]string{
	40:  "the target shares no cipher suite with Assay, or wants a client certificate: --cert FILE --key FILE",
	42:  "the target wants a client certificate that it trusts: pass --cert FILE --key FILE",
	43:  refusesOurs + "is it meant for clients?",
	44:  refusesOurs + "it is revoked",
	45:  refusesOurs + "it has expired",
	46:  refusesOurs + "is it in the target's trust store?",
	48:  refusesOurs + "it does not know its authority",
	70:  "the target has to allow TLS 1.2 or 1.3",
	71:  "the target shares no cipher suite with Assay",
	80:  "the target has failed by itself, as without a certificate for the name that was asked for: see its log, and tls.server-name",
	112: "the target serves no host of that name: set tls.server-name in a profile",
	116: "the target wants a client certificate: pass --cert FILE --key FILE",
	120: "the target serves another protocol on this port",
}

func alertHint(alert error) string {
	// crypto/tls does not export the type of an alert that it has received.
	if number := reflect.ValueOf(alert); number.CanUint() {
		return alertHints[number.Uint()]
	}
	return ""
}

func certificateHint(err *tls.CertificateVerificationError) string {
	wrongName, isOfName := errors.AsType[x509.HostnameError](err)
	invalid, isInvalid := errors.AsType[x509.CertificateInvalidError](err)
	switch {
	case isOfName && namesHosts(wrongName.Certificate):
		return "use a name that the certificate has, in the address or as tls.server-name in a profile"
	case isOfName:
		return "the certificate names no host: pass that certificate itself as --ca FILE, or give it a subjectAltName"
	case isInvalid && invalid.Reason == x509.Expired:
		return "renew the certificate, or check this machine's clock"
	case isInvalid && invalid.Reason == x509.IncompatibleUsage:
		return "the certificate has to allow serverAuth"
	case isInvalid:
		return ""
	}
	return "pass the target's certificate, or that of its authority, as --ca FILE"
}

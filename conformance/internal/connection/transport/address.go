package transport

import (
	"fmt"
	"net"
	"net/url"
	"strings"
)

// An Address is where a target listens.
type Address struct {
	Scheme   string
	HostPort string
	URL      *url.URL
}

func (a Address) secure() bool { return a.Scheme == "tls" || a.Scheme == "wss" || a.Scheme == "https" }

// schemeAliases are the spellings in brokers' own documentation.
var schemeAliases = map[string]string{"stomp": "tcp", "stomp+ssl": "tls", "stomp+tls": "tls", "ssl": "tls"}

// ParseAddress reads a URL of the scheme tcp, tls, ws, wss, http or https. Its errors quote shown, which is the URL without its secrets.
func ParseAddress(spec, shown string) (Address, error) {
	if !strings.Contains(spec, "://") {
		return Address{}, noScheme(shown)
	}
	u, err := url.Parse(spec)
	// A password with / ? or # ends the host early, so that its @ lands in the path or the fragment.
	if strings.Contains(spec, "@") && (err != nil || u.User != nil || strings.HasSuffix(u.Host, ":") || strings.Contains(u.Fragment, "@")) {
		return Address{}, fmt.Errorf("target %q holds credentials: put login and passcode into a profile", shown)
	}
	if err != nil {
		// The parser's error quotes the address.
		return Address{}, fmt.Errorf("target %q is no valid URL: check its host, its port and each %%", shown)
	}
	if scheme, ok := schemeAliases[u.Scheme]; ok {
		u.Scheme = scheme
	}
	t := Address{Scheme: u.Scheme, URL: u, HostPort: u.Host}
	port := map[string]string{"tcp": "", "tls": "", "ws": "80", "wss": "443", "http": "80", "https": "443"}
	def, ok := port[u.Scheme]
	switch {
	case !ok:
		return Address{}, fmt.Errorf("target %q: scheme is none of ref, tcp, tls, ws, wss, http, https, exec", shown)
	case u.Hostname() == "":
		return Address{}, fmt.Errorf("target %q names no host", shown)
	case u.Port() == "" && def == "":
		return Address{}, fmt.Errorf("target %q names no port", shown)
	case (u.Scheme == "tcp" || u.Scheme == "tls") && (strings.Trim(u.Path, "/") != "" || u.RawQuery != ""):
		return Address{}, fmt.Errorf("target %q: a %s address has no path", shown, u.Scheme)
	}
	if u.Port() == "" {
		t.HostPort = net.JoinHostPort(u.Hostname(), def)
	}
	return t, nil
}

// noScheme is the error for the shape of an address without a scheme. It suggests none that is masked.
func noScheme(spec string) error {
	if host, port, err := net.SplitHostPort(spec); err == nil && port != "" && !strings.Contains(spec, "*") {
		address := net.JoinHostPort(host, port)
		return fmt.Errorf("target %q names no scheme: tcp://%s, or for an event bus http://%s?", spec, address, address)
	}
	return fmt.Errorf("target %q names no scheme, as in tcp://HOST:PORT, http://HOST:PORT or exec:COMMAND", spec)
}

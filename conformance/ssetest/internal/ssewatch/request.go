package ssewatch

import (
	"hash/maphash"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// describe returns a request as the monitor takes it.
func (c *conn) describe(r *http.Request, at time.Time) traffic.Request {
	// Other headers, such as those of tracing, may change when a client reconnects.
	parts := []string{r.Method, r.RequestURI}
	for _, name := range []string{"Accept", "Authorization", "Cookie", "User-Agent"} {
		parts = append(parts, r.Header.Values(name)...)
	}
	return traffic.Request{
		Conn: c.name, Method: strings.Clone(r.Method), Path: shownPath(r), At: at, Agent: strings.Clone(wire.Clip(r.UserAgent(), 200)),
		Accepts:     strings.Contains(strings.ToLower(strings.Join(r.Header.Values("Accept"), ",")), "text/event-stream"),
		LastEventID: strings.Join(r.Header.Values(monitor.LastEventIDHeader), ", "),
		Resource:    maphash.String(c.watch.seed, strings.Join(parts, "\n")),
	}
}

// longestSegment keeps a passphrase of ordinary words out of a path that is shown.
const longestSegment = 15

// shownPath returns the path without its query, and without the parts that may be tokens.
func shownPath(r *http.Request) string {
	segments := strings.Split(r.URL.EscapedPath(), "/")
	for i, segment := range segments {
		if len(segment) > longestSegment || !mask.Ordinary(segment) {
			segments[i] = "..."
		}
	}
	path := strings.Join(segments, "/")
	if r.URL.RawQuery != "" {
		path += "?..."
	}
	return strings.Clone(wire.Clip(path, 200))
}

// ordinaryHeader matches headers that clients send by themselves, whose values would be masked in any text.
var ordinaryHeader = regexp.MustCompile(`(?i)^(last-event-id|connection|keep-alive|pragma|priority|te|dnt|expect|upgrade.*|sec-(fetch|ch)-.*)$`)

// leastQuerySecret is the length from which any value of a query is taken for a secret.
const leastQuerySecret = 8

// secrets returns the credentials of an exchange.
func secrets(r *http.Request, response *wire.Response) []string {
	all := append(response.Tokens(), mask.InRequest(r.RequestURI, "")...)
	for name, values := range r.URL.Query() {
		for _, value := range values {
			if len(value) >= leastQuerySecret {
				all = append(all, mask.Guessed(name, value))
			}
		}
	}
	for name, values := range r.Header {
		for _, value := range values {
			if !ordinaryHeader.MatchString(name) {
				all = append(all, mask.InHeaders(map[string]string{name: value})...)
			}
		}
	}
	for _, cookie := range response.Values("Set-Cookie") {
		pair, _, _ := strings.Cut(cookie, ";")
		all = append(all, mask.InHeaders(map[string]string{"Cookie": pair})...)
	}
	return all
}

package sse

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/url"
	"time"
)

// Defaults for the zero fields of a [ClientConfig].
const (
	DefaultRetry          = 3 * time.Second
	DefaultMaxRetry       = time.Hour
	DefaultMaxBackoff     = 30 * time.Second
	DefaultConnectTimeout = 30 * time.Second
	DefaultMaxRedirects   = 10
)

// ClientConfig says what a client reads and how it reconnects. Only URL is required.
type ClientConfig struct {
	// URL is the address of the stream, http or https.
	URL string
	// HTTP sends the requests. If it has a CheckRedirect, that limits redirects. Its Timeout must be 0, since it would
	// apply to the whole stream. Nil means a client that does not request compression and accepts at most 64 KiB of
	// headers.
	HTTP *http.Client
	// Header is sent with every request, including redirected ones. net/http withholds only Authorization and Cookie
	// from other hosts.
	Header http.Header
	// LastEventID is the id after which the first request resumes; empty means none. For [Client.Events] it is a
	// decimal number.
	LastEventID string
	// Epoch is the epoch of that id; empty: unknown. Only [Client.Events] sends it, and only with an id.
	Epoch string
	// MaxQueued is the queue size to request from the server, 16 to 2048; 0 requests none. It is sent only if the
	// document at Capabilities lists slow_client_warning (EVENTBUS-HTTP-013).
	MaxQueued int
	// Capabilities is the URL of the server's capabilities document. It is required with MaxQueued.
	Capabilities string
	// Limits bounds a line and an event.
	Limits Limits

	// Retry is how long to wait before a reconnection until the server says otherwise. 0 means [DefaultRetry].
	Retry time.Duration
	// MaxRetry is the longest wait that the server may ask for. 0 means [DefaultMaxRetry].
	MaxRetry time.Duration
	// MaxBackoff caps the delay after connections that failed or delivered nothing. The delay starts at Retry, or the
	// server's value, and doubles each time. 0 means [DefaultMaxBackoff].
	MaxBackoff time.Duration
	// MaxFailures is the number of consecutive such connections that ends the loop. 0 means no limit.
	MaxFailures int
	// MaxRedirects is how many redirects one connection may take. 0 means [DefaultMaxRedirects].
	MaxRedirects int
	// ConnectTimeout limits the wait for the response headers. 0 means [DefaultConnectTimeout], and a negative value no
	// limit.
	ConnectTimeout time.Duration
	// Idle is how long a stream may deliver no bytes before it is considered dead. Time spent in the loop body does not
	// count. 0 means no limit.
	Idle time.Duration
	// Jitter returns a number in [0,1); each delay is extended by that fraction of a quarter of its length. Nil means a
	// random number.
	Jitter func() float64
	// Logger logs reconnections (debug) and frames that are not envelopes (warn). Nil disables logging.
	Logger *slog.Logger
}

// AddressError reports an invalid URL in a configuration.
type AddressError struct {
	Field, Found string
	Cause        error
}

// Error names the field and what was found.
func (e *AddressError) Error() string {
	if e.Cause != nil {
		return fmt.Sprintf("sse config: %s: %v", e.Field, e.Cause)
	}
	return fmt.Sprintf("sse config: %s %q is not an address of http or https", e.Field, short(e.Found))
}

// Unwrap returns the cause.
func (e *AddressError) Unwrap() error { return e.Cause }

func address(field, value string) error {
	u, err := url.Parse(value)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return &AddressError{Field: field, Found: value, Cause: err}
	}
	return nil
}

// Validate returns an *AddressError or a *ConfigError that names the first field out of range, or nil.
func (c ClientConfig) Validate() error {
	if err := address("URL", c.URL); err != nil {
		return err
	}
	if c.MaxQueued != 0 {
		if c.MaxQueued < MinMaxQueued || c.MaxQueued > MaxMaxQueued {
			return &ConfigError{Field: "MaxQueued", Found: int64(c.MaxQueued), Min: MinMaxQueued, Max: MaxMaxQueued}
		}
		if err := address("Capabilities", c.Capabilities); err != nil {
			return err
		}
	}
	for _, f := range [...]struct {
		name  string
		value int64
	}{
		{"Retry", int64(c.Retry)},
		{"MaxRetry", int64(c.MaxRetry)},
		{"MaxBackoff", int64(c.MaxBackoff)},
		{"MaxFailures", int64(c.MaxFailures)},
		{"MaxRedirects", int64(c.MaxRedirects)},
		{"Idle", int64(c.Idle)},
	} {
		if f.value < 0 {
			return &ConfigError{Field: f.name, Found: f.value, Max: maxInt}
		}
	}
	if c.HTTP != nil && c.HTTP.Timeout != 0 {
		return &ConfigError{Field: "HTTP.Timeout", Found: int64(c.HTTP.Timeout)}
	}
	return c.Limits.Validate()
}

func (c ClientConfig) defaults() ClientConfig {
	for _, d := range [...]struct {
		field *time.Duration
		value time.Duration
	}{
		{&c.Retry, DefaultRetry},
		{&c.MaxRetry, DefaultMaxRetry},
		{&c.MaxBackoff, DefaultMaxBackoff},
		{&c.ConnectTimeout, DefaultConnectTimeout},
	} {
		if *d.field == 0 {
			*d.field = d.value
		}
	}
	if c.MaxRedirects == 0 {
		c.MaxRedirects = DefaultMaxRedirects
	}
	if c.Jitter == nil {
		c.Jitter = rand.Float64
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c
}

package launch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"regexp"
	"time"

	"github.com/assay/assay/conformance/internal/connection/dial"
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/internal/process/target"

	"github.com/assay/assay/conformance/internal/connection/neterr"
)

const (
	// answerPatience is long, because a server may open its port well before it has loaded the application behind it.
	answerPatience = 10 * time.Second
	// holdTime tells a server from a port forwarder, which accepts a connection and closes it when nothing is behind.
	holdTime = 100 * time.Millisecond
)

var unavailable = regexp.MustCompile(`^HTTP/1\.\d 50[23]`)

// Readiness returns a function that asks a target once whether it has finished starting. An open port does not show that. Any answer
// does, but see [Admission]. greeting returns bytes that a target over TCP or TLS answers, and may be nil.
func Readiness(t target.Target, p profile.Profile, isProxy bool, greeting func() []byte) (func(context.Context) error, error) {
	request, silenceIsReady := "", true
	const head = "%s %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
	switch scheme := t.Scheme; {
	case isProxy: // any request would go to an upstream that is not there yet, which some proxies hold against it
	case scheme == "http" || scheme == "https":
		request = fmt.Sprintf(head, "OPTIONS", t.URL.RequestURI(), t.URL.Host)
	case scheme == "ws" || scheme == "wss":
		request = fmt.Sprintf(head, "GET", t.URL.RequestURI(), t.URL.Host)
	case greeting != nil:
		request, silenceIsReady = string(greeting()), false
	}
	switch t.Scheme {
	case "tls", "wss", "https":
		t.Scheme = "tls"
	default:
		t.Scheme = "tcp"
	}
	dialer, err := dial.New(t, p, nil)
	return func(ctx context.Context) error {
		stream, err := dialer.Dial(ctx)
		if err != nil {
			return unanswered(err)
		}
		defer stream.Close()
		if request == "" {
			var cancel func()
			ctx, cancel = context.WithTimeout(ctx, holdTime)
			defer cancel()
		}
		defer context.AfterFunc(ctx, func() { _ = stream.Close() })()
		_, _ = io.WriteString(stream, request) // the read fails too
		answer := make([]byte, 4<<10)
		n, err := stream.Read(answer)
		switch {
		case unavailable.Match(answer[:n]):
			return errors.New("the service is unavailable")
		case n > 0, ctx.Err() != nil && silenceIsReady:
			return nil
		}
		return unanswered(err)
	}, err
}

// unanswered returns err if it is the network's. Any other, such as a bad certificate, is an answer.
func unanswered(err error) error {
	failed, ok := errors.AsType[*net.OpError](err)
	if ok && (failed.Op == "dial" || failed.Op == "read") || neterr.Reset(err) || errors.Is(err, io.EOF) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return nil
}

package gauge

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
)

// maxPage bounds a metrics page with its headers, in bytes.
const maxPage = 8 << 20

// OfPage returns the source for a Prometheus page or a JSON document. It follows a redirect only within the origin of the page.
func OfPage(page *url.URL, header http.Header, dialer *transport.Dialer, within time.Duration) Source {
	return func(ctx context.Context) (Reading, error) {
		ctx, cancel := context.WithTimeout(ctx, within)
		defer cancel()
		body, err := fetch(ctx, page, header, dialer)
		if err != nil && ctx.Err() != nil {
			err = fmt.Errorf("no whole answer has come within %v", within)
		}
		var r Reading
		if err == nil {
			r, err = parsePage(body)
		}
		if err != nil {
			return nil, fmt.Errorf("the metrics page at %s cannot be read: %w", page.Host, err)
		}
		return r, nil
	}
}

func fetch(ctx context.Context, page *url.URL, header http.Header, dialer *transport.Dialer) ([]byte, error) {
	const mostRedirects = 3
	for range mostRedirects + 1 {
		body, next, err := get(ctx, page, header, dialer)
		switch {
		case next == nil:
			return body, err
		case next.Scheme != page.Scheme || next.Host != page.Host:
			return nil, errors.New("it redirects to another origin; give that URL if it is yours")
		}
		next.User, page = page.User, next
	}
	return nil, fmt.Errorf("it redirects more than %d times", mostRedirects)
}

// get returns the body of a page, or the URL to which it redirects.
func get(ctx context.Context, page *url.URL, header http.Header, dialer *transport.Dialer) (body []byte, next *url.URL, err error) {
	conn, err := dialer.Dial(ctx)
	if err != nil {
		return nil, nil, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	request := &http.Request{Method: http.MethodGet, URL: page, Header: header.Clone(), Close: true}
	request.Header.Set("Accept", "text/plain;version=0.0.4, application/json;q=0.9, */*;q=0.1")
	if password, _ := page.User.Password(); page.User != nil {
		request.SetBasicAuth(page.User.Username(), password)
	}
	if err := request.Write(conn); err != nil {
		return nil, nil, err
	}
	limited := &io.LimitedReader{R: conn, N: maxPage + 1}
	response, err := http.ReadResponse(bufio.NewReader(limited), request)
	if err != nil {
		return nil, nil, errors.New("the answer is not HTTP") // the error would quote it
	}
	if location, err := response.Location(); err == nil && response.StatusCode/100 == 3 {
		return nil, location, nil
	}
	if response.StatusCode != http.StatusOK {
		return nil, nil, fmt.Errorf("the answer is %d %s", response.StatusCode, http.StatusText(response.StatusCode))
	}
	body, err = io.ReadAll(response.Body)
	if limited.N <= 0 {
		return nil, nil, fmt.Errorf("it is larger than %d MiB", maxPage>>20)
	}
	return body, nil, err
}

// parsePage goes by the content, since many a page has no media type or a wrong one.
func parsePage(body []byte) (r Reading, err error) {
	body = bytes.TrimSpace(bytes.TrimPrefix(body, []byte("\ufeff")))
	if bytes.HasPrefix(body, []byte("{")) || bytes.HasPrefix(body, []byte("[")) {
		r, err = parseJSON(body)
	} else {
		r, err = parsePrometheus(body)
	}
	if err == nil && len(r) == 0 {
		err = errors.New("it has no number")
	}
	return r, err
}

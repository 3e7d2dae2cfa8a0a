package ssetest_test

import (
	"net/http"
	"net/http/httputil"
	"net/url"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/suitetest"
)

func TestAReverseProxy(t *testing.T) {
	ssetest.TestProxy(t, func(upstream *url.URL) http.Handler {
		var relayed atomic.Int64
		t.Cleanup(func() {
			if relayed.Load() == 0 {
				t.Error("no request went through the proxy")
			}
		})
		transport := &http.Transport{}
		t.Cleanup(transport.CloseIdleConnections)
		return &httputil.ReverseProxy{Transport: transport, Rewrite: func(r *httputil.ProxyRequest) {
			relayed.Add(1)
			r.SetURL(upstream)
		}}
	}, "/events", suitetest.Options{Only: []string{"prompt/event"}})
}

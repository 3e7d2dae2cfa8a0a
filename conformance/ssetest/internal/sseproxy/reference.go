package sseproxy

import (
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"

	"github.com/assay/assay/conformance/internal/connection/network"
)

func referenceProxy(upstream *url.URL) http.Handler {
	p := httputil.NewSingleHostReverseProxy(upstream)
	p.ErrorLog = log.New(io.Discard, "", 0)
	p.Transport = &http.Transport{DialContext: network.DialContext, DisableKeepAlives: true} // or a connection would outlive the run
	return p
}

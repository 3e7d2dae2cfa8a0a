package sseproxy

import (
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
)

func referenceProxy(upstream *url.URL) http.Handler {
	p := httputil.NewSingleHostReverseProxy(upstream)
	p.ErrorLog = log.New(io.Discard, "", 0)
	p.Transport = &http.Transport{DisableKeepAlives: true} // or a connection would outlive the run
	return p
}

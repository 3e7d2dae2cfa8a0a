// Package ssetest tests software that speaks Server-Sent Events against the HTML standard: servers, clients, and the proxies and
// LLM gateways between them.
//
// In a Go test, start with [TestServer], [TestProxy] or [TestClient]. Package parsertest checks a parser against the model. The
// assay command runs the same cases as the suites sse-server, sse-proxy and sse-client.
package ssetest

package ssetest

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/client"
	"github.com/assay/assay/conformance/ssetest/internal/sseproxy"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
	"github.com/assay/assay/conformance/ssetest/internal/ssewatch"
)

// Server returns the suite for any Server-Sent Events server. It checks conformance to the HTML standard and HTTP and, if the
// profile says how to publish, delivery and replay.
func Server() *conformance.Suite { return sseserver.Suite() }

// Proxy returns the suite for proxies and gateways of event streams. It plays both their upstream and their client.
func Proxy() *conformance.Suite { return sseproxy.Suite(nil) }

// Client returns the suite for event stream clients. It acts as an HTTP server, both conforming and misbehaving, with control over
// every byte, and reads the client's results through an adapter (spec/adapter.md). It checks the laws of the sse-client role: those of
// the HTML standard for clients that return arbitrary events, and those of the qwen-code daemon's envelope for clients that decode it.
func Client() *conformance.Suite { return client.Suite() }

// Watcher returns what [conformance.Watch] needs to judge the event streams between any HTTP clients and a server.
func Watcher() *conformance.Watcher { return ssewatch.Watcher() }

// A Section is the part of a profile that concerns servers and proxies.
type Section = wire.Section

// A ClientSection is the part of a profile that concerns clients.
type ClientSection = client.Section

// HTTP describes where a target serves its event streams and how to make it publish events. With the zero value only the address is
// known: the stream is read and resumed, and nothing is published.
//
// Requests and paths may contain placeholders: {session} is the opened session, {text} a word that must appear in an event, and
// {count} a number of events.
type HTTP = wire.HTTP

// A Request is an HTTP request defined in a profile. A Request without a method counts as not configured.
type Request = wire.Request

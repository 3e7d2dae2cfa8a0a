package ssetest

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/client"
	"github.com/assay/assay/conformance/ssetest/internal/sseproxy"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
	"github.com/assay/assay/conformance/ssetest/internal/ssewatch"
)

// Server returns the suite for any Server-Sent Events server. It checks conformance to the HTML standard and HTTP and, if the
// profile says how to publish, delivery and replay.
func Server() *conformance.Suite { return sseserver.Suite() }

// NoteNoRestart is the key of the note on a case of [Server] that got its verdict without the restart that it asks for, because
// [conformance.Config.Kill] is nil.
const NoteNoRestart = basic.NoteNoRestart

// Keys of [conformance.Capabilities.Settings] that the probe of [Server] may set. They tell where a run can get its events from.
const (
	// SettingFeed is the rate, in words, of a feed that makes its own events, which all streams share. It needs no way to publish.
	SettingFeed = probe.SettingFeed
	// SettingClient is the member of a stream's first event that seems to name its client, if no other event has come.
	SettingClient = probe.SettingClient
)

// Proxy returns the suite for proxies and gateways of event streams. It plays both their upstream and their client.
func Proxy() *conformance.Suite { return sseproxy.Suite(nil) }

// Client returns the suite for event stream clients. It acts as an HTTP server, both conforming and misbehaving, with control over
// every byte, and reads the client's results through an adapter (spec/adapter.md). It checks the laws of the sse-client role: those of
// the HTML standard for clients that return arbitrary events, and those of the qwen-code daemon's envelope for clients that decode it.
func Client() *conformance.Suite { return client.Suite() }

// Watcher returns what [conformance.Watch] needs to judge the event streams between any HTTP clients and a server.
func Watcher() *conformance.Watcher { return ssewatch.Watcher() }

// A Section is the part of a profile that concerns servers and proxies.
//
// Its definition:
//
//	type Section struct {
//		HTTP HTTP `yaml:"http"`
//	}
type Section = wire.Section

// A ClientSection is the part of a profile that concerns clients.
//
// Its definition:
//
//	type ClientSection struct {
//		// Payload is for a client that hands out only messages of its own protocol: such a message as JSON, with {text} in one of its
//		// strings. Assay sends it as the data of every event. Empty: the client hands out any data.
//		Payload string `yaml:"payload"`
//	}
type ClientSection = client.Section

// HTTP describes where a target serves its event streams and how to make it publish events. With the zero value only the address is
// known: the stream is read and resumed, and nothing is published.
//
// Requests and paths may contain placeholders: {session} is the opened session, {text} a word that must appear in an event, and
// {count} a number of events.
//
// Its definition:
//
//	type HTTP struct {
//		// Events is the path and query of an event stream; empty: those of the target's address.
//		Events string `yaml:"events"`
//		// Stream is the request that starts a stream, if that is not a plain GET. Its path defaults to Events.
//		Stream Request `yaml:"stream"`
//		// Init is sent after Open, for sessions that must be confirmed before use.
//		Init Request `yaml:"init"`
//		// Open creates a separate session for each case. Without it, all cases share one stream.
//		Open Request `yaml:"open"`
//		// Publish makes the target emit events, at least one of which contains {text}. Its path, like that of Burst, may be a whole URL
//		// on another origin, to which Header is not sent.
//		Publish Request `yaml:"publish"`
//		// Burst makes the target emit {count} events or a few more, as fast as it can, with {text} in their data.
//		Burst Request `yaml:"burst"`
//		// Shut ends a session.
//		Shut Request `yaml:"shut"`
//		// Capabilities is the path of the document that lists features; empty: there is none.
//		Capabilities string `yaml:"capabilities"`
//		// Header is sent with every request.
//		Header map[string]string `yaml:"header"`
//		// Ring is the size of the target's replay buffer, in events; 0: unknown.
//		Ring int `yaml:"ring"`
//		// Subscribers is how many streams of one session the target serves at a time; 0: unknown.
//		Subscribers int `yaml:"subscribers"`
//
//		// The remaining fields are read by the suite sse-server only.
//
//		// Version is "1.1" or "2"; empty: HTTP/1.1, or HTTP/2 if the target serves nothing over HTTP/1.1.
//		Version string `yaml:"version"`
//		// Resume is the query that resumes a stream in place of Last-Event-ID, such as "?since={id}".
//		Resume string `yaml:"resume"`
//		// ID is the member of an event's JSON data that holds its id, for a target that sends no id field. Dots separate nested members.
//		ID string `yaml:"id"`
//		// Base64 says where {text} is in base64: "publish", "events" or "both"; empty: nowhere.
//		Base64 string `yaml:"base64"`
//		// LargestEvent is the size of the largest event that the target takes, in bytes; 0: no limit is known.
//		LargestEvent int `yaml:"largest-event" unit:"bytes"`
//		// KeepAlive is the interval at which the target sends something on an idle stream; 0: it is not tested.
//		KeepAlive conformance.Duration `yaml:"keep-alive"`
//		// Idle is how long to leave a stream through a proxy idle, to see whether it survives; 0: it is not tested.
//		Idle conformance.Duration `yaml:"idle"`
//		// Gap says how the target tells a client that events are lost. A gap that is not announced is then a fail.
//		Gap Gap `yaml:"gap"`
//		// Lossy says that the target may skip events, as a ticker does.
//		Lossy bool `yaml:"lossy"`
//		// Limits say how far Assay goes to exhaust the target's buffers and slots.
//		Limits Limits `yaml:"limits"`
//		// Other is a second user, whose events the first must not see, nor the other way round.
//		Other Identity `yaml:"other"`
//		// Replicas are the origins of further instances that serve the same feed, such as "http://127.0.0.1:8001".
//		Replicas []string `yaml:"replicas"`
//		// Subscribe is sent for each stream once its first event has come. {first.NAME} is that member of the event's JSON data, and {first}
//		// the whole data.
//		Subscribe Request `yaml:"subscribe"`
//		// Unordered says that the target promises no order of events.
//		Unordered bool `yaml:"unordered"`
//		// Command is a shell command that makes the target emit an event, in place of Publish. It gets the text on standard input and in the
//		// variable ASSAY_TEXT. No file sets it, since a profile may be somebody else's.
//		Command string `yaml:"-"`
//	}
type HTTP = wire.HTTP

// A Request is an HTTP request defined in a profile. A Request without a method counts as not configured.
//
// Its definition:
//
//	type Request struct {
//		Method string            `yaml:"method" letters:"upper"`
//		Path   string            `yaml:"path"`
//		Body   string            `yaml:"body"`
//		Header map[string]string `yaml:"header"`
//		// Status is the status code that means success; 0: any from 200 to 299.
//		Status int `yaml:"status"`
//		// Session is the member of the JSON response that contains the session id. Dots separate nested members.
//		Session string `yaml:"session"`
//		// SessionHeader is the response header that contains the session id, as an alternative to Session.
//		SessionHeader string `yaml:"session-header"`
//		// URL is the member of the JSON response that contains the URL of the session's stream. Other paths may begin with {url}.
//		URL string `yaml:"url"`
//		// URLHeader is the response header that contains that URL, such as Location.
//		URLHeader string `yaml:"url-header"`
//		// Events is the minimum number of events that one such request produces; 0 means 1.
//		Events int `yaml:"events"`
//	}
type Request = wire.Request

// A Gap says how a server announces lost events.
//
// Its definition:
//
//	type Gap struct {
//		// Event is the type of the event that it sends.
//		Event string `yaml:"event"`
//		// Status is that with which it refuses an id that it cannot resume from.
//		Status int `yaml:"status"`
//	}
type Gap = wire.Gap

// Limits say how far Assay goes to exhaust a server's buffers and slots.
//
// Its definition:
//
//	type Limits struct {
//		// Events is the size of the largest replay buffer or subscriber queue that is overflowed; 0: 2,048.
//		Events int `yaml:"events"`
//		// Streams is how many are opened and closed in a row; 0: 1,100.
//		Streams int `yaml:"streams"`
//		// Release is how long the server may keep the slot of a client that has left; 0: 65 s, or two keep-alives and 5 s if that is more.
//		Release conformance.Duration `yaml:"release"`
//	}
type Limits = wire.Limits

// An Identity is a second user of a server.
//
// Its definition:
//
//	type Identity struct {
//		// Header replaces the first user's credentials, and headers of the same name.
//		Header map[string]string `yaml:"header"`
//		// Events is the path and query of this user's stream; empty: as for the first.
//		Events string `yaml:"events"`
//		// Open logs this user in; if it is not configured, the first user's request is sent with Header.
//		Open Request `yaml:"open"`
//		// Publish makes the target emit an event with {text} for this user alone.
//		Publish Request `yaml:"publish"`
//	}
type Identity = wire.Identity

package words

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// The inputs that go test -fuzz has saved choose from these lists by position, so a change to a list changes their meaning.

// A Header is a name with its value.
type Header struct{ Name, Value string }

// A Role says what a broker may do with a header.
type Role int

// The roles.
const (
	// Opaque headers are the application's, and have to arrive as they were sent.
	Opaque Role = iota
	// Traced headers have to arrive, but a broker that takes part in the trace puts its own span in them.
	Traced
	// Interpreted headers are documented by some brokers, which may change, drop or refuse them.
	Interpreted
)

type knownHeader struct {
	name   string
	role   Role
	values []string
}

const (
	uuid    = "3f2b8c1e-7a54-4d09-9b6e-52c0a1d7e8f4"
	traceID = "7d3a9c51e0b84f26a1c5d8e2f4096b73"
	spanID  = "00c4e1a97b52d836"
)

// No value permits a broker to delay, discard or reroute a message: expiry lies far ahead, and nothing schedules, groups or deduplicates.
var headers = []knownHeader{
	{"reply-to", Interpreted, []string{"/queue/assay-replies", "/topic/assay-replies"}},
	{"priority", Interpreted, []string{"0", "1", "4", "5", "9"}},
	{"persistent", Interpreted, []string{"true", "false"}},
	{"expires", Interpreted, []string{"0", "4102444800000"}},
	{"timestamp", Interpreted, []string{"1700000000", "1700000000000"}},
	{"type", Interpreted, []string{"order.created", "OrderCreated"}},
	{"content-encoding", Interpreted, []string{"identity"}},
	{"x-forwarded-for", Interpreted, []string{"192.0.2.1", "192.0.2.1, 198.51.100.7"}},
	{"traceparent", Traced, []string{"00-" + traceID + "-" + spanID + "-01", "00-" + traceID + "-" + spanID + "-00"}},
	{"tracestate", Traced, []string{"shop=a1,edge=b2"}},
	{"baggage", Traced, []string{"user=Zo%C3%AB,tier=gold"}},
	{"b3", Traced, []string{traceID + "-" + spanID + "-1"}},
	{"X-B3-TraceId", Traced, []string{traceID}},
	{"uber-trace-id", Traced, []string{traceID + ":" + spanID + ":0:1"}},
	{"correlation-id", Opaque, []string{uuid, strings.ToUpper(uuid), "42", "0042", "req-1", "ID:shop-1:1:1"}},
	{"correlationId", Opaque, []string{uuid}},
	{"x-correlation-id", Opaque, []string{uuid}},
	{"x-request-id", Opaque, []string{uuid, "req-1"}},
	{"app-id", Opaque, []string{"billing"}},
	{"subject", Opaque, []string{"Order 17 has shipped"}},
	{"event-type", Opaque, []string{"order.created"}},
	{"ce-specversion", Opaque, []string{"1.0"}},
	{"ce-time", Opaque, []string{"2024-02-29T12:30:00.120+01:00"}},
	{"__TypeId__", Opaque, []string{"com.example.Order"}},
	{"tenant_id", Opaque, []string{"0017"}},
	{"x-retry-count", Opaque, []string{"0", "3"}},
	{"schema.version", Opaque, []string{"1.10"}},
	{"filename", Opaque, []string{"report 2024.pdf", `C:\new\report.txt`}},
	{"accept", Opaque, []string{"application/json, */*;q=0.8"}},
	{"content-language", Opaque, []string{"en-GB"}},
	{"content-disposition", Opaque, []string{`attachment; filename="a b.txt"`}},
	{"cache-control", Opaque, []string{"no-cache"}},
	{"etag", Opaque, []string{`W/"5e1"`}},
	{"date", Opaque, []string{"Thu, 29 Feb 2024 12:30:00 GMT"}},
	{"location", Opaque, []string{"https://shop.example/a%20b?q=1+2"}},
	{"User-Agent", Opaque, []string{"shop/1.2 (linux; x64)"}},
}

// messaging are the headers that nearly every application of a broker uses.
var messaging = []string{"reply-to", "correlation-id", "priority", "persistent", "expires"}

func headerNamed(name string) knownHeader {
	if i := slices.IndexFunc(headers, func(h knownHeader) bool { return h.name == name }); i >= 0 {
		return headers[i]
	}
	return knownHeader{}
}

// DrawHeader draws a header of messaging, HTTP or tracing, with a well-formed value.
func DrawHeader(r *rand.Rand) Header {
	h := oneOf(r, headers)
	if r.IntN(3) == 0 {
		h = headerNamed(oneOf(r, messaging))
	}
	return Header{h.name, oneOf(r, h.values)}
}

// RoleOf returns the role of a header. One that the dictionary does not know is opaque.
func RoleOf(name string) Role { return headerNamed(name).role }

// WellFormed reports whether [DrawHeader] could have drawn the header.
func WellFormed(h Header) bool { return slices.Contains(headerNamed(h.Name).values, h.Value) }

// Each value is well-formed in one notation and has nothing of another. A strict decoder gives up on a mixture, and leaves it intact.
var values = []string{
	// URLs and paths
	"a%20b", "%41", "caf%C3%A9", "a%2Fb", "%2541", "a+b", "100%", "a=1&b=2", "https://shop.example/a?b=c#d", "HTTP://Shop.Example:80/",
	"/a/../b", "a//b/", "zoe+tag@shop.example", "::1", "192.0.2.001",
	// Other encodings
	"&amp;", "&#65;", "<b>bold</b>", `\u0041`, `\x41`, `a\tb`, "aGVsbG8=", "=?UTF-8?B?w6k=?=", "a=3Db", `"quoted"`, "'quoted'", "it's",
	// Templates and patterns
	"${name}", "#{1+1}", "{{name}}", "{0}", "%s", "%d", "$1", "$&", "*", "#", "a.*",
	// Numbers, constants and times
	"0", "-1", "-0", "1.0", "1.10", "1,000", "1e3", "010", "2147483648", "9007199254740993", "true", "True", "false", "no", "null", "None",
	"undefined", "Infinity", "2024-02-29", "2024-02-29T12:30:00Z", "2024-02-29T12:30:00.120+01:00", "12:30", "1700000000000",
	// Structures
	"{}", "[]", `{"b": 1.0, "a": null}`, "[1, 2]", "a,b", "a, b", "a;b", "a|b", "a  b", uuid, strings.ToUpper(uuid),
	// Words of protocols and languages
	"ping", "PING", "heartbeat", "[DONE]", "ERROR", "MESSAGE", "DISCONNECT", "content-length:0", "receipt:1", "__proto__", "[object Object]",
}

var ids = []string{
	"0", "1", "-1", "10", "sub-0", "sub-1", "sub-10", "tx-0", "tx-1", "message-1", "receipt-1", "1700000000000-0", "orders.eu", "orders/1",
	"/queue/orders", "ID:shop-1:1:1", "a%20b", "a,b", "*", "null", "undefined", "true", "default", "constructor", "__proto__", uuid,
	strings.ToUpper(uuid),
}

// EventTypes are those that applications give their server-sent events.
var EventTypes = []string{
	"ping", "heartbeat", "keep-alive", "done", "end", "notification", "order.created", "user:joined", "message_start", "messages", "errors",
	"patch", "constructor", "toString",
}

// A Content is a body that fits its media type.
type Content struct{ Type, Body string }

// Each body is valid, and is written as no serialiser would write it again.
var contents = []Content{
	{"application/json", `{ "id": %d, "price": 1.50, "name": "caf\u00e9 <b>", "big": 9007199254740993, "a": null }`},
	{"application/json", `{"z": %d, "a": [1.0, true]}`},
	{"application/json", "[\n  %d,\n  1e3\n]\n"},
	{"application/json;charset=UTF-8", `{"z": %d, "a": "é\/"}`},
	{"application/json; charset=utf-8", `{"z": %d, "a": [ ]}`},
	{"application/cloudevents+json", `{"specversion": "1.0", "id": "%d", "source": "/shop", "type": "order.created"}`},
	{"application/x-ndjson", "{\"id\": %d}\n{\"id\": 0}\n"},
	{"application/xml", "<?xml version='1.0'?>\n<order  id='%d'>\n  <!-- new -->\n  <note></note>&#65;\n</order>\n"},
	{"text/xml", "<a id='%d'> <![CDATA[<b>]]> </a>"},
	{"text/html", "<P class=a>%d &amp; <script>1</script><br>"},
	{"text/plain", " Order %d\r\nhas shipped.\t\n"},
	{"text/plain;charset=UTF-8", "\ufeffcafe\u0301 %d 😀"},
	{"text/plain;charset=ISO-8859-1", "caf\xe9 %d"},
	{"text/plain;charset=UTF-16", "\xfe\xff\x00a%d"},
	{"text/csv", "id,name\r\n%d,\"a, b\"\r\n"},
	{"application/yaml", "# new\nid:   %d\npaid: no\n"},
	{"application/x-www-form-urlencoded", "z=%d&a=b+c%%20d%%2f"},
	{"multipart/mixed; boundary=\"Part\"", "--Part\r\n\r\n%d\r\n--Part--\r\n"},
	{"application/octet-stream", "\x00\xff%d\x00"},
	{"application/x-protobuf", "\x08\x96\x01\x10\x00\x1a\x06%d"},
}

// DrawContent draws a body with its media type. The body has a number of six digits, so that two seldom are the same.
func DrawContent(r *rand.Rand) Content {
	c := oneOf(r, contents)
	if r.IntN(4) == 0 {
		c = contents[0] // most applications send JSON
	}
	c.Body = fmt.Sprintf(c.Body, 100_000+r.IntN(900_000))
	return c
}

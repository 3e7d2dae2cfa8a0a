package wire

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/model/llmmodel"
)

// OnTheWire returns the body that carries the events of an answer.
func OnTheWire(events []llmmodel.Event) string {
	var b strings.Builder
	for _, e := range events {
		b.WriteString(e.String())
	}
	return b.String()
}

// AsReceived returns a body as a script has it.
func AsReceived(body string) repro.Received {
	return repro.Received{Protocol: repro.SSE, Data: "HTTP/1.1 200 OK\r\n\r\n" + body}
}

// halfAtAnEnd matches a string of JSON that ends with the first half of a surrogate pair, or begins with the second.
var halfAtAnEnd = regexp.MustCompile(`(?i)\\ud[89ab].."|"\\ud[c-f]..`)

// FaultClaims returns what a script, which does not parse JSON, could look for on a connection to see a fault. data is that of the
// event that shows it, and right a valid stream of the answer. ours says that the values of right, such as ids, are due too.
func FaultClaims(conn string, f llmmodel.Fault, data string, right []llmmodel.Event, ours bool) (claims []repro.Expectation) {
	atClient := func(wanted bool, parts ...string) repro.Expectation {
		return repro.Expectation{Conn: conn, Match: repro.Matching(parts...), Wanted: wanted}
	}
	event := []string{"EVENT"}
	if f.Event != "" {
		event = append(event, strconv.Quote(f.Event))
	}
	with := func(wanted bool, parts ...string) repro.Expectation {
		return atClient(wanted, slices.Concat(event, parts)...)
	}
	twice := func(e repro.Expectation) repro.Expectation {
		e.Match = e.Match.Times(2)
		return e
	}
	key := strconv.Quote(f.Field[strings.LastIndexByte(f.Field, '.')+1:])
	switch f.Kind {
	case llmmodel.MissingEvent:
		return []repro.Expectation{with(true), atClient(true, "EVENT", "\n\n"+f.Event), twice(with(true))}
	case llmmodel.Unopened:
		return []repro.Expectation{with(false), twice(with(false))}
	case llmmodel.RepeatedEvent:
		return []repro.Expectation{twice(with(false))}
	case llmmodel.Unnamed, llmmodel.Misnamed:
		for _, e := range right {
			claims = append(claims, atClient(true, "EVENT", "\nevent:"+e.Type+"\n"))
		}
	case llmmodel.Miscased:
		return []repro.Expectation{atClient(false, "EVENT", strconv.Quote(f.Detail))}
	case llmmodel.LoneSurrogate:
		if half := halfAtAnEnd.FindString(data); half != "" {
			claims = append(claims, atClient(false, "EVENT", half))
		}
	case llmmodel.Omitted:
		lacking := with(false)
		lacking.Match.Lacks = repro.TextOf(key)
		claims = append(claims, with(true, key), lacking)
		for _, e := range right {
			for _, value := range f.Values(e.Data) {
				if ours && (f.Event == "" || e.Type == f.Event) {
					claims = append(claims, with(true, value))
				}
			}
		}
	default:
		for _, value := range f.Values(data) {
			member := regexp.MustCompile(regexp.QuoteMeta(key) + `\s*:\s*` + regexp.QuoteMeta(value)).FindString(data)
			switch {
			case member == "":
			case f.Kind == llmmodel.Repeated || f.Kind == llmmodel.Shared && value[0] == '"':
				claims = append(claims, twice(with(false, member)))
			case !with(false, key+":"+value).Broken(AsReceived(OnTheWire(right))): // whatever the spaces
				claims = append(claims, with(false, member))
			}
		}
	}
	return claims
}

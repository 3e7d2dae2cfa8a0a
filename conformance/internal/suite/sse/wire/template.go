package wire

import (
	"encoding/json"
	"net/http"
	"net/url"
	"regexp"
	"strings"
)

// Fill returns the request with the words between braces replaced. Pairs are word, value. A value is escaped for where it
// stands: a path, a query, a JSON body or a form. In other bodies and in headers it stands as it is.
func (r Request) Fill(pairs ...string) Request {
	fill := func(template string, escape func(string) string) string {
		var all []string
		for i := 0; i+1 < len(pairs); i += 2 {
			if word := "{" + pairs[i] + "}"; strings.Contains(template, word) {
				all = append(all, word, escapePadded(pairs[i+1], escape))
			}
		}
		return strings.NewReplacer(all...).Replace(template)
	}
	path, query, asks := strings.Cut(r.Path, "?")
	r.Path = fill(path, url.PathEscape)
	if asks {
		r.Path += "?" + fill(query, inQuery)
	}
	switch {
	case strings.HasPrefix(strings.ToLower(r.header("Content-Type")), "application/x-www-form-urlencoded"):
		r.Body = fill(r.Body, inQuery)
	case isJSON(r.Body):
		r.Body = fill(r.Body, inJSON)
	default:
		r.Body = fill(r.Body, verbatim)
	}
	header := make(map[string]string, len(r.Header))
	for name, value := range r.Header {
		header[name] = fill(value, verbatim)
	}
	r.Header = header
	return r
}

// paddingStep is how many bytes of padding escapePadded passes over at a time.
const paddingStep = 256

// escapePadded does not pass the letters that pad a large event through escape, which would leave them as they are. A stall publishes
// megabytes of them.
func escapePadded(text string, escape func(string) string) string {
	end := len(text)
	if end >= paddingStep && 'a' <= text[end-1] && text[end-1] <= 'z' {
		for step := strings.Repeat(text[end-1:], paddingStep); strings.HasSuffix(text[:end], step); {
			end -= paddingStep
		}
	}
	return escape(text[:end]) + text[end:]
}

var placeholder = regexp.MustCompile(`\{[a-z]+(\.[\w.$-]+)?\}`)

// isJSON reports whether a template is a JSON document with strings in it.
func isJSON(template string) bool {
	return strings.Contains(template, `"`) && json.Valid([]byte(placeholder.ReplaceAllString(template, "1")))
}

func verbatim(s string) string { return s }

// inQuery writes a space as %20, because not every server reads + as one.
func inQuery(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }

func inJSON(s string) string {
	quoted, _ := json.Marshal(s) // a string always encodes
	return string(quoted[1 : len(quoted)-1])
}

func (r Request) header(name string) string {
	for n, value := range r.Header {
		if strings.EqualFold(n, name) {
			return value
		}
	}
	return ""
}

// WithDefaults adds the common headers, which may decide how Fill escapes the body.
func (r Request) WithDefaults(common map[string]string) Request { return r.withHeaders(common, true) }

// withHeaders adds the common headers that r does not set itself. Without a session, those that name one are left out.
func (r Request) withHeaders(common map[string]string, session bool) Request {
	if r.Origin() != "" {
		common = nil // they hold the target's credentials
	}
	header := map[string]string{}
	for _, from := range []map[string]string{common, r.Header} {
		for name, value := range from {
			if session || !strings.Contains(value, "{session}") {
				header[http.CanonicalHeaderKey(name)] = value
			}
		}
	}
	r.Header = header
	return r
}

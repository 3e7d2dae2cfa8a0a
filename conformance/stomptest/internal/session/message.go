package session

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

const (
	// TagHeader names the message that has it, and so shows if it turns up in another.
	TagHeader = "assaytag"
	// RepeatedHeader stands twice in its frame, with two values.
	RepeatedHeader = "assaytwice"
	// MadeUpType is a content-type that any text fits.
	MadeUpType = "text/x-assay;charset=utf-8"
	// PlainValue is the value of a header that has no feature.
	PlainValue = "b"

	padding = "b"
)

// Body returns the text of a message, and the size to which it is padded; 0: it is not.
func Body(st Step) (text string, size int) {
	if IsRaw(st) {
		return "", 0
	}
	body := st.Frame.Body
	if n := len(body) - 1; n >= 0 && body[n].Literal == padding && body[n].Again > 0 {
		text = body[:n].String()
		return text, len(text) + body[n].Again + 1
	}
	return body.String(), 0
}

// Size is the second result of [Body].
func Size(st Step) int {
	_, size := Body(st)
	return size
}

// SetBody changes both. Without either, the guide makes up a body.
func SetBody(st *Step, text string, size int) {
	if IsRaw(*st) {
		return
	}
	st.Frame.Body = nil
	if text != "" {
		st.Frame.Body = scenario.Literal(text)
	}
	if missing := size - len(text); missing > 1 {
		st.Frame.Body = append(st.Frame.Body, scenario.Part{Literal: padding, Again: missing - 1})
	}
}

// SetText keeps the size.
func SetText(st *Step, text string) { SetBody(st, text, Size(*st)) }

// SetSize keeps the text, also an empty one.
func SetSize(st *Step, size int) {
	if text, _ := Body(*st); size > 0 || !IsEmpty(*st) {
		SetBody(st, text, size)
	}
}

// IsEmpty reports whether a message is to have no body.
func IsEmpty(st Step) bool {
	return st.Frame.Body != nil && !slices.ContainsFunc(st.Frame.Body, func(p scenario.Part) bool { return p.Literal != "" })
}

// NoLength keeps a SEND from getting a content-length.
var NoLength = scenario.Header{Name: scenario.Literal("content-length"), Absent: true}

// Uncounted reports whether a SEND has no content-length, if it can do without.
func Uncounted(st Step) bool {
	return slices.ContainsFunc(st.Frame.Headers, func(h scenario.Header) bool { return h.Absent })
}

// SetUncounted changes that.
func SetUncounted(st *Step, uncounted bool) {
	if st.Frame.Remove("content-length"); uncounted {
		st.Frame.Headers = append(st.Frame.Headers, NoLength)
	}
}

// MediaType returns the content-type of a message, unless that is [MadeUpType].
func MediaType(st Step) string {
	if contentType := st.Frame.Get("content-type"); contentType != MadeUpType {
		return contentType
	}
	return ""
}

// Tag adds [TagHeader].
func Tag(st *Step) { st.Frame.Set(TagHeader, scenario.Text{{Name: scenario.NameEach}}) }

// Repeat adds [RepeatedHeader].
func Repeat(st *Step) {
	st.Frame.Remove(RepeatedHeader)
	st.Frame.Headers = append(st.Frame.Headers, Header(RepeatedHeader, "first"), Header(RepeatedHeader, "second"))
}

// Header returns one without names.
func Header(name, value string) scenario.Header {
	return scenario.Header{Name: scenario.Literal(name), Value: scenario.Literal(value)}
}

var ownHeaders = []string{"destination", "transaction", "receipt", "content-type", "content-length", TagHeader, RepeatedHeader}

// IsUsers reports whether a header of a SEND is one that an application has chosen.
func IsUsers(h scenario.Header) bool { return !slices.Contains(ownHeaders, h.Name.String()) }

// UserHeaders returns those of a SEND.
func UserHeaders(st Step) (headers []scenario.Header) {
	for _, h := range st.Frame.Headers {
		if st.Frame.Command == "SEND" && IsUsers(h) {
			headers = append(headers, h)
		}
	}
	return headers
}

// SetUserHeaders replaces them. One with an empty name gets a plain one.
func SetUserHeaders(st *Step, headers []scenario.Header) {
	st.Frame.Headers = slices.DeleteFunc(slices.Clone(st.Frame.Headers), IsUsers)
	for i, h := range headers {
		for n := i; LiteralOf(h.Name) == ""; n++ {
			name := "x" + strings.Repeat("z", n)
			if st.Frame.Value(name) == nil && (scenario.Frame{Headers: headers}).Value(name) == nil {
				h.Name = scenario.Literal(name)
			}
		}
		st.Frame.Headers = append(st.Frame.Headers, h)
	}
}

// IsPlainName reports whether the name of a header is one that [SetUserHeaders] gives.
func IsPlainName(name string) bool { return strings.TrimRight(name, "z") == "x" }

// FindHeader returns the first user header of a session that matches.
func FindHeader(steps []Step, match func(scenario.Header) bool) (scenario.Header, bool) {
	for _, st := range steps {
		for _, h := range UserHeaders(st) {
			if match(h) {
				return h, true
			}
		}
	}
	return scenario.Header{}, false
}

// IsReserved reports whether STOMP or a broker gives a header a meaning.
func IsReserved(h scenario.Header) bool {
	name := LiteralOf(h.Name)
	return words.RoleOf(name) != words.Opaque || monitor.IsServerHeader(name)
}

// IsInterpreted reports whether brokers act on a header.
func IsInterpreted(h scenario.Header) bool {
	return words.RoleOf(LiteralOf(h.Name)) == words.Interpreted
}

// IsOwn reports whether the name of a header is from the user's dictionary.
func IsOwn(h scenario.Header) bool { return h.Name.Has(scenario.NameOwn) }

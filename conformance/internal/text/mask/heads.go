package mask

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

var (
	// judgedHeader matches those, beside [publicHeader], that a law reads or that explain a finding.
	judgedHeader = regexp.MustCompile(`(?i)^(accept-encoding|last-event-id|user-agent|upgrade|trailer|pragma|expires|` +
		`x-accel-buffering|x-qwen-event-epoch)$`)
	connectedHeader = regexp.MustCompile(`(?i)^(version|session|server|heart-beat)$`)

	// httpHead begins within the first line of a request or a response. Its group is the header lines.
	httpHead      = regexp.MustCompile(`HTTP/\d(?:\.\d)?(?: \d{3}[^\r\n]*)?\r?\n((?:[^\r\n][^\n]*\n?)*)(?:\r?\n)?`)
	connectedHead = regexp.MustCompile(`CONNECTED\r?\n((?:[^\r\n\x00][^\n\x00]*\n?)*)`)
	encodedBody   = regexp.MustCompile(`(?im)^content-encoding: *(x-gzip|gzip|deflate|br|zstd)`)
	chunkBoundary = regexp.MustCompile(`\r\n[[:xdigit:]]{1,8}\r\n`)
)

// inHeads returns the values of the headers of HTTP and of CONNECTED that no law reads.
func inHeads(text string) (all []value) {
	for _, m := range httpHead.FindAllStringSubmatchIndex(text, -1) {
		for _, header := range headerValues(text, m[2], m[3]) {
			all = append(all, header.ofHTTP()...)
		}
	}
	for _, m := range connectedHead.FindAllStringSubmatchIndex(text, -1) {
		for _, header := range headerValues(text, m[2], m[3]) {
			// The laws of grammar read any header of STOMP, so words stay.
			if header.name != "" && !connectedHeader.MatchString(header.name) && (header.naming == credential || !Ordinary(header.text)) {
				all = append(all, header)
			}
		}
	}
	return all
}

// headerValues takes a line that has no name for a value.
func headerValues(text string, start, end int) (all []value) {
	for line := range strings.Lines(text[start:end]) {
		content, name := strings.TrimSuffix(strings.TrimRight(line, "\r\n"), Cut), ""
		lineEnd := start + len(content)
		if m := headerLine.FindStringSubmatch(content); m != nil {
			name, content = m[1], m[2]
		}
		header := valueAt(text, lineEnd-len(content), lineEnd, name, namingOf(name))
		header.inHead = true
		all, start = append(all, header), start+len(line)
	}
	return all
}

// ofHTTP returns the parts of a header's value that are hidden.
func (v value) ofHTTP() (parts []value) {
	switch {
	case strings.Contains(v.text, Cut): // what follows belongs to another header
	case publicHeader.MatchString(v.name), judgedHeader.MatchString(v.name):
		return nil
	case strings.EqualFold(v.name, "Location"):
		for _, span := range inLocation(v.text) {
			parts = append(parts, v.part(span[0], span[1]))
		}
		return parts
	case strings.EqualFold(v.name, "Set-Cookie"):
		cookie, _, _ := strings.Cut(v.text, ";")
		return []value{v.part(strings.IndexByte(cookie, '=')+1, len(cookie))}
	}
	return []value{v}
}

// fieldValue has the value of a field of a query or a fragment as its group, or the field if it has no name.
var fieldValue = regexp.MustCompile(`[?&#](?:[\w.\[\]%-]+=)?([^&#=][^&#]*)`)

// inLocation returns where a URL, which may be relative, has a login, a token in its path, or a value in its query or fragment.
func inLocation(url string) [][2]int {
	return slices.Concat(credentials(url), inAddress(url, 0), groups(fieldValue, url))
}

// Location returns a URL that the target wrote, with its address and the names of its query.
func Location(url string) string { return hidden(url, inLocation(url)) }

// magicBytes tell the format of a compressed body.
const magicBytes = 3

// hideCompressed masks compressed bodies. No token is found in them, and any reader of the report could decompress them.
func hideCompressed(out []byte, text string) {
	heads := httpHead.FindAllStringIndex(text, -1)
	for i, head := range heads {
		end := len(text)
		if i+1 < len(heads) {
			end = heads[i+1][0]
		}
		if encodedBody.MatchString(text[head[0]:head[1]]) && !utf8.ValidString(text[head[1]:end]) {
			blank(out[min(head[1]+magicBytes, end):end])
		}
	}
}

// acrossChunks applies hide to a stream without the sizes of its HTTP chunks, which may stand within a name or a token.
func acrossChunks(text string, hide func(string) string) string {
	var contents [][2]int
	at := 0
	for _, boundary := range chunkBoundary.FindAllStringIndex(text, -1) {
		if strings.HasSuffix(text[:boundary[0]], "\r\n") { // the end of the head
			boundary[0] += len("\r\n")
		}
		contents, at = append(contents, [2]int{at, boundary[0]}), boundary[1]
	}
	contents = append(contents, [2]int{at, len(text)})
	var joined strings.Builder
	for _, c := range contents {
		joined.WriteString(text[c[0]:c[1]])
	}
	out, masked := []byte(text), hide(joined.String())
	for _, c := range contents {
		masked = masked[copy(out[c[0]:c[1]], masked):]
	}
	return string(out)
}

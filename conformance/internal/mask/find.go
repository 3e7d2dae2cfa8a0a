package mask

import (
	"encoding/json"
	"net/url"
	"regexp"
	"strings"
)

// sensitive is the part of a name that says that its value is a credential.
const sensitive = `pass|pwd|token|secret|key|auth|sig|jwt|credential|ticket|cookie`

// Each pattern has the secret as its last group.
var secretPatterns = []*regexp.Regexp{
	regexp.MustCompile(`://(?:[^/:@\s]*:)?([^/\s]+)@`),
	regexp.MustCompile(`(?i)(?:` + sensitive + `)(?:[\w.\[\]-]|%5[BD])*=["']?([^\s"'&]+)`),
	regexp.MustCompile(`(?i)(?:` + sensitive + `)[\w-]*"\s*:\s*"((?:[^"\\]|\\.)+)"`),
	// Limits such as max_tokens are numbers too.
	regexp.MustCompile(`(?i)(?:` + sensitive + `|password|passcode)"\s*:\s*(\d{6,})`),
	regexp.MustCompile(`(?i)--[\w-]*(?:password|passcode|pass|token|secret|api-key) +(?:'\\''|["'])?([^\s"'-][^\s"']*)`),
	// A shorter value names a method.
	regexp.MustCompile(`--auth +["']?([^\s"'-][^\s"']{6,})`),
	regexp.MustCompile(`(?i)\bbearer +([^\s"'.][^\s"']*)`),
	regexp.MustCompile(`[?&][\w.-]+=([^\s"'&]{16,})`),
}

var (
	nestedStart = regexp.MustCompile(`(?i)(?:` + sensitive + `)[\w-]*"\s*:\s*[{\[]`)
	jsonToken   = regexp.MustCompile(`"((?:[^"\\]|\\.)*)"(\s*:)?|(\d{6,})|[{}\[\]]`)
)

// spans returns where text has credentials.
func spans(text string) (all [][2]int) {
	for _, pattern := range secretPatterns {
		for _, m := range pattern.FindAllStringSubmatchIndex(text, -1) {
			all = append(all, [2]int{m[2], m[3]})
		}
	}
	for at := 0; ; {
		m := nestedStart.FindStringIndex(text[at:])
		if m == nil {
			return all
		}
		var values [][2]int
		values, at = nestedValues(text, at+m[1])
		all = append(all, values...)
	}
}

// nestedValues returns the values of the JSON object or array whose content begins at an offset, and where it ends. It does not
// parse, since a body may have placeholders, be cut off, or stand inside other text.
func nestedValues(text string, at int) (values [][2]int, end int) {
	for depth := 1; depth > 0; {
		m := jsonToken.FindStringSubmatchIndex(text[at:])
		if m == nil {
			return values, len(text)
		}
		switch first, isKey := text[at+m[0]], m[4] >= 0; {
		case first == '{' || first == '[':
			depth++
		case first == '}' || first == ']':
			depth--
		case first != '"':
			values = append(values, [2]int{at + m[6], at + m[7]})
		case !isKey:
			values = append(values, [2]int{at + m[2], at + m[3]})
		}
		at += m[1]
	}
	return values, at
}

// Find returns the credentials in an address, a command line or a request body: by their names, and long query values of any name.
// Each is also returned as its receiver may decode it.
func Find(text string) (secrets []string) {
	for _, span := range spans(text) {
		secret := text[span[0]:span[1]]
		// In a connection string the next setting follows a semicolon.
		first, _, _ := strings.Cut(secret, ";")
		secrets = append(secrets, secret, first)
		for _, unescape := range []func(string) (string, error){url.QueryUnescape, url.PathUnescape, jsonUnescape} {
			if decoded, err := unescape(secret); err == nil && decoded != secret {
				secrets = append(secrets, decoded)
			}
		}
	}
	return secrets
}

func jsonUnescape(s string) (decoded string, err error) {
	err = json.Unmarshal([]byte(`"`+s+`"`), &decoded)
	return decoded, err
}

// Found masks what [Find] finds.
func Found(text string) string {
	out := []byte(text)
	for _, span := range spans(text) {
		blank(out[span[0]:span[1]])
	}
	return string(out)
}

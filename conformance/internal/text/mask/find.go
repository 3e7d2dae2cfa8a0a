package mask

import (
	"encoding/json"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// sensitive is the part of a name that says that its value is a credential.
const sensitive = `pass|pwd|token|secret|key|auth|sig|jwt|credential|ticket|cookie`

// Each pattern has the secret as its last group.
var secretPatterns = []*regexp.Regexp{
	regexp.MustCompile(`^\w+:(.+)@(?:tcp|unix)\(`), // a data source of MySQL
	regexp.MustCompile(`(?i)(?:` + sensitive + `)(?:[\w.\[\]-]|%5[BD])*=["']?([^\s"'&\\][^\s"'&]*)`),
	regexp.MustCompile(`(?i)(?:` + sensitive + `)[\w-]*"\s*:\s*"((?:[^"\\]|\\.)+)"`),
	// An object of Python or JavaScript, a mapping of YAML, or a header in an argument.
	regexp.MustCompile(`(?i)(?:` + sensitive + `)[\w-]*'?\s*:\s*'([^'\\]+)'`),
	regexp.MustCompile(`(?i)(?:` + sensitive + `)[\w-]*\s*:\s*"((?:[^"\\]|\\.)+)"`),
	regexp.MustCompile(`(?i)["'{,] ?[\w-]*(?:` + sensitive + `)[\w-]*: *(?:(?:basic|bearer|token) +)?([^\s"'\\,{}\[\]]{6,})`),
	regexp.MustCompile(`(?:^|\s)(?:-u|--user)[ =]["']?[^\s"':]+:([^\s"']+)`),
	regexp.MustCompile(`\b(eyJ[\w-]{8,}\.[\w-]+\.[\w-]*)`), // a JWT
	// Limits such as max_tokens are numbers too.
	regexp.MustCompile(`(?i)(?:` + sensitive + `|password|passcode)"\s*:\s*(\d{6,})`),
	regexp.MustCompile(`(?i)` + secretFlag + ` +["']?([^\s"'\\-][^\s"']*)`),
	// A shorter value names a method.
	regexp.MustCompile(`--auth +["']?([^\s"'-][^\s"']{6,})`),
	regexp.MustCompile(`(?i)\bbearer +([^\s"'.][^\s"']*)`),
	regexp.MustCompile(`[?&][\w.-]+=([^\s"'&]{16,})`),
}

var (
	nestedStart = regexp.MustCompile(`(?i)(?:` + sensitive + `)[\w-]*"\s*:\s*[{\[]`)
	jsonToken   = regexp.MustCompile(`"((?:[^"\\]|\\.)*)"(\s*:)?|(\d{6,})|[{}\[\]]`)
)

// credentials returns where text has values that their names, or their form, show to be credentials.
func credentials(text string) (all [][2]int) {
	all = urlPasswords(text)
	all = append(all, groups(userInfo, hidden(text, all))...)
	for _, pattern := range secretPatterns {
		all = append(all, groups(pattern, text)...)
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

// Find returns the secrets in any text: credentials by their names, and the parts of URLs that are not ordinary.
func Find(text string) []string {
	return append(findCredentials(text), secretsAt(text, inURLs(text))...)
}

// namedIn returns the credentials of a text at any depth of quoting.
func namedIn(text string) (all []view) {
	for _, v := range views(text) {
		for _, span := range credentials(v.text) {
			all = append(all, v.slice(span[0], span[1]))
		}
	}
	return append(all, inWords(view{text: text}, maxQuoting)...)
}

func findCredentials(text string) (secrets []string) {
	for _, secret := range namedIn(text) {
		secrets = append(secrets, printable(secret.text, strings.HasPrefix(text[secret.span()[1]:], "@"))...)
	}
	return secrets
}

// printable returns a secret with what a target may print of it. The next setting of a connection string follows a semicolon, and a
// parser splits a URL within an unescaped password, and quotes a field as the port or the host.
func printable(secret string, inURL bool) []string {
	first, _, _ := strings.Cut(secret, ";")
	fields := strings.FieldsFunc(secret, func(r rune) bool { return strings.ContainsRune("/?#@:,;&|=()", r) })
	fields = slices.DeleteFunc(fields, func(field string) bool { return !distinct(field) || !inURL && Ordinary(field) })
	return slices.Concat(spellings(secret), []string{first}, fields)
}

// spellings returns a text as it is written, and as its receiver may decode it.
func spellings(text string) []string {
	all := []string{text}
	if !strings.ContainsAny(text, `%+\`) {
		return all
	}
	for _, unescape := range []func(string) (string, error){url.QueryUnescape, url.PathUnescape, jsonUnescape} {
		if decoded, err := unescape(text); err == nil && !slices.Contains(all, decoded) {
			all = append(all, decoded)
		}
	}
	return all
}

func jsonUnescape(s string) (decoded string, err error) {
	err = json.Unmarshal([]byte(`"`+s+`"`), &decoded)
	return decoded, err
}

// Found masks what [Find] finds.
func Found(text string) string {
	all := inURLs(text)
	for _, secret := range namedIn(text) {
		all = append(all, secret.span())
	}
	return hidden(text, all)
}

package mask

import (
	"encoding/base64"
	"net/url"
	"regexp"
	"strings"
)

// sensitive is the part of a name that says that its value is a credential.
const sensitive = `pass|pwd|token|secret|key|auth|sig|jwt|credential|ticket|cookie`

// Each pattern has the secret as its last group.
var secretPatterns = []*regexp.Regexp{
	regexp.MustCompile(`://(?:[^/:@\s]*:)?([^/\s]+)@`),
	regexp.MustCompile(`(?i)(?:` + sensitive + `)[\w-]*=["']?([^\s"'&]+)`),
	regexp.MustCompile(`(?i)(?:` + sensitive + `)[\w-]*"\s*:\s*"((?:[^"\\]|\\.)+)"`),
	regexp.MustCompile(`(?i)--[\w-]*(?:password|passcode|token|secret|api-key) +["']?([^\s"']+)`),
	regexp.MustCompile(`(?i)\bbearer +([^\s"'.][^\s"']*)`),
	regexp.MustCompile(`[?&][\w.-]+=([^\s"'&]{16,})`),
}

// Find returns the credentials in an address, a command line or a request body: by their names, and long query values of any name.
func Find(text string) (secrets []string) {
	for _, pattern := range secretPatterns {
		for _, m := range pattern.FindAllStringSubmatch(text, -1) {
			secrets = append(secrets, m[1])
			if decoded, err := url.QueryUnescape(m[1]); err == nil {
				secrets = append(secrets, decoded)
			}
		}
	}
	return secrets
}

// Found masks what [Find] finds.
func Found(text string) string {
	out := []byte(text)
	for _, pattern := range secretPatterns {
		for _, m := range pattern.FindAllStringSubmatchIndex(text, -1) {
			blank(out[m[2]:m[3]])
		}
	}
	return string(out)
}

var harmless = regexp.MustCompile(`(?i)^(accept.*|content-.*|cache-control|origin|host|user-agent|.*-version)$`)

// InHeaders returns the credentials among headers. Any name may carry one, so only well-known ones are left out.
func InHeaders(headers map[string]string) (secrets []string) {
	for name, value := range headers {
		scheme, credential, schemed := strings.Cut(value, " ")
		switch name = strings.ToLower(name); {
		case harmless.MatchString(name):
		case name == "cookie":
			for cookie := range strings.SplitSeq(value, ";") {
				_, content, _ := strings.Cut(cookie, "=")
				secrets = append(secrets, strings.TrimSpace(cookie), content)
			}
		case schemed && strings.HasSuffix(name, "authorization"):
			secrets = append(secrets, credential)
			if pair, err := base64.StdEncoding.DecodeString(credential); err == nil && strings.EqualFold(scheme, "basic") {
				_, password, _ := strings.Cut(string(pair), ":")
				secrets = append(secrets, password)
			}
		default:
			secrets = append(secrets, value)
		}
	}
	return secrets
}

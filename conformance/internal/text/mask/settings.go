package mask

import (
	"encoding/base64"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/internal/text/redact"
)

var (
	harmlessHeader  = regexp.MustCompile(`(?i)^(accept.*|content-.*|cache-control|user-agent|.*-version)$`)
	sensitiveHeader = regexp.MustCompile(`(?i)` + sensitive)
	addressOrPath   = regexp.MustCompile(`^(\w+://[\w.:\[\]-]+|/)[\w./-]*$`)
)

// InHeaders returns the credentials among headers. Any name may carry one, so only well-known ones and plain addresses are left out.
func InHeaders(headers map[string]string) (secrets []string) {
	for name, value := range headers {
		scheme, credential, schemed := strings.Cut(value, " ")
		name = strings.ToLower(name)
		switch {
		case name == "host" || name == "origin":
		case harmlessHeader.MatchString(name) && !sensitiveHeader.MatchString(name) && Ordinary(value):
		case addressOrPath.MatchString(value) && inAddress(value, 0) == nil && !sensitiveHeader.MatchString(name):
		case name == "cookie":
			for cookie := range strings.SplitSeq(value, ";") {
				key, content, _ := strings.Cut(strings.TrimSpace(cookie), "=")
				secrets = append(secrets, strings.TrimSpace(cookie), Guessed(key, content))
			}
		case schemed && strings.HasSuffix(name, "authorization"):
			secrets = append(secrets, credential)
			if pair, err := base64.StdEncoding.DecodeString(credential); err == nil && strings.EqualFold(scheme, "basic") {
				_, password, _ := strings.Cut(string(pair), ":")
				secrets = append(secrets, password)
			}
		default:
			secrets = append(secrets, Guessed(name, value))
			secrets = append(secrets, Find(value)...)
		}
	}
	return secrets
}

// sessionWord stands for the id of a session in a header of a profile.
const sessionWord = "{session}"

// Configured is [InHeaders] for the headers of a profile. A value, or the id of a session in it, is hidden behind its name even if it is
// too short to be hidden elsewhere.
func Configured(headers map[string]string) (secrets []string) {
	for name, value := range headers {
		found := InHeaders(map[string]string{name: value})
		if found != nil && len(value) <= maxShort || strings.Contains(value, sessionWord) {
			secrets = append(secrets, behindName(name, value))
		}
		for _, secret := range found {
			if parts := strings.Split(secret, sessionWord); len(parts) > 1 {
				secrets = append(secrets, slices.DeleteFunc(parts, Ordinary)...)
			} else {
				secrets = append(secrets, secret)
			}
		}
	}
	return secrets
}

// InEnvironment returns the values of variables that are named like credentials, and the credentials inside all others, such as
// the password of a URL. Every process that Assay starts inherits them.
func InEnvironment() []string {
	secrets := redact.Variables()
	for _, variable := range os.Environ() {
		_, value, _ := strings.Cut(variable, "=")
		secrets = append(secrets, findInVariable(value)...)
	}
	return secrets
}

// foundInVariable has the secrets by the value of a variable. Each run reads the whole environment, which seldom changes.
var foundInVariable sync.Map

var projectName = regexp.MustCompile(`^` + inPlace + `|^[A-Za-z][a-z]{0,14}([._-][a-z]{1,15})*$`)

func findInVariable(value string) []string {
	found, ok := foundInVariable.Load(value)
	if !ok {
		// Variables also name the user's project, as those of CI do, and a stack trace needs that name.
		parts := slices.DeleteFunc(secretsAt(value, inURLs(value)), projectName.MatchString)
		found, _ = foundInVariable.LoadOrStore(value, append(findCredentials(value), parts...))
	}
	return found.([]string)
}

package monitor

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/text/mask"
)

// IsServerHeader reports whether STOMP or a known server gives a header a meaning, so that it is no user's.
func IsServerHeader(name string) bool {
	name = strings.ToLower(strings.TrimSpace(name))
	return slices.Contains(serverHeaders, name) || slices.ContainsFunc(serverPrefixes, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

var (
	identifying = regexp.MustCompile(`(?i)login|user|session|sid$`)
	naming      = regexp.MustCompile(`(?i)^(client-?id|x-dead-letter-routing-key)$|(queue|subscription|subscriber)[-_.]?name$`)
)

// NamesSomething reports whether the value of a header names a queue, a subscription or a client on the broker.
func NamesSomething(header string) bool { return naming.MatchString(header) }

// NamesCredential reports whether a header is named like one.
func NamesCredential(header string) bool {
	return !NamesSomething(header) && mask.Find(header+"=x") != nil
}

// IsSetting reports whether a header of CONNECT is known to be no credential. Applications send tokens there under any name, so a
// header that no broker knows needs an ordinary value.
func IsSetting(name, value string) bool {
	switch {
	case slices.Contains([]string{"accept-version", "host", "heart-beat"}, name), NamesSomething(name):
		return true
	case NamesCredential(name), identifying.MatchString(name):
		return false
	}
	return IsServerHeader(name) || mask.Ordinary(value)
}

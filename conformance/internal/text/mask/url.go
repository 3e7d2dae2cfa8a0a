package mask

import (
	"regexp"
	"strings"
)

var (
	// userStart ends where either a password or a port begins.
	userStart = regexp.MustCompile(`(\w*)://([^\s/:?#"'\[]*):`)
	portStart = regexp.MustCompile(`^(\d{1,5}|\$?\{\w+\}|\$[A-Z_]+|PORT)($|[\s/?#"'\\,;:.)\]` + "`])")
	knownHost = regexp.MustCompile(`(^|@)(localhost|HOST|\d+\.\d+\.\d+\.\d+)$`)
	hostStart = regexp.MustCompile(`^([A-Za-z\[$]|\d+\.\d+\.\d)`)
	// nextArgument matches what is surely behind a URL: a flag, a command, a variable, a member of JSON or another URL.
	nextArgument = regexp.MustCompile(`\s--[a-z]{2}|\s(-[a-z-]|&&|\|\|)\s|\s[A-Z_]{4,}=|", ?"|[a-z]{2}://`)
	webScheme    = regexp.MustCompile(`^(http|ws)s?$`)
)

// userInfo matches the login of a well-formed URL. One without a colon is a token.
var userInfo = regexp.MustCompile(`://(?:[^/:\s]*:)?([^/\s]+)@`)

// inURLs returns what is hidden of the paths, the queries and the fragments of URLs.
func inURLs(text string) (all [][2]int) {
	// A slash in a password begins no path.
	for _, path := range groups(urlPath, hidden(text, urlPasswords(text))) {
		all = append(all, inAddress(text[path[0]:path[1]], path[0])...)
	}
	return all
}

// urlPasswords returns where URLs have passwords. People do not escape them, so one may have any character, and ends at the last @.
func urlPasswords(text string) (all [][2]int) {
	for _, m := range userStart.FindAllStringSubmatchIndex(text, -1) {
		scheme, user := text[m[2]:m[3]], text[m[4]:m[5]]
		rest, _, _ := strings.Cut(text[m[1]:], "\n")
		first := strings.IndexByte(rest, '@')
		if first < 0 {
			continue
		}
		if next := nextArgument.FindStringIndex(rest[first:]); next != nil {
			rest = rest[:first+next[0]]
		}
		last := strings.LastIndexByte(rest, '@')
		if !isHostAndPort(scheme, user, rest[:last], rest[last+1:]) {
			all = append(all, [2]int{m[1], m[1] + last})
		}
	}
	return all
}

// isHostAndPort reports whether scheme://name:middle@rest is an address without a login, which an @ happens to follow.
func isHostAndPort(scheme, name, middle, rest string) bool {
	if name == "" || !portStart.MatchString(middle) {
		return false
	}
	inPath := webScheme.MatchString(scheme) && Ordinary(middle)
	return inPath || knownHost.MatchString(name) || !hostStart.MatchString(rest) || nextArgument.MatchString(middle)
}

var (
	schemeStart = regexp.MustCompile(`^[A-Za-z][\w+.-]*://`)
	plainHost   = regexp.MustCompile(`^([\w.-]*|\[[[:xdigit:]:]+\])(:\d{1,5}($|[/?#])|$|[:/?#])`)
)

// AddressShape returns an address that was refused, with only its scheme, its host, its port and a path of plain words. In one that does
// not parse, a secret may be anywhere else.
func AddressShape(address string) string {
	scheme := schemeStart.FindString(address)
	rest, login := address[len(scheme):], ""
	if at := strings.LastIndexByte(rest, '@'); at >= 0 {
		if strings.Contains(rest[:at], "=") { // the @ may be inside a value of the query
			return scheme + stars(rest)
		}
		login, rest = stars(rest[:at])+"@", rest[at+1:]
	}
	host := plainHost.FindString(rest)
	path := rest[len(host):]
	if !strings.HasSuffix(host, "/") || !addressOrPath.MatchString("/"+path) || inAddress(path, 0) != nil {
		path = stars(path)
	}
	return scheme + login + host + path
}

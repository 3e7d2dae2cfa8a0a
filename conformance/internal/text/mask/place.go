package mask

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/text/commonwords"
)

// A part of an address or a request is shown only if it is [Ordinary] or an existing file, and does not stand under the name
// of a credential. This file finds the other parts, and find.go the values of such names.

// minHidden is the length of the shortest part that is hidden. Assay refuses so many asterisks in a command that was copied from a report.
const minHidden = 3

var (
	// urlPath also matches a URL whose colon STOMP has escaped, or whose slashes JSON has.
	urlPath        = regexp.MustCompile(`(?::|\\c)\\*/\\*/[^/?#\s"']*([/?#](?:\\+[/c]|[^\s"'\\<>…` + "`])*)")
	origin         = regexp.MustCompile(`^[\w+.-]+://[^/?#]*`)
	urlStart       = regexp.MustCompile(`^(.*?)://([^:/@]*:[^/]*@|)`) // the scheme and the login
	singleWord     = regexp.MustCompile(`^[a-z]{1,15}$`)
	argument       = regexp.MustCompile(`[^\s"'\\]+`)
	credentialFlag = regexp.MustCompile(`(?i)^-.*(key|pw|pwd|passw(or)?d|pass(phrase|code)?|token|secret|credentials?|jwt|-pin)$`)
	longOption     = regexp.MustCompile(`^--[a-z][a-z-]*(=|$)`)
	shortOption    = regexp.MustCompile(`^-\w`) // its value may follow at once
	pathStart      = regexp.MustCompile(`^(\.{0,2}|~|\$.*)$`)
	anyPlaceholder = regexp.MustCompile(`\{[a-z]+\}`)
	lastWord       = regexp.MustCompile(`(/|\w*)[^\w/]*$`)
)

// unknownIn returns where a part, which stands at an offset, is not ordinary. A name and its value are judged each by itself.
func unknownIn(part string, at int) [][2]int {
	if m := anyPlaceholder.FindStringIndex(part); m != nil {
		return append(unknownIn(part[:m[0]], at), unknownIn(part[m[1]:], at+m[1])...)
	}
	if name, value := cutField(part); name != "" {
		return unknownIn(value, at+len(name)+1)
	}
	decoded, err := url.PathUnescape(part)
	if part = strings.TrimRight(part, `.,:;&)]}\`); len(part) < minHidden || Ordinary(part) || err == nil && Ordinary(decoded) {
		return nil
	}
	return [][2]int{{at, at + len(part)}}
}

// inAddress returns what is hidden of a URL or a path, which stands at an offset. Its host and port are not.
func inAddress(address string, at int) (all [][2]int) {
	host := origin.FindString(address)
	path, fields, at := address[len(host):], "", at+len(host)
	if end := strings.IndexAny(path, "?#"); end >= 0 {
		path, fields = path[:end], path[end+1:]
	}
	before := ""
	for part := range strings.SplitSeq(path, "/") {
		named := sensitiveHeader.MatchString(before) || len(part) > maxShort && sensitiveHeader.MatchString(part)
		// A single word is the name of a resource, as in /auth/notifications.
		if named && len(part) >= minToken && !singleWord.MatchString(part) && !strings.ContainsAny(part, "{$*") {
			all = append(all, [2]int{at, at + len(part)})
		}
		all, at, before = append(all, unknownIn(part, at)...), at+len(part)+1, part
	}
	for field := range strings.SplitSeq(strings.ReplaceAll(fields, "#", "&"), "&") {
		all, at = append(all, unknownIn(field, at)...), at+len(field)+1
	}
	return all
}

// inArguments returns what is hidden of a command line or a body. Any quote ends a word, so that the depth of quoting does not matter.
func inArguments(text string) (all [][2]int) {
	before := ""
	for _, m := range argument.FindAllStringIndex(text, -1) {
		word := text[m[0]:m[1]]
		if credentialFlag.MatchString(before) && !strings.ContainsAny(word[:1], "-$&|;>") && !commonwords.File(word) {
			all = append(all, [2]int{m[0], m[1]})
		}
		all, before = append(all, inArgument(word, m[0])...), word
	}
	return all
}

func inArgument(word string, at int) (all [][2]int) {
	word = strings.TrimRight(word, ";")
	if option := longOption.FindString(word); option != "" {
		return inArgument(word[len(option):], at+len(option))
	}
	if name, value, _ := strings.Cut(word, "="); value != "" && value[0] != '=' && !strings.Contains(name, "://") && !commonwords.File(word) {
		return append(unknownIn(name, at), inArgument(value, at+len(name)+1)...)
	}
	first, _, _ := strings.Cut(word, "/")
	switch m := urlStart.FindStringSubmatchIndex(word); {
	case m != nil: // the rest is found in any text
		user, _, _ := strings.Cut(word[m[4]:m[5]], ":")
		return append(unknownIn(word[:m[3]], at), unknownIn(user, at+m[4])...)
	case commonwords.File(word):
		return nil
	case !pathStart.MatchString(first) && !commonwords.File(first):
		return unknownIn(word, at)
	}
	return slices.DeleteFunc(inAddress(word, at), func(span [2]int) bool { return commonwords.File(word[:span[1]-at]) })
}

// secretsAt returns the parts of a text as secrets. One that is too short to be searched for is tied to the word or the slash before it.
func secretsAt(text string, spans [][2]int) (secrets []string) {
	for _, span := range spans {
		part := text[span[0]:span[1]]
		if distinct(part) {
			secrets = append(append(secrets, printable(part, false)...), strings.TrimPrefix(part, shortOption.FindString(part)))
		} else {
			lead := cmp.Or(lastWord.FindStringSubmatch(text[:span[0]])[1], `^|\W`)
			secrets = append(secrets, inPlace+`(?:`+lead+`|\*)\W*(`+regexp.QuoteMeta(part)+`)(?:\W|$)`)
		}
	}
	return secrets
}

// InRequest is [Find] for the path, which may also be a URL, and the body of a request.
func InRequest(path, body string) []string {
	return slices.Concat(Find(path), secretsAt(path, inAddress(path, 0)), Find(body), secretsAt(body, inBody(body)))
}

// inBody is [inArguments] without the names of JSON members.
func inBody(body string) [][2]int {
	withoutNames := []byte(body)
	for _, m := range jsonToken.FindAllStringSubmatchIndex(body, -1) {
		if isName := m[4] >= 0; isName {
			copy(withoutNames[m[0]:m[1]], strings.Repeat(" ", m[1]-m[0]))
		}
	}
	return inArguments(string(withoutNames))
}

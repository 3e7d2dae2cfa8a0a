package mask

import (
	"regexp"
	"slices"
	"strings"
)

// A naming is what the name of a value says about it.
type naming int

const (
	unrelated  naming = iota
	ambiguous         // such as key, which a record has too
	credential        // such as reconnect_token
)

// Data has names such as author, design and max_tokens, so these match whole words of a name, unlike [sensitive].
var (
	nameWord       = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+`)
	credentialWord = regexp.MustCompile(`(token|secret|passw(or)?d|passcode|passphrase|credential|signature|ticket|cookie|jwt|` +
		`(api|access|private|secret|session|auth)key)s?$|^(pass|pwd|o?auth|authorization|authentication|bearer|sig|hmac|[cx]srf|otp)$`)
	ambiguousWord = regexp.MustCompile(`^(keys?|sid|nonce|session)$|sess(ion)?id$`)
	// describingWords end a name that says something about a credential, as token_type does.
	describingWords = strings.Fields("type count details error expires expiry at in ttl url uri endpoint method required update")
	nameHints       = strings.Split(sensitive+"|bearer|hmac|srf|otp|sid|sess|nonce", "|")
)

// hasHint reports whether a text may hold the name of a credential.
func hasHint(text string) bool {
	lower := strings.ToLower(text)
	return slices.ContainsFunc(nameHints, func(hint string) bool { return strings.Contains(lower, hint) })
}

func namingOf(name string) naming {
	if !hasHint(name) {
		return unrelated
	}
	found, before := unrelated, ""
	for _, word := range nameWord.FindAllString(name, -1) {
		word = strings.ToLower(word)
		switch {
		case credentialWord.MatchString(word), credentialWord.MatchString(before + word):
			found = credential
		case ambiguousWord.MatchString(word):
			found = max(found, ambiguous)
		}
		before = word
	}
	if slices.Contains(describingWords, before) {
		return unrelated
	}
	return found
}

const maxName = 64

// nameBefore returns the name that ends at an offset, and the text before it.
func nameBefore(text string, end int) (before, name string) {
	start := end
	for start > max(0, end-maxName) && (isAlphanumeric(text[start-1]) || strings.IndexByte("_-.[]%", text[start-1]) >= 0) {
		start--
	}
	return text[:start], text[start:end]
}

func isAlphanumeric(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
}

// Each has the value as its group. A text may end before the value does.
var (
	queryValue   = regexp.MustCompile(`^((?:\\/|[^\x00-\x20"&#<>\\…` + "`])*)")
	doubleQuoted = regexp.MustCompile(`^ *"((?:[^"\\\n…]|\\.)*)`)
	singleQuoted = regexp.MustCompile(`^ *'((?:[^'\\\n…]|\\.)*)`)
	longNumber   = regexp.MustCompile(`^ *(\d{6,})`)
	restOfLine   = regexp.MustCompile(`^ *([^\r\n\x00]*)`)
	bareValue    = regexp.MustCompile(`^ *(?i:(?:basic|bearer) +)?([\w.~+/=%-]*)`)
	eventData    = regexp.MustCompile(`^ ?([\w.-]+)\r?\n(?:id:.*\n)?data: ?"?([\w.~+/=%-]{12,})`)
	unnamedToken = []*regexp.Regexp{
		regexp.MustCompile(`(eyJ[\w-]{8,}\.[\w-]+\.[\w-]*)`),
		regexp.MustCompile(`Bearer ([\w.~+/=-]{16,})`),
		regexp.MustCompile(`://[\w.%-]*:([^\s/@"\\]+)@`),
	}
)

// inData returns the values of queries, and those that are named like credentials, at any depth of quoting.
func inData(text string) (all []value) {
	quotings := []view{{text: text}}
	if strings.Contains(text, `\"`) || strings.Contains(text, "%22") {
		quotings = views(text)
	}
	for _, v := range quotings {
		for _, found := range namedValues(v.text) {
			found.start, found.end = v.origin(found.start), v.origin(found.end)
			all = append(all, found)
		}
	}
	for _, pattern := range unnamedToken {
		for _, span := range groups(pattern, text) {
			all = append(all, valueAt(text, span[0], span[1], "", credential))
		}
	}
	return all
}

func namedValues(text string) (all []value) {
	for at := 0; at < len(text); at++ {
		if text[at] != ':' && text[at] != '=' {
			continue
		}
		for _, v := range valuesBehind(text, at) {
			all, at = append(all, v), v.end-1
		}
	}
	return all
}

// valuesBehind returns what is to be hidden behind the colon or the equals sign at an offset.
func valuesBehind(text string, separator int) []value {
	nameEnd := len(strings.TrimRight(text[:separator], ` "'`))
	before, name := nameBefore(text, nameEnd)
	naming, start := namingOf(name), separator+1
	matching := func(pattern *regexp.Regexp) []value {
		m := pattern.FindStringSubmatchIndex(text[start:])
		if m == nil {
			return nil
		}
		return []value{valueAt(text, start+m[2], start+m[3], name, naming)}
	}
	isHeader := text[nameEnd] == ':' && strings.HasSuffix(before, "\n")
	var found []value
	switch rest := strings.TrimLeft(text[start:], " "); {
	case text[nameEnd] == '=' && inQuery(before, name):
		return matching(queryValue)
	case name == "event":
		return inEvent(text, start)
	case naming == unrelated, strings.EqualFold(name, "set-cookie") && isHeader:
		return nil
	case name == "session" && text[nameEnd] == ':': // STOMP's, from which brokers make the ids of messages
		return nil
	case isHeader:
		found = matching(restOfLine)
	case strings.HasPrefix(rest, `"`):
		found = matching(doubleQuoted)
	case strings.HasPrefix(rest, `'`):
		found = matching(singleQuoted)
	case naming == credential && (strings.HasPrefix(rest, "{") || strings.HasPrefix(rest, "[")):
		found = inNested(text, len(text)-len(rest)+1, name)
	case text[nameEnd] == '"':
		found = matching(longNumber)
	default: // a sentence has a colon too, as in "bad token: expired"
		found = slices.DeleteFunc(matching(bareValue), func(v value) bool { return v.tokens() == nil })
	}
	return slices.DeleteFunc(found, func(v value) bool { return naming == ambiguous && len(v.text) <= maxShort && Ordinary(v.text) })
}

// inQuery reports whether a name is one of a query or a fragment, also as HTML and JSON escape its ampersand.
func inQuery(before, name string) bool {
	if strings.HasSuffix(before, `\`) {
		return strings.HasPrefix(name, "u0026")
	}
	return name != "" && slices.ContainsFunc([]string{"?", "&", "#", "amp;"}, func(mark string) bool { return strings.HasSuffix(before, mark) })
}

// inEvent returns the data of an event whose type, which begins at an offset, is named like a credential.
func inEvent(text string, at int) []value {
	_, kind := nameBefore(text, at+max(0, strings.IndexAny(text[at:], "\r\n")))
	if naming := namingOf(kind); naming != unrelated {
		if m := eventData.FindStringSubmatchIndex(text[at:]); m != nil {
			return []value{valueAt(text, at+m[4], at+m[5], kind, naming)}
		}
	}
	return nil
}

// inNested returns the values of the object or array whose content begins at an offset. One that is not closed ends with its event.
func inNested(text string, at int, name string) (all []value) {
	content, _, _ := strings.Cut(text[at:], "\n\n")
	content, _, cut := strings.Cut(content, Cut)
	if cut {
		content = strings.TrimRight(content, `\`) + `"`
	}
	spans, _ := nestedValues(content, 0)
	for _, span := range spans {
		all = append(all, valueAt(text, at+span[0], at+span[1], name, credential))
	}
	return all
}

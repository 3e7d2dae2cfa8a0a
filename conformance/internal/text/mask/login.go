package mask

import (
	"regexp"
	"slices"
	"strings"
)

// LoginConn is the name of the connections that carry a login. Once a masker has seen one, their records show only the [HTTPShape].
const LoginConn = "open"

var (
	// publicHeader matches those that say how a message is carried, and by what.
	publicHeader = regexp.MustCompile(`(?i)^(host|date|server|connection|keep-alive|transfer-encoding|content-(type|length|encoding)|` +
		`accept|allow|vary|cache-control|retry-after|access-control-.*)$`)
	headerLine = regexp.MustCompile(`^([\w-]+): *(.*)`)
	startLine  = regexp.MustCompile(`^(?:HTTP/[\d.]+ \d{3}[A-Za-z -]*|[A-Z]+ [^?\s]+(?:\?(.*))? HTTP/[\d.]+)$`)
	// jsonStart allows for the size of a chunk, also one that is masked already.
	jsonStart  = regexp.MustCompile(`^(?:[[:xdigit:]*]+\r\n)?\s*(?:\{\s*["}]|\[\s*["{\]])`)
	jsonSyntax = regexp.MustCompile(`(?s)"((?:[^"\\]|\\.?)*)(?:"(\s*:)?|$)|[^\s"{}\[\],:]+`)
	formField  = regexp.MustCompile(`^([\w.\[\]-]+)=([^=].*)`)
)

// HTTPShape returns a request or a response with its names, and without its values.
func HTTPShape(message string) string {
	head, body, complete := strings.Cut(message, "\r\n\r\n")
	lines := strings.Split(head, "\r\n")
	for i, line := range lines {
		lines[i] = lineShape(line)
	}
	if complete {
		lines = append(lines, "", BodyShape(body))
	}
	return strings.Join(lines, "\r\n")
}

func lineShape(line string) string {
	if m := startLine.FindStringSubmatch(line); m != nil {
		return strings.Replace(line, "?"+m[1], "?"+formShape(m[1]), 1)
	}
	m := headerLine.FindStringSubmatch(line)
	switch {
	case m == nil || m[0] != line:
		return stars(line)
	case publicHeader.MatchString(m[1]):
		return line
	}
	return strings.TrimSuffix(line, m[2]) + stars(m[2])
}

// BodyShape keeps the structure and the names of JSON or a form, and the length of any other body. The body may be cut off.
func BodyShape(body string) string {
	if !jsonStart.MatchString(body) {
		return formShape(body)
	}
	out := []byte(body)
	for _, m := range jsonSyntax.FindAllStringSubmatchIndex(body, -1) {
		switch isString, isKey := m[2] >= 0, m[4] >= 0; {
		case !isString:
			blank(out[m[0]:m[1]])
		case !isKey || !isName(body[m[2]:m[3]]):
			blank(out[m[2]:m[3]])
		}
	}
	return string(out)
}

func formShape(form string) string {
	if name, _ := cutField(form); name == "" {
		return stars(form)
	}
	fields := strings.Split(form, "&")
	for i, field := range fields {
		_, value := cutField(field)
		fields[i] = strings.TrimSuffix(field, value) + stars(value)
	}
	return strings.Join(fields, "&")
}

// isName reports whether the text in the place of a name is one. A server may also key an object by its tokens.
func isName(text string) bool { return len(text) < minDistinct || Ordinary(text) }

// cutField splits name=value. Anything else is a value without a name.
func cutField(field string) (name, value string) {
	if m := formField.FindStringSubmatch(field); m != nil && isName(m[1]) {
		return m[1], field[len(m[1])+1:]
	}
	return "", field
}

// members returns each value as it is written and decoded. It does not parse JSON, since it may have placeholders or stand in an event.
func members(body string) (all []value) {
	add := func(name, text string) {
		for _, spelled := range spellings(text) {
			all = append(all, value{name: name, text: spelled})
		}
	}
	if !jsonStart.MatchString(body[max(0, strings.IndexAny(body, "{[")):]) {
		for field := range strings.SplitSeq(strings.TrimSpace(body), "&") {
			add(cutField(field))
		}
		return all
	}
	name := ""
	for _, m := range jsonToken.FindAllStringSubmatch(body, -1) {
		text, isKey, number := m[1], m[2] != "", m[3]
		if isKey {
			name = text
		} else {
			add(name, text+number)
		}
	}
	return all
}

var (
	// mcpInitialize matches the request that opens a session of MCP. It describes the client, and the login is in a header.
	mcpInitialize = regexp.MustCompile(`"method"\s*:\s*"initialize"`)
	placeholder   = regexp.MustCompile(`\{(session|version|request|name)\}`)
)

// InLogin returns the values in the query and the body of a request that logs in, whatever their names.
func InLogin(path, body string) (secrets []string) {
	if mcpInitialize.MatchString(body) {
		body = ""
	}
	_, query, _ := strings.Cut(path, "?")
	for _, m := range slices.Concat(members(query), members(body)) {
		if len(m.text) >= minHidden && !placeholder.MatchString(m.text) {
			secrets = append(secrets, m.text)
		}
	}
	return secrets
}

// IssuedInBody returns the values in the answer to a login that may be tokens, whatever their names.
func IssuedInBody(body string) (tokens []string) {
	for _, m := range members(body) {
		tokens = append(tokens, issuedAtLogin(m.name, m.text)...)
	}
	return tokens
}

// IssuedInHeader is [IssuedInBody] for a header of the answer.
func IssuedInHeader(name, value string) []string {
	if publicHeader.MatchString(name) {
		return nil
	}
	if strings.EqualFold(name, "Set-Cookie") {
		cookie, _, _ := strings.Cut(value, ";")
		_, value, _ = strings.Cut(cookie, "=")
	}
	return issuedAtLogin(name, value)
}

var (
	timestamp = regexp.MustCompile(`^\d{4}-\d\d-\d\d([T ][\d:.+Z-]+)?$`)
	// compound matches an address, a sentence or a scheme with its token. Other text has the same words.
	compound = regexp.MustCompile(`^(\w+://|/[a-z]+[/?]|[A-Za-z][a-z]+ [a-z]{2,}([.,:]?( |$))|(?i:bearer) )`)
	wordIn   = regexp.MustCompile(`[\w.~+%-]+`)
)

// minWordedToken is the length from which a value without a telling name may be a token although it looks like words.
const minWordedToken = 12

// issuedAtLogin returns the words of a value that are not ordinary, and the value itself unless it is plainly something else.
func issuedAtLogin(name, text string) []string {
	tokens := append(findCredentials(text), slices.DeleteFunc(wordIn.FindAllString(text, -1), isPlain)...)
	named := sensitiveHeader.MatchString(name) && !strings.Contains(text, "://") && !strings.EqualFold(text, "bearer")
	single := (len(text) >= minWordedToken || !Ordinary(text)) && !compound.MatchString(text) && !isNumber(text)
	if (named || single) && !timestamp.MatchString(text) {
		tokens = append(tokens, text)
	}
	return tokens
}

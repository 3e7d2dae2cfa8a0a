package mask

import (
	"strings"
)

// A value is a part of what the target wrote that may be a token.
type value struct {
	name, text string
	naming     naming
	inHead     bool
	start, end int // in the text as it is quoted
}

func valueAt(text string, start, end int, name string, naming naming) value {
	return value{name: name, text: text[start:end], naming: naming, start: start, end: end}
}

func (v value) part(start, end int) value {
	v.text, v.start, v.end = v.text[start:end], v.start+start, v.start+end
	return v
}

// tokens returns what of the value is masked in any other text too. That must be nothing that the wording of a check may have, since
// baselines know a check by it.
func (v value) tokens() (all []string) {
	if strings.Contains(v.text, "***") {
		return nil // masked already
	}
	for _, text := range spellings(v.text) {
		candidates := []string{text}
		if v.naming == unrelated || compound.MatchString(text) {
			candidates = wordIn.FindAllString(text, -1)
		}
		for _, c := range candidates {
			phrase := v.naming == credential && len(c) >= minWordedToken && !strings.Contains(c, " ") && !singleWord.MatchString(c)
			long := len(c) >= minWordedToken || v.naming == credential && len(c) >= minToken
			if long && !timestamp.MatchString(c) && (phrase || !isPlain(c)) {
				all = append(all, c)
			}
		}
	}
	return all
}

// hideBehindName masks in out where text quotes the value with its name. That also finds one which is too plain for [value.tokens].
func (v value) hideBehindName(out []byte, text string) {
	if v.name == "" || !strings.Contains(text, v.name) || !strings.Contains(text, v.text) {
		return
	}
	if pattern := placed(behindName(v.name, v.text)); pattern != nil {
		copyStars(out, hidden(text, groups(pattern, text)))
	}
}

func valuesIn(text string) []value { return append(inHeads(text), inData(text)...) }

// hideValues masks the values, and their tokens where the text repeats them.
func hideValues(text string, values []value) string {
	out := []byte(text)
	for _, v := range values {
		blank(out[v.start:v.end])
		for _, token := range v.tokens() {
			hideForm(out, text, token, false)
		}
	}
	hideCompressed(out, text)
	return string(out)
}

// Received masks what may be a token in a text of which Assay has sent nothing: the values of headers that no law reads, of queries, and
// of members that are named like credentials.
func Received(text string) string {
	return acrossChunks(text, func(text string) string { return hideValues(text, valuesIn(text)) })
}

// Tokens returns those of the values that [Received] masks which can be recognised without their names.
func Tokens(text string) (all []string) {
	for _, v := range valuesIn(text) {
		all = append(all, v.tokens()...)
	}
	return all
}

// TokensInHeader is [Tokens] for one header of an HTTP response.
func TokensInHeader(name, text string) (all []string) {
	for _, v := range valueAt(text, 0, len(text), name, namingOf(name)).ofHTTP() {
		all = append(all, v.tokens()...)
	}
	return all
}

// MayBeIssued reports whether [Received] would mask anything of a header of a STOMP frame.
func MayBeIssued(name, text string) bool { return inData("\n"+name+":"+text) != nil }

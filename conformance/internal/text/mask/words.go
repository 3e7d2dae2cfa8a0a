package mask

import (
	"regexp"
	"strings"
)

// secretFlag matches a flag whose value, the next word, is a credential.
const secretFlag = `--[\w-]*(?:password|passcode|pass|token|secret|api[-_]?key|access-key)`

var (
	secretFlagWord = regexp.MustCompile(`(?i)^` + secretFlag + `$`)
	secretSetting  = regexp.MustCompile(`(?i)^[\w.-]*(?:` + sensitive + `)[\w.-]*=`)
	anySetting     = regexp.MustCompile(`^\w+=`)
)

// inWords returns the credentials in the words of a command line, as the program gets them. Only the quotes say where one with spaces
// or quotes of its own ends. A word may be a command line itself, down to that depth.
func inWords(command view, depth int) (secrets []view) {
	if depth == 0 || !strings.ContainsAny(command.text, `'"\`) {
		return nil
	}
	before := ""
	for _, word := range command.words() {
		name := secretSetting.FindString(word.text)
		// 'TOKEN=a b' is a whole command line, unless it is an argument of env.
		isSetting := strings.HasPrefix(name, "-") || word.unquotedStart >= len(name) || strings.HasSuffix(before, "env") || anySetting.MatchString(before)
		switch {
		case secretFlagWord.MatchString(before) && !strings.HasPrefix(word.text, "--"):
			secrets = append(secrets, word.view)
		case name != "" && isSetting:
			secrets = append(secrets, word.slice(len(name), len(word.text)))
		}
		for _, span := range urlPasswords(word.text) {
			secrets = append(secrets, word.slice(span[0], span[1]))
		}
		secrets = append(secrets, inWords(word.view, depth-1)...)
		before = word.text
	}
	return secrets
}

// A shellWord is a word of a command line without its quoting.
type shellWord struct {
	view
	unquotedStart int // how many of its bytes stood before the first quote
}

// wordPart matches text in single quotes, text in double quotes, an escaped character or plain text.
const wordPart = `'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|([^\s'"\\]+)`

var (
	wordPartPattern = regexp.MustCompile(wordPart)
	wordPattern     = regexp.MustCompile(`(?:` + wordPart + `)+`)
)

// words splits a text as a POSIX shell does, and expands nothing.
func (v view) words() (all []shellWord) {
	for _, span := range wordPattern.FindAllStringIndex(v.text, -1) {
		quoted := v.slice(span[0], span[1])
		all = append(all, shellWord{quoted.withoutShellQuotes(), strings.IndexAny(quoted.text+`"`, `'"`)})
	}
	return all
}

func (v view) withoutShellQuotes() view {
	var text []byte
	var from []int
	end := 0
	for _, part := range wordPartPattern.FindAllStringIndex(v.text, -1) {
		at, first := part[0], v.text[part[0]]
		end = part[1]
		switch first {
		case '\'', '"':
			at, end = at+1, end-1
		case '\\':
			at++
		}
		for ; at < end; at++ {
			from = append(from, v.origin(at))
			if first == '"' && v.text[at] == '\\' && strings.IndexByte("\"\\$`", v.text[at+1]) >= 0 {
				at++
			}
			text = append(text, v.text[at])
		}
	}
	return view{string(text), append(from, v.origin(end))}
}

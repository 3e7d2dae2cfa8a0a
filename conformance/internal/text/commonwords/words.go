package commonwords

import (
	_ "embed"
	"regexp"
	"strings"
	"sync"
)

// generated has common words of English and of software, and own those that it lacks. Both are in lower case, and # begins a comment.
var (
	//go:embed words.txt
	generated string
	//go:embed own.txt
	own string
)

//go:generate go run ./gen

var listed = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	for line := range strings.Lines(generated + own) {
		words, _, _ := strings.Cut(line, "#")
		for word := range strings.FieldsSeq(words) {
			all[word] = true
			all[word+"s"] = all[word+"s"] || len(word) >= minJoined
		}
	}
	return all
})

// camelWord has the first word of a name as one of its groups: HTTP of HTTPServer, or my of myApp.
var camelWord = regexp.MustCompile(`^(?:([A-Z]+)[A-Z][a-z]|([A-Z]?[a-z]+|[A-Z]+))`)

// minJoined is the length of the shortest word that counts without restriction in a name of several.
const minJoined = 3

// isName reports whether a name is a letter, a listed word, or several words in camel case.
func isName(name string) bool {
	if listed()[strings.ToLower(name)] {
		return true
	}
	short := 0
	for name != "" {
		m := camelWord.FindStringSubmatch(name)
		if m == nil {
			return false
		}
		word := m[1] + m[2]
		if len(word) < minJoined {
			short++
		}
		if short > 1 || !isWord(word) {
			return false
		}
		name = name[len(word):]
	}
	return true
}

// isWord also takes two words that are written as one, and a word behind the letter of an option, as in Java's -Dserver.
func isWord(word string) bool {
	known, lower := listed(), strings.ToLower(word)
	if len(word) == 1 || known[lower] || len(word) > minJoined+1 && (word[0] == 'D' || word[0] == 'X') && known[word[1:]] {
		return true
	}
	for at := minJoined; at+minJoined <= len(word) && len(word) > 2*minJoined; at++ {
		if known[lower[:at]] && known[lower[at:]] {
			return true
		}
	}
	return false
}

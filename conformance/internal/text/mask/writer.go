package mask

import (
	"io"
	"os"
	"runtime/debug"
	"strings"
	"sync"
)

// A Masker knows which field of a result it has before it, and masks even a short word there. This file is the last step behind that:
// whatever the process prints or stores loses the secrets that any Masker of the process was given. It cannot tell data from the syntax
// of JSON or HTML, so it takes only secrets that no format has as a word of its own.

var given struct {
	sync.RWMutex
	forms index
}

// ownNames has the names that a printed path or command needs. A tenant or a queue may well be named after the project.
var ownNames = sync.OnceValue(func() string {
	names, _ := os.Getwd() // without it, no path is printed either
	if info, ok := debug.ReadBuildInfo(); ok {
		names += "\n" + info.Path
	}
	return names
})

// isUnmistakable reports whether a text cannot be a number, or a word of a format or of Assay.
func isUnmistakable(text string) bool {
	has := func(bytes string) bool { return strings.ContainsAny(text, bytes) }
	lower, upper, digit := has("abcdefghijklmnopqrstuvwxyz"), has("ABCDEFGHIJKLMNOPQRSTUVWXYZ"), has("0123456789")
	return len(text) >= minToken && (digit && (lower || upper) || lower && upper && !Ordinary(text)) && !strings.Contains(ownNames(), text)
}

func remember(secret string, forms []string) {
	if !isUnmistakable(secret) {
		return
	}
	given.Lock()
	defer given.Unlock()
	for _, form := range forms {
		if len(form) >= minToken && !given.forms.forms[form] {
			given.forms.add(form, len(form))
		}
	}
}

// rememberEnvironment is for a process that prints before it has a Masker, or never has one.
var rememberEnvironment = sync.OnceFunc(func() { New(InEnvironment(), "") })

// Bytes returns data without the secrets that this process knows.
func Bytes(data []byte) []byte {
	rememberEnvironment()
	given.RLock()
	defer given.RUnlock()
	if given.forms.bytes == 0 {
		return data
	}
	text := string(data)
	out := []byte(text)
	given.forms.hideWhole(out, text)
	return out
}

// Writer returns a writer that passes each write through [Bytes]. Write whole lines to it.
func Writer(w io.Writer) io.Writer { return writer{w} }

type writer struct{ to io.Writer }

func (w writer) Write(p []byte) (int, error) { return w.to.Write(Bytes(p)) }

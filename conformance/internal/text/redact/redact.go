// Package redact is the last step of all output: whatever the process prints or stores loses the secrets that the process knows.
//
// Package mask knows which field of a result it has before it, and hides even a short word there. This package cannot tell data from the
// syntax of JSON or HTML, so it takes only secrets that no format has as a word of its own. It is small enough for the fuzz helpers.
package redact

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
)

// shortest is the length below which a secret would turn up by chance.
const shortest = 8

var known = struct {
	sync.RWMutex
	byStart map[[shortest]byte][]string
	// mayStart spares most offsets of a text the map.
	mayStart [256][256]bool
}{byStart: map[[shortest]byte][]string{}}

// ownNames has the names that a printed path or command needs. A tenant or a queue may well be named after the project.
var ownNames = sync.OnceValue(func() string {
	names, _ := os.Getwd() // without it, no path is printed either
	if info, ok := debug.ReadBuildInfo(); ok {
		names += "\n" + info.Path
	}
	return names
})

// Takes reports whether a text cannot be a number or a plain word: it has two of digits, small letters and capitals.
func Takes(text string) bool {
	has := func(some string) bool { return strings.ContainsAny(text, some) }
	lower, upper, digit := has("abcdefghijklmnopqrstuvwxyz"), has("ABCDEFGHIJKLMNOPQRSTUVWXYZ"), has("0123456789")
	return len(text) >= shortest && (digit && (lower || upper) || lower && upper) && !strings.Contains(ownNames(), text)
}

// Add adds the forms of a secret that this package [Takes].
func Add(forms ...string) {
	known.Lock()
	defer known.Unlock()
	for _, form := range forms {
		if len(form) < shortest {
			continue
		}
		if start := [shortest]byte([]byte(form)); !slices.Contains(known.byStart[start], form) {
			known.byStart[start], known.mayStart[form[0]][form[1]] = append(known.byStart[start], form), true
		}
	}
}

var credentialName = regexp.MustCompile(`(?i)pass|token|secret|credential|api_?key|jwt|cookie|_(key|pwd?)$|auth(orization)?$`)

// Variables returns the values of the environment's variables that are named like credentials.
func Variables() (secrets []string) {
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		if !credentialName.MatchString(name) {
			continue
		}
		// Masking the name of a file would garble every path in the same folder.
		if _, noFile := os.Stat(value); noFile != nil || !filepath.IsAbs(value) {
			secrets = append(secrets, value)
		}
	}
	return secrets
}

// addVariables is for a process that prints before its first run, or has none.
var addVariables = sync.OnceFunc(func() {
	Add(slices.DeleteFunc(Variables(), func(value string) bool { return !Takes(value) })...)
})

// Bytes returns data with an asterisk for each byte of a known secret.
func Bytes(data []byte) []byte {
	addVariables()
	known.RLock()
	defer known.RUnlock()
	out := bytes.Clone(data)
	for at := 0; at+shortest <= len(data); at++ {
		if !known.mayStart[data[at]][data[at+1]] {
			continue
		}
		for _, form := range known.byStart[[shortest]byte(data[at:])] {
			if end := at + len(form); end <= len(data) && string(data[at:end]) == form {
				copy(out[at:], strings.Repeat("*", len(form)))
			}
		}
	}
	return out
}

// Text is [Bytes] for a string.
func Text(text string) string { return string(Bytes([]byte(text))) }

// Writer returns a writer that passes each write through [Bytes]. Write whole lines to it.
func Writer(w io.Writer) io.Writer { return writer{w} }

type writer struct{ to io.Writer }

func (w writer) Write(p []byte) (int, error) { return w.to.Write(Bytes(p)) }

// Package commonwords says which texts are plainly no secrets. It does not guess what looks random: what it does not know is not harmless.
package commonwords

import (
	"math/bits"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

var (
	// version also matches an IP address, a date and a time.
	version = regexp.MustCompile(`\d{4}-\d\d-\d\d(T[\d:.]+Z?)?|\d{1,4}(\.\d{1,4}){1,3}`)
	// numberGroups matches a long number that is written in short ones.
	numberGroups = regexp.MustCompile(`\d{3}[-_. ]\d{3,}[-_. ]\d{3}|\d{4}[-_.]\d{4}`)
	// unpunctuated matches what stands between the marks of names, lists, paths and shells.
	unpunctuated = regexp.MustCompile(`[^\s\-_.:/,;=+*()\[\]{}<>|&?@$~"']+`)
	// numbered has the word of a name such as python3, Xmx512m or v1beta1 as its group.
	numbered = regexp.MustCompile(`^([A-Za-z]*)(?:\d{0,3}|\d{1,5}(?i:[kmg]i?b?|m?s|h|(?:alpha|beta|rc)\d?))$`)
)

// Text reports whether a value has nothing but listed words, short or round numbers, and versions.
func Text(value string) bool {
	value = version.ReplaceAllString(value, "0")
	for _, part := range unpunctuated.FindAllString(value, -1) {
		m := numbered.FindStringSubmatch(part)
		if !isName(part) && !plainNumber(part) && (m == nil || !isName(m[1])) {
			return false
		}
	}
	return !numberGroups.MatchString(value)
}

// plainNumber reports whether a text is a number as short as a port, or as round as a limit.
func plainNumber(text string) bool {
	n, err := strconv.ParseUint(text, 10, 64)
	return err == nil && (len(text) <= 5 || len(strings.TrimRight(text, "0")) <= 3 || bits.OnesCount64(n) == 1 || bits.OnesCount64(n+1) == 1)
}

var moduleName = regexp.MustCompile(`^\w[\w.]*$`)

// File reports whether a word names a file, a program, or a module in the way of Python's app.main:app.
func File(word string) bool {
	var files []string
	if module, member, _ := strings.Cut(word, ":"); moduleName.MatchString(module) && Text(member) {
		file := strings.ReplaceAll(module, ".", "/")
		folders, _ := filepath.Glob(file) // the pattern is well-formed
		files, _ = filepath.Glob(file + ".*")
		files = append(files, folders...)
	}
	_, noFile := os.Stat(word)
	_, noProgram := exec.LookPath(word)
	return files != nil || noFile == nil || noProgram == nil
}

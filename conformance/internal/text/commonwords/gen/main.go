// Command gen writes words.txt: the words that are common in the comments and names of the Go distribution with which it is run.
package main

import (
	"fmt"
	"go/scanner"
	"go/token"
	"io/fs"
	"log"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// A word counts if so many packages have it. A misspelling is in fewer. Random letters often spell a short word, so those need many.
const leastPackages, leastForShort, shortWord = 3, 25, 3

// plainWord has no capital, which leaves out the names of people.
var plainWord = regexp.MustCompile(`^[("']?([a-z]{2,20})[)"'.,:;]*$`)

var wordOfName = regexp.MustCompile(`[A-Z]?[a-z]{2,20}`)

func main() {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		log.Fatal(err)
	}
	packages, err := packagesByWord(filepath.Join(strings.TrimSpace(string(root)), "src"))
	if err != nil {
		log.Fatal(err)
	}
	maps.DeleteFunc(packages, func(word string, in map[string]bool) bool {
		return len(in) < leastPackages || len(word) <= shortWord && len(in) < leastForShort
	})
	head := fmt.Sprintf("# Written by go generate. The common words of the comments and names in the source of %s (https://go.dev, BSD-3-Clause).\n", runtime.Version())
	if err := os.WriteFile("words.txt", []byte(head+wrapped(slices.Sorted(maps.Keys(packages)))), 0o644); err != nil {
		log.Fatal(err)
	}
}

// packagesByWord returns the folders that have each word.
func packagesByWord(source string) (map[string]map[string]bool, error) {
	packages := map[string]map[string]bool{}
	return packages, filepath.WalkDir(source, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == "testdata", entry.Name() == "vendor": // the latter have licences of their own
			return fs.SkipDir
		case entry.IsDir() || filepath.Ext(name) != ".go":
			return nil
		}
		text, err := os.ReadFile(name)
		for _, word := range wordsOf(text) {
			if packages[word] == nil {
				packages[word] = map[string]bool{}
			}
			packages[word][filepath.Dir(name)] = true
		}
		return err
	})
}

func wordsOf(source []byte) (words []string) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, scanner.ScanComments)
	for _, kind, text := s.Scan(); kind != token.EOF; _, kind, text = s.Scan() {
		switch kind {
		case token.IDENT:
			for _, word := range wordOfName.FindAllString(text, -1) {
				words = append(words, strings.ToLower(word))
			}
		case token.COMMENT:
			for field := range strings.FieldsSeq(text) {
				if m := plainWord.FindStringSubmatch(field); m != nil {
					words = append(words, m[1])
				}
			}
		}
	}
	return words
}

func wrapped(words []string) string {
	const width = 140
	var lines []string
	for _, word := range words {
		if last := len(lines) - 1; last >= 0 && len(lines[last])+1+len(word) <= width {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return strings.Join(lines, "\n") + "\n"
}

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/spec/testtier"
)

// The manual's commands parse. Those in a block marked sh need no other software, and are run.
func TestManual(t *testing.T) {
	testtier.Slow(t)
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	pages, _ := filepath.Glob(root + "/docs/*.md")
	t.Chdir(t.TempDir())
	ran := 0
	for _, page := range append(pages, root+"/README.md") {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		fence := ""
		for line := range strings.SplitSeq(string(text), "\n") {
			if strings.HasPrefix(line, "```") {
				fence = line
			}
			if !strings.HasPrefix(line, "assay ") {
				continue
			}
			if _, err := parsed(t, line); err != nil {
				t.Errorf("%s: %s: %v", page, line, err)
			}
			if fence != "```sh" {
				continue
			}
			ran++
			if status := assay(t, strings.Fields(strings.ReplaceAll(line, "'", ""))[1:]...); status != 0 {
				t.Errorf("%s: %s: exit %d", page, line, status)
			}
		}
	}
	if ran == 0 {
		t.Error("no command was run")
	}
}

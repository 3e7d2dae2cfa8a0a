package main

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

var (
	fencedCode  = regexp.MustCompile("(?ms)^```.*?^```")
	localLink   = regexp.MustCompile(`[^\\]\]\(([^):\s]+)\)`)
	headingLine = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)
)

// The archives hold only a part of the tree, so a link that works in a clone can be dead there.
func TestArchiveHasNoDeadLinks(t *testing.T) {
	shipped := archiveContents(t)
	links := 0
	for page, text := range shipped {
		for _, link := range localLink.FindAllStringSubmatch(text, -1) {
			links++
			file, anchor, _ := strings.Cut(link[1], "#")
			target := page
			if file != "" {
				target = path.Join(path.Dir(page), file)
			}
			if targetText, ok := shipped[target]; !ok {
				t.Errorf("%s links to %s, which does not exist or is not in .ci/dist-files", page, target)
			} else if anchor != "" && !hasAnchor(targetText, anchor) {
				t.Errorf("%s links to #%s, which is no heading of %s", page, anchor, target)
			}
		}
	}
	if links == 0 {
		t.Error("no link was checked")
	}
}

// archiveContents returns the paths that .ci/dist packs. A Markdown page has its text without code blocks; other paths have none.
func archiveContents(t *testing.T) map[string]string {
	t.Helper()
	tree := os.DirFS("../..")
	list, err := fs.ReadFile(tree, ".ci/dist-files")
	if err != nil {
		t.Fatal(err)
	}
	shipped := map[string]string{}
	for root := range strings.FieldsSeq(string(list)) {
		err := fs.WalkDir(tree, root, func(name string, _ fs.DirEntry, err error) error {
			var text []byte
			if err == nil && path.Ext(name) == ".md" {
				text, err = fs.ReadFile(tree, name)
			}
			shipped[name] = fencedCode.ReplaceAllString(string(text), "")
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return shipped
}

// hasAnchor derives anchors from headings as GitHub does.
func hasAnchor(text, anchor string) bool {
	for _, heading := range headingLine.FindAllStringSubmatch(text, -1) {
		words := notInAnchor.ReplaceAllString(strings.ToLower(heading[1]), "")
		if strings.ReplaceAll(words, " ", "-") == anchor {
			return true
		}
	}
	return false
}

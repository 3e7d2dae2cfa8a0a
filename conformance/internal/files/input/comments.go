package input

import (
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"
)

// An entryKey is a key in a baseline file, by the case of its entry; the keys at the top have no case.
type entryKey struct{ entry, name string }

// keyLines returns the first key of each line that has one.
func keyLines(doc ast.Node) map[int]entryKey {
	lines := map[int]entryKey{}
	if doc == nil {
		return lines
	}
	for _, n := range ast.Filter(ast.MappingType, doc) {
		pairs, entry := n.(*ast.MappingNode).Values, ""
		for _, p := range pairs {
			if p.Key.GetToken().Value == "case" {
				entry = p.Value.GetToken().Value
			}
		}
		for _, p := range slices.Backward(pairs) {
			lines[p.Key.GetToken().Position.Line] = entryKey{entry, p.Key.GetToken().Value}
		}
	}
	return lines
}

// KeepComments copies the comments of a baseline file into its new text, each to the key that it stood above or beside. Those whose
// key is gone go to the end: only their author knows whether they still hold.
func KeepComments(old, fresh []byte) []byte {
	oldDoc, tokens, oldErr := Parse(old)
	freshDoc, _, freshErr := Parse(fresh)
	if oldErr != nil || freshErr != nil {
		return fresh
	}
	lineOf := map[entryKey]int{}
	for line, key := range keyLines(freshDoc) {
		lineOf[key] = line - 1
	}
	keys := keyLines(oldDoc)
	keyed := slices.Sorted(maps.Keys(keys))
	lines := strings.Split(string(fresh), "\n")
	above := make([][]string, len(lines))
	for _, t := range tokens {
		if t.Type != token.CommentType {
			continue
		}
		to, found := 0, false
		next, beside := slices.BinarySearch(keyed, t.Position.Line)
		if next < len(keyed) {
			to, found = lineOf[keys[keyed[next]]]
		}
		if !found && next > 0 {
			to = len(lines) - 1
		}
		if found && beside {
			lines[to] += " #" + t.Value
			continue
		}
		indent := len(lines[to]) - len(strings.TrimLeft(lines[to], " "))
		above[to] = append(above[to], lines[to][:indent]+"#"+t.Value)
	}
	for i := range lines {
		lines[i] = strings.Join(append(above[i], lines[i]), "\n")
	}
	return []byte(strings.Join(lines, "\n"))
}

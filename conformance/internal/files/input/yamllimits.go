package input

import (
	"errors"
	"fmt"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"
)

// Limits of the shape of a YAML file. The parser keeps the whole path of every node and copies a mapping for each key, hence the last three.
const (
	maxLines       = 200_000
	maxPunctuation = 150_000 // bounds the tokens before any is made
	maxAliased     = 100_000 // nodes that aliases stand for, all together
	maxDepth       = 16
	maxKeys        = 1000 // of one mapping
	maxKeyLength   = 128
)

func checkText(text string) error {
	if strings.ContainsRune(text, 0) {
		return errors.New("holds NUL bytes: save it as UTF-8, or as UTF-16 with a byte order mark")
	}
	if strings.Count(text, "\n") > maxLines {
		return fmt.Errorf("more lines than the limit of %d", maxLines)
	}
	n := 0
	for i := range len(text) {
		last := i+1 == len(text) || text[i+1] <= ' '
		if strings.IndexByte(`[]{},&*!"'|>`, text[i]) >= 0 || last && strings.IndexByte("-:?", text[i]) >= 0 {
			n++
		}
	}
	if n > maxPunctuation {
		return fmt.Errorf("more YAML punctuation marks than the limit of %d", maxPunctuation)
	}
	return nil
}

// checkNesting bounds depth and width before the parser sees them. Outside brackets, a level is a column at which entries begin.
func checkNesting(tokens token.Tokens) error {
	type level struct{ column, keys int }
	var levels []level
	brackets := 0
	for _, t := range tokens {
		switch t.Type {
		case token.SequenceStartType, token.MappingStartType:
			levels = append(levels, level{})
			brackets++
		case token.SequenceEndType, token.MappingEndType:
			if brackets > 0 {
				levels, brackets = levels[:len(levels)-1], brackets-1
			}
		case token.SequenceEntryType, token.MappingKeyType, token.MappingValueType:
			start := t
			if t.Type == token.MappingValueType && t.Prev != nil {
				start = t.Prev
			}
			column := start.Position.Column
			for brackets == 0 && len(levels) > 0 && levels[len(levels)-1].column > column {
				levels = levels[:len(levels)-1]
			}
			if brackets == 0 && (len(levels) == 0 || levels[len(levels)-1].column < column) {
				levels = append(levels, level{column: column})
			}
			top := &levels[len(levels)-1]
			if t.Type != token.SequenceEntryType || brackets > 0 {
				top.keys++
			}
			if top.keys > maxKeys || len(start.Value) > maxKeyLength {
				return errorAt(start, "a mapping is over the limit of %d keys of %d bytes", maxKeys, maxKeyLength)
			}
		}
		if len(levels) > maxDepth {
			return errorAt(t, "nested deeper than the limit of %d levels", maxDepth)
		}
	}
	return nil
}

// An extent is how much of a document something takes.
type extent struct{ nodes, bytes int }

func (e extent) plus(other extent) extent {
	return extent{e.nodes + other.nodes, e.bytes + other.bytes}
}

// expandedSize returns the bytes of a document's texts as if its aliases were written out, or why they stand for too much.
func expandedSize(doc ast.Node) (int, error) {
	c := aliasCounter{anchors: map[string]extent{}}
	ast.Walk(&c, doc)
	return c.all.bytes, c.err
}

// An aliasCounter measures a document as if its aliases were written out.
type aliasCounter struct {
	all, aliased extent
	anchors      map[string]extent
	err          error
}

func (c *aliasCounter) Visit(n ast.Node) ast.Visitor {
	if c.err != nil || n == nil {
		return nil
	}
	switch n := n.(type) {
	case *ast.AnchorNode:
		name, before := n.Name.GetToken().Value, c.all
		delete(c.anchors, name) // an alias inside its own anchor would never end
		ast.Walk(c, n.Value)
		c.anchors[name] = extent{c.all.nodes - before.nodes, c.all.bytes - before.bytes}
		return nil
	case *ast.AliasNode:
		size, ok := c.anchors[n.Value.GetToken().Value]
		c.all, c.aliased = c.all.plus(size), c.aliased.plus(size)
		switch {
		case !ok:
			c.err = errorAt(n.Start, "no anchor ends before this alias; put a text that begins with * in quotes")
		case c.aliased.nodes > maxAliased:
			c.err = errorAt(n.Start, "aliases expand beyond the limit of %d values", maxAliased)
		case c.aliased.bytes > MaxExpanded:
			c.err = errorAt(n.Start, "aliases expand beyond the limit of %d MiB", MaxExpanded>>20)
		}
		return nil
	}
	c.all.nodes++
	if t := n.GetToken(); t != nil {
		c.all.bytes += len(t.Value)
	}
	return c
}

package spec

import (
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"
)

// parseSimple is [Parse] for the embedded files, which every command reads at its start. The YAML library would take most of the time
// of a short command for them. The result is false if a file has a fault or a layout that simpleTree does not know.
//
// It takes some text that YAML refuses or reads otherwise, so it is only for files that a test compares with the result of Parse.
func parseSimple(file, protocol string, data []byte) ([]Law, bool) {
	d, known := dialectOf(protocol)
	seq, simple := simpleTree(string(data))
	if !known || !simple {
		return nil, false
	}
	laws, err := readLaws(file, d, seq)
	return laws, err == nil
}

// simpleTree reads a list of mappings whose keys are indented by two spaces, and whose values go on in lines indented by four.
func simpleTree(text string) (*ast.SequenceNode, bool) {
	const continued = "    "
	seq := &ast.SequenceNode{}
	var law *ast.MappingNode
	lines := strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		line := lines[i]
		switch {
		case line == "" || line[0] == '#':
			continue
		case strings.HasPrefix(line, "- "):
			law = &ast.MappingNode{}
			seq.Values = append(seq.Values, law)
		case law == nil || !strings.HasPrefix(line, "  "):
			return nil, false
		}
		position := &token.Position{Line: i + 1}
		key, first, found := strings.Cut(line[2:], ": ")
		parts := []string{first}
		for i+1 < len(lines) && strings.HasPrefix(lines[i+1], continued) {
			i++
			parts = append(parts, lines[i][len(continued):])
		}
		value, ok := simpleValue(strings.Join(parts, " "), position)
		if !found || !ok {
			return nil, false
		}
		law.Values = append(law.Values, &ast.MappingValueNode{Key: textNode(key, position), Value: value})
	}
	return seq, len(seq.Values) > 0
}

// simpleValue reads a value whose lines have been joined.
func simpleValue(text string, position *token.Position) (ast.Node, bool) {
	if text == "true" || text == "false" {
		return ast.Bool(token.New(text, text, position)), true
	}
	if folded, ok := strings.CutPrefix(text, ">- "); ok {
		return textNode(folded, position), true
	}
	if quoted, ok := between(text, "'", "'"); ok {
		return textNode(strings.ReplaceAll(quoted, "''", "'"), position), true
	}
	if strings.HasPrefix(text, `"`) {
		unquoted, err := strconv.Unquote(text)
		return textNode(unquoted, position), err == nil
	}
	if items, ok := between(text, "[", "]"); ok {
		list := ast.Sequence(token.SequenceStart("[", position), true)
		for item := range strings.SplitSeq(items, ", ") {
			value, ok := simpleValue(item, position)
			if !ok {
				return nil, false
			}
			list.Values = append(list.Values, value)
		}
		return list, true
	}
	hasSyntax := strings.IndexAny(text, ">|'[{&*!#") == 0 || strings.Contains(text, " #")
	return textNode(text, position), !hasSyntax
}

func between(text, opening, closing string) (string, bool) {
	text, opened := strings.CutPrefix(text, opening)
	text, closed := strings.CutSuffix(text, closing)
	return text, opened && closed
}

func textNode(text string, position *token.Position) *ast.StringNode {
	return ast.String(token.String(text, text, position))
}

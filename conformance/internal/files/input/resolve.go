package input

import (
	"iter"
	"math"
	"reflect"
	"strconv"
	"strings"

	"github.com/dustin/go-humanize"
	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"
)

// A resolver rewrites what people type into what the decoder takes, guided by the types that it will be decoded into.
type resolver struct {
	env     func(string) string
	keys    map[*token.Token]string       // by a value: its key, as the start of an error
	unknown map[*token.Token]reflect.Type // by an unknown key: the struct that lacks it
	split   map[*token.Token]bool         // by an unknown key: whether it may be the rest of the text before it
}

// resolve replaces each node that will be decoded into a string by that string, and a text where a list of them is due by that list.
func (r *resolver) resolve(at *ast.Node, into reflect.Type) (err error) {
	if into.Kind() == reflect.Pointer {
		into = into.Elem()
	}
	text := into.Kind() == reflect.String
	texts := into.Kind() == reflect.Slice && into.Elem().Kind() == reflect.String
	switch n := (*at).(type) {
	case *ast.AnchorNode:
		return r.resolve(&n.Value, into)
	case *ast.TagNode:
		if text && !strings.HasPrefix(n.Start.Value, "!!") {
			return errorAt(n.Start, "put a text that begins with ! in quotes")
		}
		return r.resolve(&n.Value, into)
	case *ast.StringNode, *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode, *ast.InfinityNode, *ast.NanNode:
		if _, isText := n.(*ast.StringNode); text && !isText {
			*at = ast.String(n.GetToken())
		} else if texts {
			*at = splitList(n.GetToken())
		}
	case *ast.SequenceNode:
		for i := 0; i < len(n.Values) && into.Kind() == reflect.Slice && err == nil; i++ {
			err = r.resolve(&n.Values[i], into.Elem())
		}
	case *ast.MappingNode:
		if text && r.env != nil {
			*at, err = fromEnvironment(n, r.env)
			return err
		}
		for i := 0; i < len(n.Values) && err == nil; i++ {
			entry := n.Values[i]
			err = r.resolveEntry(entry, into)
			// Between braces a comma ends a text, and the rest of it, which may be part of a secret, is read as a key.
			if key := entry.Key.GetToken(); n.IsFlowStyle && i > 0 && r.unknown[key] != nil {
				if entry.Value.Type() == ast.NullType {
					return errorAt(key, "expected key: value, with a space after the colon; put a text that has a comma in quotes")
				}
				r.split[key] = isUnquotedText(n.Values[i-1].Value)
			}
		}
	}
	return err
}

func isUnquotedText(n ast.Node) bool {
	kind := n.GetToken().Type
	return n.Type() == ast.StringType && kind != token.SingleQuoteType && kind != token.DoubleQuoteType
}

// letterCases are the values of the tag letters, for a word that may be typed in any case.
var letterCases = map[string]func(string) string{"upper": strings.ToUpper, "lower": strings.ToLower}

func (r *resolver) resolveEntry(entry *ast.MappingValueNode, in reflect.Type) error {
	key := entry.Key.GetToken()
	switch {
	case key.Value == "<<":
		return r.resolve(&entry.Value, in)
	case in.Kind() == reflect.Map:
		return r.resolve(&entry.Value, in.Elem())
	}
	for name, f := range fields(in) {
		if name != key.Value {
			continue
		}
		r.keys[entry.Value.GetToken()] = name + ": "
		if word, ok := entry.Value.(*ast.StringNode); ok && letterCases[f.Tag.Get("letters")] != nil {
			word.Value = letterCases[f.Tag.Get("letters")](word.Value)
		}
		if size, ok := entry.Value.(*ast.StringNode); ok && f.Tag.Get("unit") == "bytes" {
			n, err := humanize.ParseBytes(size.Value)
			// The library drops commas, which would make 15 KB of 1,5KB.
			if err != nil || n > math.MaxInt32 || strings.Contains(size.Value, ",") {
				return errorAt(size.Token, "%s: expected a size below 2 GiB, as in 4096, 4KB (4000 bytes) or 4KiB", name)
			}
			digits := strconv.FormatUint(n, 10)
			entry.Value = ast.Integer(token.New(digits, digits, size.Token.Position))
		}
		return r.resolve(&entry.Value, f.Type)
	}
	r.unknown[key] = in // the decoder refuses it
	return nil
}

// splitList reads a,b as [a, b], as the flags of the command line do.
func splitList(t *token.Token) ast.Node {
	list := ast.Sequence(t, true)
	for item := range strings.SplitSeq(t.Value, ",") {
		item = strings.TrimSpace(item)
		if item != "" {
			list.Values = append(list.Values, ast.String(token.String(item, "", t.Position)))
		}
	}
	return list
}

// fields yields the fields of a struct by their keys, with those of its inline members. Other types have none.
func fields(t reflect.Type) iter.Seq2[string, reflect.StructField] {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return func(yield func(string, reflect.StructField) bool) {
		if t.Kind() != reflect.Struct {
			return
		}
		for f := range t.Fields() {
			name, options, _ := strings.Cut(f.Tag.Get("yaml"), ",")
			if name == "" {
				name = strings.ToLower(f.Name)
			}
			if options == "inline" {
				for name, inner := range fields(f.Type) {
					if !yield(name, inner) {
						return
					}
				}
			} else if name != "-" && f.IsExported() && !yield(name, f) {
				return
			}
		}
	}
}

func fromEnvironment(n *ast.MappingNode, env func(string) string) (ast.Node, error) {
	var ref struct{ Env, Prefix string }
	if err := yaml.NodeToValue(n, &ref, yaml.Strict()); err != nil || ref.Env == "" {
		return nil, errorAt(n.Start, "expected a text or {env: NAME}; put a text that begins with { in quotes")
	}
	value := env(ref.Env)
	if value == "" {
		return nil, errorAt(n.Start, "the environment variable %s is not set, or empty", ref.Env)
	}
	return ast.String(token.String(ref.Prefix+value, "", n.Start.Position)), nil
}

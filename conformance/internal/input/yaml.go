package input

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// Parse returns the one document of a YAML file, nil if it has only comments, and the file's tokens.
func Parse(data []byte) (doc ast.Node, tokens token.Tokens, err error) {
	if data, err = read(bytes.NewReader(data), MaxYAML); err != nil {
		return nil, nil, err
	}
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(data))
	if err := checkText(text); err != nil {
		return nil, nil, err
	}
	tokens = lexer.Tokenize(text)
	if err := checkNesting(tokens); err != nil {
		return nil, nil, err
	}
	file, err := parser.Parse(tokens, 0)
	if err != nil {
		return nil, nil, withoutSource(err)
	}
	for _, d := range file.Docs {
		if d.Body == nil || d.Body.Type() == ast.DirectiveType || d.Body.Type() == ast.NullType {
			continue
		}
		if doc != nil {
			return nil, nil, errorAt(d.Body.GetToken(), "a second YAML document: remove the --- before it, or make it a file of its own")
		}
		doc = d.Body
	}
	aliases := aliasCounter{sizes: map[string]int{}}
	ast.Walk(&aliases, doc)
	return doc, tokens, aliases.err
}

// Decode reads a YAML file into what v points to, and refuses unknown keys. A string gets a scalar as it was typed: 007 stays 007.
// With env, a string may also be {env: NAME, prefix: TEXT}. No error quotes a value, since any may be a secret.
func Decode(data []byte, v any, env func(name string) string) error {
	doc, _, err := Parse(data)
	if err != nil || doc == nil {
		return err
	}
	if err := resolveStrings(&doc, reflect.TypeOf(v), env); err != nil {
		return err
	}
	return withoutSource(yaml.NodeToValue(doc, v, yaml.Strict()))
}

// resolveStrings replaces each node that will be decoded into a string by that string.
func resolveStrings(at *ast.Node, into reflect.Type, env func(string) string) (err error) {
	if into == nil {
		return nil // the decoder names the unknown key
	}
	if into.Kind() == reflect.Pointer {
		into = into.Elem()
	}
	text := into.Kind() == reflect.String
	switch n := (*at).(type) {
	case *ast.AnchorNode:
		return resolveStrings(&n.Value, into, env)
	case *ast.TagNode:
		if text && !strings.HasPrefix(n.Start.Value, "!!") {
			return errorAt(n.Start, "put a text that begins with ! in quotes")
		}
		return resolveStrings(&n.Value, into, env)
	case *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode, *ast.InfinityNode, *ast.NanNode:
		if text {
			*at = ast.String(n.GetToken())
		}
	case *ast.SequenceNode:
		for i := 0; i < len(n.Values) && into.Kind() == reflect.Slice && err == nil; i++ {
			err = resolveStrings(&n.Values[i], into.Elem(), env)
		}
	case *ast.MappingNode:
		if text && env != nil {
			*at, err = fromEnvironment(n, env)
			return err
		}
		for i := 0; i < len(n.Values) && err == nil; i++ {
			err = resolveStrings(&n.Values[i].Value, typeOfKey(into, n.Values[i].Key.GetToken().Value), env)
		}
	}
	return err
}

func typeOfKey(in reflect.Type, key string) reflect.Type {
	switch {
	case key == "<<":
		return in
	case in.Kind() == reflect.Map:
		return in.Elem()
	case in.Kind() != reflect.Struct:
		return nil
	}
	for f := range in.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get("yaml"), ",")
		if options == "inline" {
			if t := typeOfKey(f.Type, key); t != nil {
				return t
			}
		} else if name == key || name == "" && strings.ToLower(f.Name) == key {
			return f.Type
		}
	}
	return nil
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

func errorAt(t *token.Token, format string, args ...any) error {
	return fmt.Errorf("[%d:%d] %s", t.Position.Line, t.Position.Column, fmt.Sprintf(format, args...))
}

// A key that lacks the space after its colon has swallowed its value.
var swallowed = regexp.MustCompile(`("[\w.-]*)[^\w."-].*"`)

// withoutSource drops the lines that the library prints around an error.
func withoutSource(err error) error {
	e, ok := errors.AsType[yaml.Error](err)
	if !ok || e.GetToken() == nil {
		return err
	}
	message := e.GetMessage()
	if strings.Contains(e.GetToken().Origin, ":\u00a0") {
		message = "a no-break space follows the colon: type an ordinary space"
	}
	if strings.HasPrefix(message, "invalid header option") {
		message = "put a text that begins with | or > in quotes"
	}
	return errorAt(e.GetToken(), "%s", swallowed.ReplaceAllString(message, `$1…"`))
}

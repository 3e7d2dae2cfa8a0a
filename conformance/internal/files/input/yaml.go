package input

import (
	"bytes"
	"errors"
	"fmt"
	"math"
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
	_, err = expandedSize(doc)
	return doc, tokens, err
}

// Decode reads a YAML file into what v points to, and refuses unknown keys. A string gets a scalar as it was typed: 007 stays 007.
// A list of strings may be written a,b, and a field with the tag unit:"bytes" as 4KB. The tag letters sets the case of a word.
// No error quotes a value, since any may be a secret.
func Decode(data []byte, v any) error { return decode(data, v, nil, math.MaxInt) }

// DecodeSettings is [Decode] for a file whose texts are within [MaxSettings], and in which a string may also be
// {env: NAME, prefix: TEXT}.
func DecodeSettings(data []byte, v any, env func(name string) string) error {
	return decode(data, v, env, MaxSettings)
}

func decode(data []byte, v any, env func(name string) string, limit int) error {
	doc, _, err := Parse(data)
	if err != nil || doc == nil {
		return err
	}
	r := resolver{env: env, keys: map[*token.Token]string{}, unknown: map[*token.Token]reflect.Type{}, split: map[*token.Token]bool{}}
	if err := r.resolve(&doc, reflect.TypeOf(v)); err != nil {
		return err
	}
	if size, _ := expandedSize(doc); size > limit { // Parse has returned any error
		return fmt.Errorf("its texts, with what aliases and variables stand for, are over the limit of %d KiB", limit>>10)
	}
	return r.explain(yaml.NodeToValue(doc, v, yaml.Strict()), reflect.TypeOf(v))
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

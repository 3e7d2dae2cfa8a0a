package input

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
)

// explain returns the decoder's error in the words of the file, not those of Go.
func (r *resolver) explain(err error, root reflect.Type) error {
	if e, ok := errors.AsType[*yaml.UnknownFieldError](err); ok {
		hint, similar := suggest(e.Token.Value, r.unknown[e.Token], root)
		if r.split[e.Token] && !similar {
			return errorAt(e.Token, "unknown field, or the rest of a text that has a comma and needs quotes%s", hint)
		}
		return fmt.Errorf("%w%s", withoutSource(err), hint)
	}
	if e, ok := errors.AsType[*yaml.TypeError](err); ok {
		return errorAt(e.Token, "%sexpected %s", r.keys[e.Token], describe(e.DstType))
	}
	if e, ok := errors.AsType[*yaml.OverflowError](err); ok {
		return errorAt(e.Token, "%sthe number is out of range", r.keys[e.Token])
	}
	if e, ok := errors.AsType[*yaml.UnexpectedNodeTypeError](err); ok && e.Expected == ast.SequenceType {
		return errorAt(e.Token, "%sexpected %s", r.keys[e.Token], describe(reflect.TypeFor[[]any]()))
	} else if ok && e.Expected == ast.MappingType {
		return errorAt(e.Token, "%sexpected %s", r.keys[e.Token], describe(reflect.TypeFor[struct{}]()))
	}
	return withoutSource(err)
}

func describe(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Pointer:
		return describe(t.Elem())
	case reflect.String:
		return "a text"
	case reflect.Bool:
		return "true or false"
	case reflect.Slice:
		return "a list, as in [a, b]"
	case reflect.Map, reflect.Struct:
		return "a mapping, as in {key: value}"
	case reflect.Float32, reflect.Float64:
		return "a number"
	}
	return "a whole number"
}

// suggest names the key that was probably meant: a similar one of the same mapping, or else one elsewhere in the file. If none is
// similar, it lists those of the mapping.
func suggest(key string, in, root reflect.Type) (hint string, similar bool) {
	if in == nil {
		return "", false
	}
	var here []string
	for name := range fields(in) {
		here = append(here, name)
	}
	elsewhere := paths(root, "")
	near, distance := nearest(key, here)
	far, farDistance := nearest(key, elsewhere)
	switch parent := far[:max(0, strings.LastIndex(far, "."))]; {
	case near != "" && distance <= farDistance+1: // a slip of one letter is likelier than the wrong place
		return fmt.Sprintf("; did you mean %q?", near), true
	case far != "" && parent == "":
		return fmt.Sprintf("; did you mean %q, at the top level?", far), true
	case far != "":
		return fmt.Sprintf("; did you mean %q, under %q?", far[len(parent)+1:], parent), true
	}
	slices.Sort(here)
	return "; the keys here are " + strings.Join(here, ", "), false
}

// paths returns all keys below a type, with dots between the levels.
func paths(t reflect.Type, prefix string) (all []string) {
	for name, f := range fields(t) {
		all = append(append(all, prefix+name), paths(f.Type, prefix+name+".")...)
	}
	return all
}

// nearest returns the path whose last key is most like key, whatever their case and separators; empty if none is much like it.
func nearest(key string, paths []string) (best string, distance int) {
	plain := strings.NewReplacer("-", "", "_", "", " ", "").Replace
	key = plain(strings.ToLower(key))
	distance = min(len(key)/3, 3) + 1
	for _, path := range paths {
		if d := levenshtein.ComputeDistance(key, plain(path[strings.LastIndex(path, ".")+1:])); d < distance {
			best, distance = path, d
		}
	}
	return best, distance
}

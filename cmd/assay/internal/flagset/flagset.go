// Package flagset derives from the declaration of a flag what would otherwise be kept in lists. A flag is a field with kong's tags, and
// with these:
//
//	in:"test fuzz"      the commands that have it, of those that embed its struct; default: all
//	suites:"brokers"    the suites on which it has an effect; see scopes in the command
//	strict:""           any other suite refuses it, and does not merely warn
//	key:"tls.ca"        the key of the profile that it overrides
//	file:""             its value names a file from where the user stands
//	again:""            the command that repeats a run has it; on a struct, all its flags
//	secret:""           that command has asterisks for its value
package flagset

import (
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"github.com/assay/assay/conformance"
)

// A Shower is the value of a flag that says itself what of it may be printed.
type Shower interface{ Shown() []string }

// each calls visit for every flag of a struct, and of the structs in it. again says that it or one of those has that tag.
func each(v reflect.Value, again bool, visit func(f reflect.StructField, value reflect.Value, again bool)) {
	for field, value := range v.Fields() {
		_, tagged := field.Tag.Lookup("again")
		_, isArgument := field.Tag.Lookup("arg")
		switch {
		case field.Type.Kind() == reflect.Struct && (field.IsExported() || field.Anonymous):
			each(value, again || tagged, visit)
		case field.IsExported() && !isArgument:
			visit(field, value, again || tagged)
		}
	}
}

var wordStart = regexp.MustCompile(`([a-z])([A-Z])`)

func nameOf(f reflect.StructField) string {
	if name := f.Tag.Get("name"); name != "" {
		return "--" + name
	}
	return "--" + strings.ToLower(wordStart.ReplaceAllString(f.Name, "$1-$2"))
}

// isRepeated reports whether a list takes one value each time that its flag is typed. Such values add to those that are there.
func isRepeated(f reflect.StructField) bool { return f.Tag.Get("sep") == "none" }

// Again returns the flags that repeat a run, as they are typed.
func Again(flags any) []string { return words(flags, false) }

// Words returns all flags of a struct that are set, as they are typed.
func Words(flags any) []string { return words(flags, true) }

func words(flags any, all bool) (typed []string) {
	each(reflect.Indirect(reflect.ValueOf(flags)), all, func(f reflect.StructField, value reflect.Value, again bool) {
		switch {
		case !again || value.IsZero():
		case value.Kind() == reflect.Bool:
			typed = append(typed, nameOf(f))
		default:
			for _, text := range shown(f, reflect.Indirect(value).Interface()) {
				typed = append(typed, nameOf(f), conformance.Quote(text))
			}
		}
	})
	return typed
}

func shown(f reflect.StructField, value any) []string {
	if _, secret := f.Tag.Lookup("secret"); secret {
		return []string{"***"}
	}
	switch value := value.(type) {
	case Shower:
		return value.Shown()
	case []string:
		if isRepeated(f) {
			return value
		}
		return []string{strings.Join(value, ",")}
	}
	return []string{fmt.Sprint(value)}
}

// Over returns flags with what they leave open taken from earlier ones.
func Over[T any](flags, earlier T) T {
	var typed []reflect.Value
	each(reflect.ValueOf(flags), false, func(_ reflect.StructField, value reflect.Value, _ bool) { typed = append(typed, value) })
	each(reflect.ValueOf(&earlier).Elem(), false, func(f reflect.StructField, value reflect.Value, _ bool) {
		override(value, f, typed[0])
		typed = typed[1:]
	})
	return earlier
}

// override gives a setting the value of a flag, if that is set.
func override(setting reflect.Value, f reflect.StructField, value reflect.Value) {
	switch {
	case value.IsZero():
	case isRepeated(f):
		setting.Set(reflect.AppendSlice(setting.Slice3(0, setting.Len(), setting.Len()), value.Convert(setting.Type())))
	default:
		setting.Set(value.Convert(setting.Type()))
	}
}

// Files returns the flags of a struct that name a file, for their values to be changed.
func Files(flags any) (files []*string) {
	each(reflect.ValueOf(flags).Elem(), false, func(f reflect.StructField, value reflect.Value, _ bool) {
		if _, isFile := f.Tag.Lookup("file"); isFile && !value.IsZero() {
			files = append(files, reflect.Indirect(value).Addr().Interface().(*string))
		}
	})
	return files
}

package flagset

import (
	"errors"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// Apply gives each key of a profile the value of its flag, if that is set.
func Apply(flags any, p *conformance.Profile) (err error) {
	p.Sections = slices.Clone(p.Sections)
	each(reflect.ValueOf(flags), false, func(f reflect.StructField, value reflect.Value, _ bool) {
		key := f.Tag.Get("key")
		if key == "" || value.IsZero() {
			return
		}
		if _, isFile := f.Tag.Lookup("file"); isFile {
			// A relative name would be looked for beside the profile.
			file, absErr := filepath.Abs(value.String())
			value, err = reflect.ValueOf(file), errors.Join(err, absErr)
		}
		if !set(p, key, func(setting reflect.Value) { override(setting, f, value) }) {
			err = errors.Join(err, fmt.Errorf("%s: the profile has no key %s", nameOf(f), key))
		}
	})
	return err
}

// set calls change with a key of the profile or of one of its sections, and reports whether there is one.
func set(p *conformance.Profile, key string, change func(reflect.Value)) bool {
	if setting := lookUp(reflect.ValueOf(p).Elem(), key); setting.IsValid() {
		change(setting)
		return true
	}
	for i, section := range p.Sections {
		changed := reflect.New(reflect.TypeOf(section)).Elem()
		changed.Set(reflect.ValueOf(section))
		if setting := lookUp(changed, key); setting.IsValid() {
			change(setting)
			p.Sections[i] = changed.Interface().(conformance.Section)
			return true
		}
	}
	return false
}

func lookUp(in reflect.Value, key string) reflect.Value {
	first, rest, isNested := strings.Cut(key, ".")
	for field, value := range in.Fields() {
		switch {
		case field.Tag.Get("yaml") != first:
		case !isNested:
			return value
		case value.Kind() == reflect.Struct:
			return lookUp(value, rest)
		}
	}
	return reflect.Value{}
}

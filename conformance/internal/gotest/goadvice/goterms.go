// Package goadvice rewrites advice for users of go test, who set Go fields where users of the command pass flags and YAML keys.
package goadvice

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// Terms maps the keys of a profile, such as http.publish, and the flags that set them to Go fields.
type Terms map[string]string

// flagKeys are the flags that are not named after the key that they set.
var flagKeys = map[string]string{"--data": "http.stream.body", "--connect-header": "headers.connect", "--subprotocol": "websocket.subprotocols"}

// Of returns the terms of a suite.
func Of(suite *conformance.Suite) Terms {
	t := Terms{"--only": "Options.Only", "--profile": "profile", "--list": "go test -v"}
	t.add("", "Profile.", reflect.TypeFor[conformance.Profile]())
	if suite.Section != nil {
		t.add("", "Section.", reflect.TypeOf(suite.Section))
	}
	for flag, key := range flagKeys {
		t[flag] = t[key]
	}
	return t
}

func (t Terms) add(keyPrefix, fieldPrefix string, of reflect.Type) {
	if of.Kind() == reflect.Pointer {
		of = of.Elem()
	}
	if of.Kind() != reflect.Struct || strings.Count(keyPrefix, ".") > 2 {
		return
	}
	for field := range of.Fields() {
		key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
		if key == "" || key == "-" {
			continue
		}
		t[keyPrefix+key] = fieldPrefix + field.Name
		if strings.Count(keyPrefix, ".") < 2 { // no flag is named after a deeper key
			t["--"+key] = fieldPrefix + field.Name
		}
		t.add(keyPrefix+key+".", fieldPrefix+field.Name+".", field.Type)
	}
}

var word = regexp.MustCompile(`[\w/-]+(\.[\w-]+)*`)

// alternatives matches the advice to set a key or else a flag, which are one field in Go.
var alternatives = regexp.MustCompile(`(((?:Section|Profile)\.[\w.]*\w)[a-z ]*?),? or (?:pass )?((?:Section|Profile)\.[\w.]*\w)`)

// Text replaces flags and dotted keys. A key of one word, such as login, may be plain English, so it stays, and a text about the
// profile names its field at the end.
func (t Terms) Text(text string) string {
	var fields []string
	text = word.ReplaceAllStringFunc(text, func(w string) string {
		if strings.HasPrefix(w, "--") || strings.Contains(w, ".") {
			return cmp.Or(t[w], w)
		}
		if field := t[w]; field != "" && w != "name" && !slices.Contains(fields, field) {
			fields = append(fields, field)
		}
		return w
	})
	text = alternatives.ReplaceAllStringFunc(text, func(both string) string {
		if m := alternatives.FindStringSubmatch(both); m[2] == m[3] {
			return m[1]
		}
		return both
	})
	if len(fields) > 0 && strings.Contains(text, "profile") {
		text += " (in Go: " + strings.Join(fields, ", ") + ")"
	}
	return text
}

// Notes returns a copy of some notes with their advice rewritten.
func (t Terms) Notes(notes []conformance.Note) []conformance.Note {
	notes = slices.Clone(notes)
	for i, n := range notes {
		notes[i].Value = t.Text(n.Value)
	}
	return notes
}

// Result returns c with the advice in its reasons rewritten. What the target sent stays as it is.
func (t Terms) Result(c conformance.CaseResult) conformance.CaseResult {
	c.Reason, c.Findings, c.Notes = t.Text(c.Reason), slices.Clone(c.Findings), t.Notes(c.Notes)
	for i, f := range c.Findings {
		c.Findings[i].Reason = t.Text(f.Reason)
	}
	return c
}

package driver

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// Effects lists the side effects of one request, in order.
type Effects []*Effect

// check validates an effect reported by an adapter.
func (d *Effect) check() error {
	switch {
	case d == nil:
		return fmt.Errorf("null")
	case !slices.Contains(didKinds(), d.Kind):
		return fmt.Errorf("unknown kind %q", d.Kind)
	case d.Tab == "":
		return fmt.Errorf("%s names no tab", d.Kind)
	case d.Kind == DidTrace && d.Name == "metrics" && d.Metrics == nil:
		return fmt.Errorf("a metrics trace event has no metrics")
	}
	return nil
}

// normalizeJSON normalizes JSON by removing white space and \u escapes, so that the output of different adapters can be compared as text.
func normalizeJSON(raw json.RawMessage) json.RawMessage {
	var compact, plain bytes.Buffer
	if json.Compact(&compact, raw) != nil {
		return raw
	}
	if !bytes.Contains(compact.Bytes(), []byte(`\u`)) {
		return compact.Bytes()
	}
	in, out := json.NewDecoder(&compact), json.NewEncoder(&plain)
	in.UseNumber()
	out.SetEscapeHTML(false)
	var value any
	if in.Decode(&value) != nil || out.Encode(value) != nil {
		return raw
	}
	return bytes.TrimSpace(plain.Bytes())
}

// String describes the effect in one line, without the tab and the time.
func (d *Effect) String() string {
	words := []string{d.Kind}
	for _, w := range []string{d.Key, d.Value, string(d.Message), d.Name, d.Topic, string(d.Data), d.Handler, d.Status, d.Error, d.Call} {
		if w != "" {
			words = append(words, w)
		}
	}
	if d.Metrics != nil {
		words = append(words, fmt.Sprintf("%+v", *d.Metrics))
	}
	for _, f := range d.Frames {
		words = append(words, f.Frame+">"+f.To)
	}
	return strings.Join(words, " ")
}

// String formats the effects on one line.
func (ds Effects) String() string {
	if len(ds) == 0 {
		return "nothing"
	}
	lines := make([]string, len(ds))
	for i, d := range ds {
		lines[i] = d.Tab + ": " + d.String()
	}
	return strings.Join(lines, "; ")
}

// Of returns the effects of the given kinds.
func (ds Effects) Of(kinds ...string) Effects {
	return ds.Where(func(d *Effect) bool { return slices.Contains(kinds, d.Kind) })
}

// By returns the effects of one tab.
func (ds Effects) By(t *Tab) Effects {
	return ds.Where(func(d *Effect) bool { return d.Tab == t.Name })
}

// For returns the effects that concern a topic: transport calls, handler calls and posts that name it.
func (ds Effects) For(topic string) Effects {
	return ds.Where(func(d *Effect) bool {
		return d.Topic == topic || d.Kind == DidPost && strings.Contains(string(d.Message), fmt.Sprintf("%q", topic))
	})
}

func (ds Effects) Where(keep func(*Effect) bool) Effects {
	var out Effects
	for _, d := range ds {
		if keep(d) {
			out = append(out, d)
		}
	}
	return out
}

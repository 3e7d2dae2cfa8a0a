// Package shrink minimises counterexamples that are stored as JSON.
package shrink

import (
	"bytes"
	"encoding/json"
	"iter"
	"maps"
	"slices"
	"time"
)

// Minimise removes array elements and object fields from v for as long as shows accepts the rest, or until the deadline.
// The zero value of each field should be its simplest.
func Minimise[V any](v V, deadline time.Time, shows func(V) bool) V {
	tried := map[string]bool{encode(v): true}
	// After a success the search goes on where it was, since what comes before has just been refused. The last pass is a whole one.
	for skip, smaller := 0, true; smaller; {
		var tree any
		decode(encode(v), &tree)
		from, at := skip, -1
		skip, smaller = 0, from > 0
		for candidate := range reductions(tree) {
			var next V
			if at++; at < from || !decode(encode(candidate), &next) || tried[encode(next)] {
				continue
			}
			if time.Now().After(deadline) {
				return v
			}
			if tried[encode(next)] = true; shows(next) {
				v, skip, smaller = next, at, true
				break
			}
		}
	}
	return v
}

func encode(v any) string {
	data, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(data)
}

func decode(text string, into any) bool {
	d := json.NewDecoder(bytes.NewBufferString(text))
	d.UseNumber() // a seed does not fit a float
	return d.Decode(into) == nil
}

// reductions yields copies of a JSON tree with one part removed, large parts first.
func reductions(tree any) iter.Seq[any] {
	return func(yield func(any) bool) {
		switch tree := tree.(type) {
		case []any:
			reduceArray(tree, yield)
		case map[string]any:
			reduceObject(tree, yield)
		}
	}
}

func reduceArray(array []any, yield func(any) bool) {
	for n := max(1, len(array)/2); n > 0; n /= 2 {
		for i := 0; i < len(array); i += n {
			if !yield(slices.Delete(slices.Clone(array), i, min(i+n, len(array)))) {
				return
			}
		}
	}
	for i, element := range array {
		for less := range reductions(element) {
			if !yield(slices.Replace(slices.Clone(array), i, i+1, less)) {
				return
			}
		}
	}
}

func reduceObject(object map[string]any, yield func(any) bool) {
	for _, key := range slices.Sorted(maps.Keys(object)) {
		changed := maps.Clone(object)
		if delete(changed, key); !yield(changed) {
			return
		}
		for less := range reductions(object[key]) {
			if changed[key] = less; !yield(changed) {
				return
			}
		}
	}
}

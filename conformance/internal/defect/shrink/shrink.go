// Package shrink minimises counterexamples.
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
			at++
			if at < from || !decode(encode(candidate), &next) || tried[encode(next)] {
				continue
			}
			if time.Now().After(deadline) {
				return v
			}
			tried[encode(next)] = true
			if shows(next) {
				v, skip, smaller = next, at, true
				break
			}
		}
	}
	return v
}

// List offers drop ever shorter runs of a list, last first, and returns the elements that it did not take.
func List[E any](list []E, drop func([]E) bool) []E {
	Runs(len(list), func(from, end int) bool {
		dropped := drop(list[from:end])
		if dropped {
			list = slices.Delete(slices.Clone(list), from, end)
		}
		return dropped
	})
	return list
}

// Runs offers the whole range of a list, then its halves, and so on down to single elements. drop reports whether it removed them.
func Runs(length int, drop func(from, end int) bool) {
	for n := length; n > 0; n = min(n/2+n%2, n-1) {
		for end := length; end > 0; end -= n {
			if from := max(0, end-n); drop(from, end) {
				length -= end - from
			}
		}
	}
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
	stopped := false
	Runs(len(array), func(from, end int) bool {
		stopped = stopped || !yield(slices.Delete(slices.Clone(array), from, end))
		return false
	})
	if stopped {
		return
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
		delete(changed, key)
		if !yield(changed) {
			return
		}
		for less := range reductions(object[key]) {
			changed[key] = less
			if !yield(changed) {
				return
			}
		}
	}
}

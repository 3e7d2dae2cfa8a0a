package parsefuzz

import "slices"

// A List is what the model reads from an input: frames or events, to which those of type T that a reader returned are compared.
type List[T any] struct {
	Len int
	// Equal reports whether got is an allowed reading of item i.
	Equal func(i int, got T) bool
	// Changed describes got as a wrong reading of item i.
	Changed func(i int, got T) *Difference
	// Missing describes the absence of item i.
	Missing func(i int) *Difference
	// Extra describes got, which stands before item i and is not in the input. i is Len behind the last item.
	Extra func(i int, got T) *Difference
}

// Exactly returns the first difference between got and the list, or nil.
func (l List[T]) Exactly(got []T) *Difference {
	for i := range max(l.Len, len(got)) {
		switch {
		case i == len(got):
			return l.Missing(i)
		case i == l.Len:
			return l.Extra(i, got[i])
		case l.Equal(i, got[i]):
		case len(got) < l.Len && l.find(i+1, got[i]) < l.Len:
			return l.Missing(i)
		case len(got) > l.Len && slices.ContainsFunc(got[i+1:], func(later T) bool { return l.Equal(i, later) }):
			return l.Extra(i, got[i])
		default:
			return l.Changed(i, got[i])
		}
	}
	return nil
}

// WholeOrAbsent is for an input that the reader may refuse in part. It may then stop, go on, or lose what it read together with the
// refused part, so any item may be absent. Those that it returns must be whole and in order.
func (l List[T]) WholeOrAbsent(got []T) *Difference {
	next := 0
	for _, one := range got {
		switch i := l.find(next, one); {
		case i < l.Len:
			next = i + 1
		case next == l.Len:
			return l.Extra(next, one)
		default:
			return l.Changed(next, one)
		}
	}
	return nil
}

// find returns the first item, from i on, of which got is a reading, or Len.
func (l List[T]) find(i int, got T) int {
	for i < l.Len && !l.Equal(i, got) {
		i++
	}
	return i
}

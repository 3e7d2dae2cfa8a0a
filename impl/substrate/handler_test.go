package substrate_test

import (
	"reflect"
	"testing"

	"github.com/assay/assay/impl/substrate"
)

// godoc does not list the fields of an embedded struct that is unexported.
func TestHandlerArgumentsDeclareTheirFields(t *testing.T) {
	for _, arg := range []any{substrate.Opening{}, substrate.Message{}, substrate.Request{}} {
		for _, name := range []string{"Peer", "Object", "ID", "Redelivered"} {
			if f, _ := reflect.TypeOf(arg).FieldByName(name); len(f.Index) != 1 {
				t.Errorf("%T does not declare %s", arg, name)
			}
		}
	}
}

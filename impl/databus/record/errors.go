package record

import "fmt"

// Limits of what is stored.
const (
	MaxID     = 256  // maximum length of a worker id or tab id, in bytes
	MaxRecord = 4096 // maximum length of a stored value, in bytes
)

// An Error reports a stored value that is not a valid record, or a record that is invalid to store.
type Error struct {
	Family  Family
	Field   string // the invalid field; empty if the whole value is invalid
	Problem string
}

// Error returns a one line description.
func (e *Error) Error() string {
	if e.Field == "" {
		return fmt.Sprintf("databus %s record: %s", e.Family, e.Problem)
	}
	return fmt.Sprintf("databus %s record: %s %s", e.Family, e.Field, e.Problem)
}

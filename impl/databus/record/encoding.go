package record

import (
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"
)

const idProblem = "is empty, longer than 256 octets or not valid UTF-8"

func isID(id string) bool { return id != "" && len(id) <= MaxID && utf8.ValidString(id) }

// encodeAny encodes v as JSON without HTML escaping, so that Go and JavaScript write the same bytes.
func encodeAny(v any) string {
	var out strings.Builder
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		panic(fmt.Sprintf("databus record: encode %T: %v", v, err))
	}
	return strings.TrimSuffix(out.String(), "\n")
}

// MaxNumber is the largest magnitude of a number in a record: the limit of exact integers in JavaScript.
const MaxNumber = 1 << 53

// decode parses a JSON object that has at least the required fields. Names are case-sensitive, as in a browser. Unknown members are
// ignored: a later release may add some, and its workers must not be taken for dead.
func decode(family Family, value string, fields []field) error {
	if len(value) > MaxRecord {
		return &Error{family, "", fmt.Sprintf("is longer than %d octets (%d)", MaxRecord, len(value))}
	}
	if flat(value, fields) {
		return nil
	}
	return general(family, value, fields)
}

// general is the slow path of decode, which parses any JSON object.
func general(family Family, value string, fields []field) error {
	var members map[string]json.RawMessage
	if err := json.Unmarshal([]byte(value), &members); err != nil {
		return &Error{family, "", "is not a JSON object: " + err.Error()}
	}
	for i := range fields {
		if err := fields[i].decode(family, members[fields[i].name]); err != nil {
			return err
		}
	}
	return nil
}

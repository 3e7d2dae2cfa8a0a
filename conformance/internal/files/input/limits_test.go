package input

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestWhatYAMLExpandsToIsLimited(t *testing.T) {
	aliased := func(bytes, times int) []byte {
		return []byte("- &a " + strings.Repeat("x", bytes) + "\n" + strings.Repeat("- *a\n", times))
	}
	long := func(string) string { return strings.Repeat("x", 100_000) }
	var list []string
	for want, err := range map[string]error{
		"aliases expand beyond the limit of 16 MiB": Decode(aliased(20_000, 900), &list),
		"over the limit of 512 KiB":                 DecodeSettings(aliased(1000, 900), &list, long),
		"variables stand for":                       DecodeSettings([]byte("- &a {env: A}\n"+strings.Repeat("- *a\n", 5)), &list, long),
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v; want %q", err, want)
		}
	}
	if err := DecodeSettings(aliased(500, 900), &list, long); err != nil || len(list) != 901 {
		t.Errorf("within the limits: %d texts, %v", len(list), err)
	}
}

func TestElementsOfLists(t *testing.T) {
	for text, want := range map[string]int{
		`{"a":1,"b":2}`:                0,
		`{"a":[{"b":1,"c":[2,3]},{}]}`: 4,
		`["[,\",\\",null]`:             2,
		`]}"[`:                         0,
	} {
		if got := elements([]byte(text)); got != want {
			t.Errorf("%s: %d, want %d", text, got, want)
		}
	}
	var list []json.RawMessage
	err := new(Budget).JSON([]byte("["+strings.Repeat("{},", maxElements)+"{}]"), &list)
	if err == nil || list != nil {
		t.Errorf("%d elements are decoded: %v", len(list), err)
	}
}

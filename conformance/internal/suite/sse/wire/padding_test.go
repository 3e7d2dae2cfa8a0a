package wire

import (
	"strings"
	"testing"
)

func TestPaddingIsEscapedAsAnyText(t *testing.T) {
	for _, letter := range []string{"s", " ", "é", `"`} {
		for _, n := range []int{0, paddingStep - 1, paddingStep, 3*paddingStep + 1} {
			for _, text := range []string{strings.Repeat(letter, n), "a &\n\xc3" + strings.Repeat(letter, n)} {
				if escapePadded(text, inQuery) != inQuery(text) || escapePadded(text, inJSON) != inJSON(text) {
					t.Errorf("%q differs", text)
				}
			}
		}
	}
}

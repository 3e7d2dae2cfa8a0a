package input

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// An element of a list becomes a whole struct in memory, however short its text: {} and null take three and five bytes.
const (
	maxElements = 1_000_000 // in all lists of one JSON text
	elementCost = 256       // bytes
)

// JSON decodes data into v, if what it expands to is within the limit of one text and within the budget.
func (b *Budget) JSON(data []byte, v any) error {
	n := elements(data)
	if n > maxElements {
		return fmt.Errorf("its lists have more elements than the limit of %d", maxElements)
	}
	if err := b.Spend(len(data) + (n+1)*elementCost); err != nil {
		return err
	}
	return json.Unmarshal(data, v)
}

// elements counts those of all lists in a JSON text, an empty list as one. The decoder finds out whether the text is valid.
func elements(data []byte) (n int) {
	var open []byte
	for i := 0; i < len(data); i++ {
		switch c := data[i]; c {
		case '"':
			i = closingQuote(data, i)
		case '[', '{':
			open = append(open, c)
			fallthrough
		case ',':
			if len(open) > 0 && open[len(open)-1] == '[' {
				n++
			}
		case ']', '}':
			open = open[:max(0, len(open)-1)]
		}
	}
	return n
}

// closingQuote returns the end of the string that begins at i, or that of data.
func closingQuote(data []byte, i int) int {
	for {
		next := bytes.IndexByte(data[i+1:], '"')
		if next < 0 {
			return len(data)
		}
		i += 1 + next
		if backslashes := i - len(bytes.TrimRight(data[:i], `\`)); backslashes%2 == 0 {
			return i
		}
	}
}

package mask

import "strings"

// A view is a text with some of its quoting taken away, so that one set of patterns finds a secret however deep it is quoted.
type view struct {
	text string
	from []int // where each byte, and the end, stands in the original; nil: at the same place
}

// unquotings are those of a shell, of JSON inside a string, of STOMP and of a URL. The first that fits is taken.
var unquotings = [][2]string{
	{`'\''`, `'`},
	{`'"'"'`, `'`},
	{`\"`, `"`},
	{`\'`, `'`},
	{`\\`, `\`},
	{`\/`, `/`},
	{`\c`, `:`},
	{`%22`, `"`},
	{`%3A`, `:`},
}

// maxQuoting is how many levels of quoting are taken away.
const maxQuoting = 4

// views returns text, and what each level of unquoting makes of it.
func views(text string) []view {
	all := []view{{text: text}}
	for len(all) <= maxQuoting && strings.ContainsAny(all[len(all)-1].text, `\%'`) {
		outer := all[len(all)-1]
		inner := outer.unquoted()
		if len(inner.text) == len(outer.text) {
			break
		}
		all = append(all, inner)
	}
	return all
}

func (v view) unquoted() view {
	var text strings.Builder
	var from []int
	for i := 0; i < len(v.text); {
		quoted, plain := v.text[i:i+1], v.text[i:i+1]
		for _, u := range unquotings {
			if strings.HasPrefix(v.text[i:], u[0]) {
				quoted, plain = u[0], u[1]
				break
			}
		}
		text.WriteString(plain)
		from = append(from, v.origin(i))
		i += len(quoted)
	}
	return view{text.String(), append(from, v.origin(len(v.text)))}
}

func (v view) origin(i int) int {
	if v.from == nil {
		return i
	}
	return v.from[i]
}

// span returns where the view stands in the original.
func (v view) span() [2]int { return [2]int{v.origin(0), v.origin(len(v.text))} }

func (v view) slice(start, end int) view {
	part := view{text: v.text[start:end]}
	for i := start; i <= end; i++ {
		part.from = append(part.from, v.origin(i))
	}
	return part
}

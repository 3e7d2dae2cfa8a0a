package mask

import "strings"

// A Part is consecutive bytes of a stream.
type Part struct {
	Data []byte
	Cut  bool // bytes are missing behind it
}

// Stream masks the parts of one direction of a connection in place. It takes them as a whole, since a secret may be split over any
// number of reads. Each of the functions sees the unmasked text, so that none removes a label that another one needs.
func Stream(parts []Part, hide ...func(string) string) {
	whole := Joined(parts)
	for _, f := range hide {
		masked := f(whole)[len(Cut):]
		for _, p := range parts {
			copyStars(p.Data, masked)
			masked = masked[len(p.Data):]
			if p.Cut {
				masked = masked[len(Cut):]
			}
		}
	}
}

// Joined returns the text that the functions of [Stream] get.
func Joined(parts []Part) string {
	whole := []byte(Cut)
	for i, p := range parts {
		whole = append(whole, p.Data...)
		if p.Cut || i == len(parts)-1 {
			whole = append(whole, Cut...)
		}
	}
	return string(whole)
}

// StreamShape is [HTTPShape] as a function for [Stream]. Behind a gap, names cannot be told from values.
func StreamShape(text string) string {
	message, _, _ := strings.Cut(text[len(Cut):], Cut)
	return Cut + HTTPShape(message) + stars(text[len(Cut)+len(message):])
}

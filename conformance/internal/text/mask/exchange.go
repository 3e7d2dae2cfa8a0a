package mask

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
)

// A Server is a target that may issue tokens. Adapters and clients are none: the keys and passcodes that they write are test data.
type Server struct {
	Nonce   string // is in the names and texts that Assay makes up
	Watched bool   // Assay sends nothing itself
}

// An Exchange masks the tokens that a server has issued in one transcript. What the server only repeats of Assay's data is the evidence,
// and stays whatever its name.
type Exchange struct {
	masker *Masker
	// sent and received have only letters and digits, so that it does not matter how a server escapes what it repeats.
	sent, received []byte
	writes         []write
	sentMore       bool // than the transcript has
	issued         []value
}

// A write has the lengths of sent and received after Assay has written.
type write struct{ sent, received int }

// NewExchange returns an empty exchange. Add all of its data, then call Learn for each stream, and then mask.
func (m *Masker) NewExchange() *Exchange { return &Exchange{masker: m} }

func (x *Exchange) withServer() bool { return x.masker != nil && x.masker.Server != nil }

// Foreign reports whether the data of a direction of a transcript may have issued tokens.
func (x *Exchange) Foreign(direction string) bool {
	return x.withServer() && (direction == "<" || x.masker.Server.Watched)
}

// Add takes the next record.
func (x *Exchange) Add(direction string, p Part) {
	if x.Foreign(direction) {
		x.received = appendAlphanumeric(x.received, string(p.Data))
	} else if x.withServer() {
		x.sent, x.sentMore = appendAlphanumeric(x.sent, string(p.Data)), x.sentMore || p.Cut
		x.writes = append(x.writes, write{len(x.sent), len(x.received)})
	}
}

func appendAlphanumeric(to []byte, text string) []byte {
	for i := range len(text) {
		if isAlphanumeric(text[i]) {
			to = append(to, byte(unicode.ToLower(rune(text[i]))))
		}
	}
	return to
}

// searchKey has the name too if the text alone would be found by chance.
func searchKey(name, text string) []byte {
	if key := appendAlphanumeric(nil, text); len(key) >= minDistinct {
		return key
	}
	return appendAlphanumeric(nil, name+text)
}

// sentFirst reports whether Assay wrote a value before the server did. It may also send an issued one back, as the id of an event.
func (x *Exchange) sentFirst(v value) bool {
	return slices.ContainsFunc(spellings(v.text), func(text string) bool {
		key := searchKey(v.name, text)
		at := bytes.Index(x.sent, key)
		if at < 0 || len(key) == 0 {
			return false
		}
		first := slices.IndexFunc(x.writes, func(w write) bool { return w.sent > at })
		return !bytes.Contains(x.received[:x.writes[first].received], key)
	})
}

// Learn returns a foreign stream with its issued values masked, and tells the masker their tokens.
func (x *Exchange) Learn(stream string) string {
	return acrossChunks(stream, func(text string) string {
		values, nonce := slices.DeleteFunc(valuesIn(text), x.sentFirst), x.masker.Server.Nonce
		for _, v := range values {
			// One that may be Assay's own after all would be masked in every other case, and cost them their scripts.
			mayBeOwn := x.sentMore && !v.inHead || nonce != "" && strings.Contains(v.text, nonce)
			if !mayBeOwn {
				x.masker.notice(v.tokens())
			}
		}
		x.issued = append(x.issued, values...)
		return hideValues(text, values)
	})
}

// Text is [Masker.Text] for a text in Assay's words that may quote the server.
func (x *Exchange) Text(text string) string {
	if !x.withServer() {
		return x.masker.Text(text)
	}
	quoted := slices.DeleteFunc(inData(text), func(v value) bool {
		return x.sentFirst(v) || v.naming != credential && Ordinary(v.text) && !bytes.Contains(x.received, searchKey(v.name, v.text))
	})
	out := []byte(x.masker.With(func(text string) string { return hideValues(text, quoted) }, text))
	for _, v := range x.issued {
		v.hideBehindName(out, text)
	}
	return string(out)
}

// AcrossChunks is [Masker.Text] for a stream in which the size of an HTTP chunk may stand within a secret.
func (m *Masker) AcrossChunks(stream string) string {
	if !chunkBoundary.MatchString(stream) {
		return m.Text(stream)
	}
	return m.With(func(text string) string { return acrossChunks(text, m.Text) }, stream)
}

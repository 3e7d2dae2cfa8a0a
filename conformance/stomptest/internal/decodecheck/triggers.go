package decodecheck

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// Protocol is STOMP.
var Protocol = parsefuzz.Protocol{Name: "stomp", Triggers: triggers}

func triggers(input []byte) []parsefuzz.Trigger {
	d := draftOf(input)
	var body, header, headers int
	for _, f := range d.frames {
		body, headers = max(body, len(f.body)), max(headers, len(f.headers))
		for _, h := range f.headers {
			header = max(header, len(h.Name), len(h.Value))
		}
	}
	return slices.Concat(
		parsefuzz.Sizes("a body of over %d bytes", body, func(most int) [][]byte {
			return write(eachFrame(func(f *draftFrame) { f.body = parsefuzz.Cut(f.body, most) })(d)...)
		}, aBody),
		parsefuzz.Sizes("a header of over %d bytes", header, func(most int) [][]byte {
			return write(eachText(func(text string) string { return parsefuzz.Cut(text, most) })(d)...)
		}),
		parsefuzz.Sizes("over %d headers", headers, func(most int) [][]byte {
			return write(eachFrame(func(f *draftFrame) { f.headers = f.headers[:min(most, len(f.headers))] })(d)...)
		}, severalHeaders),
		parsefuzz.Edited(d, edits, write),
	)
}

// The triggers that others imply.
const aBody, aLength, severalHeaders = "a body", "content-length", "several headers"

var edits = []parsefuzz.Edit[draft]{
	{Name: "an invalid or unfinished frame", Without: withoutRest},
	{Name: "several frames", Alone: "SEND\nk:v\n\n\x00SEND\nk:v\n\n\x00", Without: eachAlone},
	{Name: "a heart-beat", Alone: "SEND\nk:v\n\n\x00\n", Without: withoutHeartBeats},
	{Name: "CRLF line endings", Alone: "SEND\r\nk:v\r\n\r\n\x00", Without: withoutCRs},
	{Name: "a handshake", Without: withoutCommands("CONNECT", "STOMP", "CONNECTED")},
	{Name: "a command of a server", Alone: "MESSAGE\nk:v\n\n\x00", Without: withoutCommands("MESSAGE", "RECEIPT", "ERROR")},
	{Name: "a client's command other than SEND", Without: withoutCommands(
		"SUBSCRIBE", "UNSUBSCRIBE", "ACK", "NACK", "BEGIN", "COMMIT", "ABORT", "DISCONNECT",
	)},
	{Name: "no header", Alone: "SEND\n\n\x00", Without: eachFrame(func(f *draftFrame) {
		if !f.length.present {
			f.needHeader()
		}
	})},
	{Name: severalHeaders, Alone: "SEND\nk:v\nl:w\n\n\x00", Without: eachHeaderAlone},
	{Name: "a repeated header", Implies: []string{severalHeaders}, Without: eachFrame(func(f *draftFrame) {
		seen := map[string]bool{}
		f.headers = slices.DeleteFunc(f.headers, func(h stompcodec.Header) (repeated bool) {
			repeated, seen[h.Name] = seen[h.Name], true
			return repeated
		})
	})},
	{Name: aLength, Without: eachFrame(func(f *draftFrame) {
		if f.length.present {
			f.length, f.body = lengthHeader{}, parsefuzz.Replaced(f.body, isNUL)
			f.needHeader()
		}
	})},
	{Name: "leading zeros in content-length", Implies: []string{aLength}, Without: eachFrame(func(f *draftFrame) { f.length.zeros = 0 })},
	{Name: aBody, Alone: "SEND\nk:v\n\na\x00", Without: eachFrame(func(f *draftFrame) { f.body = "" })},
	{Name: "a NUL in a body", Implies: []string{aBody, aLength}, Without: withoutInBodies(isNUL)},
	{Name: "white space in a body", Implies: []string{aBody}, Without: withoutInBodies(unicode.IsSpace)},
	{Name: "a body that is not ASCII", Implies: []string{aBody}, Without: withoutInBodies(parsefuzz.NotASCII)},
	{Name: "an escape", Alone: "SEND\nk:\\c\\\\\\n\\r\n\n\x00", Without: withoutCharacters(func(r rune) bool { return r == '\\' })},
	{Name: "an empty header value", Alone: "SEND\nk:\n\n\x00", Without: eachText(func(text string) string { return cmp.Or(text, "v") })},
	{Name: "white space around a name or value", Alone: "SEND\n k : v \n\n\x00", Without: eachText(parsefuzz.Unpadded)},
	{Name: "a colon in a value", Without: withoutCharacters(func(r rune) bool { return r == ':' })},
	{Name: "a header that is not ASCII", Alone: "SEND\nk:\u00e9\n\n\x00", Without: withoutCharacters(parsefuzz.NotASCII)},
	{Name: "punctuation in a header", Without: withoutCharacters(func(r rune) bool {
		return parsefuzz.Sign(r) && !unicode.IsSpace(r) && r != ':' && r != '\\'
	})},
	{Name: "a capital in a header", Alone: "SEND\nK:V\n\n\x00", Without: withoutCharacters(func(r rune) bool { return r >= 'A' && r <= 'Z' })},
}

type edit = func(draft) []draft

func isNUL(r rune) bool { return r == 0 }

func (f *draftFrame) needHeader() {
	if len(f.headers) == 0 {
		f.headers = []stompcodec.Header{{Name: "k", Value: "v"}}
	}
}

func eachFrame(change func(*draftFrame)) edit {
	return func(d draft) []draft {
		d.frames = parsefuzz.Changed(d.frames, func(f draftFrame) (draftFrame, bool) {
			other := f
			other.headers = slices.Clone(f.headers)
			change(&other)
			return other, !f.equals(other)
		})
		if d.frames == nil {
			return nil
		}
		return []draft{d}
	}
}

// eachText changes the names and the values of headers.
func eachText(change func(string) string) edit {
	return eachFrame(func(f *draftFrame) {
		for i, h := range f.headers {
			f.headers[i] = stompcodec.Header{Name: change(h.Name), Value: change(h.Value)}
		}
	})
}

func withoutCharacters(unusual func(rune) bool) edit {
	return eachText(func(text string) string { return parsefuzz.Replaced(text, unusual) })
}

func withoutInBodies(unusual func(rune) bool) edit {
	return eachFrame(func(f *draftFrame) { f.body = parsefuzz.Replaced(f.body, unusual) })
}

// withEOLs is eachFrame for a change that also replaces the EOLs before the first frame.
func withEOLs(d draft, before string, change func(*draftFrame)) []draft {
	changesBefore := d.before != before
	d.before = before
	if changed := eachFrame(change)(d); changed != nil || !changesBefore {
		return changed
	}
	return []draft{d}
}

func withoutHeartBeats(d draft) []draft {
	return withEOLs(d, "", func(f *draftFrame) { f.behind = "" })
}

func withoutCRs(d draft) []draft {
	return withEOLs(d, strings.ReplaceAll(d.before, "\r", ""), func(f *draftFrame) {
		f.behind, f.ending = strings.ReplaceAll(f.behind, "\r", ""), "\n"
	})
}

func withoutRest(d draft) []draft {
	if d.rest == "" {
		return nil
	}
	d.rest = ""
	return []draft{d}
}

func eachAlone(d draft) (drafts []draft) {
	if len(d.frames) > 1 {
		for _, f := range parsefuzz.Ends(d.frames) {
			drafts = append(drafts, draft{d.before, []draftFrame{f}, d.rest})
		}
	}
	return drafts
}

func eachHeaderAlone(d draft) (drafts []draft) {
	most := 0
	for _, f := range d.frames {
		most = max(most, len(parsefuzz.Ends(f.headers)))
	}
	for i := range most {
		drafts = append(drafts, eachFrame(func(f *draftFrame) {
			if ends := parsefuzz.Ends(f.headers); len(ends) > 1 {
				f.headers = []stompcodec.Header{ends[i%len(ends)]}
			}
		})(d)...)
	}
	return drafts
}

// withoutCommands puts SEND in their place. A handshake may have colons and backslashes that SEND would have to escape.
func withoutCommands(commands ...string) edit {
	return eachFrame(func(f *draftFrame) {
		if !slices.Contains(commands, f.command) {
			return
		}
		for i, h := range f.headers {
			if f.command == "CONNECT" || f.command == "CONNECTED" {
				f.headers[i] = stompcodec.Header{Name: plainText.Replace(h.Name), Value: plainText.Replace(h.Value)}
			}
		}
		f.command = "SEND"
	})
}

var plainText = strings.NewReplacer(":", "x", `\`, "x")

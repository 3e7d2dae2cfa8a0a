package scenario

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/files/input"
)

var (
	clientCommands = strings.Fields("CONNECT STOMP SEND SUBSCRIBE UNSUBSCRIBE ACK NACK BEGIN COMMIT ABORT DISCONNECT")
	serverCommands = strings.Fields("CONNECTED MESSAGE RECEIPT ERROR")
	commands       = slices.Concat(clientCommands, serverCommands)

	// freshNames may end with digits. lineNames stand for whole header lines.
	freshNames = []string{"queue", "topic", "place", "unique", "tx", "name", Fresh}
	fixedNames = []string{"host", "version"}
	lineNames  = []string{"login", "profile"}
)

// sent reads what a step sends.
func (p *parser) sent(l *line) (f Frame) {
	if l.takes("raw") {
		for l.atQuote() {
			f.Body = append(f.Body, p.text(l, "", true)...)
		}
		if f.Body.Abridged(0).String() == "" {
			l.fail(`raw needs bytes in quotes, as in: raw "BOGUS\n\n\0"`)
		}
		return f
	}
	f.Command = l.oneOf("frame that a client sends", append(slices.Clip(clientCommands), "raw")...)
	if (f.Command == "ACK" || f.Command == "NACK") && identifier.MatchString(l.peek()) {
		f.Settles = l.word()
		p.requireCapture(l, f.Settles)
	}
	p.parts(l, &f, false)
	return f
}

func endsFrame(word string) bool {
	return slices.Contains([]string{"", "|", "=", "->", "as", "within", "with", "after"}, word) || lawShape.MatchString(word)
}

// parts reads the headers and the body of a frame.
func (p *parser) parts(l *line, f *Frame, isPattern bool) {
	// Unlike a body, a header is looked at before any play.
	defer func() {
		for _, h := range f.Headers {
			for _, part := range slices.Concat(h.Name, h.Value) {
				p.spend(l, part.Again*len(part.Literal))
			}
		}
	}()
	for !endsFrame(l.peek()) && !(p.Model && slices.Contains(additions, l.peek())) {
		switch word, quoted := l.peek(), l.atQuote(); {
		case isPattern && l.takes("contains"):
			f.Contains = append(f.Contains, p.quoted(l, word))
		case isPattern && l.takes("lacks"):
			f.Lacks = append(f.Lacks, p.quoted(l, word))
		case slotWord.MatchString(word):
			f.Slot = p.slot(l)
		case strings.HasPrefix(word, "!"):
			l.rest = l.rest[1:]
			f.Headers = append(f.Headers, Header{Name: p.text(l, ":", false), Absent: true})
		default:
			text := p.text(l, ":", false)
			switch named := strings.HasPrefix(l.rest, ":"); {
			case named && !quoted && hasLiteral(text, `{}[]<>"'`):
				l.fail(`%s is no header; a body needs quotes, as in: '{"n":1}'`, shown(word))
			case named && !quoted && strings.EqualFold(text.String(), "body"):
				l.fail(`a body has no name: write "text" in place of body:"text". A header of that name is "body":text`)
			case named:
				l.rest = l.rest[1:]
				f.Headers = append(f.Headers, p.header(l, text, isPattern))
			case !quoted:
				l.fail(`%s is neither a header nor a body; write name:value, name:"a value with spaces" or "a body"`, shown(word))
			default:
				f.Body = append(f.Body, text...)
			}
		}
		if !atSpace(l) {
			l.fail(`a space is missing; inside quotes, write a quote as \", or put the text in '…'`)
		}
	}
}

func hasLiteral(text Text, chars string) bool {
	return slices.ContainsFunc(text, func(p Part) bool { return strings.ContainsAny(p.Literal, chars) })
}

func atSpace(l *line) bool {
	r, size := utf8.DecodeRuneInString(l.rest)
	return size == 0 || unicode.IsSpace(r)
}

func (p *parser) header(l *line, name Text, isPattern bool) Header {
	if atSpace(l) {
		l.fail(`the value of %s has to follow its colon at once; write an empty one as ""`, shown(name.String()))
	}
	if isPattern && l.takes("*") {
		return Header{Name: name, Any: true}
	}
	return Header{Name: name, Value: p.text(l, "", false)}
}

func (p *parser) quoted(l *line, keyword string) Text {
	if !l.atQuote() {
		l.fail("%s needs a text in quotes", keyword)
	}
	return p.text(l, "", false)
}

// repeat makes a text stand so many times, and counts it.
func (p *parser) repeat(l *line, text Text, times int) {
	size := len(text.String())
	if times != 1 && len(text) > 1 {
		l.fail("a text with a name in it cannot be repeated")
		return
	}
	run := Part{Again: times - 1}
	if times != 1 {
		run.Literal = text[0].Literal
	}
	if !p.runs[run] { // a body counts once, however often it is sent and expected
		if size > 0 && times > (input.MaxExpanded-p.bytes)/size {
			l.fail("the texts of a file have at most %d MiB in all", input.MaxExpanded>>20)
			return
		}
		p.bytes += size * times
	}
	if l.bytes += size * times; l.bytes > maxLineBytes {
		l.fail("the texts of a line have at most %d MiB in all", maxLineBytes>>20)
		return
	}
	p.spend(l, size+partCost*len(text))
	switch {
	case times == 0:
		text[0] = Part{}
	case times > 1:
		text[0], p.runs[run] = run, true
	}
}

// text reads a text, repeats it, and checks its names.
func (p *parser) text(l *line, stops string, isRaw bool) Text {
	text, times := l.text(stops)
	p.repeat(l, text, times)
	for _, part := range text {
		capture, _, ofCapture := strings.Cut(part.Name, ".")
		switch {
		case part.Name == "", slices.Contains(fixedNames, part.Name), isRaw && slices.Contains(lineNames, part.Name):
		case p.Model && slices.Contains(modelNames, part.Name):
		case namesTime(part.Name) && !p.captures[capture]:
			if _, valid := Offset(part.Name); !valid {
				l.fail("{%s} is no time from now; write it like {now+500ms}", part.Name)
			}
		case ofCapture:
			p.requireCapture(l, capture)
		case slices.Contains(lineNames, part.Name):
			l.fail("{%s} is for raw bytes; a frame gets those headers by itself", part.Name)
		case slices.Contains(freshNames, KindOf(part.Name)):
			if p.names[part.Name] = true; len(p.names) > maxNames {
				l.fail("a scenario has at most %d names", maxNames)
			}
		default:
			l.unknown(part.Name, `name that braces can hold (write a brace as "\{")`, slices.Concat(freshNames, fixedNames))
		}
	}
	return text
}

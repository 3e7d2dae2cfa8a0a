package recording

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"
	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// An omission is a reason why a part of the traffic is in no scenario.
type omission int

const (
	repeatedMessage omission = iota
	repeatedSubscription
	repeatedConversation
	late
	unused
	cutOff
	tooManyKinds
	raced
	unexplained
	abandoned
	indistinct
	tooSlow
	tooLarge
	largeBody
	bodyIsRead
	forServerCode
	refusedLogin
	unknownCommand
	stray
	unread
	disguised
)

// The omissions up to cutOff are harmless: a play of what is kept shows all that they could.
func (o omission) isHarmless() bool { return o <= cutOff }

var omissions = map[omission]struct{ noun, why string }{
	repeatedMessage:      {"message", "like those that are kept"},
	repeatedSubscription: {"subscription", "like those that are kept"},
	repeatedConversation: {"conversation", "like one that is kept"},
	late:                 {"MESSAGE frame", "that came after the application had ended the subscription"},
	unused:               {"delivery", "to a consumer that left the message to a later one"},
	cutOff:               {"end", "of a connection by the broker, for no reason that a frame shows"},
	tooManyKinds:         {"message", "of new kinds, after the recording was full"},
	raced:                {"message", "sent while a subscription began or ended, so that timing decided who got it"},
	unexplained:          {"message", "that a watched consumer did not get or finish, perhaps because of a client that bypasses the watch"},
	abandoned:            {"delivery", "that a consumer never acknowledged, and that another broker may hold back or give to another"},
	indistinct:           {"message", "with equal bodies, of which a consumer gave some back"},
	tooSlow:              {"message", fmt.Sprint("with an expiry or a delay that takes more than ", longestWait)},
	tooLarge:             {"message", "with too many clients or headers for a scenario"},
	largeBody:            {"body", fmt.Sprint("of more than ", maxKeptBody>>10, " KiB, written as a filler")},
	bodyIsRead:           {"message", "whose body a selector or a transformation reads, which needs --bodies"},
	forServerCode:        {"message or subscription", "under /app/ or /user/, to which the server's own code gives a meaning"},
	refusedLogin:         {"connection", "that the broker refused, since logins are not recorded"},
	unknownCommand:       {"frame", "with a malformed head, or a command that STOMP does not define"},
	stray:                {"frame", "outside a session, or about a message or a transaction that was not open"},
	unread:               {"connection", "from the point on where the watch could not read it"},
	disguised:            {"secret", "that recurs in a header or a body, where a made-up word stands for it"},
}

// leftOut counts the omissions.
type leftOut map[omission]int

func (l leftOut) lines() (lines []scenario.Omission) {
	for _, o := range slices.Sorted(maps.Keys(l)) {
		text := omissions[o]
		nouns := strings.Split(text.noun, " or ")
		for i, noun := range nouns {
			nouns[i] = english.PluralWord(l[o], noun, "")
		}
		line := fmt.Sprintf("%s %s %s", humanize.Comma(int64(l[o])), strings.Join(nouns, " or "), text.why)
		lines = append(lines, scenario.Omission{Text: line, Harmless: o.isHarmless()})
	}
	return lines
}

// commands are those of STOMP, the commonest first.
var commands = [...]string{
	"SEND", "MESSAGE", "ACK", "RECEIPT", "NACK", "BEGIN", "COMMIT", "ABORT", "SUBSCRIBE", "UNSUBSCRIBE", "CONNECT", "STOMP", "CONNECTED", "DISCONNECT", "ERROR",
}

// A census counts frames by command. What the watch has seen, less what has become a step, is left out, whichever rule has dropped it.
type census [len(commands)]int

func (c *census) add(command string, n int) {
	if i := slices.Index(commands[:], command); i >= 0 {
		c[i] += n
	}
}

// line is harmless, since the other lines give the reasons. It is empty if no frame is left out.
func (c *census) line() []scenario.Omission {
	var counts []string
	for i, n := range c {
		if n > 0 {
			counts = append(counts, humanize.Comma(int64(n))+" "+commands[i])
		}
	}
	if counts == nil {
		return nil
	}
	return []scenario.Omission{{Text: "these frames in all: " + strings.Join(counts, ", "), Harmless: true}}
}

// subtractFrom takes the frames that have become steps out of a census, apart from those that an earlier scenario has too.
func (w *writer) subtractFrom(c *census, earlier map[any]bool) {
	once := func(key any, commands ...string) {
		for _, command := range commands {
			if !earlier[key] {
				c.add(command, -1)
			}
		}
		earlier[key] = true
	}
	for e := range w.withoutReceipt {
		once(e, e.frame().Command)
	}
	for e := range w.written {
		if once(e, e.frame().Command); e.receipted.happened() {
			once(&e.receipted, "RECEIPT")
		}
	}
	for _, conn := range w.connections {
		if once(conn, conn.connect.Command, "CONNECTED"); w.written[conn.refused] {
			once(&conn.refused, "ERROR")
		}
	}
}

package recording

import (
	"fmt"
	"maps"
	"slices"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"
)

// An omission is a reason why a part of the traffic is in no scenario.
type omission int

const (
	repeatedMessage omission = iota
	repeatedSubscription
	repeatedConversation
	tooManyKinds
	raced
	unexplained
	tooSlow
	tooLarge
	largeBody
	refusedLogin
	unknownCommand
	unread
)

var omissions = map[omission]struct{ noun, why string }{
	repeatedMessage:      {"message", "like those that are kept"},
	repeatedSubscription: {"subscription", "like those that are kept"},
	repeatedConversation: {"conversation", "like one that is kept"},
	tooManyKinds:         {"message", "of new kinds, after the recording was full"},
	raced:                {"message", "sent while a subscription began or ended, so that timing decided who got it"},
	unexplained:          {"message", "that a watched consumer did not get or finish, perhaps because of a client that bypasses the watch"},
	tooSlow:              {"message", fmt.Sprint("with an expiry or a delay that takes more than ", longestWait)},
	tooLarge:             {"message", "with too many clients or headers for a scenario"},
	largeBody:            {"body", fmt.Sprint("of more than ", maxKeptBody>>10, " KiB, written as a filler")},
	refusedLogin:         {"connection", "that the broker refused, since logins are not recorded"},
	unknownCommand:       {"frame", "with a command that STOMP does not define"},
	unread:               {"connection", "from the point on where the watch could not read it"},
}

// leftOut counts the omissions.
type leftOut map[omission]int

func (l leftOut) lines() (lines []string) {
	for _, o := range slices.Sorted(maps.Keys(l)) {
		text := omissions[o]
		lines = append(lines, fmt.Sprintf("%s %s %s", humanize.Comma(int64(l[o])), english.PluralWord(l[o], text.noun, ""), text.why))
	}
	return lines
}

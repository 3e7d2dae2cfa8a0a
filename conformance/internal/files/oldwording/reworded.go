// Package oldwording keeps fingerprints stable. A baseline entry without a checks field knows a deviation only by a hash of its wording,
// so a check whose reason differs from the released one is listed here. make compat names the reasons that are missing.
package oldwording

import (
	"slices"
	"strings"
)

// A Change is a reason, or a constant part of one, as it was released and as it reads now.
type Change struct {
	Released string
	Now      string // empty: the check is gone
}

// Changes are all of them.
var Changes = slices.Concat(removed, conditions, substrate, databus)

// The reason of a generator ends with the conditions of its headline.
var conditions = []Change{
	{Released: "one event has several things", Now: "one event has a whole tool call, or text beside the role or the ending"},
}

var removed = []Change{
	{Released: "a message arrives"},
	{Released: "the destination still works"},
	{Released: "a message outside the transaction arrives"},
	{Released: "the other subscriber gets the message"},
	{Released: "the experiment cannot be made over "},
	{Released: "three messages arrive before the "},
	{Released: "five messages arrive before the first ACK"},
	{Released: "DISCONNECT is answered"},
	{Released: "connecting once more"},
	{Released: "the frame is valid in its session"},
	// This one reads as it did, and is only put together in another way.
	{Released: "messages are %s, which the expected guarantees allow"},
	// These were checks of the reference client alone, which now takes the path of stated limits.
	{Released: "1024 events fit"},
	{Released: "all of them are queued"},
	{Released: "the 1025th event closes the connection"},
	{Released: "256 waiters are allowed"},
	{Released: "the 257th waiter is refused"},
	{Released: "overflow is handled by closing"},
	// These were checks of generators, to which no baseline applied.
	{Released: "a body arrives unchanged"},
	{Released: "a user header arrives unchanged"},
	{Released: "a user header is passed on"},
	{Released: "a user header keeps the white space at its ends"},
	{Released: "of a repeated header the first value counts"},
	{Released: "a valid ack mode is accepted"},
	{Released: "the ACK of an unsettled message is accepted"},
	{Released: "the NACK of an unsettled message is accepted"},
	{Released: "a message that was acknowledged, or needs no ACK, does not come back"},
	{Released: "redelivery is the server's choice"},
	{Released: "a message reaches every subscriber of a topic, and one of a queue, whatever its size and their ack modes"},
}

// Original returns a reason in its released wording.
func Original(reason string) string {
	for _, c := range Changes {
		if c.Now != "" {
			reason = strings.Replace(reason, c.Now, c.Released, 1)
		}
	}
	return reason
}

package client

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A client that ends a counted body at a NUL takes any length for it.
var failsAtNUL = driver.Symptom{Cause: driver.BodyWithNUL.Cause()}

var takesWrongLength = driver.Accepts("Delivers a MESSAGE whose content-length does not match its body").After(driver.CutsAtNUL, failsAtNUL)

// lengthened is a MESSAGE with the body abcd and a content-length.
func lengthened(value string) deviant {
	return deviant{fmt.Sprintf("content-length:%q", value), "content-length:" + value, func(s *driver.Subscription) string { return raw(s, "content-length:"+value+"\n", "abcd") }}
}

func lengths(values ...string) []deviant {
	var out []deviant
	for _, v := range values {
		out = append(out, lengthened(v))
	}
	return out
}

func clientDeviantLengthCases() []conformance.Case {
	return []conformance.Case{
		deviantCase("stomp/client/deviant/length-is-a-number", "a content-length that is no number is refused by the reference",
			traits.AllVersions, driver.Accepts("Accepts a content-length that is not a number"),
			"STOMP-BODY-010", (*driver.T).Broken, "content-length is a number in decimal digits",
			lengths("", "0x4", "4.0", "four", "4;", "4a")...),
		{
			ID:       "stomp/client/deviant/length-has-no-sign",
			Title:    "a content-length has digits only",
			Laws:     []string{"STOMP-HDR-007", "STOMP-BODY-010"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				tries(c, driver.Accepts("Accepts spaces around the number in content-length").After(driver.TrimsValues, driver.CutsAtNUL),
					"STOMP-HDR-007", "a value is not trimmed: with a space beside it, a content-length is no number", c.Tolerated, lengths(" 4", "4 ")...)
				// No text forbids the sign, as long as the number is read.
				tries(c, driver.Accepts("Accepts a plus sign in content-length"), "STOMP-BODY-010", "content-length is digits, without a sign", c.Broken, lengths("+4")...)
			}),
		},
		{
			ID:       "stomp/client/deviant/length-is-not-negative",
			Title:    "a negative content-length is no length of a body",
			Laws:     []string{"STOMP-BODY-003"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				eachLength(c, "a negative content-length", "no body has a negative number of octets", c.Tolerated, "-1", "-4", "-2147483649")
			}),
		},
		{
			ID:       "stomp/client/deviant/length-wraps-around",
			Title:    "a content-length too large for a machine word is not read as a small one",
			Laws:     []string{"STOMP-BODY-003"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				// 2^32+4, 2^64+4: each the length of the body modulo a machine word; and one beyond any word.
				eachLength(c, "a content-length that overflows an integer", "a body has exactly the counted octets, however large the number", c.Broken,
					"4294967300", "18446744073709551620", "9223372036854775808", strings.Repeat("9", 40))
			}),
		},
		{
			ID:       "stomp/client/deviant/length-too-short",
			Title:    "a NUL stands behind the counted octets of a body",
			Laws:     []string{"STOMP-BODY-004"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				for _, v := range []string{"0", "2", "3"} {
					s := c.Listening()
					r := reacts(s, raw(s, "content-length:"+v+"\n", "abcd"))
					s.Conn.Close()
					miscounted(c, v, r)
					if r.stuck {
						return
					}
				}
			}),
		},
		{
			ID:       "stomp/client/deviant/length-counts-the-nul",
			Title:    "a content-length that counts the NUL behind the body",
			Laws:     []string{"STOMP-BODY-004"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				s := c.Listening()
				miscounted(c, "5", reacts(s, raw(s, "content-length:5\n", "abcd")))
			}),
		},
		{
			ID:       "stomp/client/deviant/length-beyond-the-end",
			Title:    "a MESSAGE is not whole before its counted octets have come, even at the end",
			Laws:     []string{"STOMP-BODY-003"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				for _, v := range []string{"1000", "6"} {
					s := c.Listening()
					s.Conn.RawString(raw(s, "content-length:"+v+"\n", "abcd"))
					before := watch(s)
					s.Conn.HangUp()
					after := watch(s)
					for _, e := range append(before.wrong, after.wrong...) {
						c.Broken(conformance.Break{
							Law: "STOMP-BODY-003", Reason: "a body has exactly the counted octets; before they have come there is nothing to deliver",
							Expected: "content-length:" + v + " on 4 octets: no message", Seen: e.String(),
							Symptom: driver.Accepts("Delivers a MESSAGE whose body is shorter than its content-length").After(driver.CutsAtNUL, failsAtNUL, takesPart("MESSAGE")),
						})
					}
					if after.stuck {
						return
					}
				}
			}),
		},
		{
			ID:       "stomp/client/deviant/length-repeated",
			Title:    "of a repeated content-length the first counts, if any",
			Laws:     []string{"STOMP-HDR-009"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				// The second value would end the body at the NUL inside.
				s := c.Listening()
				r := reacts(s, raw(s, "content-length:6\ncontent-length:4\n", "abcd\x00b"))
				if len(r.wrong) == 0 {
					c.Note("two values", "stricter than the rule: %s", r)
					return
				}
				c.Matches(c.ShownBody("abcd\x00b", r.wrong[0]), "STOMP-HDR-009", "of a repeated content-length the first counts the body", "abcd\x00b", r.wrong[0].Body)
			}),
		},
	}
}

// eachLength gives a body of four octets lengths that it cannot have, each in a session of its own, with a good message in the
// same packet. To wait for the rest, and to refuse what no memory holds, are both right; a message of the four octets is
// judged by four, and one that holds octets of the good message is wrong in any case.
func eachLength(c *driver.T, what, reason string, four func(conformance.Break), values ...string) {
	for _, d := range lengths(values...) {
		s := c.Listening()
		c.Step()
		s.Conn.RawString(d.octets(s) + string(s.MessageFrame(behind).Encode(s.Conn.Version)))
		r := watch(s)
		s.Conn.Close()
		c.Note(d.name, "%s", r)
		for _, e := range r.wrong {
			judge, symptom := four, driver.Because(what, driver.Accepts("Delivers a MESSAGE with "+what))
			if e.Body != "abcd" {
				judge, symptom.Consequence, symptom.Headline = c.Broken, conformance.LosesData, "Delivers a corrupt body for a MESSAGE with "+what
			}
			symptom.Evidence = d.line
			judge(conformance.Break{
				Law: "STOMP-BODY-003", Reason: reason, Expected: d.name + ": no message", Seen: d.name + ": " + e.String(), Symptom: symptom.After(driver.CutsAtNUL, failsAtNUL),
			})
		}
		if r.stuck {
			return
		}
	}
}

// miscounted judges what came of a body of four octets that content-length says to be of another length, with
// no NUL behind it.
func miscounted(c *driver.T, length string, r reaction) {
	c.Note("content-length:"+length+" on 4 octets", "%s", r)
	const reason = "the octet behind a counted body is NUL; with any other the frame is not whole"
	b := conformance.Break{Law: "STOMP-BODY-004", Reason: reason, Expected: "content-length:" + length + " on 4 octets: no message", Symptom: takesWrongLength}
	switch {
	case len(r.wrong) > 0:
		b.Seen, b.Symptom.Evidence = r.wrong[0].String(), "content-length:"+length
		c.Tolerated(b)
	case r.told == "" && !r.closed:
		c.Chose("STOMP-BODY-004", "no text says more than that it is wrong: "+reason, "content-length:"+length+" on 4 octets: "+r.String())
	}
}

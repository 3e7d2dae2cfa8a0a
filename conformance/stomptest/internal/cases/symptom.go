package cases

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// wrong is the symptom of behaviour that a correct client can meet, and that loses no message.
func wrong(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return monitor.Fault(kind, subject, conformance.Misbehaves, headline)
}

// harms is the symptom of behaviour that loses, repeats or changes messages.
func harms(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return monitor.Fault(kind, subject, conformance.LosesData, headline)
}

// refuses is the symptom of a target that does not take valid input.
func refuses(subject, headline string) conformance.Symptom {
	return monitor.Fault(conformance.SymptomRefused, subject, conformance.RefusesValid, headline)
}

// accepts is the symptom of a target that processes an invalid frame.
func accepts(what string) conformance.Symptom {
	return monitor.Provoked(monitor.Fault(conformance.SymptomAccepted, what, conformance.ToleratesInvalid, "Accepts "+what), "")
}

// Faults that the ledger names, and that would explain the findings of other checks.
var (
	trims         = monitor.CompareText(monitor.HeaderValues, " a", "a")
	foldsNames    = monitor.CompareText(monitor.HeaderNames, "A", "a")
	cutsAtNUL     = monitor.CompareBody("a\x00b", "a")
	doesNoEscapes = monitor.CompareText(monitor.HeaderValues, ":", `\c`)
)

// Symptoms that several checks share.
var (
	undefinedEscape = accepts("an undefined escape sequence in a header").After(doesNoEscapes)
	ignoresLength   = monitor.At("content-length:", accepts("a SEND whose content-length does not match its body")).After(cutsAtNUL)
	incompleteFrame = monitor.DeliversUnfinished
	beforeConnect   = monitor.At("SEND", accepts("frames before CONNECT"))
	lastHeaderWins  = monitor.LastHeaderWins

	versionsUnlisted = monitor.At("ERROR", wrong(conformance.SymptomMissing, "version", "The ERROR for an unsupported version does not list the supported ones in a version header"))
	refusesSTOMP     = monitor.At("STOMP", refuses("STOMP", "Does not treat a STOMP frame like CONNECT"))
	decodesConnect   = monitor.At("x-verbatim:", refuses("CONNECT", "Refuses a CONNECT with a backslash in a header, although CONNECT is not escaped"))

	refusesColonInConnect = monitor.At("x-verbatim:", refuses("CONNECT", "Refuses a CONNECT when a header value contains a colon")).After(monitor.RawColonIn10)

	dropsIdle   = wrong(conformance.SymptomCloses, "heart-beat", "Disconnects an idle client that promised no heart-beats")
	dropsEarly  = wrong(conformance.SymptomCloses, "heart-beat interval", "Disconnects a client before its heart-beat interval has passed").After(dropsIdle)
	dropsActive = monitor.At("heart-beat:", wrong(conformance.SymptomCloses, "sign of life", "Does not count every received byte as a heart-beat, and disconnects an active client")).After(dropsIdle, dropsEarly, monitor.SplitFrames)
)

// stopsServing is the symptom of a target that is alive, and fails a new session after something that one client did.
func stopsServing(after string) conformance.Symptom {
	return monitor.Fault(conformance.SymptomCloses, judge.OtherClients, conformance.Crashes, "Stops serving other clients").For("after " + after)
}

// inMode words an ack mode for a headline.
func inMode(mode string) string { return "in " + mode + " mode" }

// namedSymptoms are those that scenarios name behind means and headline.
var namedSymptoms = map[string]conformance.Symptom{
	"no-connected":             wrong(conformance.SymptomMissing, "CONNECTED", "Does not answer CONNECT with CONNECTED"),
	"second-connected":         monitor.SecondConnected,
	"same-session":             monitor.At("session:", wrong(conformance.SymptomDuplicate, "session", "Gives different connections the same session header")),
	"before-connect":           beforeConnect,
	"decodes-connect":          decodesConnect,
	"refuses-colon-in-connect": refusesColonInConnect,
	"wrong-passcode":           accepts("a wrong passcode"),
	"stated-limit":             wrong(conformance.SymptomChanged, judge.SizeLimit, "Does not apply its stated limit"),
	"drops-idle":               dropsIdle,
	"malformed-heart-beat":     accepts("a malformed heart-beat header"),
	"stops-serving":            stopsServing(""),
	"error-lacks-receipt":      monitor.ErrorLacksReceipt,

	"renames-destination": monitor.RenamesDestination,
	"trims-destination":   monitor.RenamesDestination.For("(a name with unusual characters)").After(trims),
	"wrong-subscription":  monitor.At("subscription:", monitor.WrongSubscription),
	"unknown-ack-mode":    monitor.At("ack:", accepts("a SUBSCRIBE with an unknown ack mode")),
	"unsubscribes-others": harms(conformance.SymptomMissing, "", "UNSUBSCRIBE also ends the connection's other subscriptions"),
	"reused-id-is-dead":   harms(conformance.SymptomMissing, "", "Does not deliver to a subscription that reuses the id of one that has ended"),

	"auto-unsettled":           monitor.AutoUnsettled,
	"unsubscribe-ignored":      monitor.Unsubscribed,
	"ack-ignored":              monitor.AckIgnored,
	"ack-out-of-order-ignored": harms(conformance.SymptomDuplicate, "ACK", "Redelivers a message that was acknowledged out of order in client-individual mode").After(monitor.AckIgnored),
	"refuses-1.0-ack":          monitor.At("ACK", refuses("ACK", "Refuses a STOMP 1.0 ACK that has only a message-id header")),
	"nack-covers-more":         monitor.NackCoversMore.After(monitor.AckIgnored),
	"nack-in-1.0":              accepts("NACK in a STOMP 1.0 session"),
	"shares-transaction-ids":   judge.SharesTransactionIDs,
	"commits-for-others":       harms(conformance.SymptomUnexpected, "COMMIT", "COMMIT also commits another connection's transaction of the same name"),
	"commit-drops-ack":         monitor.CommitDropsAck,

	"unknown-command":             unknownCommand,
	"server-command":              accepts("a server's command from a client as a SEND").After(unknownCommand),
	"commands-in-any-case":        accepts("commands in any letter case").After(unknownCommand),
	"padded-command":              paddedCommand,
	"crlf-before-1.2":             monitor.Provoked(crlfBefore12, "").After(paddedCommand, unknownCommand),
	"bare-cr":                     accepts("a raw CR inside a STOMP 1.2 line"),
	"nul-in-a-line":               accepts("a NUL in a command or header line"),
	"no-blank-line":               noBlankLine,
	"no-blank-line-in-disconnect": monitor.At("DISCONNECT", noBlankLine),

	"trims":             trims,
	"invalid-utf-8":     accepts("a header that is not valid UTF-8"),
	"names-in-any-case": anyCase,
	"padded-name":       accepts("a header name with spaces around it as the name without").After(trims),
	"raw-colon":         accepts("a raw colon in a header value"),
	"last-header-wins":  lastHeaderWins,

	"raw-cr":                    monitor.Unescaped("CR"),
	"escapes-cr":                monitor.At("x:", monitor.EscapedCR),
	"cr-escape-in-1.1":          accepts(`the STOMP 1.2 escape \r in a 1.1 session`).After(undefinedEscape, doesNoEscapes),
	"undefined-escape":          undefinedEscape,
	"undefined-escape-in-stomp": accepts("an undefined escape sequence in a STOMP frame").After(undefinedEscape),
	"ignores-undefined-escape":  monitor.NoError(anUndefinedEscape, false).After(undefinedEscape, doesNoEscapes),
	"lone-backslash":            accepts("a lone backslash at the end of a header name or value").After(undefinedEscape, doesNoEscapes),

	"cuts-at-nul":         cutsAtNUL,
	"body-on-ack":         monitor.At("xyz", accepts("a body").For("on ACK").After(monitor.NotCarriedOut("ACK")...)),
	"ignores-length":      ignoresLength,
	"length-is-no-number": accepts("a content-length that is not a decimal number").After(cutsAtNUL, ignoresLength, trims),
	"padded-length":       accepts("a content-length with spaces around the number").After(trims, ignoresLength, cutsAtNUL),
	"negative-length":     accepts("a negative content-length").After(cutsAtNUL, ignoresLength),
	"length-overflows":    monitor.At("content-length:", accepts("a content-length that overflows an integer")).After(cutsAtNUL, ignoresLength),
}

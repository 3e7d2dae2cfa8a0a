package report

import (
	"regexp"
	"strings"

	"github.com/assay/assay/conformance"
)

// Consequences of a defect, worst first.
const (
	crash      = "crash"
	dataLoss   = "lost or corrupted data"
	refused    = "valid input refused"
	misbehaves = "wrong protocol behaviour"
	tolerated  = "invalid input tolerated"
)

var consequences = []string{crash, dataLoss, refused, misbehaves, tolerated}

// A symptom is what a target did, read from what a check expected and saw.
type symptom struct {
	kind, consequence, headline string
}

// Kinds of symptom that grouping treats specially.
const (
	staysOpen      = "stays open"
	noError        = "no ERROR"
	closesSilently = "closes silently"
	delivers       = "delivers"
	noMessage      = "no MESSAGE"
	wrongValue     = "wrong value"
)

var (
	// generated matches the names that a run makes up, which differ between two sightings of one fault.
	generated   = regexp.MustCompile(`-[a-z0-9]{8}-[a-z0-9]{5,9}-\d+(-\d+)?`)
	routine     = regexp.MustCompile(` (destination|message-id|subscription|receipt-id|receipt|content-length|content-type):\S*`)
	byModel     = regexp.MustCompile(`^c\d+ ([A-Z]+) `) // a frame that the broker model does not allow, after its connection
	owedMessage = regexp.MustCompile(`^(queue|topic) message `)
	aboutData   = regexp.MustCompile(`^STOMP-(BODY|ESC|HDR|TX|ACK|NACK|WS-002|SEND-00[34]|SUBSCRIBE-00[5-7])|-(DELIVERY-00[1-47]|PUBLISH|REPLAY|STREAM-00[357])`)
	aboutSyntax = regexp.MustCompile(`^STOMP-(FRAME|HDR|ESC|BODY|LIMIT|SEND-001)`)
)

func symptomOf(f conformance.Finding) symptom {
	if f.Headline != "" {
		return symptom{string(f.Kind), string(f.Consequence), f.Headline}
	}
	want, seen, input := f.Expected, f.Seen, ""
	// Checks that try several inputs put the input's name before both texts.
	if name, rest, ok := strings.Cut(want, ": "); ok && (strings.HasPrefix(seen, name+": ") || rest == "no MESSAGE") {
		want, seen, input = rest, strings.TrimPrefix(seen, name+": "), " ("+short(name, 44)+")"
	}
	show := func(s string) string {
		return short(generated.ReplaceAllString(routine.ReplaceAllString(s, ""), ""), 60)
	}
	seen = strings.TrimPrefix(seen, "not delivered; ")
	// What the model allows instead is a long list, which says less than the rule.
	if byModel.MatchString(seen) {
		want, seen = "no such frame", byModel.ReplaceAllString(seen, "$1 ")
	}
	if sender, ok := strings.CutPrefix(seen, "no MESSAGE; the sender got "); ok {
		seen = sender
	}
	closed := strings.Contains(seen, "closed by the target") || strings.HasPrefix(seen, "closed ") || strings.HasPrefix(seen, "WebSocket closed")
	wantsError := strings.HasPrefix(want, "ERROR")
	harm := misbehaves
	if aboutData.MatchString(f.Law) {
		harm = dataLoss
	}
	switch {
	case strings.Contains(seen, "no longer answers"):
		return symptom{crash, crash, "Stops serving new connections"}
	case f.Law == refusalLaw:
		return symptom{refused, refused, refusalHeadline(f)}
	case seen == "connection still open" && strings.HasPrefix(f.Law, "STOMP-") && !strings.Contains(f.Law, "HEARTBEAT") && !strings.Contains(f.Law, "DISCONNECT"):
		return symptom{staysOpen, misbehaves, "Keeps the connection open after ERROR"}
	case closed && (wantsError || strings.HasSuffix(want, "ERROR")):
		return symptom{closesSilently, misbehaves, "Closes the connection without an ERROR" + input}
	case wantsError && !strings.HasPrefix(seen, "version") && !strings.HasPrefix(seen, "ERROR"):
		return symptom{noError, tolerated, "Sends no ERROR for an invalid frame" + input}
	case strings.HasPrefix(seen, "ERROR ") && !strings.Contains(f.Law, "ERROR") && !wantsError:
		return symptom{refused, refused, "Answers " + show(seen) + input}
	case closed:
		return symptom{refused, refused, "Closes the connection; expected " + show(want) + input}
	case (strings.HasPrefix(want, "no MESSAGE") || want == "no such frame") && strings.Contains(seen, "MESSAGE"):
		if aboutSyntax.MatchString(f.Law) {
			return symptom{delivers, tolerated, "Delivers a frame that it should reject" + input}
		}
		if strings.Contains(f.Law, "-TX-") {
			return symptom{delivers, dataLoss, "Delivers a message of an uncommitted transaction"}
		}
		return symptom{delivers, dataLoss, "Delivers a message that it should withhold" + input}
	case strings.HasPrefix(seen, "nothing"):
		if strings.Contains(want, "MESSAGE") || owedMessage.MatchString(want) {
			return symptom{noMessage, dataLoss, "Does not deliver a message" + input}
		}
		if strings.Contains(want, "RECEIPT") {
			return symptom{"no RECEIPT", misbehaves, "Sends no RECEIPT" + input}
		}
		return symptom{"silent", refused, "Does not answer; expected " + show(want) + input}
	case want == "no such frame" && seen != "":
		return symptom{wrongValue, harm, "Sends an unexpected " + show(seen) + input}
	case strings.HasPrefix(want, "none "):
		return symptom{wrongValue, dataLoss, short(seen, 120)}
	case seen == "":
		return symptom{wrongValue, harm, "Breaks the rule: " + short(f.Reason, 100)}
	case strings.HasPrefix(seen, `"`) && strings.HasPrefix(want, `"`):
		return symptom{wrongValue, harm, "Gives " + show(seen) + " instead of " + show(want) + input}
	case strings.HasPrefix(seen, "MESSAGE"):
		return symptom{wrongValue, harm, "Sends a wrong MESSAGE; expected " + show(want) + input}
	}
	if 'a' <= seen[0] && seen[0] <= 'z' && strings.Count(seen, " ") > 1 {
		seen = strings.ToUpper(seen[:1]) + seen[1:]
	} else {
		seen = "Gives " + seen
	}
	return symptom{wrongValue, harm, show(seen) + "; expected " + show(want) + input}
}

// refusalLaw is the one that the STOMP monitor finds broken by a refusal of valid frames.
const refusalLaw = "STOMP-ERROR-014"

// errorText finds the message header of an ERROR, up to the next header or the body.
var errorText = regexp.MustCompile(`^ERROR.*? message:(.*?)( (content-type|content-length|version|receipt-id):| body "|$)`)

// errorMessage returns what an ERROR said, without the names of this run.
func errorMessage(seen string) string {
	if m := errorText.FindStringSubmatch(seen); m != nil {
		return generated.ReplaceAllString(m[1], "")
	}
	return ""
}

func refusalHeadline(f conformance.Finding) string {
	what := "valid frames"
	if _, commands, ok := strings.Cut(f.Expected, " after "); ok && strings.Contains(commands, ",") {
		what += " (" + commands + ")"
	} else if ok {
		what = "a valid " + commands
	}
	switch message := errorMessage(f.Seen); {
	case message != "":
		return "Answers " + what + ` with ERROR "` + short(message, 60) + `"`
	case strings.HasPrefix(f.Seen, "ERROR"):
		return "Answers " + what + " with ERROR"
	}
	return "Closes the connection after " + what + ", without an ERROR"
}

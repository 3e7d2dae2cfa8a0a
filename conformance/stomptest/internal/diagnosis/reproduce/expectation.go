package reproduce

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A claim is an expectation, and what has to arrive first for it to mean anything.
type claim struct {
	repro.Expectation
	given repro.Match
}

// A comparison is what one connection has received from the target in the case, and from the reference.
type comparison struct {
	*draft
	conn            string
	seen, reference repro.Received
}

// A difference lists the claims of one kind that may tell the target from the reference.
type difference func(comparison) []claim

// differences returns the kinds of difference that a symptom can be, the most exact first. That the target does something wrong is more
// exact than that it does not do what the reference does, since it may have other legal choices.
func differences(s conformance.Symptom) []difference {
	aboutError := s.Subject == "ERROR"
	switch s.Kind {
	case conformance.SymptomStaysOpen:
		return []difference{staysOpen}
	case conformance.SymptomRefused:
		return []difference{refuses, fewerAnswers}
	case conformance.SymptomCloses:
		if aboutError {
			return []difference{sendsNoError}
		}
		return []difference{refuses}
	case conformance.SymptomAccepted:
		return []difference{moreMessages, moreReceipts, doesNotRefuse}
	case conformance.SymptomDuplicate, conformance.SymptomUnexpected:
		if s.Subject == "RECEIPT" || s.Subject == "CONNECTED" {
			return []difference{moreReceipts, moreFrames}
		}
		if s.Subject == "body" {
			return []difference{hasBody}
		}
		return []difference{moreMessages, wrongLine}
	case conformance.SymptomMissing:
		return missing(s)
	case conformance.SymptomDelayed:
		return nil
	case conformance.SymptomReordered:
		return []difference{wrongLine, otherLine, otherBody, refuses, fewerMessages}
	}
	if s.Subject == monitor.Bodies {
		return []difference{otherBody}
	}
	return []difference{wrongLine, otherLine, moreFrames, doesNotRefuse}
}

func missing(s conformance.Symptom) []difference {
	switch command, _, _ := strings.Cut(s.Subject, " "); {
	case s.Subject == "ERROR":
		return []difference{sendsNoError}
	case command == "RECEIPT" || command == "CONNECTED":
		return []difference{fewerAnswers}
	case s.Subject == monitor.UserHeaders:
		return []difference{otherLine}
	}
	return []difference{lacksHeader, fewerMessages}
}

// mayBeAlone reports whether one connection may be enough to show a symptom. What a target has wrongly taken shows best at a subscriber.
func mayBeAlone(s conformance.Symptom) bool {
	return !s.InvalidInput || s.Kind != conformance.SymptomAccepted && s.Kind != conformance.SymptomMalformed
}

// claims returns those of a kind that the case has seen broken, and that the reference keeps.
func (c comparison) claims(kind difference) []claim {
	left := func(s repro.Step) bool { return s.Conn == c.conn && (s.Do == repro.Close || s.Do == repro.Reset) }
	if slices.ContainsFunc(c.Steps, left) {
		return nil
	}
	return slices.DeleteFunc(kind(c), func(x claim) bool {
		hasToken := slices.ContainsFunc(x.Match.Parts, func(part repro.Text) bool { return c.Shown(part.Raw()) != part.Raw() })
		return hasToken || !x.Broken(c.seen) || x.Broken(c.reference)
	})
}

func (c comparison) wanted(m repro.Match) claim {
	within := c.Timing.Reply
	if c.beats {
		within = c.Timing.Quiet // the program is silent meanwhile, for which a server may close
	}
	return claim{Expectation: repro.Expectation{Conn: c.conn, Match: m, Wanted: true, Millis: within.Milliseconds()}}
}

func (c comparison) unwanted(m repro.Match) claim {
	x := c.wanted(m)
	x.Wanted = false
	return x
}

// after makes a claim one about frames that have to arrive in any case, and so shortens its wait.
func (c comparison) after(command string, x claim) claim {
	m := repro.Matching(command)
	if n := min(c.reference.Count(m), c.seen.Count(m)); n > 0 {
		x.given, x.Millis = m.Times(n), c.Timing.Quiet.Milliseconds()
	}
	return x
}

var (
	anError        = repro.Matching("ERROR")
	serverCommands = []string{"CONNECTED", "MESSAGE", "RECEIPT", "ERROR"}
)

func refuses(c comparison) []claim {
	x := c.unwanted(anError)
	x.Closes = !strings.Contains(c.sent, "DISCONNECT")
	return []claim{x}
}

func sendsNoError(c comparison) []claim {
	if c.seen.Closed != (c.Kind == conformance.SymptomCloses) {
		return nil // that is another fault
	}
	return []claim{c.wanted(anError)}
}

func doesNotRefuse(c comparison) []claim {
	if !c.InvalidInput {
		return nil
	}
	x := c.wanted(anError)
	x.Closes = true
	return []claim{x}
}

func staysOpen(c comparison) []claim {
	x := c.wanted(repro.Match{})
	x.Closes, x.Millis = true, c.Timing.Close.Milliseconds()
	if c.Subject == "ERROR" {
		if c.seen.Count(anError) == 0 {
			return nil
		}
		x.given = anError
	}
	return []claim{x}
}

func moreMessages(c comparison) (claims []claim) {
	for _, raw := range c.seen.Find(repro.Matching("MESSAGE")) {
		if body := bodyOf(raw); c.sends(body) {
			m := repro.Matching("MESSAGE", bodyPart(body))
			claims = append(claims, c.unwanted(m.Times(c.reference.Count(m)+1)))
		}
	}
	return claims
}

func fewerMessages(c comparison) (claims []claim) {
	if strings.Contains(c.sent, "NACK\n") {
		return nil // the reference redelivers a rejected message, and a server may as well discard it
	}
	for _, raw := range c.reference.Find(repro.Matching("MESSAGE")) {
		m := repro.Matching("MESSAGE", bodyPart(bodyOf(raw)))
		claims = append(claims, c.wanted(m.Times(c.reference.Count(m))))
	}
	return claims
}

func otherBody(c comparison) (claims []claim) {
	for _, x := range fewerMessages(c) {
		x = c.after("MESSAGE", x)
		if x.given.Parts != nil {
			claims = append(claims, x)
		}
	}
	return claims
}

// receipts returns the matches of the RECEIPTs that the program asks for.
func (c comparison) receipts() (all []repro.Match) {
	for _, groups := range receiptLine.FindAllStringSubmatch(c.sent, -1) {
		all = append(all, repro.Matching("RECEIPT", ":"+groups[1]+"\n"))
	}
	return all
}

func moreReceipts(c comparison) (claims []claim) {
	for _, m := range c.receipts() {
		claims = append(claims, c.unwanted(m.Times(c.reference.Count(m)+1)))
	}
	return claims
}

func fewerAnswers(c comparison) (claims []claim) {
	for _, m := range append(c.receipts(), repro.Matching("CONNECTED")) {
		if command := m.Parts[0].Raw(); strings.HasPrefix(c.Subject, command) || c.Subject == "CONNECT" && command == "CONNECTED" {
			claims = append(claims, c.wanted(m))
		}
	}
	slices.Reverse(claims) // the case has stopped at the one that it missed
	return claims
}

func commandOf(frame string) string {
	command, _, _ := strings.Cut(frame, "\n")
	return command
}

// moreFrames is about a frame that nobody has asked for, or that STOMP does not have.
func moreFrames(c comparison) (claims []claim) {
	for _, raw := range c.seen.Items() {
		command := commandOf(raw)
		if command == c.Subject || c.Subject == "command" && !slices.Contains(serverCommands, command) {
			m := repro.Matching(command + "\n")
			claims = append(claims, c.unwanted(m.Times(c.reference.Count(m)+1)))
		}
	}
	return claims
}

// hasBody is about a frame that must have none.
func hasBody(c comparison) (claims []claim) {
	for _, raw := range c.seen.Items() {
		if command := commandOf(raw); command == "CONNECTED" || command == "RECEIPT" {
			m := repro.Matching(command, "\x00")
			m.Lacks = repro.TextOf("\n\x00")
			claims = append(claims, c.after(command, c.unwanted(m)))
		}
	}
	return claims
}

func lacksHeader(c comparison) (claims []claim) {
	name, _, _ := strings.Cut(c.Subject, " ")
	command := c.Evidence
	if name == "" || name != strings.ToLower(name) || !slices.Contains(serverCommands, command) {
		return nil
	}
	m := repro.Matching(command, "\x00")
	m.Lacks = repro.TextOf("\n" + name + ":")
	return []claim{c.after(command, c.unwanted(m))}
}

// headerLines returns the lines of a frame's head, each between the line ends that delimit it.
func headerLines(frame string) (lines []string) {
	head, _, _ := strings.Cut(frame, "\n\n")
	for _, line := range strings.Split(head, "\n")[1:] {
		lines = append(lines, "\n"+line+"\n")
	}
	return lines
}

// wrongLine is about the line that the finding marks.
func wrongLine(c comparison) (claims []claim) {
	start := "\n" + repro.Text(c.Evidence).Raw()
	for _, raw := range slices.Backward(c.seen.Items()) {
		for _, line := range headerLines(raw) {
			// An id that the target has made up will not come again.
			if c.Evidence != "" && strings.HasPrefix(line, start) && (!strings.HasPrefix(line, "\nmessage-id:") || strings.Contains(c.sent, line)) {
				claims = append(claims, c.after(commandOf(raw), c.unwanted(repro.Matching(commandOf(raw), line))))
			}
		}
	}
	return claims
}

// otherLine is about a header that the reference passes on or repeats.
func otherLine(c comparison) (claims []claim) {
	madeUp := []string{"message-id", "ack", "session", "server", "heart-beat", "message", "redelivered", "delivery-count"}
	defined := []string{"destination", "content-length", "content-type", "version", "subscription"}
	for _, raw := range c.reference.Items() {
		for _, line := range headerLines(raw) {
			if name, _, _ := strings.Cut(line[1:], ":"); slices.Contains(madeUp, name) || slices.Contains(defined, name) && name != c.Subject {
				continue
			}
			if x := c.after(commandOf(raw), c.wanted(repro.Matching(commandOf(raw), line))); x.given.Parts != nil {
				claims = append(claims, x)
			}
		}
	}
	return claims
}

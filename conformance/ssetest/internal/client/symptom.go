package client

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
)

// A circumstance is what a case adds to the plainest exchange. It names a failure that the content of the stream does not explain.
type circumstance struct {
	when    string // as a phrase
	cause   string // joins cases that one fault fails together
	always  bool   // no case with the same subject is plainer
	invalid bool   // no correct server brings it about
}

// of returns a symptom in this circumstance. control is the outcome of the plainest exchange with the same subject.
func (w circumstance) of(s conformance.Symptom, control triage.Outcome) conformance.Symptom {
	s = triage.Narrowed(s, triage.Beside(control, w.when))
	s.Cause, s.Always, s.InvalidInput = w.cause, w.always, w.invalid
	return s
}

// probed returns the outcome of the probe's plain exchange for an option.
func (c *client) probed(option string) triage.Outcome {
	return triage.If(c.Capabilities().Missing[option] != "")
}

func misbehaves(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.Misbehaves, Headline: headline}
}

func evidence(line string) string { return conformance.Escape([]byte(line[:min(len(line), 80)])) }

// compare classifies the difference in what the look sees. complete says that the client got as far as the barrier.
func (l look) compare(want, got []sseclient.Event, complete bool) conformance.Symptom {
	seen := func(events []sseclient.Event) (all []eventdiff.Event) {
		for _, e := range events {
			all = append(all, l.sees(e))
		}
		return all
	}
	if !complete && len(got) <= len(want) && slices.Equal(seen(got), seen(want[:len(got)])) {
		return conformance.Symptom{Kind: conformance.SymptomCloses, Consequence: conformance.RefusesValid, Headline: "Stops delivering events"}
	}
	return eventdiff.Compare(seen(want), seen(got))
}

// fieldOf returns the field that a misreading concerns.
func fieldOf(s conformance.Symptom) string {
	return cmp.Or(map[string]string{eventdiff.Type: "event", eventdiff.ID: "id"}[s.Subject], "data")
}

// misread reports that the client did not hand out the events that it was sent.
func (s *source) misread(b conformance.Break, by look, want, got []sseclient.Event, finished bool) {
	own := by.compare(want, got, finished)
	q := search{c: s.c, field: fieldOf(own), short: !finished}
	if !finished {
		own.Exception = s.exception()
	}
	b.Symptom = s.c.onEvents.of(own, s.c.probed(carries))
	if s.c.onEvents.when == "" && len(s.requests) > 1 {
		b.Symptom = triage.Narrowed(own, triage.Beside(s.c.probed(carries), "after it has reconnected"))
	}
	if own.Kind == conformance.SymptomCloses && s.c.onEvents.cause == "Content-Type" {
		b.Symptom.Kind, b.Symptom.Subject, b.Symptom.Cause = conformance.SymptomRefused, "Content-Type", ""
		b.Symptom.Headline = "Refuses a stream"
		b.Symptom = triage.Narrowed(b.Symptom, triage.Beside(s.c.probed(carries), s.c.onEvents.when))
	}
	// An earlier stream matters only if its end cut something off.
	reads := s.request.sent
	for _, r := range s.requests {
		if !complete(strings.Join(r.sent, "")) || reads == nil {
			reads = r.sent
		}
	}
	if strings.HasPrefix(b.Law, clientLaw("")) && s.c.hitLimit(reads, want, got, finished) {
		s.c.Untested(b.Law)
		s.c.Chose(clientLaw("038"), reasonLimit, b.Seen)
		return
	}
	q.report(b, reads)
}

// lastStream returns the reads of the newest stream that has a field.
func (s *source) lastStream(field string) []string {
	for _, r := range slices.Backward(s.requests) {
		if slices.ContainsFunc(linesOf(strings.Join(r.sent, "")), func(l line) bool { return l.is(field) }) {
			return r.sent
		}
	}
	return []string{""}
}

func givesUp(subject string) conformance.Symptom {
	return conformance.Symptom{Kind: conformance.SymptomCloses, Subject: subject, Consequence: conformance.Misbehaves, Headline: "Does not reconnect"}
}

// gaveUp ends the case over a request that did not come.
func (s *source) gaveUp(b conformance.Break) {
	c := s.c
	b.Symptom = c.onEnd.of(givesUp(cmp.Or(c.onEnd.cause, "reconnection")), c.probed(again))
	if len(s.requests) > 1 {
		b.Symptom.Subject = "further reconnection"
	}
	switch {
	case c.Capabilities().Missing[again] != "":
		b.Symptom = givesUp("reconnection")
		b.Symptom.Headline = "Does not reconnect within the reconnection time, however the stream ends"
		if s.state == sseclient.Closed {
			b.Symptom.Headline = "Never reconnects"
		}
	case b.Law == clientLaw("023"):
		b.Symptom = c.onRetry
	case c.onEnd.when == "":
		b.Symptom.Headline = "Does not reconnect after a valid stream"
		search{c: c, field: "id", header: true}.report(b, s.lastStream("data"))
		c.Stop()
	}
	c.Stopped(b)
}

// tooSoon is the symptom of a client that does not wait for the reconnection time.
func tooSoon(headline string) conformance.Symptom {
	s := misbehaves(conformance.SymptomChanged, "reconnection time", headline)
	s.Evidence = "retry"
	return s
}

// What a client may wrongly do after a response that should have closed it.
const (
	readsIt    = "Reads a response as a stream although it has "
	reconnects = "Reconnects after a response with "
)

// reaction says what the client did with an answer that should end it; empty if it ended.
func reaction(events []sseclient.Event, asked bool) string {
	switch {
	case slices.ContainsFunc(events, func(e sseclient.Event) bool { return strings.EqualFold(strings.TrimSpace(e.Data), "no") }):
		return readsIt
	case asked:
		return reconnects
	}
	return ""
}

// notRefused is the symptom of a client that went on after the answer to r. Other answers show how far the fault reaches.
func (s *source) notRefused(r *clientRequest) conformance.Symptom {
	c, second := s.c, r != s.requests[0]
	meets := func(status, contentType string, second bool) string {
		if o := c.tryAnswer(status, contentType, second); o != nil {
			return reaction(o.events, o.asked)
		}
		return ""
	}
	s.collect(0, 0)
	did := reaction(s.events, true)
	// A client that has not read a retry field comes back too late for the first answer to show it.
	later := second || did == reconnects && c.comesBack()
	status := func(code string) string { return meets(code+" Status", eventStream, later) }
	symptom := misbehaves(conformance.SymptomAccepted, "status", "")
	symptom.Evidence = "HTTP/1.1 " + r.status
	var what string
	switch like := map[byte]string{'2': "201", '4': "404", '5': "500"}[r.status[0]]; {
	case r.status == "200":
		symptom.Subject, symptom.Evidence = "Content-Type", "Content-Type"
		symptom.Consequence, symptom.InvalidInput = conformance.ToleratesInvalid, true
		what = "a Content-Type other than text/event-stream"
		if meets("200 OK", "text/plain", later) == "" {
			what = "a Content-Type that only resembles text/event-stream"
			if r.contentType == "" {
				what = "no Content-Type"
			}
		}
		if did == reconnects && status("404") == reconnects && status("500") == reconnects && status("201") == reconnects {
			did, what = reconnects, anyRefusal
		}
	case status(like) == "":
		what = "status " + r.status
		if r.status != "204" {
			symptom.Cause = did + "some statuses"
		}
	default:
		did = status(like) // an answer without a body does not show whether it is read
		switch errors := status("404") == did && status("500") == did; {
		case errors && status("201") == did:
			what = "a status other than 200"
			if did == reconnects && meets("200 OK", "text/plain", later) == reconnects {
				what = anyRefusal
			}
		case like == "201":
			what = "a 2xx status other than 200"
		case errors:
			what = "a 4xx or 5xx status"
		default:
			what = "a " + like[:1] + "xx status"
		}
	}
	symptom.Headline = did + what
	if second && did == readsIt && meets(cmp.Or(map[string]string{"204": "201"}[r.status], r.status)+" Status", cmp.Or(r.contentType, eventStream), false) == "" {
		symptom.Headline, symptom.Cause = "Does not check status and Content-Type when it reconnects", ""
	}
	return symptom
}

const (
	eventStream = "text/event-stream"
	anyRefusal  = "a wrong status or Content-Type instead of failing the connection"
)

// notFollowed is the symptom of a client that did not follow a redirect.
func (s *source) notFollowed() conformance.Symptom {
	status, other := s.request.status, redirects[3]
	if status >= "307" {
		other = redirects[1]
	}
	symptom := misbehaves(conformance.SymptomRefused, "redirect", "Does not follow a "+status+" redirect")
	symptom.Consequence, symptom.Cause, symptom.Evidence = conformance.RefusesValid, "redirect", "HTTP/1.1 "+status
	if o := s.c.tryRedirect(other); o != nil && !o.asked {
		symptom.Headline = "Does not follow redirects"
	} else if o := s.c.tryRedirect(status + " Status"); o != nil && o.asked {
		symptom.Headline = "Does not follow a redirect when it reconnects"
	}
	return symptom
}

// changedHeaders is the symptom of a further request whose headers are not those of the first.
func changedHeaders(which string) conformance.Symptom {
	s := misbehaves(conformance.SymptomChanged, which, "Drops or changes the "+which+" when it reconnects")
	s.Cause = "headers of a reconnection"
	return s
}

// afterClose is the symptom of a client that goes on after its user has closed it.
func afterClose(kind conformance.SymptomKind, does string) conformance.Symptom {
	s := misbehaves(kind, "close", does+" after the application has closed it")
	s.Cause = "close"
	return s
}

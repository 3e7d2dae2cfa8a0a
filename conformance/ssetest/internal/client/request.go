package client

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
)

func clientRequestCases() []conformance.Case {
	accept, caches, ended := clientLaw("034"), clientLaw("035"), clientLaw("025")
	return []conformance.Case{
		clientCase("reconnect/accept", "what the request accepts", []string{accept}, func(c *client) {
			value, ok := c.open().first().get("Accept")
			if !ok || !strings.Contains(value, "text/event-stream") {
				c.Chose(accept, "a client may say that it accepts streams of events; some servers answer with one only then", "Accept: "+display(value))
			}
		}, sseclient.HTTP),
		clientCase("reconnect/no-caches", "the request asks caches to stand aside", []string{caches}, func(c *client) {
			value, _ := c.open().first().get("Cache-Control")
			if !strings.Contains(value, "no-cache") && !strings.Contains(value, "no-store") {
				c.OnFailure(misbehaves(conformance.SymptomMissing, "Cache-Control", "Requests a stream without Cache-Control: no-cache"))
				c.Broken(conformance.Break{Law: caches, Reason: "no cache answers a request for a stream", Expected: "Cache-Control: no-cache or no-store", Seen: "Cache-Control: " + display(value)})
			}
		}, sseclient.HTTP),
		clientCase("reconnect/own-headers", "headers of the user go with every request", []string{ended}, func(c *client) {
			s := c.openWith(sseclient.Order{Headers: map[string]string{"X-Assay": "here"}})
			s.first().stream()
			s.request.send(soon + "data: 1\n\n")
			first, _ := s.request.get("X-Assay")
			s.over()
			second, _ := s.again().get("X-Assay")
			if first != "here" || second != "here" {
				c.OnFailure(changedHeaders("application's headers"))
				if first != "here" {
					c.OnFailure(misbehaves(conformance.SymptomMissing, "application's headers", "Does not send the application's headers"))
				}
				c.Broken(conformance.Break{Law: ended, Reason: "the same request is sent anew", Expected: "X-Assay: here, twice", Seen: display(first) + ", then " + display(second)})
			}
		}, again, sseclient.Headers),
	}
}

func clientStateCases() []conformance.Case {
	state := clientLaw("036")
	const notOpen = "Does not report the state open when the response header has arrived"
	wrongState := func(headline string) conformance.Symptom {
		return misbehaves(conformance.SymptomChanged, "state", headline)
	}
	return []conformance.Case{
		clientCase("reconnect/state-open", "a source is open once the head is in", []string{state}, func(c *client) {
			s := c.open()
			r := s.first()
			c.OnFailure(wrongState("Does not report the state connecting before the response has arrived"))
			s.is(sseclient.Connecting, state, "before an answer the source is connecting")
			r.stream()
			c.OnFailure(wrongState(notOpen))
			s.becomes(sseclient.Open, state, "a 200 of the right type opens the source, before any event")
		}, sseclient.StateReported, sseclient.HTTP),
		clientCase("reconnect/state-connecting", "a source that waits is connecting", []string{state}, func(c *client) {
			s := c.start()
			s.request.send("retry: 600000\ndata: 1\n\n")
			c.OnFailure(wrongState(notOpen))
			s.becomes(sseclient.Open, state, "a 200 of the right type opens the source")
			s.over()
			c.OnFailure(wrongState("Does not report the state connecting while it waits to reconnect"))
			s.becomes(sseclient.Connecting, state, "a source that waits to reconnect is connecting")
		}, sseclient.StateReported, again),
		clientCase("reconnect/state-closed", "a source that failed is closed", []string{state}, func(c *client) {
			s := c.open()
			s.first().answer("404 Not Found", "Content-Type: text/event-stream\r\n", "")
			c.OnFailure(wrongState("Does not report the state closed after it has failed the connection"))
			s.becomes(sseclient.Closed, state, "a status other than 200 closes the source")
		}, sseclient.StateReported, sseclient.HTTP),
	}
}

// becomes requires that the source reaches a state in time.
func (s *source) becomes(want, law, reason string) {
	s.c.Step()
	if !s.until(func() bool { return s.state == want }) {
		b := conformance.Break{Law: law, Reason: reason, Expected: want, Seen: s.condition(), Timed: true}
		if answered := s.request; want == sseclient.Closed && s.watch() {
			b.Symptom = s.notRefused(answered) // the state is true
		}
		s.c.Broken(b)
	}
}

// is requires that the source is in a state now.
func (s *source) is(want, law, reason string) {
	s.c.Step()
	s.collect(0, 0)
	if s.state != want {
		s.c.Broken(conformance.Break{Law: law, Reason: reason, Expected: want, Seen: s.condition()})
	}
}

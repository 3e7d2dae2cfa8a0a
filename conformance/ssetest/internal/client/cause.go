package client

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A search looks for the feature of a stream that a failure needs. A feature is the cause if the client misreads its shortest
// stream too, and reads the case's stream once the feature is removed. The model says how each stream is to be read.
type search struct {
	c      *client
	field  string // that was wrong: data, event, id or retry
	header bool   // the id was wrong in Last-Event-ID
	law    string // of the check that failed
	short  bool   // events stayed away

	only     conformance.SymptomKind // the kind of misreading that counts; empty: any
	unproven bool                    // a feature that the client misreads is the cause, whether or not it reads the rest
	idsOnly  bool                    // every stream yields wrong events, so that only Last-Event-ID tells features apart
}

// A misreading is a feature and how the client misread a stream with it.
type misreading struct {
	feature
	conformance.Break
	*outcome
}

// covers reports whether a law speaks of the feature.
func (f feature) covers(law string) bool {
	return slices.ContainsFunc(strings.Fields(f.laws), func(number string) bool { return clientLaw(number) == law })
}

// law returns the feature's own law.
func (f feature) law() string { return clientLaw(f.laws[:3]) }

func (f feature) parted() bool { return strings.Contains(f.shortest, "|") }

// remove returns a stream without the feature, and whether it had it.
func (q search) remove(f feature, s parsedStream) (rest []string, had bool) {
	has := func(l line) bool { return f.has(l) && (q.field != "retry" || l.is("retry") && f.covers(q.law)) }
	switch {
	case f.field != "" && f.field != q.field && q.field != "data", q.idsOnly && f.field != "id":
		return nil, false
	case f.silent && !q.short, !slices.ContainsFunc(s.lines, has):
		return nil, false
	case f.silent, f.parted() && len(s.body) > 2000: // the network parts a long body
		return nil, true
	case f.parted():
		return []string{s.body}, len(s.reads) > 1
	case f.without != nil:
		return []string{f.without(s.body)}, true
	}
	return []string{withoutLines(s.body, f.has)}, true
}

// misreads sends a stream and returns how the client's reading differs from the model's; nil if it does not or cannot be told.
func (q search) misreads(f feature, reads []string) (found *misreading, told bool) {
	if f.silent {
		o := q.c.trySilence(f.shortest)
		if o == nil || !o.held {
			return nil, o != nil
		}
		return &misreading{f, conformance.Break{Expected: "the event at once", Seen: "it came only with the next", Timed: true, Symptom: eventdiff.Held()}, o}, true
	}
	header := q.header && f.field == "id"
	if header && !strings.Contains(reads[0], "retry") {
		reads = slices.Concat([]string{soon + reads[0]}, reads[1:])
	}
	body := strings.Join(reads, "")
	o := q.c.tryStream(reads, header || !complete(body))
	if o == nil {
		return nil, false
	}
	by, model := byData, ssestream.ParseStream([]byte(body))
	want, got := eventsOf(body), o.events
	switch {
	case q.field == "event":
		by = byType
	case q.field == "id" && !q.header:
		by = byID
	}
	if f.field != "" && f.field != "data" && q.field != "data" {
		// That a block without data yields no event is another feature.
		empty := func(e sseclient.Event) bool { return e.Data == "" }
		want, got = slices.DeleteFunc(want, empty), slices.DeleteFunc(slices.Clone(got), empty)
	}
	b := conformance.Break{Expected: by.list(want), Seen: by.list(got), Timed: o.stopped && !o.closed, Symptom: by.compare(want, got, !o.stopped)}
	b.Symptom.Exception = o.exception
	switch {
	case o.crash != "":
		b.Seen, b.Timed, b.Symptom = "the client crashed: "+o.crash, false, crashes(o.crash)
		return &misreading{f, b, o}, true
	case header && !o.asked:
		b.Expected, b.Seen, b.Symptom = "a further request", "none", givesUp("reconnection")
	case header:
		b.Expected, b.Seen, b.Symptom = monitor.ShowID(model.LastEventID), monitor.ShowID(o.lastEventID), monitor.WrongID(model.LastEventID, o.lastEventID)
	}
	if b.Symptom.Kind == "" || f.yields != 0 && len(got) != f.yields {
		return nil, true
	}
	return &misreading{f, b, o}, true
}

// eventsOf returns the events of a body, as the model reads it.
func eventsOf(body string) (events []sseclient.Event) {
	for _, e := range ssestream.ParseStream([]byte(body)).Events {
		events = append(events, sseclient.Event{Type: e.Type, Data: e.Data, ID: e.LastEventID})
	}
	return events
}

// reads reports whether the client is seen to read a stream as it should.
func (q search) reads(reads []string) bool {
	found, told := q.misreads(feature{field: q.field}, reads)
	return found == nil && told
}

// find returns the cause of a failure, with its symptom; nil if the stream does not explain it.
func (q search) find(reads []string) *misreading {
	if q.c.lacks(carries) {
		return nil
	}
	if found := q.plainly(); found != nil {
		if q.field != "retry" && !q.header {
			return found
		}
		q.idsOnly = true
	}
	if q.field == "retry" {
		return q.among(reads) // no stream shows the reconnection time, so only the syntax of its line is suspected
	}
	if found := q.among(reads); found != nil || q.reads(reads) {
		return found
	}
	// No shortest stream fails, so the most unusual feature that the failure needs is named beside it.
	if needed, conditions := q.needs(reads); needed != nil {
		if found, _ := q.misreads(feature{field: q.field}, reads); found != nil {
			f := needed[0]
			found.feature, found.outcome = feature{when: f.when, has: f.has, invalid: f.invalid}, nil
			if f.parted() {
				found.headline = f.headline // its shortest stream was read at once
			}
			return found.named(reads, triage.Select(conditions, f.Needs()))
		}
	}
	// The shortest stream proves a break of the feature's law. Whether the case's own law is broken too is unknown.
	q.unproven = true
	return q.among(reads)
}

// A suspect is a feature of the stream of a search.
type suspect struct {
	feature
	q search
}

func (f suspect) Without(s parsedStream) (parsedStream, bool) {
	rest, had := f.q.remove(f.feature, s)
	return parseReads(rest), had && rest != nil
}

func (f suspect) Needs() []triage.Need { return triage.Phrases(f.when) }

// needs returns the features without which the client reads a stream as it should, the most unusual first, and their conditions.
func (q search) needs(reads []string) (needed []suspect, conditions []triage.Condition) {
	var unusualFirst []suspect
	for _, f := range slices.Backward(features) {
		unusualFirst = append(unusualFirst, suspect{f, q})
	}
	_, needed, conditions = triage.Reduce(parseReads(reads), unusualFirst, func(rest parsedStream) triage.Outcome {
		found, told := q.misreads(feature{field: q.field}, rest.reads)
		if !told {
			return triage.Undecided
		}
		return triage.If(found != nil)
	})
	return needed, conditions
}

// control returns the outcome of a stream without any feature, once [search.plainly] has found no fault with its events.
func (q search) control() triage.Outcome {
	if q.idsOnly {
		return q.c.tryPlainID()
	}
	return q.c.probed(carries)
}

// plainly returns how the client misreads a stream without any feature; nil if it does not.
func (q search) plainly() *misreading {
	found, _ := q.misreads(plain, []string{plain.shortest})
	// The probe has seen this client read a plain stream, so that one which stays away altogether is late.
	if found == nil || found.Timed && (len(found.events) == 0 || found.Seen == found.Expected) {
		return nil
	}
	s := &found.Symptom
	if found.Timed && s.Kind == conformance.SymptomCloses {
		*s = eventdiff.Lost() // the barrier came in the same read and was lost too
	}
	switch lost := *s == eventdiff.Lost(); {
	case s.Subject == eventdiff.Type:
		found.laws = "014"
	case s.Subject == eventdiff.ID:
		found.laws = "017"
	case lost && len(found.events) == 3 && found.events[0].Data == "two":
		s.Headline = "Loses the first event of a stream"
	case lost && len(found.events) == 1:
		s.Headline = "Delivers only one of several events that arrive together"
	}
	s.Always = true
	return found
}

// among returns the first feature that the stream has, that the client misreads, and without which it reads the stream.
func (q search) among(reads []string) *misreading {
	s := parseReads(reads)
	for i, f := range features {
		rest, had := q.remove(f, s)
		if !had || f.shortest == "" {
			continue
		}
		shortest := strings.Split(f.shortest, "|")
		found, _ := q.misreads(f, shortest)
		if found == nil || q.only != "" && found.Symptom.Kind != q.only || !f.silent && q.spoiled(i, found) {
			continue
		}
		if rest == nil || q.unproven || q.field == "retry" || f.covers(q.law) || q.reads(rest) {
			if found.Seen == found.Expected {
				f.when = cmp.Or(f.whenLater, f.when)
			}
			return found.named(shortest, triage.Beside(q.control(), f.when))
		}
		s = parseReads(rest)
	}
	return nil
}

// spoiled reports whether the shortest stream of the i-th feature failed over another feature that it cannot do without, such
// as the two data lines that show a wrong line end.
func (q search) spoiled(i int, found *misreading) bool {
	q.short = false
	if found.Symptom.Subject == "" || found.Symptom.Subject == eventdiff.Data {
		q.field, q.header = "data", false
	}
	failed := parseReads(strings.Split(found.shortest, "|"))
	for j, f := range features {
		rest, had := q.remove(f, failed)
		if j == i || !had || rest == nil || f.shortest == "" {
			continue
		}
		shortest := strings.Split(f.shortest, "|")
		if _, both := q.remove(features[i], parseReads(shortest)); both && j > i {
			continue // of two features that need each other, the earlier is the cause
		}
		if other, _ := q.misreads(f, shortest); other != nil && q.reads(rest) && (j > i || !q.spoiled(j, other)) {
			return true
		}
	}
	return false
}

// named gives the symptom the feature's words, and marks its line.
func (found *misreading) named(reads []string, conditions []triage.Condition) *misreading {
	s := &found.Symptom
	// A headline about the type or the id would be wrong for a client that loses the whole event.
	fits := s.Kind != conformance.SymptomCloses && s.Kind != conformance.SymptomCrash
	if found.field == "event" || found.field == "id" {
		fits = s.Subject != "" && s.Subject != eventdiff.Data
	}
	switch {
	case found.headline != "" && fits:
		s.Headline = found.headline
	case eventdiff.Vague(*s) || s.Kind == conformance.SymptomCloses || s.Subject == monitor.LastEventIDHeader && found.shortest == "":
		*s = triage.Narrowed(*s, conditions)
	}
	s.InvalidInput = found.invalid
	lines := linesOf(strings.Join(reads, ""))
	if i := slices.IndexFunc(lines, found.has); i >= 0 && s.Evidence == "" && !strings.HasPrefix("data: "+barrier, lines[i].text) {
		s.Evidence = evidence(lines[i].text)
	}
	return found
}

// report records a failure with its cause, if the search finds one, and else as it stands. A law that the failure does not need
// is not accused. The laws of the daemon's envelope say the same again for its frames, and stay.
func (q search) report(b conformance.Break, reads []string) {
	q.law = b.Law
	c, found := q.c, q.find(reads)
	if found == nil {
		c.Broken(b)
		return
	}
	b.Symptom = found.Symptom
	if found.outcome != nil && c.Verdict() == conformance.Pass {
		c.Adopt(found.trial)
		b.Expected, b.Seen = found.Expected, found.Seen
	}
	if found.outcome != nil && (b.Timed || !found.Timed) && strings.HasPrefix(b.Law, clientLaw("")) {
		law := found.law()
		if found.Symptom.Subject == monitor.LastEventIDHeader && law == clientLaw("017") {
			law = clientLaw("027")
		}
		if found.silent && b.Law != law {
			// An event that is only late breaks a weaker law, so the verdict changes too.
			c.Untested(b.Law)
			b.Law, b.Reason = law, reasonPrompt
		}
		c.causes[b.Symptom.Headline] = law
	}
	c.Explain(func(_ *conformance.T, f conformance.Finding) conformance.Explanation {
		return conformance.Explanation{Symptom: f.Symptom, Law: c.causes[f.Headline]}
	})
	c.Broken(b)
}

// featureLaws are the laws that a search may find broken in any case.
func featureLaws() (laws []string) {
	for _, f := range append([]feature{plain, {laws: "027"}}, features...) {
		laws = append(laws, f.law())
	}
	slices.Sort(laws)
	return slices.Compact(laws)
}

package reproduce

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A Finding is a symptom with the exchange that has shown it, and the means to play another.
type Finding struct {
	conformance.Symptom
	Events         []Event
	ClosedByTarget map[int]bool
	// Suspects are the connections that may show it, the likeliest first.
	Suspects []int

	TargetScheme string
	Login        []codec.Header // those of CONNECT that are secret
	Handshake    *Handshake     // nil: the target has no WebSocket
	Listed       map[string]Place
	Timing       conformance.Timing
	Pause        time.Duration // that the target needs for a frame

	// OnReference and OnTarget play a program. places says which of its tokens are destinations.
	OnReference func(*repro.Repro) repro.Outcome
	OnTarget    func(r *repro.Repro, places map[string]Place) repro.Outcome
}

// A Handshake has the headers with which a WebSocket is opened.
type Handshake struct{ Public, Secret []codec.Header }

// Why a finding has no program.
var (
	errTiming   = errors.New("the fault is in when bytes arrive, which a short script cannot measure reliably")
	errNoClaim  = errors.New("no single frame, or its absence, tells this fault from what the reference broker does")
	errNotAgain = errors.New("the fault did not show when the exchange was played alone, with a pause after each write")
)

// Bounds of a search.
const (
	maxReferencePlays = 12
	maxTargetPlays    = 3
)

type search struct {
	*Finding
	tried                       map[string]bool
	referencePlays, targetPlays int
	tooLong                     bool
}

// Program returns the program that shows a finding, and what came of it on the target. An error says why there is none.
func Program(f *Finding) (*repro.Repro, repro.Outcome, error) {
	if f.Kind == conformance.SymptomDelayed {
		return nil, repro.Outcome{}, errTiming
	}
	s := &search{Finding: f, tried: map[string]bool{}}
	all, got := units(f.Events)
	for _, conn := range f.Suspects {
		for _, part := range parts(all, conn, got, mayBeAlone(f.Symptom)) {
			if !hasFeatures(part, all) {
				continue
			}
			d := newDraft(f, part, got)
			if d == nil {
				s.tooLong = true
			} else if r, outcome := s.try(d, conn); r != nil {
				return r, outcome, nil
			}
		}
	}
	switch {
	case s.targetPlays > 0:
		return nil, repro.Outcome{}, errNotAgain
	case s.tooLong && s.referencePlays == 0:
		return nil, repro.Outcome{}, repro.ErrLong
	}
	return nil, repro.Outcome{}, errNoClaim
}

// Whole returns the program of all of an exchange that was written for its finding. It expects a message on the last connection, whose
// refusal shows the fault too. What comes before has to work.
func Whole(f *Finding, body string) (*repro.Repro, repro.Outcome, error) {
	all, got := units(f.Events)
	d := newDraft(f, all, got)
	last := comparison{draft: d, conn: string(rune('a' + len(d.letters) - 1))}
	r := d.with(last.wanted(repro.Matching("MESSAGE", bodyPart(body))))
	if _, err := r.Python(repro.Heading{}); err != nil {
		return nil, repro.Outcome{}, err
	}
	if reference := f.OnReference(r); !reference.Finished || reference.Shows {
		return nil, repro.Outcome{}, errNoClaim
	}
	outcome := f.OnTarget(r, d.places)
	if outcome.Finished && !outcome.Shows {
		return nil, outcome, errNotAgain
	}
	return r, outcome, nil
}

func (s *search) try(d *draft, suspect int) (*repro.Repro, repro.Outcome) {
	key := fmt.Sprint(d.Steps)
	if s.tried[key] || s.referencePlays == maxReferencePlays || s.targetPlays == maxTargetPlays || len(d.Steps) == 0 {
		return nil, repro.Outcome{}
	}
	s.tried[key] = true
	if s.Kind == conformance.SymptomCrash && !d.reconnect() {
		return nil, repro.Outcome{}
	}
	if !s.fits(d.with(claim{Expectation: repro.Expectation{Conn: "a"}})) {
		return nil, repro.Outcome{}
	}
	s.referencePlays++
	reference := s.OnReference(&d.Repro)
	if !reference.Finished {
		return nil, repro.Outcome{}
	}
	d.dropUnmet(reference.Unmet)
	for _, x := range d.claims(reference, d.letters[suspect]) {
		r := d.with(x)
		if s.targetPlays == maxTargetPlays || !s.fits(r) {
			continue
		}
		again := s.OnReference(r)
		if !again.Finished || again.Shows {
			break // what it answers varies
		}
		s.targetPlays++
		if outcome, shows := d.showsOnTarget(r, again); shows {
			if d.addControls(r, outcome, again); s.fits(r) {
				return r, outcome
			}
		}
		break // the part is more likely to lack something than the claim to be wrong
	}
	return nil, repro.Outcome{}
}

func (s *search) fits(r *repro.Repro) bool {
	_, err := r.Python(repro.Heading{})
	s.tooLong = s.tooLong || err != nil
	return err == nil
}

// claims returns those that may be the finding, by their exactness and then on the suspect connection first.
func (d *draft) claims(reference repro.Outcome, suspect string) (all []claim) {
	if d.Kind == conformance.SymptomCrash {
		last := comparison{draft: d, conn: d.Steps[len(d.Steps)-1].Conn}
		return []claim{last.wanted(repro.Matching("CONNECTED"))}
	}
	conns := slices.SortedFunc(maps.Keys(d.seen), func(a, b string) int {
		return cmp.Or(rank(a == suspect)-rank(b == suspect), cmp.Compare(b, a))
	})
	for _, kind := range differences(d.Symptom) {
		for _, conn := range conns {
			all = append(all, comparison{d, conn, d.seen[conn], reference.Received[conn]}.claims(kind)...)
		}
	}
	return all
}

func rank(first bool) int {
	if first {
		return 0
	}
	return 1
}

// reconnect adds a client that only opens a session, in the way of the first one.
func (d *draft) reconnect() bool {
	i := slices.IndexFunc(d.Steps, func(s repro.Step) bool { return slices.Equal(s.Match.Parts, []repro.Text{"CONNECTED"}) })
	if i < 0 {
		return false
	}
	const dying = 1000 // milliseconds
	conn := string(rune('a' + len(d.letters)))
	d.Steps[len(d.Steps)-1].Millis = dying
	d.Steps = append(d.Steps, repro.Step{Conn: conn, Do: repro.Reopen}, repro.Step{Conn: conn, Do: repro.Send, Text: d.Steps[i].Text, Millis: repro.UsualPause})
	return true
}

// dropUnmet has the program wait for nothing that the reference does not send.
func (d *draft) dropUnmet(unmet []int) {
	for _, i := range slices.Backward(unmet) {
		if d.Steps[i].Do == repro.Need {
			d.Steps, d.origins = slices.Delete(d.Steps, i, i+1), slices.Delete(d.origins, i, i+1)
		} else {
			d.Steps[i].Match = repro.Match{}
		}
	}
}

func (d *draft) with(x claim) *repro.Repro {
	r := d.Repro
	r.Steps, r.Expect = slices.Clone(r.Steps), x.Expectation
	if x.given.Parts != nil {
		r.Steps = append(r.Steps, repro.Step{Conn: x.Conn, Do: repro.Need, Match: x.given})
	}
	return &r
}

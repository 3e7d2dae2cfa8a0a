package schedule

import (
	"cmp"
	"fmt"
	"iter"
	"reflect"
	"slices"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/result"
)

// A kind is a simulated target. Where one case is special, it is case 0.
type kind string

const (
	sound     kind = "sound"       // but it may pause for less than the utmost patience, and so may Assay
	slow      kind = "slow"        // it answers only within the utmost patience
	flaky     kind = "flaky"       // it gives each case one wrong answer at most
	lossy     kind = "lossy"       // it withholds one answer of each case at most, for good
	erratic   kind = "erratic"     // it is flaky, and dies during case 0
	broken    kind = "broken"      // it gives every case the same wrong answer
	killed    kind = "killed"      // it dies during case 0
	diesLate  kind = "dying late"  // it dies a while after case 0
	hung      kind = "hung"        // it stops answering once, at any moment
	shortLife kind = "short-lived" // it dies during case 0, and also when it is left alone
)

// A scope is a small run. It is a [model.Checked] whose actions are whatever may happen next.
type scope struct {
	target      kind
	cases       []plan.Case
	parallel    int
	restartable bool
	accept      bool
	mayEnd      bool // an interrupt or the time limit may come at any moment
	pauses      int
}

// A world is the state of a scope: the machine, the target, and what has really happened.
type world struct {
	machine Machine
	pending []pending
	tracing bool
	now     Situation

	down    bool // the target does not answer
	doomed  bool // it is going to die
	hasHung bool
	pauses  int
	// suspects are the cases that have run since the target was last seen to have outlived them, as bits. unblamed are those of the first
	// death.
	suspects, unblamed uint
	blamed             bool
	// lastAlone is the case whose attempt was the latest to begin, if no other has run beside it; otherwise -1.
	lastAlone int
	history   []history // by case
}

type pending struct {
	Task
	restarts int
	// cut says that the target has died during it.
	cut, rested bool
}

type history struct {
	tasks, records int
	wrongAnswers   int // of a live target
	lostAnswer     bool
	diedAlone      bool // the target has died when the case ran alone
	result         outcome
}

// An outcome is what the invariants need of a result.
type outcome struct {
	verdict result.Verdict
	reason  string
	blamed  bool
	wrong   bool // it shows a wrong answer
	shared  bool // another case's confirmation stands for it
}

// A move answers the pending task with that index in one way, or is something that happens by itself.
type move struct {
	task int
	what string
}

func (m move) String() string { return fmt.Sprint(m.task, " ", m.what) }

// The reasons of simulated results. They tell the invariants what has really happened.
const (
	passes        = "passes"
	missesAnswer  = "misses an answer"
	losesAnswer   = "loses an answer"
	answersWrong  = "answers wrongly"
	stoodStill    = "Assay stood still"
	closedByDeath = "passes since the dying target closes"
	interrupted   = "is interrupted"
	deathLaw      = "DEATH"
)

func (s scope) rules() Rules {
	return Rules{
		Parallel: s.parallel, Resting: 1, Blames: true, DiesLate: true, Restartable: s.restartable, OnlyCase: len(s.cases) == 1, Accept: s.accept,
		Contradicts: func(result.CaseResult) bool { return false },
		Explainable: func(res result.CaseResult) bool { return res.Verdict == result.Fail },
	}
}

func (s scope) blanks() (cases []Case) {
	for i := range s.cases {
		cases = append(cases, Case{Blank: result.CaseResult{ID: fmt.Sprint(i)}})
	}
	return cases
}

func (s scope) Init() world {
	cases := slices.Clone(s.cases)
	for i := range cases {
		cases[i].Name, cases[i].Selected = fmt.Sprint(i), true
	}
	phases := plan.Phases(cases, plan.Options{Named: true, OneByOne: s.parallel == 1 || len(cases) == 1})
	w := world{
		machine: *New(s.rules(), s.blanks(), phases), now: Situation{Limit: s.parallel}, pauses: s.pauses, lastAlone: -1,
		history: make([]history, len(cases)),
	}
	s.take(&w, w.machine.Start(w.now))
	return w
}

func (s scope) Actions(w world) iter.Seq[move] {
	var moves []move
	for i, p := range w.pending {
		for _, what := range s.answers(w, p) {
			moves = append(moves, move{i, what})
		}
	}
	if len(w.pending) > 0 {
		if s.mayEnd && !w.now.ended() {
			moves = append(moves, move{-1, "interrupt"}, move{-1, "time is up"})
		}
		if !w.down && (w.doomed || s.target == hung && !w.hasHung) {
			moves = append(moves, move{-1, "dies"})
		}
	}
	return slices.Values(moves)
}

// answers returns the ways in which a task may end now.
func (s scope) answers(w world, p pending) (ways []string) {
	play, isPlay := p.Action.(Play)
	switch {
	case !isPlay:
		return []string{"ends"}
	case w.now.ended():
		return []string{interrupted}
	case p.cut || w.down:
		return []string{missesAnswer, closedByDeath}
	case (s.target == killed || s.target == shortLife || s.target == erratic) && play.Case == 0:
		return []string{"kills"}
	case s.target == slow && !play.Patience.Utmost():
		return []string{missesAnswer}
	case s.target == broken:
		return []string{answersWrong}
	case play.Part == ForControl:
	case (s.target == flaky || s.target == erratic) && w.history[play.Case].wrongAnswers == 0:
		ways = append(ways, answersWrong)
	case s.target == lossy && play.Listens && !w.history[play.Case].lostAnswer:
		ways = append(ways, losesAnswer)
	}
	if w.pauses > 0 && !play.Patience.Utmost() {
		ways = append(ways, missesAnswer, stoodStill)
	}
	if !p.rested && s.target == sound && len(s.cases) > s.parallel {
		ways = append(ways, "rests")
	}
	return append(ways, passes)
}

func (s scope) Step(w world, m move) iter.Seq2[world, string] {
	return func(yield func(world, string) bool) {
		w.machine.jobs, w.machine.recorded = slices.Clone(w.machine.jobs), slices.Clone(w.machine.recorded)
		w.pending, w.history = slices.Clone(w.pending), slices.Clone(w.history)
		var tasks []Task
		switch m.what {
		case "interrupt":
			w.now.Ended = Interrupted
		case "time is up":
			w.now.Ended, w.now.Late = TimeUp, true
		case "dies", "kills":
			w.die()
		case "rests":
			w.pending[m.task].rested = true
			tasks = w.machine.Step(w.now, w.pending[m.task].Case, Rested{})
		default:
			p := w.pending[m.task]
			w.pending = slices.Delete(w.pending, m.task, m.task+1)
			event := s.answer(&w, p, m.what)
			tasks = w.machine.Step(w.now, p.Case, event)
		}
		s.take(&w, tasks)
		yield(w, describe(tasks))
	}
}

func describe(tasks []Task) (text string) {
	for _, t := range tasks {
		text += fmt.Sprint(reflect.TypeOf(t.Action).Name(), " ", t.Case, "; ")
	}
	return text
}

func (w *world) die() {
	w.down, w.doomed, w.hasHung = true, false, true
	for i := range w.pending {
		w.pending[i].cut = true
	}
	if w.lastAlone >= 0 {
		w.history[w.lastAlone].diedAlone = true
	}
}

// take notes the tasks of the machine. After its end, it has the next machine trace a death for which no case is blamed.
func (s scope) take(w *world, tasks []Task) {
	for _, t := range tasks {
		h := &w.history[t.Case]
		h.tasks++
		switch a := t.Action.(type) {
		case Record:
			if !w.tracing {
				h.records++
			}
			h.result = outcomeOf(a.Result)
			w.now.Confirmed = w.now.Confirmed.With(a.Causes)
			continue
		case Play:
			w.lastAlone = a.Case
			if len(w.pending) > 0 {
				w.lastAlone = -1
			}
			w.suspects |= 1 << a.Case
			w.doomed = w.doomed || s.target == diesLate && a.Case == 0 && !w.down
		}
		w.pending = append(w.pending, pending{Task: t, restarts: w.now.Restarts})
	}
	if w.machine.Done() && !w.tracing && s.restartable && !w.now.over() {
		w.tracing = true
		s.check(w, -1, true)
		var suspects []plan.Job
		for i, c := range s.cases {
			if w.unblamed&(1<<i) != 0 && !w.blamed {
				suspects = append(suspects, plan.Single(i, c, true))
			}
		}
		w.machine = *Trace(s.rules(), s.blanks(), suspects)
		s.take(w, w.machine.Start(w.now))
	}
}

func outcomeOf(res result.CaseResult) outcome {
	return outcome{
		verdict: res.Verdict, reason: res.Reason, shared: slices.ContainsFunc(res.Notes, func(n result.Note) bool { return n.Key == "confirmation" }),
		wrong:  slices.ContainsFunc(res.Findings, func(f result.Finding) bool { return f.Headline == answersWrong }),
		blamed: slices.ContainsFunc(res.Findings, func(f result.Finding) bool { return f.Law == deathLaw }),
	}
}

func (s scope) answer(w *world, p pending, what string) Event {
	switch a := p.Action.(type) {
	case Play:
		return Played{Result: s.play(w, p, a, what), Restarts: p.restarts}
	case Check:
		if a.Shared {
			s.check(w, p.Case, false)
			return Checked{}
		}
		return Checked{Death: s.check(w, p.Case, a.Wait)}
	case Listen:
		return Listened{Lost: w.history[p.Case].lostAnswer}
	case Idle:
		if s.target == shortLife && !w.now.ended() {
			w.now.Dead = "the target dies by itself"
		}
		return Idled{Died: w.now.Dead != ""}
	case Blame:
		w.blamed = true
		a.Result.Verdict, a.Result.Findings = result.Fail, []result.Finding{{Law: deathLaw, Verdict: result.Fail}}
		return Blamed{Result: a.Result}
	case Explain:
		if a.Check {
			s.check(w, p.Case, false)
		}
		return Explained{Result: a.Result, Restarts: p.restarts}
	case PlayGroup:
		w.lastAlone = -1
		w.doomed = s.target != hung && slices.Contains(slices.Concat(a.Batches...), 0)
		return GroupPlayed{Killed: s.check(w, -1, true) != nil}
	case Stop:
		w.now.Dead = cmp.Or(w.now.Dead, a.Reason)
		return Stopped{}
	}
	panic(fmt.Sprintf("unknown action %T", p.Action))
}

func (s scope) play(w *world, p pending, a Play, what string) result.CaseResult {
	res := result.CaseResult{ID: fmt.Sprint(a.Case), Verdict: result.Pass, Reason: what, Attempts: a.Number, Transcript: make([]result.Record, 1)}
	fail := func(timed bool) {
		res.Verdict, res.Findings = result.Fail, []result.Finding{{Verdict: result.Fail, Timed: timed, Symptom: result.Symptom{Headline: what}}}
	}
	if (what == missesAnswer || what == stoodStill) && !p.cut && !w.down && s.target != slow {
		w.pauses--
	}
	switch what {
	case missesAnswer:
		fail(true)
		res.Listening = a.Listens
	case losesAnswer:
		fail(true)
		res.Listening, w.history[a.Case].lostAnswer = true, true
	case answersWrong:
		fail(false)
		w.history[a.Case].wrongAnswers++
	case stoodStill:
		res.Verdict, res.OutOfTime = result.Inconclusive, true
		w.now.Setbacks++
	case closedByDeath:
		res.ClosedByTarget = true
	case interrupted:
		res = confirm.Interrupted(res)
	}
	return res
}

// check is the supervisor's, after the attempt of a case.
func (s scope) check(w *world, of int, wait bool) *Death {
	if w.now.ended() {
		return nil
	}
	if wait && w.doomed {
		w.die()
	}
	if !w.down {
		if wait {
			w.suspects = 0
		}
		return nil
	}
	others := w.suspects
	if of >= 0 {
		others &^= 1 << of
	}
	if s.restartable {
		w.down, w.unblamed, w.suspects = false, cmp.Or(w.unblamed, w.suspects), 0
		w.now.Restarts++
	} else {
		w.now.Dead = "the target no longer answers"
	}
	return &Death{Others: others != 0}
}

// AppendKey takes every field by reflection, so that a new field of the machine cannot be forgotten.
func (s scope) AppendKey(dst []byte, w world) []byte {
	w.machine.cases, w.machine.tasks = nil, nil
	return appendValue(dst, reflect.ValueOf(w))
}

func appendValue(dst []byte, v reflect.Value) []byte {
	if v.IsZero() {
		return append(dst, 0)
	}
	dst = append(dst, 1)
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			dst = appendValue(dst, v.Field(i))
		}
	case reflect.Slice:
		dst = append(dst, byte(v.Len()))
		for i := range v.Len() {
			dst = appendValue(dst, v.Index(i))
		}
	case reflect.Map:
		var entries []string
		for key, value := range v.Seq2() {
			entries = append(entries, string(appendValue(appendValue(nil, key), value)))
		}
		slices.Sort(entries)
		dst = fmt.Append(dst, entries)
	case reflect.Interface:
		dst = appendValue(append(dst, v.Elem().Type().Name()...), v.Elem())
	case reflect.Pointer:
		dst = appendValue(dst, v.Elem())
	case reflect.String:
		dst = append(append(dst, v.String()...), 0)
	case reflect.Bool, reflect.Func:
	default:
		dst = fmt.Append(dst, v, " ")
	}
	return dst
}

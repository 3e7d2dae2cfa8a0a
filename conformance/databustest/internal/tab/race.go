package tab

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/corpus"
)

// raceCases replays the model's counterexamples, for the races that adapter requests can reproduce: those in which no tab's clock has to
// run ahead. Under 0.1.0 each one leads to its race, which the law describes but does not require. The fenced version must recover.
func raceCases() []conformance.Case {
	storm := "two workers without records elect each other out"
	cases := []conformance.Case{
		driver.OnlyVersion(driver.V010, driver.Case("race/018-storms", storm, suitedef.Laws("DATABUS-RACE-018"), suitedef.Needs(driver.Forges), storms)),
		driver.OnlyVersion(driver.Fenced, driver.Case("race/018-calms-down", storm, suitedef.Laws("DATABUS-LIVE-005"), suitedef.Needs(driver.Forges), calmsDown)),
	}
	for _, r := range races() {
		name := "race/" + strings.TrimPrefix(r.Race, "DATABUS-RACE-")
		cases = append(
			cases,
			driver.OnlyVersion(driver.V010, driver.Case(name+"-is-there", r.Title, suitedef.Laws(r.Race), suitedef.Needs(driver.ManualFlush, driver.Failures), func(t *driver.T) { runRace(t, r) })),
			driver.OnlyVersion(driver.Fenced, driver.Case(name+"-ends-well", r.Title, suitedef.Laws("DATABUS-LIVE-005"), suitedef.Needs(driver.ManualFlush, driver.Failures), func(t *driver.T) { endsWell(t, r) })),
		)
	}
	return cases
}

// A race is the model's shortest counterexample for one race law, in the model's notation.
type race struct {
	Race  string   `yaml:"race"`
	Title string   `yaml:"title"`
	Tabs  int      `yaml:"tabs"`
	Setup []string `yaml:"setup"`
	Steps []step   `yaml:"steps"`
	End   string   `yaml:"end"` // the model's final state

	tabIDs map[string]string // tab ids by tab name, for tabs that share another's id
	silent bool              // the topic stays unserved until the application acts
}

// A step is one action of the model, with its effects.
type step struct {
	Do      string   `yaml:"do"`
	Effects []string `yaml:"effects"`
}

// races loads the counterexamples that adapter requests can reproduce.
func races() []race {
	more := map[string]race{
		"001": {silent: true}, "002": {}, "003": {}, "004": {silent: true}, "009": {}, "012": {tabIDs: map[string]string{"A": "tabB"}}, "015": {},
	}
	var out []race
	for _, number := range []string{"001", "002", "003", "004", "009", "012", "015"} {
		file := path.Join("databus/races", "RACE-"+number+".yaml")
		text, err := corpus.FS.ReadFile(file)
		r := more[number]
		if err == nil {
			err = yaml.Unmarshal(text, &r)
		}
		if err != nil {
			panic(fmt.Sprintf("%s of the embedded corpus: %v", file, err))
		}
		out = append(out, r)
	}
	return out
}

// A racing is the replay of one counterexample, with the origin that it runs in.
type racing struct {
	*driver.Origin
	late bool
	tab  map[string]*driver.Tab
	from int // number of effects recorded before the first step
}

// replayRace opens a race's tabs and replays its setup and steps. A step that does not apply, such as deliver without a frame, is skipped.
func replayRace(t *driver.T, r race) *racing {
	q := driver.OriginRequest{}
	late := slices.ContainsFunc(r.Steps, func(s step) bool { return strings.HasPrefix(s.Do, "flush ") })
	if late {
		q.Flush = driver.FlushManual
	}
	w := &racing{Origin: t.OriginWith(q), late: late, tab: map[string]*driver.Tab{}}
	for i := range r.Tabs {
		name := driver.TabName(i)
		w.tab[name] = w.TabWith(name, driver.TabRequest{TabID: r.tabIDs[name]})
		w.tab[name].Start()
		w.calm()
	}
	for _, do := range r.Setup {
		w.take(do)
		w.calm()
	}
	w.from = len(w.All)
	for _, step := range r.Steps {
		w.Pass(1)
		w.take(step.Do)
	}
	return w
}

// calm delivers all frames and flushes all writes.
func (w *racing) calm() {
	for range 4 {
		w.flush()
		w.Drain()
	}
	w.flush()
}

func (w *racing) flush() {
	if w.late {
		for _, one := range w.Tabs {
			one.Flush()
		}
	}
}

// take performs one action, given in the model's notation.
func (w *racing) take(do string) {
	words := strings.Fields(do)
	if len(words) == 1 {
		return // the step is a publish, which needs no request: each transport's delivery is a separate receive step
	}
	x := w.tab[words[1]]
	switch words[0] {
	case "subscribe":
		x.Subscribe(words[2])
	case "unsubscribe":
		x.Unsubscribe(words[2])
	case "deliver":
		w.hear(x, w.tab[words[3]])
	case "flush":
		x.Flush()
	case "receive":
		x.Emit("x", "1")
	case "hide":
		x.PageHide()
	case "refuse":
		x.FailWrites(-1)
	case "retry":
		x.FailWrites(0)
		w.Pass(50)
	default:
		w.T.Inconclusive("the model action %s cannot be replayed through an adapter", do)
	}
}

// hear delivers from's frames to the tab to, up to the first that is a broadcast or addressed to it. The real channel also carries frames
// addressed to other workers, which the model omits.
func (w *racing) hear(to, from *driver.Tab) {
	for _, f := range w.OnWire(to) {
		if f.From == from.Name {
			w.Deliver(f)
			if target := driver.ParseFrame(f.Message).TargetWorkerID; target == "" || target == to.Worker {
				return
			}
		}
	}
}

// settle runs twenty heartbeats, delivering and flushing everything after each.
func (w *racing) settle() {
	w.calm()
	for range 20 {
		w.Pass(driver.Heartbeat)
		w.calm()
	}
}

// words describes the routes and each tab's topics in the model's notation, omitting details that the comparison does not need.
func (w *racing) words() []string {
	s := w.Snapshot()
	var out []string
	for _, topic := range []string{"x", "y"} {
		if r, ok := s.Route(topic); ok {
			text := fmt.Sprintf("%s: ->%s gen %d", topic, strings.TrimPrefix(r.WorkerID, "worker"), r.Generation)
			if r.HandoffFrom != "" {
				text += " from " + strings.TrimPrefix(r.HandoffFrom, "worker")
			}
			if r.ConfirmedAt != 0 {
				text += " confirmed"
			}
			out = append(out, text)
		}
	}
	for _, one := range w.Tabs {
		v := s.Tab(one)
		set := func(topics []string) string { return "{" + strings.Join(driver.Sorted(topics), "") + "}" }
		out = append(out, fmt.Sprintf("%s s%s a%s t%s", one.Name, set(v.Subscribed), set(v.Assigned), set(v.Server)))
	}
	return out
}

// wordsOf reduces the model's description of a final state to the format that racing.words returns.
func wordsOf(end string) []string {
	route := regexp.MustCompile(`^([xy]: ->[A-C] gen \d+( from [A-C])?( confirmed)?) subscribers`)
	worker := regexp.MustCompile(`^([A-C]) (?:running|suspended) (s\S+ a\S+ t\S+)`)
	var out []string
	for part := range strings.SplitSeq(end, "; ") {
		if m := route.FindStringSubmatch(part); m != nil {
			out = append(out, m[1])
		} else if m := worker.FindStringSubmatch(part); m != nil {
			out = append(out, m[1]+" "+m[2])
		}
	}
	return out
}

// asked returns the transport subscribes and unsubscribes during the replay, in the model's notation.
func (w *racing) asked() []string {
	out := []string{}
	for _, d := range w.All[w.from:].Of(driver.DidTSub, driver.DidTUnsub) {
		out = append(out, d.Tab+" transport "+map[string]string{driver.DidTSub: "subscribes ", driver.DidTUnsub: "unsubscribes "}[d.Kind]+d.Topic)
	}
	return out
}

// asks returns the transport subscribes and unsubscribes in the model's counterexample.
func (r race) asks() []string {
	out := []string{}
	for _, step := range r.Steps {
		for _, e := range step.Effects {
			if strings.Contains(e, " transport ") && strings.Contains(e, "subscribes ") {
				out = append(out, strings.TrimSuffix(e, " (!)"))
			}
		}
	}
	return out
}

func runRace(t *driver.T, r race) {
	w := replayRace(t, r)
	t.Equal(r.Race, "transport subscribes and unsubscribes while the counterexample is replayed", strings.Join(r.asks(), "; "), strings.Join(w.asked(), "; "))
	t.Equal(r.Race, "routes and topics of each tab after the counterexample is replayed", strings.Join(wordsOf(r.End), "; "), strings.Join(w.words(), "; "))
	w.settle()
	if r.silent {
		t.Equal(r.Race, "whom the server sends x in the end", "[]", fmt.Sprint(append([]string{}, w.Snapshot().Served("x")...)))
		return
	}
	w.wanted(r.Race)
}

func endsWell(t *driver.T, r race) {
	w := replayRace(t, r)
	w.settle()
	w.wanted("DATABUS-LIVE-005")
}

// wanted checks that each topic with an active subscriber has exactly one owner.
func (w *racing) wanted(law string) {
	s := w.Snapshot()
	for _, topic := range []string{"x", "y"} {
		if slices.ContainsFunc(w.Tabs, func(one *driver.Tab) bool { v := s.Tab(one); return v.Active && slices.Contains(v.Subscribed, topic) }) {
			w.Single(law, "in the end", topic)
		}
	}
}

// storm tries to start an election loop: it tells B to own x as well as A, removes both worker records, as after a long freeze, and makes
// B reconcile. It returns the frames still in flight after the given number of deliveries.
func storm(t *driver.T, frames int) (*driver.Origin, []driver.InFlight) {
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	a.Subscribe("x")
	b.Subscribe("x")
	o.Drain()
	keys := []string{a.Key("worker", a.Worker), b.Key("worker", b.Worker)}
	b.Inject(controlFrame("SUBSCRIBE", "x", a.Worker, b.Worker, ""))
	o.Remove(keys[0])
	o.Remove(keys[1])
	b.Inject(driver.RegistryFrame(a.Worker))
	o.Do("drain", driver.DrainRequest{Max: frames})
	return o, o.Wire()
}

// stormFrames exceeds the number of frames in any exchange that terminates.
const stormFrames = 100

func storms(t *driver.T) {
	o, left := storm(t, stormFrames)
	t.Check(len(left) > 0, "DATABUS-RACE-018", fmt.Sprintf("frames beget frames after %d", stormFrames), "some under way", "none")
	o.Pass(driver.Heartbeat)
	o.Drain()
	o.Single("DATABUS-RACE-018", "after a heartbeat", "x")
}

func calmsDown(t *driver.T) {
	o, left := storm(t, stormFrames)
	t.Check(len(left) == 0, "DATABUS-LIVE-005", fmt.Sprintf("frames come to an end before %d", stormFrames), "none under way", fmt.Sprint(len(left)))
	o.Single("DATABUS-LIVE-005", "at once", "x")
}

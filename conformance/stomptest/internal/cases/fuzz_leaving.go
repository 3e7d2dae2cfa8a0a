package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const lawKeptState = "STOMP-DISCONNECT-010"

// leavingsPerRound keeps a round about as long as a turn of the campaign. The plays mostly wait.
const leavingsPerRound = 24

// leavingGenerator plays each feature that the broker has with each way of leaving, once in a campaign.
func leavingGenerator(features []*scenario.Scenario) conformance.Case {
	var candidates []spelledFeature
	for _, sc := range features {
		if !sc.Restarts() && !sc.Alone && goesBeyondTheCases(sc) {
			candidates = append(candidates, spellingsOf(sc)...)
		}
	}
	return conformance.Case{
		ID: casePrefix + "fuzz/leaving", Title: "features that keep state work however a client leaves", Laws: []string{lawKeptState},
		Needs: conformance.Needs{Options: []string{traits.Delivery}}, Explores: true, Opens: true,
		Run: func(ctx context.Context, t *conformance.T) {
			if t.Replaying() != nil {
				replayLeavings(t, candidates)
				return
			}
			cleanup.SoFar(wire.NewClient(t))
			search := casecontext.Shared[leavingSearch](ctx, leavingSearchKey{})
			search.addWorking(t, candidates)
			search.playRound(t)
		},
	}
}

// A leavingSearch is how far a campaign has got. Its rounds do not overlap.
type leavingSearch struct {
	features       []spelledFeature // that work
	waiting        []leaving
	total, decided int
}

type leavingSearchKey struct{}

// addWorking is called in every round, since a stall may have kept an earlier one from seeing that a feature works.
func (s *leavingSearch) addWorking(t *conformance.T, candidates []spelledFeature) {
	untried := slices.DeleteFunc(slices.Clone(candidates), func(f spelledFeature) bool { return slices.Contains(s.features, f) || f.leavings() == nil })
	// On such a broker the player sends DISCONNECT in place of a reset.
	skipsResets := wire.NewClient(t).Known.OverlooksResets
	for _, f := range workingFeatures(t, untried) {
		added := slices.DeleteFunc(f.leavings(), func(l leaving) bool { return skipsResets && l.End == byReset })
		s.features, s.waiting, s.total = append(s.features, f), append(s.waiting, added...), s.total+len(added)
	}
}

func (s *leavingSearch) playRound(t *conformance.T) {
	if len(s.waiting) == 0 {
		t.Steps([]savedLeaving{}) // a round that has steps and draws nothing is the generator's last
	} else if plays := s.playNext(t); s.reportFirst(t, plays) {
		return
	}
	if s.total == 0 {
		t.Unsupported("the broker has no feature that keeps state")
	}
	t.Note("plays", "%d of %d decided; spellings of features: %d", s.decided, s.total, len(s.features))
	if s.decided == 0 {
		t.CannotTest("no play with a client that leaves could be judged")
	}
	t.Step()
}

// playNext takes the plainest plays first, and of those the ones in which an owner leaves, who has the most to lose.
func (s *leavingSearch) playNext(t *conformance.T) []leavingPlay {
	rank := map[leaving]int{}
	for _, l := range s.waiting {
		if rank[l] = 2 * l.depth(); l.Who == owner {
			rank[l] -= 3
		}
	}
	t.Rand().Shuffle(len(s.waiting), func(i, j int) { s.waiting[i], s.waiting[j] = s.waiting[j], s.waiting[i] })
	slices.SortStableFunc(s.waiting, func(a, b leaving) int { return cmp.Compare(rank[a], rank[b]) })
	n := min(t.Sessions(leavingsPerRound), len(s.waiting))
	next := s.waiting[:n]
	s.waiting = s.waiting[n:]
	t.Played(saveLeavings(next...))
	plays := make([]leavingPlay, n)
	triage.SideBySide(n, t.Parallel(), func(i int) {
		if i == 0 || !t.TimeUp() {
			plays[i] = next[i].playPatiently(t)
		}
	})
	for _, p := range plays {
		if p.held() {
			s.decided++
			t.Adopt(p.result)
			casecontext.SearchOf(t.Context()).Coverage.Played(p.feature.id() + " " + p.when())
		} else if p.seen.Course == scripted.Untestable {
			s.dropBeyond(p.leaving)
		}
	}
	return plays
}

// dropBeyond drops the plays that could show nothing, since they build on one that does not hold.
func (s *leavingSearch) dropBeyond(control leaving) {
	s.waiting = slices.DeleteFunc(s.waiting, func(l leaving) bool { return l.buildsOn(control) })
}

// reportFirst reports one finding, and leaves the other failures to a later round.
func (s *leavingSearch) reportFirst(t *conformance.T, plays []leavingPlay) (reported bool) {
	failures := slices.DeleteFunc(plays, func(p leavingPlay) bool { return !p.failed() })
	for len(failures) > 0 && !reported && t.Context().Err() == nil {
		plainest, isFinding := failures[0].blame(t)
		failures = failures[1:]
		if isFinding || !plainest.mustHold() {
			s.dropBeyond(plainest.leaving)
			failures = slices.DeleteFunc(failures, func(p leavingPlay) bool { return p.buildsOn(plainest.leaving) })
		}
		if isFinding {
			s.decided++
			reported = plainest.report(t)
		}
	}
	for _, p := range failures {
		s.waiting = append(s.waiting, p.leaving)
	}
	return reported
}

// report returns false if the campaign has the finding already, as from another spelling of the feature.
func (p leavingPlay) report(t *conformance.T) bool {
	found := p.finding(lawKeptState, "the feature goes on working")
	found.Reason += ": " + found.Headline // a campaign tells findings apart by their reasons
	if t.Replaying() == nil && t.Reported(found.Law, found.Reason) {
		return false
	}
	t.Steps(saveLeavings(p.leaving))
	t.Adopt(p.result, found)
	return true
}

// A savedLeaving is a leaving as a replay file holds it.
type savedLeaving struct {
	Feature string `json:"feature"`
	leaving
}

func saveLeavings(all ...leaving) (saved []savedLeaving) {
	for _, l := range all {
		saved = append(saved, savedLeaving{l.feature.id(), l})
	}
	return saved
}

// among reports false unless the generator plays such a leaving with one of the features.
func (s savedLeaving) among(features []spelledFeature) (leaving, bool) {
	i := slices.IndexFunc(features, func(f spelledFeature) bool { return f.id() == s.Feature })
	if i < 0 {
		return leaving{}, false
	}
	s.feature = features[i]
	return s.leaving, slices.Contains(s.feature.leavings(), s.leaving)
}

// replayLeavings plays the leaving of a finding, or those that came before a crash.
func replayLeavings(t *conformance.T, features []spelledFeature) {
	var saved []savedLeaving
	if err := json.Unmarshal(t.Replaying(), &saved); err != nil {
		t.Inconclusive("the steps of the replay cannot be read: %v", err)
	}
	undecided := "the replay has no steps"
	for _, one := range saved {
		l, known := one.among(features)
		if !known {
			t.Inconclusive("the steps of the replay ask for a play of %s that this generator never draws", one.Feature)
		}
		p, blame := l.playBesideControls(t, len(saved) == 1)
		t.Adopt(p.result)
		switch {
		case p.held():
			t.Step()
			undecided = ""
		case !p.failed():
			undecided = "the play says nothing of the feature: " + p.whyUndecided()
		default:
			if plainest, isFinding := blame(); isFinding && plainest.report(t) {
				return
			}
			undecided = "a control of the play does not hold either"
		}
	}
	if undecided != "" {
		t.Inconclusive("%s", undecided)
	}
}

// playBesideControls returns a play, and its [leavingPlay.blame]. The controls of a play that is expected to fail do not wait for its
// end, since both spend their time in the same long pause.
func (l leaving) playBesideControls(t *conformance.T, expectsFailure bool) (p leavingPlay, blame func() (leavingPlay, bool)) {
	if !expectsFailure || t.Parallel() == 1 {
		p = l.playPatiently(t)
		return p, func() (leavingPlay, bool) { return p.blame(t) }
	}
	var wg sync.WaitGroup
	wg.Go(func() { p = l.playPatiently(t) })
	plainest, isFinding := leavingPlay{leaving: l}.blame(t)
	if wg.Wait(); plainest.leaving == l {
		plainest = p
	}
	return p, func() (leavingPlay, bool) { return plainest, isFinding }
}

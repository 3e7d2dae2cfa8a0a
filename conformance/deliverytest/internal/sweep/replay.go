package sweep

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
)

// A replayed is one schedule of a replay file.
type replayed struct {
	play.Schedule
	Settings *carried `json:"settings,omitempty"` // in the first only
}

// carried are the settings without which a replay would test something else. None of them names an address or a command.
type carried struct {
	Expect       []string `json:"expect"`
	Broker       bool     `json:"broker,omitempty"`
	Listens      string   `json:"listens,omitempty"`
	PatienceMS   int64    `json:"patience_ms,omitempty"`
	HalfOpenMS   int64    `json:"half_open_ms,omitempty"`
	RedeliveryMS int64    `json:"redelivery_ms,omitempty"`
	Database     bool     `json:"database,omitempty"`
	// Crash and Receivers are those of a generator, whose schedules may have been shrunk to need neither.
	Crash     []string `json:"crash,omitempty"`
	Receivers int      `json:"receivers,omitempty"`
}

const maxReplayed = 64

func (w *sweep) attachReplay(schedules []play.Schedule) {
	schedules = schedules[:min(len(schedules), maxReplayed)]
	steps := make([]replayed, len(schedules))
	for i, s := range schedules {
		steps[i].Schedule = s
	}
	steps[0].Settings = &carried{
		Expect: w.Expect, Broker: w.Broker != "", Listens: w.Listens, Database: w.Database != "",
		PatienceMS: w.Patience.Milliseconds(), HalfOpenMS: w.HalfOpen.Milliseconds(), RedeliveryMS: w.Redelivery.Milliseconds(),
	}
	if w.generated && w.competing {
		steps[0].Settings.Receivers = w.settings.Receivers
	} else if w.generated && w.crash != "" {
		steps[0].Settings.Crash = []string{w.crash}
	}
	if w.competing && w.t.Target().Reference() {
		steps[0].Settings = nil // its queue has its own
	}
	w.t.Steps(steps)
}

// settingsOf returns the settings of a profile, with what they leave open taken from the steps of a replay, if there are any.
func settingsOf(p conformance.Profile, steps json.RawMessage) (Settings, error) {
	s := conformance.SectionOf[Section](p).Delivery
	var schedules []replayed
	if steps == nil || json.Unmarshal(steps, &schedules) != nil || len(schedules) == 0 {
		return s, nil // the case says what is wrong with them
	}
	if crash := schedules[0].Crash(); crash != nil && crash.Process != play.Worker && s.Crash == nil {
		s.Crash = []string{crash.Process}
	}
	s.Receivers = cmp.Or(schedules[0].Workers, s.Receivers)
	for _, step := range schedules[0].Steps {
		if step.Fault != nil {
			s.Keepalive = cmp.Or(s.Keepalive, milliseconds(int64(step.Fault.NoticeMS)))
		}
	}
	if c := schedules[0].Settings; c != nil {
		if c.Broker && s.Broker == "" && s.Listens == "" {
			return s, errors.New("this replay was found with a broker: assay replay FILE tcp://HOST:PORT -- COMMAND…")
		}
		if c.Database && s.Database == "" {
			return s, errors.New("this replay was found with a database: add --database tcp://HOST:PORT")
		}
		if s.Expect == nil {
			s.Expect = c.Expect
		}
		if s.Crash == nil {
			s.Crash = c.Crash
		}
		s.Receivers = cmp.Or(s.Receivers, c.Receivers)
		if s.Broker == "" {
			s.Listens = cmp.Or(s.Listens, c.Listens)
		}
		s.Redelivery = cmp.Or(s.Redelivery, milliseconds(c.RedeliveryMS))
		s.Patience, s.HalfOpen = cmp.Or(s.Patience, milliseconds(c.PatienceMS)), cmp.Or(s.HalfOpen, milliseconds(c.HalfOpenMS))
	}
	if err := (Section{s}).Validate(); err != nil {
		return s, fmt.Errorf("the replay's %w", err)
	}
	return s, nil
}

func milliseconds(n int64) conformance.Duration {
	return conformance.Duration(time.Duration(n) * time.Millisecond)
}

// replay plays each schedule of a replay several times, since a finding may be a race. It reports false if this is no replay.
func (w *sweep) replay() bool {
	steps := w.t.Replaying()
	if steps == nil {
		return false
	}
	var schedules []play.Schedule
	err := json.Unmarshal(steps, &schedules)
	if err == nil && (len(schedules) == 0 || len(schedules) > maxReplayed) {
		err = fmt.Errorf("a replay has 1 to %d of them", maxReplayed)
	}
	for _, s := range schedules {
		err = cmp.Or(err, s.Validate(w.Links()), w.fits(s))
		if !w.generated && !s.Like(schedules[0]) {
			err = cmp.Or(err, errors.New("they differ in their crashes"))
		}
	}
	if err != nil {
		w.t.Inconclusive("the schedules of the replay cannot be played: %v", err)
	}
	if slices.ContainsFunc(schedules, isBystander) {
		w.report(w.besideBystanders(repeated(slices.DeleteFunc(schedules, isBystander)), nil))
		return true
	}
	outcomes := w.decide(repeated(schedules), nil)
	// The repeats share one kill, so they all miss if a process has stood still just before it.
	for kills := 1; kills < replayedKills && schedules[0].Crash() != nil && !slices.ContainsFunc(outcomes, w.recorded); kills++ {
		outcomes = append(outcomes, w.decide(repeated(schedules), nil)...)
	}
	w.report(outcomes)
	return true
}

// repeated keeps the repeats of each schedule together, so that they can share a round.
func repeated(schedules []play.Schedule) (all []play.Schedule) {
	if !inRounds(schedules) {
		return slices.Repeat(schedules, repeats)
	}
	for _, s := range schedules {
		all = append(all, slices.Repeat([]play.Schedule{s}, repeats)...)
	}
	return all
}

// replayedKills is how many crashes a replay tries before it passes.
const replayedKills = 3

// fits reports why a schedule is not one for this case, whose laws differ from those of another kind.
func (w *sweep) fits(s play.Schedule) error {
	hold := s.Hold()
	if (hold == nil) != (w.held == "") || hold != nil && (hold.Side != w.held || hold.Second == play.ByRetry && !w.Dials(play.Sender)) {
		return errors.New("what they do at a point does not fit the case")
	}
	crash := s.Crash()
	if w.generated && (crash == nil || crash.Process == w.crash) && (s.Workers == 0 || w.competing) {
		return nil
	}
	if (crash == nil) != (w.crash == "") || crash != nil && (crash.Process != w.crash || crash.How != w.how) || (s.Workers > 0) != w.competing {
		return errors.New("their crash is not that of the case")
	}
	return nil
}

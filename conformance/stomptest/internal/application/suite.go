package application

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/conformance/stomptest/internal/server/features"
)

// Prefix begins the id of a recording's case.
const Prefix = "stomp/app/"

// An Application is its recordings.
type Application struct {
	recordings []*scenario.Scenario
	table      []*features.Entry // whose spellings may replace those of the application
}

// Load reads the recordings in some files and folders. further names a file or a folder with more features; empty: none.
func Load(paths []string, further string) (a *Application, err error) {
	known, err := scripted.LoadFeatures(further)
	if err != nil {
		return nil, err
	}
	a = &Application{table: features.Entries(known)}
	var budget input.Budget
	taken := map[string]bool{}
	for _, path := range paths {
		all, err := scenario.LoadWithin(path, scripted.Library{}.Vocabulary(), &budget)
		if err != nil {
			return nil, err
		}
		for _, sc := range all {
			if sc.Recording == nil {
				return nil, fmt.Errorf("%s:%d: this scenario is no recording of assay watch --record; to play it as one, begin it with the line: recorded", sc.File, sc.Line)
			}
			for n, name := 2, sc.Name; taken[sc.Name]; n++ {
				sc.Name = fmt.Sprint(name, "-", n)
			}
			a.recordings, taken[sc.Name] = append(a.recordings, sc), true
		}
	}
	return a, nil
}

// Play plays the recordings on all brokers at once, since one of them may have to be the control of the others. It returns a result
// for each, which is nil if that run could not begin.
func (a *Application) Play(ctx context.Context, brokers ...conformance.Config) ([]*conformance.Result, error) {
	boards := make([]*board, len(a.recordings))
	for i := range boards {
		boards[i] = newBoard(len(brokers))
	}
	results, errs := make([]*conformance.Result, len(brokers)), make([]error, len(brokers))
	var running sync.WaitGroup
	for at, cfg := range brokers {
		running.Go(func() {
			results[at], errs[at] = conformance.Run(ctx, a.suite(boards, at), cfg)
			for _, b := range boards {
				b.seats[at].leave()
			}
		})
	}
	running.Wait()
	return results, errors.Join(errs...)
}

// caseTime is what a case may take besides the waits of its recording, which are played many times.
const caseTime, mostPlaysInARow = 3 * time.Minute, 20

func (a *Application) suite(boards []*board, at int) *conformance.Suite {
	var cases []conformance.Case
	var secrets []string
	for i, sc := range a.recordings {
		title := cmp.Or(sc.Title, sc.Name)
		secrets = append(secrets, scripted.Secrets(sc)...)
		cases = append(cases, conformance.Case{
			ID: Prefix + sc.Name, Title: title, Laws: []string{scripted.UserLaw.ID}, Waits: caseTime + mostPlaysInARow*sc.Waiting,
			Feature: &result.Feature{ID: sc.Name, Title: title, Recording: sc.File, Place: i},
			Run: func(ctx context.Context, t *conformance.T) {
				casecontext.PaceOf(ctx).Unrepeatable() // each play sees to stalls itself
				e := &examiner{T: check.NewT(t), table: a.table, board: boards[i], seat: boards[i].seats[at]}
				e.answer(sc)
			},
		})
	}
	suite := server.Suite().WithCases(cases...)
	suite.Laws, suite.Secrets = append(slices.Clip(suite.Laws), scripted.UserLaw), secrets
	suite.Probe, suite.Generators, suite.SelfTest = probe.Sessions, nil, nil
	return suite
}

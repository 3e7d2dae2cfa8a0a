package features

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
)

// restartTime is what the deadline of a case allows for a restart.
const restartTime = 10 * time.Minute

type restartKey struct{}

// acrossRestart returns the outcomes of a probe that restarts the broker. A restart takes seconds, so the first such case plays all
// those probes and their controls around a single one. Each is played twice at once, in place of a repeat.
func acrossRestart(s *check.T, all []featureProbe, o Options, own featureProbe) outcomes {
	known := casecontext.Shared[map[featureProbe]seen](s.Context(), restartKey{}) // these cases run alone
	if *known == nil {
		var probes []featureProbe
		for _, p := range all {
			if why, _ := p.unfit(s, o); !p.Restarts() || why != "" || slices.ContainsFunc(p.Needs, func(option string) bool { return !s.Has(option) }) {
				continue
			}
			if probes = append(probes, p); !p.Uncontrolled && !slices.Contains(probes, p.control()) {
				probes = append(probes, p.control())
			}
		}
		found := playTogether(s, probes, o)
		if s.Context().Err() != nil {
			s.Stop()
		}
		*known = found
	}
	return outcomes{(*known)[own], (*known)[own.control()]}
}

func playTogether(s *check.T, probes []featureProbe, o Options) map[featureProbe]seen {
	var done sync.WaitGroup
	var err error
	arrived, killed, restarted := make(chan struct{}, agreeing*len(probes)), make(chan struct{}), make(chan struct{})
	plays := make([][agreeing]seen, len(probes))
	for i, p := range probes {
		for j := range agreeing {
			arrive := sync.OnceFunc(func() { arrived <- struct{}{} })
			done.Go(func() {
				defer arrive()
				inTime := false
				plays[i][j] = p.play(s.T, func() error {
					inTime = !isClosed(killed)
					arrive()
					<-restarted
					return err
				})
				if !inTime && isClosed(killed) {
					plays[i][j] = seen{doubt: "it was not ready when the broker was killed; if the profile lists destinations, list more"}
				}
			})
		}
	}
	// A play may wait for listed destinations that the others hold until the restart.
	patience, cancel := context.WithTimeout(s.Context(), s.Timing().Case)
	defer cancel()
	for range cap(arrived) {
		select {
		case <-arrived:
		case <-patience.Done():
		}
	}
	close(killed)
	if err = s.Context().Err(); err == nil {
		err = o.Restart(s.Context())
	}
	close(restarted)
	done.Wait()
	found := map[featureProbe]seen{}
	for i, p := range probes {
		first, second := plays[i][0], plays[i][1]
		if !first.same(second) {
			first = seen{doubt: "the outcome varies: " + first.String() + "; " + second.String(), transcript: first.transcript}
		}
		found[p] = first
	}
	return found
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

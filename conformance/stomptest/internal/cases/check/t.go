package check

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// T is what a case works with: the connections of its attempt, and the checks of what they bring.
type T struct {
	*wire.Client
	// Generated says that a generator plays the session, and finds out by itself what a failure needs.
	Generated bool
	// Provoked says that the case has sent a doubtful frame, which explains an ERROR at any later time.
	Provoked bool

	watch      *judge.Watch // nil: the suite plays the broker
	controls   []control
	meaning    conformance.Symptom
	suspicions map[conformance.Symptom]judge.Suspicion
}

// Run makes a case of what is written against T.
func Run(run func(*T)) func(context.Context, *conformance.T) { return asCase(run, false) }

// RunShared is Run for a case that uses destinations or extensions whose meaning Assay does not know. It is monitored as a watch
// is, no experiment repeats it, and no message is taken from a destination that the suite has not made up.
func RunShared(run func(*T)) func(context.Context, *conformance.T) { return asCase(run, true) }

func asCase(run func(*T), shared bool) func(context.Context, *conformance.T) {
	return func(_ context.Context, t *conformance.T) {
		s := NewT(t)
		s.watch = judge.NewWatch(s.Broker, s.Timing(), shared)
		s.StartRecord(s.watch, shared)
		s.Vary()
		finishSettings := useChosenSettings(s)
		defer finishSettings()
		defer func() {
			s.Diagnose(&judge.Attempt{
				Broker: s.Broker, Record: s.Record(), Version: s.Version(), Suspicions: s.suspicions,
				Generated: s.Generated, Varied: s.Varied(), Shared: shared,
			})
		}()
		defer s.ReportOverdue()
		defer s.doubtSilence()
		defer reportMonitored(s)
		run(s)
		for i := 0; i < len(s.controls) && s.Verdict() == conformance.Pass; i++ {
			s.controls[i].run(s.Means(conformance.Symptom{}))
		}
		s.ListenOn()
	}
}

type control struct {
	name string
	run  func(*T)
}

// Control has run called after a case that is about to pass, once for each name. A case whose checks all say that something does
// not happen thereby shows that it could have; run ends the case if not.
func (s *T) Control(name string, run func(*T)) {
	if !slices.ContainsFunc(s.controls, func(c control) bool { return c.name == name }) {
		s.controls = append(s.controls, control{name, run})
	}
}

// NewT returns one whose connections are neither recorded nor monitored.
func NewT(t *conformance.T) *T {
	return &T{Client: wire.NewClient(t), suspicions: map[conformance.Symptom]judge.Suspicion{}}
}

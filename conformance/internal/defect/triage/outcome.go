package triage

import "github.com/assay/assay/conformance"

// An Outcome is what came of playing an input.
type Outcome int

// The outcomes.
const (
	Undecided Outcome = iota
	Passes
	Fails
	// Skipped is for a sample that says nothing about the failure, and so is no control that is missing.
	Skipped
)

// Of returns the outcome of a trial.
func Of(trial conformance.CaseResult) Outcome {
	switch {
	case trial.Verdict == conformance.Fail || trial.Verdict == conformance.Lax:
		return Fails
	case trial.Verdict == conformance.Unsupported:
		return Skipped
	case trial.Verdict.Decided():
		return Passes
	}
	return Undecided
}

// If returns the outcome of a trial that was decided.
func If(fails bool) Outcome {
	if fails {
		return Fails
	}
	return Passes
}

// Repeated plays a control until it does not pass, or has passed so often that a fault which comes by count or chance would have shown.
func Repeated(control func() Outcome) Outcome {
	for range steadyPlays {
		if outcome := control(); outcome != Passes {
			return outcome
		}
	}
	return Passes
}

// Simplest plays samples, which are ordered from the plainest on, and returns the first that fails. control is what the samples before
// it show, or all of them if none fails: Passes if one has passed and none was undecided, and else Undecided. play is told that too.
func Simplest[S any](samples []S, play func(sample S, control Outcome) Outcome) (failing S, found bool, control Outcome) {
	doubted := false
	for _, sample := range samples {
		switch play(sample, control) {
		case Fails:
			return sample, true, control
		case Undecided:
			control, doubted = Undecided, true
		case Passes:
			if !doubted {
				control = Passes
			}
		}
	}
	return failing, false, control
}

// Reduce takes each feature out of a failing input in turn, and leaves it out if the rest still fails. It returns what is left, the
// features without which the input was seen to pass, and their conditions.
func Reduce[I any, F Feature[I]](input I, features []F, play func(I) Outcome) (least I, needed []F, conditions []Condition) {
	for _, feature := range features {
		less, had := feature.Without(input)
		if !had {
			continue
		}
		switch play(less) {
		case Fails:
			input = less
		case Passes:
			needed, conditions = append(needed, feature), append(conditions, earn(feature.Needs())...)
		}
	}
	return input, needed, conditions
}

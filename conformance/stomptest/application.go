package stomptest

import (
	"context"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/application"
)

// An Application is the recordings that a watch has made of one (docs/features-reference.md).
type Application struct{ recordings *application.Application }

// LoadApplication reads the recordings in some files and folders. Of the options it uses Scenarios, for the spellings that it may advise.
func LoadApplication(o FeatureOptions, paths ...string) (*Application, error) {
	recordings, err := application.Load(paths, o.Scenarios)
	if err != nil {
		return nil, err
	}
	return &Application{recordings}, nil
}

// Play plays the recordings on all brokers at once. If the broker on which they were made is among them, it is the control of the
// others. It returns a result for each broker, or nil for one whose run could not begin. Each recording is a case there, whose
// [conformance.CaseResult.Support] has the differences that the application would notice.
func (a *Application) Play(ctx context.Context, brokers ...conformance.Config) ([]*conformance.Result, error) {
	return a.recordings.Play(ctx, brokers...)
}

package check

import (
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

// UseSettings gives the frames of the session these settings. Call it before the first connection is opened.
func (s *T) UseSettings(all []scenario.Setting) {
	useSettings(s, all, false)
	for _, one := range all {
		if why := probe.WhyUnusable(s.Client, s.Version(), one); why != "" {
			s.Settings.Breaks(one, why) // only a replay has such a one
		}
	}
}

func useSettings(s *T, all []scenario.Setting, chosen bool) {
	if len(all) > 0 {
		s.Settings = setting.New(s.Names, all, chosen)
	}
	for _, one := range all {
		for _, h := range one.Headers("SEND") {
			s.watch.Interprets(h.Name.String())
		}
	}
}

// SettingsMatter says why the settings of the session may have changed its outcome; empty if they cannot have.
func (s *T) SettingsMatter() string {
	if s.Settings == nil {
		return ""
	}
	return s.Settings.Broken
}

// An unfitKey names a case that has broken a condition of a setting.
type unfitKey struct{ id, version, setting string }

func unfit(s *T, one scenario.Setting) *atomic.Bool {
	return casecontext.Shared[atomic.Bool](s.Context(), unfitKey{casecontext.CaseOf(s.Context()).ID, s.Version(), one.Text})
}

// useChosenSettings is for a varied case, which does not get a setting again whose condition it has broken. finish sees to what any
// session with settings leaves on the target, and adds those that have met to the coverage of the run.
func useChosenSettings(s *T) (finish func()) {
	var chosen []scenario.Setting
	for _, text := range variation.Offered(s.Context(), setting.Family) {
		one, err := scenario.ParseSetting(text)
		if err != nil || probe.WhyUnusable(s.Client, s.Version(), one) != "" {
			variation.Spoil(s.Context()) // only a replay offers such a one
		} else if !unfit(s, one).Load() {
			chosen = append(chosen, one)
		}
	}
	useSettings(s, chosen, true)
	return func() {
		if s.Settings == nil {
			return
		}
		cleanup.RemoveLater(s.Client, true)
		for _, one := range s.Settings.Unfit {
			if chosen != nil {
				unfit(s, one).Store(true)
			}
		}
		if s.Settings.Broken == "" && s.Context().Err() == nil {
			casecontext.SearchOf(s.Context()).Coverage.Combined(s.Settings.Combined()...)
		}
	}
}

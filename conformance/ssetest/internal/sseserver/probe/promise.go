package probe

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// holdToPromises blocks the cases of an option that the profile promises and the probe has not found. As unsupported ones they would
// leave the run green.
func holdToPromises(f *feed.Feed, caps *conformance.Capabilities) {
	_, declined := f.Profile().Unsupported[feed.HasReplay]
	promises := map[string]string{}
	if key := f.ReplayPromise(); key != "" && !declined {
		promises[feed.HasReplay] = key
		if f.HTTP().Ring == 0 || !f.CanPublish() { // otherwise resume/promised-ids reports the lack
			promises[feed.HasIDs] = key
		}
	}
	if f.HTTP().Subscribers > 1 {
		promises[feed.HasFanOut] = "http.subscribers"
	}
	for option, key := range promises {
		if why := caps.Absent[option]; why != "" {
			caps.Missing[option] = "profile: " + key + " is stated, but " + why
			delete(caps.Absent, option)
		}
	}
}

package released

import (
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec"
)

func addIDs(to map[string]bool, s *conformance.Suite) {
	for _, in := range conformance.Instances(s.Cases) {
		to[in.ID()] = true
	}
}

func requireIDs(t *testing.T, released []byte, now map[string]bool) {
	t.Helper()
	if len(released) == 0 {
		t.Error("the list of ids is empty")
	}
	for id := range strings.FieldsSeq(renamed.Replace(string(released))) {
		if !now[id] {
			t.Errorf("%s was released and is gone", id)
		}
	}
}

// ids.txt.gz has a line for each case of each suite, for those of assay stress and assay features, and for each law.
func TestIDs(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	stress, err := stomptest.Stress(stomptest.StressOptions{For: time.Second})
	check(t, err)
	features, err := stomptest.Features(stomptest.FeatureOptions{})
	check(t, err)
	now := map[string]bool{}
	for _, s := range append(suites.All(), stress, features, stomptest.ClientFeatures(), ssetest.ClientFeatures()) {
		addIDs(now, s)
	}
	for _, law := range laws.All() {
		now[law.ID] = true
	}
	requireIDs(t, unzip(t, "testdata/ids.txt.gz"), now)
	requireIDs(t, unzip(t, second+"ids.txt.gz"), now)
	requireIDs(t, unzip(t, third+"ids.txt.gz"), now)
	requireIDs(t, unzip(t, fourth+"ids.txt.gz"), now)
	requireIDs(t, unzip(t, fifth+"ids.txt.gz"), now)
	requireIDs(t, unzip(t, sixth+"ids.txt.gz"), now)
	requireIDs(t, unzip(t, seventh+"ids.txt.gz"), now)
	requireIDs(t, unzip(t, eighth+"ids.txt.gz"), now)
	requireIDs(t, unzip(t, ninth+"ids.txt.gz"), now)
	requireIDs(t, unzip(t, tenth+"ids.txt.gz"), now)
}

// A corpus or a replay finds its generator only among those of a campaign, so it is not enough that the id exists.
func TestGeneratorIDs(t *testing.T) {
	now := map[string]bool{}
	for _, s := range suites.All() {
		addIDs(now, s.Campaign())
	}
	requireIDs(t, read(t, second+"generators.txt"), now)
	requireIDs(t, read(t, third+"generators.txt"), now)
	requireIDs(t, read(t, fourth+"generators.txt"), now)
	requireIDs(t, read(t, fifth+"generators.txt"), now)
	requireIDs(t, read(t, sixth+"generators.txt"), now)
	requireIDs(t, read(t, seventh+"generators.txt"), now)
	requireIDs(t, read(t, eighth+"generators.txt"), now)
	requireIDs(t, read(t, ninth+"generators.txt"), now)
	requireIDs(t, read(t, tenth+"generators.txt"), now)
}

package suitedef

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
)

func TestOnlyANewerReleaseOfTheOriginalGetsACaveat(t *testing.T) {
	for software, newer := range map[string]bool{
		"bus 0.35.1": false, "bus 0.4.9": false, "bus 0.35.1-preview.2": false, "bus next": false, "my-bus 2.0.0": false, "": false,
		"bus 0.35.2": true, "bus 0.100.0": true, "bus 1.0.0-preview.1": true, "bus 0.36.0 (Node.js)": true,
	} {
		caps := Original{Package: "bus", Release: "0.35.1"}.Named(conformance.Capabilities{Software: software})
		if strings.Contains(caps.Caveat, "newer than 0.35.1") != newer {
			t.Errorf("%q has the caveat %q", software, caps.Caveat)
		}
		if len(caps.Behaviour) != 1 || caps.Behaviour[0].Value != "from bus up to 0.35.1" {
			t.Errorf("%q has the notes %v", software, caps.Behaviour)
		}
	}
}

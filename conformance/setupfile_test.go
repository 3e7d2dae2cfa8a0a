package conformance

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTheSetupFileIsNamedFromTheRootOfItsRepository(t *testing.T) {
	root := t.TempDir()
	for _, dir := range []string{".git", "ci/stomp"} {
		if err := os.MkdirAll(filepath.Join(root, dir), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(filepath.Join(root, "ci"))
	for want, cfg := range map[string]Config{
		"ci/stomp/known.yaml": {Baseline: &Baseline{File: "stomp/known.yaml"}, Profile: Profile{File: "broker.yaml"}},
		"broker.yaml":         {Baseline: &Baseline{}, Profile: Profile{File: "../broker.yaml"}},
		"":                    {},
	} {
		if got := cfg.setupFile(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

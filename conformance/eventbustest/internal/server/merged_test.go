package server

import (
	"bytes"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

func TestMergedTextDeltasAreNoLoss(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const delta = `"update":{"sessionUpdate":"agent_message_chunk","content":{"type":"text","text":"a"}},"text":`
		for _, c := range []struct {
			what    string
			claimed []string
			dialect string
			member  string
			want    conformance.Verdict
		}{
			{"bounded may merge", []string{"bounded"}, "bounded", delta, conformance.Blocked},
			{"a daemon whose dialect is not named may be bounded", nil, "later", delta, conformance.Blocked},
			{"later may not", []string{"later"}, "later", delta, conformance.Fail},
			{"other events are never merged", []string{"bounded"}, "bounded", `"text":`, conformance.Fail},
		} {
			skipping := deviantServer{block: func(b []byte) []byte {
				if bytes.HasPrefix(b, []byte("id: 2\n")) {
					return nil
				}
				return []byte(strings.NewReplacer("note", "session_update", `"text":`, c.member).Replace(string(b)))
			}}
			address, stop, err := serveReference(virtual.TargetContext(t), skipping.around)
			if err != nil {
				t.Fatal(err)
			}
			profile := Profile()
			profile.Versions = c.claimed
			cfg := conformance.Config{Target: suitetest.Target(t, "http://"+address), Profile: profile}
			if got := suitetest.One(t, Suite(), cfg, "eventbus/server/ring/keeps-the-newest@"+c.dialect); got.Verdict != c.want {
				t.Errorf("%s: want %s, got %s", c.what, c.want, suitetest.Told(got))
			}
			stop()
		}
	})
}

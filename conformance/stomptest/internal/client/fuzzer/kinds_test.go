package fuzzer

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// An illegal stream would accuse a correct client, and a kind without effect would test nothing.
func TestDrawnStreamsAreLegalAndEveryKindChangesOne(t *testing.T) {
	t.Parallel()
	for _, version := range traits.AllVersions {
		changed := map[string]bool{}
		kinds := slices.DeleteFunc(slices.Clone(streamKinds), func(k kind) bool { return k.versions != nil && !slices.Contains(k.versions, version) })
		for _, in := range draw(rand.New(rand.NewPCG(1, 2)), 300, kinds, kinds) {
			d := drafted(in, streamKinds)
			packets, _ := d.packets(detached(version))
			cfg := stompcodec.CodecConfig{Version: stompcodec.Version(version), Line: maxN, Headers: maxN, Body: maxN, Events: maxN}
			out, err := stompcodec.Decode(cfg, [][]byte{[]byte(strings.Join(packets, ""))}, true)
			frames := slices.DeleteFunc(out.Events, func(e stompcodec.Event) bool { return e.Heartbeat })
			if err != nil || out.Err != nil || len(frames) != len(d.messages) || slices.Contains(packets, "") {
				t.Fatalf("%s, %+v: %d of %d frames, %v %v", version, in, len(frames), len(d.messages), err, out.Err)
			}
			last := in[len(in)-1].Kind
			if !changed[last] {
				without, _ := drafted(in[:len(in)-1], streamKinds).packets(detached(version))
				changed[last] = !slices.Equal(packets, without) || d.bare || d.crlf || d.beats || d.id != "" || d.cut > 0
			}
		}
		for _, k := range kinds {
			if !changed[k.name] {
				t.Errorf("%s: %s changes no stream", version, k.name)
			}
		}
	}
}

func TestKindsNameOnlyKindsBeforeThem(t *testing.T) {
	for _, all := range [][]kind{streamKinds, sendKinds, orderKinds} {
		for i, k := range all {
			for _, name := range slices.Concat(k.basics, k.after) {
				if kindNamed(all[:i], name).name == "" {
					t.Errorf("%s names %s", k.name, name)
				}
			}
		}
	}
}

// A suspect is a kind as a feature of an input.
type suspect struct{ kind }

func (s suspect) Needs() []triage.Need { return []triage.Need{triage.When(s.String())} }

func TestHarmlessKindsAreNotBlamed(t *testing.T) {
	in := edits{{Kind: "nul"}, {Kind: "eol"}, {Kind: "colon"}, {Kind: "eol"}, {Kind: "text"}}
	var suspects []suspect
	for _, k := range in.kinds(streamKinds, false) {
		suspects = append(suspects, suspect{k})
	}
	got, _, _ := triage.Reduce(in, suspects, func(less edits) triage.Outcome {
		return triage.If(slices.ContainsFunc(less, func(e edit) bool { return e.Kind == "colon" }))
	})
	if len(got) != 1 || got[0].Kind != "colon" {
		t.Error(got)
	}
}

func detached(version string) *driver.Subscription {
	return &driver.Subscription{Client: &driver.T{}, Conn: &check.Conn{Conn: &wire.Conn{Version: version}}, ID: "s1", Destination: "/queue/a", Ack: "auto"}
}

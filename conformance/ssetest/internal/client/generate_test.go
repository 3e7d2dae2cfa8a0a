package client

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// Drawn streams are legal, and with a payload they hold the same events, in as many reads.
func TestDrawnStreams(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	p, err := parsePayload(notePayload)
	if err != nil {
		t.Fatal(err)
	}
	for range 500 {
		reads := drawScript(r).reads()
		body := strings.Join(reads, "")
		if !utf8.ValidString(body) || !complete(unmarked(body)) {
			t.Fatalf("%q", reads)
		}
		encoded := coding{payload: p}.encode(reads...)
		got := eventsOf(strings.Join(encoded, ""))
		for i := range got {
			got[i].Data = p.text(got[i].Data)
		}
		if !slices.Equal(got, eventsOf(body)) || len(encoded) != len(reads) {
			t.Fatalf("%q became %q", reads, encoded)
		}
	}
}

// fuzz runs one round of so many streams.
func fuzz(t *testing.T, cfg conformance.Config, streams int) []conformance.CaseResult {
	cfg.For, cfg.Sessions, cfg.Selection.Only = time.Nanosecond, streams, []string{"sse/client/fuzz/streams"}
	// The reply deadline also bounds a round.
	cfg.Profile.Deadlines = conformance.ProfileDeadlines{Reply: conformance.Duration(time.Minute), Case: conformance.Duration(10 * time.Minute)}
	return run(t, Suite().Campaign(), cfg)
}

func TestFuzzingIsQuietOnLegalClients(t *testing.T) {
	t.Parallel()
	for name, cfg := range map[string]conformance.Config{
		"ours":       configFor(sseclient.Library{Run: RunReference, Absent: map[string]string{retried: "its probe takes seconds"}}),
		"size limit": configFor(parser("limits lines")),
		"messages":   withPayload(configFor(ofMessages(parser()))),
	} {
		if got := fuzz(t, cfg, testtier.Pick(60, 500)); len(got) != 1 || got[0].Verdict != conformance.Pass {
			t.Errorf("%s: %q, %s", name, blamed(got), suitetest.Told(got[0]))
		}
	}
}

func TestFuzzingFindsAndNamesFaults(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	all := []struct{ fault, want string }{
		{"takes NUL", "018 " + takesNUL},
		{"retry resets the type", "014 Drops the event type when an event has a type and the stream has a retry field"},
		{"CR LF is two", "003 Does not take CR LF for one line end"},
		{"decodes each read", "004 Destroys a multi-byte character that arrives in two reads"},
		{"loses a byte at a buffer edge", "011 when a line or an event is large"},
		{"strips a mark from each read", "004 a read starts with U+FEFF"},
	}
	for _, c := range testtier.Pick(all[:2], all) {
		law, words, _ := strings.Cut(c.want, " ")
		if got := blamed(fuzz(t, configFor(parser(c.fault)), 20_000)); len(got) != 1 || !strings.HasPrefix(got[0], law) || !strings.HasSuffix(got[0], words) {
			t.Errorf("%s: %q", c.fault, got)
		}
	}
}

// A client that reads late gets two writes in one read, unless Assay waits for the first to be taken.
func TestSplitReachesABusyClient(t *testing.T) {
	t.Parallel()
	split := clientCase("split", "", []string{lawEvents}, func(c *client) {
		c.isExperiment = true
		if b, _ := c.play([]string{"data: \xe6", "\x97\xa5\n\n"}); b == nil {
			c.Inconclusive("the two writes were read as one")
		}
	})
	got := run(t, Suite().WithCases(split), configFor(parser("decodes each read", "is busy")))
	if len(got) != 1 || got[0].Verdict != conformance.Pass {
		t.Error(suitetest.Told(got[0]))
	}
}

func TestSingleOctetsReachABusyClient(t *testing.T) {
	t.Parallel()
	cfg := conformance.Config{Target: suitetest.Target(t, "ref")}
	cfg.Profile.Deadlines.Reply = conformance.Duration(4 * time.Second)
	got := runOne(t, faultySuite("decodes each read", "is busy"), cfg, "sse/client/parse/octet-by-octet")
	if got.Verdict != conformance.Fail {
		t.Error(suitetest.Told(got))
	}
}

func TestPiecesThatAStallJoinedAreNoPass(t *testing.T) {
	t.Parallel()
	cfg := conformance.Config{Target: suitetest.Target(t, "ref")}
	cfg.Profile.Deadlines.Reply = conformance.Duration(stallTime / 2)
	got := runOne(t, faultySuite("decodes each read", "stalls at one octet"), cfg, "sse/client/parse/octet-by-octet")
	if !got.Verdict.Deviation() {
		t.Error(suitetest.Told(got))
	}
}

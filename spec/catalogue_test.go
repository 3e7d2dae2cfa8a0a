package spec_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/spec"
)

func load(t testing.TB) *spec.Catalogue {
	t.Helper()
	c, err := spec.Load()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// atLeast checks counts against those of a release. A law is never deleted, so that a new one changes nothing here.
func atLeast(t *testing.T, released, got map[string]int) {
	t.Helper()
	for what, n := range released {
		if got[what] < n {
			t.Errorf("%s: %d, and a release had %d", what, got[what], n)
		}
	}
}

func TestLawsOfAGroupAreNumberedWithoutAGap(t *testing.T) {
	c := load(t)
	for _, l := range c.All() {
		group, digits := l.ID[:len(l.ID)-3], l.ID[len(l.ID)-3:]
		n, err := strconv.Atoi(digits)
		if _, follows := c.Law(fmt.Sprintf("%s%03d", group, n-1)); err != nil || n > 1 && !follows {
			t.Errorf("no law comes before %s; withdraw a law, and do not delete it", l.ID)
		}
	}
}

func TestCountsOfTheCatalogue(t *testing.T) {
	c := load(t)
	got := map[string]int{"all": c.Len()}
	for _, l := range c.All() {
		got[l.Protocol]++
		got[l.Protocol+" "+string(l.Level)]++
		got[l.Protocol+" "+l.Role]++
		if l.Decision {
			got[l.Protocol+" decision"]++
		}
		if l.Since != "" {
			got[l.Protocol+" "+l.Since]++
		}
		if !l.Active() {
			got["withdrawn"]++
		}
	}
	atLeast(t, map[string]int{
		"all": 903, "withdrawn": 2,
		"stomp": 295, "stomp MUST": 108, "stomp SHOULD": 26, "stomp MAY": 15, "stomp REFERENCE": 146,
		"stomp codec": 86, "stomp client": 47, "stomp server": 58, "stomp reference-client": 104,
		"eventbus": 221, "eventbus MUST": 179, "eventbus SHOULD": 31, "eventbus MAY": 2, "eventbus REFERENCE": 9,
		"eventbus bus": 106, "eventbus sse-server": 23, "eventbus sse-client": 48, "eventbus reducer": 10, "eventbus stream-server": 22,
		"eventbus stream-proxy": 12, "eventbus seed": 194, "eventbus later": 19, "eventbus bounded": 8,
		"substrate": 193, "substrate MUST": 189, "substrate SHOULD": 2, "substrate REFERENCE": 2, "substrate decision": 92,
		"substrate codec": 8, "substrate peer": 68, "substrate sender": 26, "substrate receiver": 60,
		"substrate acceptor": 6, "substrate relay": 14, "substrate journal": 8, "substrate model": 3,
		"databus": 164, "databus MUST": 121, "databus SHOULD": 6, "databus REFERENCE": 37, "databus decision": 4,
		"databus databus": 28, "databus runtime": 95, "databus storage-writer": 6, "databus model": 35,
		"delivery": 13, "delivery MUST": 13, "delivery channel": 13,
		"parts": 17, "parts MUST": 17, "parts replay-buffer": 3, "parts queues": 4, "parts sequencer": 3, "parts dedupe-table": 4, "parts part": 3,
	}, got)
}

func TestVersionCountsOfStomp(t *testing.T) {
	got := map[string]int{}
	for _, l := range load(t).Laws("stomp") {
		for _, v := range spec.Versions("stomp") {
			if l.AppliesTo(v) {
				got[v]++
			}
		}
	}
	atLeast(t, map[string]int{"1.0": 203, "1.1": 259, "1.2": 272}, got)
}

func TestGroupsFollowTheFiles(t *testing.T) {
	c := load(t)
	for _, protocol := range c.Protocols() {
		laws := c.Laws(protocol)
		slices.SortFunc(laws, func(a, b spec.Law) int { return a.Line - b.Line })
		var want []string
		for _, l := range laws {
			if !slices.Contains(want, l.Group) {
				want = append(want, l.Group)
			}
		}
		if diff := cmp.Diff(want, c.Groups(protocol)); diff != "" {
			t.Errorf("groups of %s differ (-want +got):\n%s", protocol, diff)
		}
	}
}

func TestLawsStandWhereTheySay(t *testing.T) {
	for _, protocol := range load(t).Protocols() {
		data, err := os.ReadFile(protocol + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(string(data), "\n")
		for _, l := range load(t).Laws(protocol) {
			if l.File != protocol+".yaml" || lines[l.Line-1] != "- id: "+l.ID {
				t.Errorf("%s is said to stand at %s:%d, where the text is %q", l.ID, l.File, l.Line, lines[l.Line-1])
			}
		}
	}
}

func TestReferencesBetweenLawsResolve(t *testing.T) {
	c := load(t)
	ref := regexp.MustCompile(`\b(?:[A-Z]+-)?[A-Z]+-[0-9]{3}\b`)
	n := 0
	for _, l := range c.All() {
		for _, word := range ref.FindAllString(strings.Join([]string{l.Statement, l.Check, l.Notes, l.Withdrawn}, "\n"), -1) {
			if word == "SHA-256" || word == "HMAC-SHA-256" {
				continue
			}
			n++
			_, full := c.Law(word)
			_, short := c.Law(strings.ToUpper(l.Protocol) + "-" + word)
			_, ofSSE := c.Law("SSE-" + word)
			if !full && !short && (!ofSSE || l.Protocol != "eventbus") {
				t.Errorf("%s refers to %s, which is no law", l.ID, word)
			}
		}
	}
	if n < 30 {
		t.Errorf("references found: %d, the pattern cannot be right", n)
	}
}

func TestDecisionsSaySoTwice(t *testing.T) {
	for _, protocol := range []string{"substrate", "databus"} {
		for _, l := range load(t).Laws(protocol) {
			if (l.Source == "decision") != l.Decision {
				t.Errorf("%s: source %q but decision %v", l.ID, l.Source, l.Decision)
			}
		}
	}
}

func TestEveryLawHasABasis(t *testing.T) {
	for _, l := range load(t).All() {
		if l.Basis.Describe() == "" {
			t.Errorf("%s has no basis", l.ID)
		}
		if strings.HasPrefix(l.Source, "decision") && l.Basis != spec.Own {
			t.Errorf("%s is a decision of this project, but its basis is %q", l.ID, l.Basis)
		}
	}
}

func TestLookup(t *testing.T) {
	c := load(t)
	for _, l := range c.All() {
		got, ok := c.Law(l.ID)
		if diff := cmp.Diff(l, got); !ok || diff != "" {
			t.Fatalf("lookup of %s: found %v, differs:\n%s", l.ID, ok, diff)
		}
	}
	for _, id := range []string{"", "STOMP-FRAME-999", "stomp-frame-001", "STOMP-FRAME-001 "} {
		if l, ok := c.Law(id); ok {
			t.Errorf("lookup of %q found %s", id, l.ID)
		}
	}
	if c.Laws("mqtt") != nil || c.Groups("mqtt") != nil || spec.Roles("mqtt") != nil || spec.Versions("mqtt") != nil {
		t.Error("an unknown protocol has laws, groups, roles or versions")
	}
	if diff := cmp.Diff(spec.KnownProtocols(), c.Protocols()); diff != "" {
		t.Errorf("protocols differ (-known +catalogue):\n%s", diff)
	}
}

func TestCatalogueCannotBeChangedThroughItsAnswers(t *testing.T) {
	c := load(t)
	before := c.Hash()
	for _, l := range slices.Concat(c.Laws("stomp"), c.All()) {
		for i := range l.Versions {
			l.Versions[i] = "9.9"
		}
	}
	l, _ := c.Law("STOMP-FRAME-001")
	l.Versions[0] = "9.9"
	chosen, err := c.Select(spec.Filter{})
	if err != nil {
		t.Fatal(err)
	}
	chosen[0].Versions[0] = "9.9"
	c.Laws("stomp")[0] = spec.Law{}
	c.Protocols()[0] = "x"
	spec.Roles("stomp")[0] = "x"
	if c.Hash() != before || spec.Roles("stomp")[0] != "codec" {
		t.Error("an answer shares memory with the catalogue")
	}
}

func TestNewRefusesWhatCannotBeFound(t *testing.T) {
	a := spec.Law{ID: "X-A-001", Protocol: "x", File: "x.yaml", Line: 1}
	again := a
	again.Line = 9
	for want, laws := range map[string][]spec.Law{
		"make catalogue: law X-A-001 of x.yaml:9 is already defined at x.yaml:1":       {a, again},
		`make catalogue: law "" of protocol "x" needs both an id and a protocol`:       {{Protocol: "x"}},
		`make catalogue: law "X-A-001" of protocol "" needs both an id and a protocol`: {{ID: "X-A-001"}},
	} {
		if _, err := spec.New(laws); fmt.Sprint(err) != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	c, err := spec.New(nil)
	if err != nil || c.Len() != 0 || c.Hash() == "" {
		t.Errorf("empty catalogue: %d laws, hash %q, error %v", c.Len(), c.Hash(), err)
	}
	var zero spec.Catalogue
	if zero.Len() != 0 || zero.Hash() != c.Hash() {
		t.Error("the zero catalogue is not the empty one")
	}
}

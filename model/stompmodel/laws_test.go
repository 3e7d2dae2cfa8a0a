package stompmodel

import (
	"io/fs"
	"os"
	"slices"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/machinetest"
	"github.com/assay/assay/model/stompmodel/stompcodec"
	"github.com/assay/assay/spec"
)

// TestLawsAreEnforcedAndTested: each law listed is in force, is cited where it is enforced, and by a test.
func TestLawsAreEnforcedAndTested(t *testing.T) {
	machines := slices.Concat(model.LawsOf(mustBroker(t, BrokerConfig{})), model.LawsOf(mustSession(t, SessionConfig{})))
	codec, err := fs.Glob(os.DirFS("."), "stompcodec/*.go")
	if err != nil {
		t.Fatal(err)
	}
	machinetest.Laws(t, os.DirFS("."), Laws(), machines, codec...)
}

// TestRulesNameLaws: each rule names a law of the catalogue.
func TestRulesNameLaws(t *testing.T) {
	catalogue, err := spec.Load()
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []stompcodec.Rule{
		stompcodec.RuleLineLimit, stompcodec.RuleHeaderLimit, stompcodec.RuleBodyLimit, stompcodec.RuleEventLimit, stompcodec.RuleNulInLine, stompcodec.RuleBareCR, stompcodec.RuleUTF8, stompcodec.RuleUnknownCommand, stompcodec.RuleHeaderShape, stompcodec.RuleRawColon,
		stompcodec.RuleEscape, stompcodec.RuleContentLength, stompcodec.RuleBodyForbidden, stompcodec.RuleTerminator, stompcodec.RuleTruncated, stompcodec.RuleSpent, stompcodec.RuleUnrepresentable, stompcodec.RuleHeader10,
	} {
		if _, ok := catalogue.Law(r.Law()); !ok {
			t.Errorf("rule %s names %q", r, r.Law())
		}
	}
	if law := stompcodec.Rule("none").Law(); law != "" {
		t.Errorf("an unknown rule names %s", law)
	}
}

package substratemodel

import (
	"strings"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/internal/mutanttest"
	"github.com/assay/assay/model/machinetest"
)

func mustJournal(t testing.TB, cfg JournalConfig) *Journal {
	t.Helper()
	m, err := NewJournal(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestJournalScopesHold: the estimate was 5 000 states; here nothing is lost under way but with the page.
func TestJournalScopesHold(t *testing.T) {
	for i, n := range [][2]int64{{1266, 2810}, {3230, 7560}} {
		sc := JournalScopes()[i]
		t.Run(sc.Name, func(t *testing.T) { machinetest.Holds(t, mustJournal(t, sc.Config), n[0], n[1]) })
	}
}

func TestEveryJournalInvariantCanFail(t *testing.T) {
	in, old := machinetest.Named(t, JournalScopes(), "J1"), machinetest.Named(t, JournalScopes(), "J2")
	breaks, stuck := mutanttest.Breaks[JournalConfig], mutanttest.Stuck[JournalConfig]
	mutanttest.Run(t, model.Bounds{}, func(cfg JournalConfig) *Journal { return mustJournal(t, cfg) },
		[]mutanttest.Row[JournalConfig]{
			breaks("put-is-durable", in, "SUBSTRATE-JOURNAL-001", "", 3),
			breaks("put-is-durable", in, "SUBSTRATE-JOURNAL-002", "", 2),
			breaks("write-burns", in, "SUBSTRATE-JOURNAL-004", "", 2),
			breaks("fails-silently", in, "SUBSTRATE-JOURNAL-003", "", 2),
			breaks("deletes-early", in, "SUBSTRATE-JOURNAL-005", "", 4),
			breaks("restores-last", in, "SUBSTRATE-JOURNAL-006", "", 12),
			stuck("restores-nothing", in, 3),
			breaks("expires-fresh", old, "SUBSTRATE-OUTBOX-008", "", 5),
			breaks("sends-expired", old, "SUBSTRATE-OUTBOX-008", "", 6),
		})
}

func TestJournalWalks(t *testing.T) {
	machinetest.Walks(t, []*Journal{mustJournal(t, JournalScopes()[0].Config), mustJournal(t, JournalScopes()[1].Config)}, nil)
}

func TestJournalConfigNamesTheField(t *testing.T) {
	if _, err := NewJournal(JournalConfig{Ops: 5}); err == nil || !strings.Contains(err.Error(), "Ops is 5") {
		t.Error(err)
	}
}

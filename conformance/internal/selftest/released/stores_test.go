package released

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/impl/databus/host"
	"github.com/assay/assay/impl/substrate/journal"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/store/sqlite"
)

// stored is the batch that substrate.db and outbox.journal were given for the peer "gate".
func stored() *store.Batch {
	at := time.UnixMilli(1_790_000_000_000)
	row := func(seq uint64, id string, body []byte) store.Row {
		return store.Row{Obj: "chat", ObjKind: "session", Class: store.Op, Kind: "send", ID: id, Seq: seq, Incarnation: 1, Body: body, FirstSent: at}
	}
	return &store.Batch{
		Objects:  []store.Object{{Obj: "chat", Kind: "session", State: "live", Opener: "gate", OpenID: "o1", Incarnation: 1, Participants: []string{"c1", "gate"}}},
		Counters: []store.Counter{{Obj: "chat", LastAssigned: 4, LastPred: 1}},
		Rows:     []store.Row{row(2, "binary", []byte{0, 255, 10}), row(3, "empty", []byte{}), row(4, "none", nil)},
		Entries:  []store.Entry{{Key: store.Key{Class: store.Op, ID: "in"}, Obj: "chat", Kind: "send", Digest: [16]byte{1, 2}, At: at}},
		Inbound:  []store.Inbound{{N: 1, Obj: "chat", ObjKind: "session", Class: store.Op, Kind: "send", ID: "in", Seq: 1, Incarnation: 1, Body: []byte("hi")}},
		Durable:  true,
	}
}

// fixtures returns a copy of testdata, since opening a store may write to it.
func fixtures(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	check(t, os.CopyFS(dir, os.DirFS("testdata")))
	return dir
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// equal compares what a release has stored with what is made of it now. Texts may differ in the form of SSE ids.
func equal(t *testing.T, want, got any) {
	t.Helper()
	if stored, isText := want.(string); isText {
		want, got = renamed.Replace(stored), renamed.Replace(got.(string))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-released +now):\n%s", diff)
	}
}

func TestSubstrateStore(t *testing.T) {
	s, err := sqlite.Open(filepath.Join(fixtures(t), "substrate.db"), sqlite.Options{})
	check(t, err)
	defer s.Close()
	got, err := s.Load("gate")
	check(t, err)
	b := stored()
	epoch := [8]byte{0x7d, 0xa4, 0xb3, 0x7a, 0x5, 0x56, 0xb5, 0xc3}
	equal(t, &store.State{Epoch: epoch, Objects: b.Objects, Counters: b.Counters, Rows: b.Rows, Inbound: b.Inbound, LastN: 1}, got)
	entry, _, err := s.Committed("gate", b.Entries[0].Key)
	check(t, err)
	equal(t, b.Entries[0], entry)
}

func TestJournal(t *testing.T) {
	j, err := journal.Open(filepath.Join(fixtures(t), "outbox.journal"), journal.Options{})
	check(t, err)
	defer j.Close()
	got, err := j.Load("gate")
	check(t, err)
	b := stored()
	epoch := [8]byte{0x3a, 0x6f, 0x85, 0xc8, 0x6f, 0xeb, 0x11, 0x90}
	equal(t, &store.State{Epoch: epoch, Objects: b.Objects, Counters: b.Counters, Rows: b.Rows}, got)
}

func TestDataBusStore(t *testing.T) {
	h, err := host.Open(host.Config{Dir: fixtures(t)})
	check(t, err)
	defer h.Close(t.Context())
	storage := h.Environment().Storage
	keys, err := storage.Keys()
	check(t, err)
	got := map[string]string{}
	for _, key := range keys {
		got[key], _, err = storage.Get(key)
		check(t, err)
	}
	equal(t, map[string]string{"route": `{"generation":3}`, "größe": ""}, got)
}

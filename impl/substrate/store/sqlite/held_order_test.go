package sqlite

import (
	"path/filepath"
	"testing"

	"github.com/assay/assay/impl/substrate/store"
)

func TestAnEntryIsNotHeldWhileItsKeyIsBeingWritten(t *testing.T) {
	s, err := Open(filepath.Join(t.TempDir(), "s.db"), Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = s.Close() }()
	if _, err := s.Load("p"); err != nil {
		t.Fatal(err)
	}
	entry := func(id string) *store.Batch {
		return &store.Batch{Entries: []store.Entry{{Key: store.Key{Class: store.Op, ID: id}, Obj: "o"}}}
	}
	meanwhile := func(transaction) error {
		if s.hold("p", entry("a")) {
			t.Error("a second entry of the key is held, and would be found before the first")
		}
		if !s.hold("p", entry("b")) {
			t.Error("an entry of another key is not held")
		}
		return nil
	}
	if err := s.submit(&request{peer: "p", batch: entry("a"), do: meanwhile}); err != nil {
		t.Fatal(err)
	}
}

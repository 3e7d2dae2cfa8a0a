package bridge

import (
	"errors"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate/journal"
	"github.com/assay/assay/impl/substrate/store/sqlite"
)

// fileOf opens another node's file as a second owner, without waiting for the lock.
func (b *nodeBridge) fileOf(name string) (*refDisk, error) {
	other, err := b.node(name)
	if err != nil {
		return nil, err
	}
	d := &refDisk{Path: other.Disk.Path, open: other.Disk.open}
	switch {
	case d.Path == "":
		return nil, &adapter.UnsupportedError{Reason: "the node " + name + " has no file"}
	case other.Request.Form == driver.FormJournal:
		d.Store, err = d.open(d.Path)
	default:
		d.Store, err = sqlite.Open(d.Path, sqlite.Options{BusyTimeout: time.Millisecond})
	}
	if held := (*journal.LockedError)(nil); errors.As(err, &held) || errors.Is(err, sqlite.ErrLocked) {
		return nil, &adapter.TargetError{Name: driver.ErrLocked, Message: err.Error()}
	}
	if err != nil {
		return nil, err
	}
	return d, nil
}

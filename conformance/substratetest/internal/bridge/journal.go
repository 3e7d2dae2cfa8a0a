package bridge

import (
	"encoding/json"
	"errors"
	"os"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate/journal"
	"github.com/assay/assay/impl/substrate/store"
)

// A refLog tracks how much of a journal file is durable. The file is append-only, so two lengths are enough.
type refLog struct {
	Made    int64 // the file's length at the latest sync
	Before  int64 // the file's length at the sync before the latest
	failing bool  // the next sync reports an error
}

// open opens a journal that uses l.sync instead of fsync.
func (l *refLog) open(path string, quota int64) (store.Store, error) {
	j, err := journal.Open(path, journal.Options{Quota: quota, Sync: l.sync})
	if held, ok := errors.AsType[*journal.LockedError](err); ok {
		return nil, &adapter.TargetError{
			Name: driver.ErrRefusedCall, Message: held.Error(), Members: map[string]json.RawMessage{"code": QuotedText("journal_locked")},
		}
	}
	if err != nil {
		return nil, err
	}
	if l.Made == 0 {
		l.Made, l.Before = j.Size(), j.Size()
	}
	return j, nil
}

// sync records the file's length as durable. An injected failure returns an error but keeps the data, because a real failed fsync may have
// written it too.
func (l *refLog) sync(f *os.File) error {
	info, err := f.Stat()
	if err == nil {
		l.Before, l.Made = l.Made, info.Size()
	}
	if l.failing {
		l.failing = false
		return errDiskFull
	}
	return err
}

// left returns the journal's contents after a kill: the synced data, plus up to torn bytes of an incomplete record.
func (l *refLog) left(octets []byte, torn int) []byte {
	made := min(l.Made, int64(len(octets)))
	last := octets[min(l.Before, made):made]
	l.Made = 0
	return append(octets[:made:made], last[:max(0, min(torn, len(last)-1))]...)
}

// stop shuts a node down cleanly. It closes the store, unless another node shares it.
func (b *nodeBridge) stop(q driver.NodeRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	n.asked("stop")
	for name, other := range b.nodes {
		if other.Disk == n.Disk && name != n.name {
			return driver.EffectsReply{Did: []*driver.Effect{}}, nil
		}
	}
	return driver.EffectsReply{Did: []*driver.Effect{}}, n.Disk.close()
}

package campaign

import "github.com/assay/assay/conformance/internal/concurrent/syncmap"

// Keys is the set of a campaign's findings. It is safe for concurrent use, and its zero value is empty.
type Keys struct{ recorded, pending syncmap.Map }

// Has reports whether the finding is recorded.
func (k *Keys) Has(key string) bool {
	_, ok := k.recorded.Load(key)
	return ok
}

// Pending reports whether the finding is being confirmed while other rounds go on.
func (k *Keys) Pending(key string) bool {
	_, ok := k.pending.Load(key)
	return ok
}

func (k *Keys) add(key string) { k.recorded.LoadOrStore(key, nil) }

// hold marks findings as pending until release is called.
func (k *Keys) hold(keys []string) (release func()) {
	for _, key := range keys {
		k.pending.LoadOrStore(key, nil)
	}
	return func() {
		for _, key := range keys {
			k.pending.Delete(key)
		}
	}
}

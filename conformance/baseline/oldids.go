package baseline

import "github.com/assay/assay/conformance/internal/files/oldid"

// updateIDs gives a baseline that was read the ids of today.
func (b *Baseline) updateIDs() {
	for i := range b.Entries {
		e := &b.Entries[i]
		oldid.Update(&e.Case, &e.Checks, &e.Link)
	}
	for i := range b.Defects {
		oldid.Update(&b.Defects[i].Link)
	}
	oldid.UpdateAll(b.Held)
}

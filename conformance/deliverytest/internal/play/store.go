package play

import (
	"context"
	"fmt"
	"time"

	"github.com/assay/assay/model/deliverymodel"
)

// A store is what a run has read of the receiver's store. The run's lock guards it.
type store struct {
	read     func(context.Context) ([]string, error) // nil: the receiver has none
	lastRead time.Time
}

// Store implements [driver.Handler]. Of several receivers the last one is asked, which no fault meets.
func (r *run) Store(read func(context.Context) ([]string, error)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.store.read = read
	r.history.Add(deliverymodel.Event{Kind: deliverymodel.Stores})
}

func (r *run) hasStore() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.store.read != nil
}

// pollStore reads the store now and then while the run waits: what a killed receiver has stored without reporting it never comes again.
func (r *run) pollStore(ctx context.Context) {
	if r.outcome.Stall >= Missing && r.hasStore() && time.Since(r.store.lastRead) > max(r.timing.Reply, r.outcome.Waited)/4 {
		r.readStore(ctx)
	}
}

// readStore has the history judge what the store holds now. A failure ends the run undecided.
func (r *run) readStore(ctx context.Context) {
	within := r.ReadyWithin(r.timing)
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	r.mu.Lock()
	read := r.store.read
	r.mu.Unlock()
	texts, err := read(ctx)
	r.lookForStall()
	switch {
	case err != nil && ctx.Err() != nil:
		r.outcome.Err = fmt.Errorf("the receiver says that it has a store, and did not answer read within %v%s", within, r.printed(r.life))
	case err != nil:
		r.outcome.Err = fmt.Errorf("the receiver's store cannot be read: %s", r.Hide(err.Error()))
	case len(texts) > r.maxEvents:
		r.outcome.Err = fmt.Errorf("the receiver's store has %d effects, and the limit is %d in one run", len(texts), r.maxEvents)
	default:
		r.takeStored(texts)
	}
}

func (r *run) takeStored(texts []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.store.lastRead, r.log.stored = time.Now(), []string{}
	r.history.Add(deliverymodel.Event{Kind: deliverymodel.Read})
	for _, text := range texts {
		if r.isForeign(text) {
			return
		}
		r.log.stored = append(r.log.stored, bounded(text))
		if r.history.Add(deliverymodel.Event{Kind: deliverymodel.Stored, Text: bounded(text)}) {
			r.progress = r.store.lastRead
		}
	}
}

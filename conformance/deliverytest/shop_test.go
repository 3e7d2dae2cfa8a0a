package deliverytest_test

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/connection/network"
)

// A shop is an application with an outbox and an inbox. It posts each order as a line on a connection of its own, until that is
// answered. Each field is a mistake.
type shop struct {
	postsFirst     bool // and commits afterwards
	noOutbox       bool // it posts once, after the commit
	noScan         bool // it reads the outbox only when it has placed an order
	commitsAgain   bool // if the database does not answer
	listsNothing   bool
	checksFirst    bool // the receiver looks for a duplicate, and then inserts
	swallowsErrors bool // it answers although its handler has failed

	// No mistakes: it asks the database so many times before its first order, and begins a commit with this statement.
	queries int
	commit  string
}

// A table is a file of texts in a state folder, or without one a list in memory.
type table struct {
	dir  string
	mu   sync.Mutex
	rows []string
}

func (t *table) insert(text string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.rows = append(t.rows, text)
	if t.dir == "" {
		return
	}
	if file, err := os.OpenFile(filepath.Join(t.dir, "table"), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600); err == nil {
		fmt.Fprintln(file, text)
		file.Close()
	}
}

func (t *table) all() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.dir == "" {
		return slices.Clone(t.rows)
	}
	data, _ := os.ReadFile(filepath.Join(t.dir, "table"))
	return strings.Fields(string(data))
}

// post sends each text once the one before it is answered.
func post(ctx context.Context, address string, texts ...string) (answered bool) {
	c, err := network.Dial(ctx, address)
	if err != nil {
		return false
	}
	defer c.Close()
	defer context.AfterFunc(ctx, func() { c.Close() })()
	answers := bufio.NewReader(c)
	for _, text := range texts {
		fmt.Fprintln(c, text)
		if _, err := answers.ReadString('\n'); err != nil {
			return false
		}
	}
	return true
}

func (s shop) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	orders := &table{dir: e.State}
	deliverytest.HandlerOf(events).Store(func(context.Context) ([]string, error) {
		if s.listsNothing {
			return nil, nil
		}
		return orders.all(), nil
	})
	if !s.noScan && !s.noOutbox {
		go relay(ctx, e.Address(), orders)
	}
	database := fmt.Sprint(e.Host, ":", e.DatabasePort)
	readSchema := sync.OnceFunc(func() {
		for s.queries > 0 && !post(ctx, database, slices.Repeat([]string{"SELECT"}, s.queries)...) && ctx.Err() == nil {
			time.Sleep(100 * time.Millisecond)
		}
	})
	return func(text string) {
		readSchema()
		if s.postsFirst {
			post(ctx, e.Address(), text)
		}
		if deliverytest.Failpoint(events, "before commit", text) != nil {
			events.Failed(text)
			return
		}
		orders.insert(text)
		// The database only echoes, which stands for its answer to the commit.
		if e.DatabasePort != 0 && !post(ctx, database, s.commit+text) {
			if !s.commitsAgain {
				events.Failed(text)
				return
			}
			orders.insert(text)
		}
		deliverytest.HandlerOf(events).Reach("committed", text)
		if s.noOutbox {
			post(ctx, e.Address(), text)
		} else if s.noScan {
			for _, order := range orders.all() {
				post(ctx, e.Address(), order)
			}
		}
		events.Acked(text)
	}, nil
}

func relay(ctx context.Context, address string, orders *table) {
	for posted := 0; ctx.Err() == nil; {
		if all := orders.all(); posted < len(all) && post(ctx, address, all[posted]) {
			posted++
		} else {
			time.Sleep(100 * time.Millisecond)
		}
	}
}

func (s shop) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	l, err := network.Listen(ctx, e.Address())
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { l.Close() })
	effects := &table{dir: e.State}
	deliverytest.HandlerOf(events).Store(func(context.Context) ([]string, error) {
		if s.checksFirst {
			return effects.all(), nil
		}
		return slices.Compact(slices.Sorted(slices.Values(effects.all()))), nil // as under a unique key
	})
	serve := func(c net.Conn) {
		defer c.Close()
		line, err := bufio.NewReader(c).ReadString('\n')
		if text := strings.TrimSpace(line); err == nil && !slices.Contains(effects.all(), text) {
			if err = deliverytest.Failpoint(events, "checked", text); err == nil {
				effects.insert(text)
				events.Got(text)
			}
		}
		if err == nil || s.swallowsErrors {
			fmt.Fprintln(c)
		}
	}
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			go serve(c)
		}
	}()
	return nil
}

package sqlite

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/assay/assay/impl/substrate/store"
)

// DefaultPrefix is the default prefix of the table names in a host's database.
const DefaultPrefix = "substrate_"

// A Prefix starts the name of every table and index of a store in a host's database. Two stores in one database need different prefixes.
// The zero value means [DefaultPrefix]. A prefix is 1 to 32 ASCII letters, digits and underscores, and must not start with a digit or
// with "sqlite".
type Prefix string

// Validate returns an error if p is not a valid prefix.
func (p Prefix) Validate() error {
	if p == "" {
		return nil
	}
	if len(p) > 32 {
		return fmt.Errorf("open substrate store: the table prefix must have at most 32 octets, found %d", len(p))
	}
	for i := range len(p) {
		c := p[i]
		letter := c == '_' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
		if !letter && (i == 0 || c < '0' || c > '9') {
			return fmt.Errorf("open substrate store: the table prefix must consist of letters, digits and underscores and not begin with a digit, found %q", string(p))
		}
	}
	if reserved := "sqlite"; len(p) >= len(reserved) && fold(string(p[:len(reserved)])) == reserved {
		return fmt.Errorf("open substrate store: the table prefix must not begin with sqlite, found %q", string(p))
	}
	return nil
}

func fold(s string) string {
	b := []byte(s)
	for i, c := range b {
		if 'A' <= c && c <= 'Z' {
			b[i] = c + 'a' - 'A'
		}
	}
	return string(b)
}

// New returns a store in the host's database. It creates its tables if they are missing, touches no others (SUBSTRATE-STORE-005), and
// never closes db, not even in Close (SUBSTRATE-STORE-002). Durability and lock timeouts depend on how the host configured db: with WAL
// and synchronous NORMAL, for example, a power failure can lose an acked op.
//
// Every batch is written at once, possibly in one transaction with concurrent batches. While the host has a write transaction open, use
// [Store.ApplyIn]: Apply would wait for that transaction, forever if db has a single connection.
func New(db *sql.DB, p Prefix) (*Store, error) {
	if err := p.Validate(); err != nil {
		return nil, err
	}
	if p == "" {
		p = DefaultPrefix
	}
	s := &Store{path: fmt.Sprintf("(tables %s*)", p), prefix: string(p), writer: db, reader: db}
	s.held.maxBatches = -1
	if err := s.openHost(); err != nil {
		_ = s.release()
		return nil, opening(s.path, err)
	}
	return s, nil
}

func (s *Store) openHost() error {
	ctx := context.Background()
	tx, err := s.writer.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()
	if err := prepareSchema(ctx, tx, s.prefix); err != nil {
		return err
	}
	if err := tx.Commit(); err != nil {
		return err
	}
	if err := s.prepare(s.writer, 0, begin); err != nil {
		return err
	}
	return s.prepare(s.reader, writes, statements)
}

// ApplyIn writes b inside a transaction of the host, so that b is committed or rolled back with the host's own writes. After an error the
// host must roll back, because part of b may have been written. Other methods see b once it is committed.
//
// It is for stores made by [New] on the same database. It may be called while other calls are under way.
func (s *Store) ApplyIn(tx *sql.Tx, peer string, b *store.Batch) error {
	s.use.RLock()
	defer s.use.RUnlock()
	if s.closed {
		return s.fail("apply", ErrClosed)
	}
	if s.owned {
		return &Error{Op: "apply", Path: s.path, Cause: fmt.Errorf("ApplyIn needs a store in the host's database")}
	}
	return s.fail("apply", s.write(&hostTx{s: s, tx: tx}, peer, b))
}

// InboxIn is [Store.Inbox] inside a transaction of the host, so it omits rows that the transaction has removed.
func (s *Store) InboxIn(tx *sql.Tx, peer, obj string, limit int) ([]store.Inbound, error) {
	s.use.RLock()
	defer s.use.RUnlock()
	switch {
	case s.closed:
		return nil, s.fail("read inbox", ErrClosed)
	case s.owned:
		return nil, &Error{Op: "read inbox", Path: s.path, Cause: fmt.Errorf("InboxIn needs a store in the host's database")}
	}
	if limit < 1 {
		limit = -1
	}
	rows, err := all(tx.Stmt(s.stmts[getInbox]), scanInbound, peer, obj, limit)
	return rows, s.fail("read inbox", err)
}

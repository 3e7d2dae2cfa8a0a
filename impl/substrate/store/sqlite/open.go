package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	driver "modernc.org/sqlite"

	"github.com/assay/assay/impl/internal/fileuri"
	"github.com/assay/assay/impl/internal/realpath"
	"github.com/assay/assay/impl/internal/sqlitecode"
)

// Defaults of Options.
const (
	DefaultBusyTimeout = 5 * time.Second
	DefaultHeldBatches = 256
	DefaultHeldBytes   = 256 << 10
	readers            = 4 // number of read-only connections
)

// Options say how a file is used. The zero value of a field means its default.
type Options struct {
	// BusyTimeout is how long a call waits for the lock of another process, 1 ms to 1 h. Default [DefaultBusyTimeout].
	BusyTimeout time.Duration
	// MaxBytes limits the file's size, excluding its write-ahead log. A batch that would exceed it fails with [ErrFull]. Default: no
	// limit.
	MaxBytes int64
	// HeldBatches is how many non-durable batches may be held in memory until the next durable one. Negative: none. Default
	// [DefaultHeldBatches].
	HeldBatches int
	// HeldBytes limits the approximate total size of the held batches. Default [DefaultHeldBytes].
	HeldBytes int
}

// Validate names the first field that is out of range.
func (o Options) Validate() error {
	switch {
	case o.BusyTimeout != 0 && (o.BusyTimeout < time.Millisecond || o.BusyTimeout > time.Hour):
		return fmt.Errorf("open substrate store: BusyTimeout must be 0 (the default) or %v to %v, found %v", time.Millisecond, time.Hour, o.BusyTimeout)
	case o.MaxBytes < 0:
		return fmt.Errorf("open substrate store: MaxBytes must not be negative, found %d", o.MaxBytes)
	case o.HeldBytes < 0:
		return fmt.Errorf("open substrate store: HeldBytes must not be negative, found %d", o.HeldBytes)
	}
	return nil
}

// Open opens the file at path, and makes it if it is not there. The store owns the file: Close closes it, and no other store of any
// process can open it before that. Ownership is a lock on a second, empty file beside it, called path-owner, which the system releases
// when the process ends (SUBSTRATE-STORE-009). Other programs may read the file at any time. A new file has mode 0600; one that
// exists keeps its mode. Symbolic links are followed; hard links, as everywhere in SQLite, must not be used.
//
// Errors: [ErrForeign] for a file that is not a substrate store, [ErrNewer] for a later schema version, [ErrLocked], [ErrReadOnly],
// [ErrCorrupt], [ErrFull], [ErrIO].
func Open(path string, o Options) (*Store, error) {
	if err := o.Validate(); err != nil {
		return nil, err
	}
	if path == "" {
		return nil, &Error{Op: "open", Path: `""`, Kind: ErrIO, Cause: errors.New("the path is empty")}
	}
	if o.BusyTimeout == 0 {
		o.BusyTimeout = DefaultBusyTimeout
	}
	if o.HeldBatches == 0 {
		o.HeldBatches = DefaultHeldBatches
	}
	if o.HeldBytes == 0 {
		o.HeldBytes = DefaultHeldBytes
	}
	abs, err := realpath.Resolve(path)
	if err != nil {
		return nil, &Error{Op: "open", Path: path, Kind: ErrIO, Cause: err}
	}
	s := &Store{path: path, prefix: "substrate_", owned: true}
	s.held.maxBatches, s.held.maxBytes = o.HeldBatches, o.HeldBytes
	if err := s.open(abs, o); err != nil {
		_ = s.release()
		return nil, opening(path, explain(abs, err))
	}
	return s, nil
}

// explain finds out why a file cannot be opened, which SQLite does not report. It probes with a temporary file in the same directory,
// because opening and closing the database file itself would release this process's locks on it.
func explain(abs string, err error) error {
	if !sqlitecode.CannotOpen(err) {
		return err
	}
	f, cause := os.CreateTemp(filepath.Dir(abs), ".probe-*")
	if cause == nil {
		_ = f.Close()
		_ = os.Remove(f.Name())
		return err
	}
	if errors.Is(cause, fs.ErrPermission) || errors.Is(cause, syscall.EROFS) {
		return fmt.Errorf("%w: %w", ErrReadOnly, cause)
	}
	return fmt.Errorf("%w: %w", ErrIO, cause)
}

func (s *Store) open(abs string, o Options) error {
	ctx := context.Background()
	createPrivate(abs+"-owner", abs)
	owner, err := connect(abs+"-owner", o, "")
	if err != nil {
		return err
	}
	s.owner = owner
	if s.ownership, err = owner.Conn(ctx); err != nil {
		return err
	}
	// This transaction only holds the ownership lock: it writes nothing and stays open until the store is closed.
	if _, err := s.ownership.ExecContext(ctx, `BEGIN EXCLUSIVE`); err != nil {
		return err
	}
	// On macOS a plain fsync leaves the data in the drive's cache; other systems ignore fullfsync.
	if s.writer, err = connect(abs, o, "&_pragma=synchronous(FULL)&_pragma=fullfsync(1)&_pragma=cache_size(-16384)&_txlock=immediate"); err != nil {
		return err
	}
	if s.writerConn, err = s.writer.Conn(ctx); err != nil {
		return err
	}
	if err := s.checkAndInit(ctx, o); err != nil {
		return err
	}
	if s.reader, err = connect(abs, o, "&_pragma=query_only(1)"); err != nil {
		return err
	}
	s.reader.SetMaxOpenConns(readers)
	s.reader.SetMaxIdleConns(readers)
	if err := s.prepare(s.writerConn, 0, writes); err != nil {
		return err
	}
	return s.prepare(s.reader, writes, statements)
}

// creating keeps a concurrent Open in this process from locking a new file while createPrivate has it open: closing the file would release that
// lock.
var creating sync.Mutex

// createPrivate creates missing files with mode 0600, which SQLite copies to the write-ahead log. Errors are ignored: SQLite then fails
// too, and that error is reported.
func createPrivate(paths ...string) {
	creating.Lock()
	defer creating.Unlock()
	for _, path := range paths {
		if f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600); err == nil {
			_ = f.Close()
		}
	}
}

// connect returns a database handle limited to one connection, which is opened lazily.
func connect(abs string, o Options, more string) (*sql.DB, error) {
	dsn := fileuri.Of(abs, fmt.Sprintf(
		"_busy_timeout=%d&_dqs=0&_pragma=trusted_schema(0)&_pragma=cell_size_check(1)%s", o.BusyTimeout.Milliseconds(), more,
	))
	connector, err := driver.NewConnector(dsn)
	if err != nil {
		return nil, err
	}
	db := sql.OpenDB(connector)
	db.SetMaxOpenConns(1)
	return db, nil
}

// checkAndInit checks that the file is new or a substrate store before modifying it, and then sets up WAL mode and the schema.
func (s *Store) checkAndInit(ctx context.Context, o Options) error {
	var application, version, objects, size int64
	err := s.writerConn.QueryRowContext(ctx, `SELECT application_id, user_version, (SELECT count(*) FROM sqlite_schema), page_size
		FROM pragma_application_id, pragma_user_version, pragma_page_size`).Scan(&application, &version, &objects, &size)
	if err != nil {
		return err
	}
	fresh := application == 0 && version == 0 && objects == 0
	switch {
	case !fresh && application != applicationID:
		return fmt.Errorf("%w: application id is %#x and there are %d tables and indices", ErrForeign, application, objects)
	case version > schemaVersion:
		return fmt.Errorf("%w: %w", ErrNewer, &VersionError{Found: int(version), Known: schemaVersion})
	}
	if o.MaxBytes > 0 {
		if _, err := s.writerConn.ExecContext(ctx, fmt.Sprintf(`PRAGMA max_page_count = %d`, max(1, o.MaxBytes/size))); err != nil {
			return err
		}
	}
	var mode string
	if err := s.writerConn.QueryRowContext(ctx, `PRAGMA journal_mode = WAL`).Scan(&mode); err != nil {
		return err
	}
	if mode != "wal" {
		return fmt.Errorf("%w: journal mode stays %s, wal is needed", ErrIO, mode)
	}
	tx, err := s.writerConn.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()
	if err := prepareSchema(ctx, tx, s.prefix); err != nil {
		return err
	}
	if fresh {
		if _, err := tx.ExecContext(ctx, fmt.Sprintf(`PRAGMA application_id = %d; PRAGMA user_version = %d`, applicationID, schemaVersion)); err != nil {
			return err
		}
	}
	return tx.Commit()
}

// release closes what open has opened, in the reverse order, and returns the first error.
func (s *Store) release() error {
	var errs []error
	note := func(err error) { errs = append(errs, err) }
	s.unprepare()
	if !s.owned {
		return nil
	}
	if s.reader != nil {
		note(s.reader.Close())
	}
	if s.writerConn != nil {
		note(s.writerConn.Close())
	}
	if s.writer != nil {
		note(s.writer.Close())
	}
	if s.ownership != nil {
		_, _ = s.ownership.ExecContext(context.Background(), `ROLLBACK`)
		note(s.ownership.Close())
	}
	if s.owner != nil {
		note(s.owner.Close())
	}
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

package journal

import "fmt"

// A LockedError says that a journal is already open elsewhere. Its code is journal_locked (SUBSTRATE-JOURNAL-008).
type LockedError struct {
	Path string // path of the lock file
	Err  error
}

func (e *LockedError) Error() string {
	return fmt.Sprintf("journal_locked: %s is held by another owner: %v", e.Path, e.Err)
}

func (e *LockedError) Unwrap() error { return e.Err }

// A QuotaError says that a write did not fit into the file (SUBSTRATE-JOURNAL-003).
type QuotaError struct {
	Path          string
	Limit, Needed int64 // sizes in bytes
}

func (e *QuotaError) Error() string {
	return fmt.Sprintf("journal %s: %d octets are needed, the quota is %d", e.Path, e.Needed, e.Limit)
}

// A CorruptError says that a file is damaged or is not a journal, and at which offset.
type CorruptError struct {
	Path   string
	Offset int64
	Reason string
}

func (e *CorruptError) Error() string {
	return fmt.Sprintf("journal %s: octet %d: %s", e.Path, e.Offset, e.Reason)
}

// A QueueError reports that a queue needs a durable inbox, which a journal does not have. Its code is unsupported (SUBSTRATE-JOURNAL-007).
type QueueError struct {
	Obj string
}

func (e *QueueError) Error() string {
	return fmt.Sprintf("unsupported: a journal keeps no inbox, and queue %s needs one", e.Obj)
}

// A NewerError reports that a journal was written in a newer format version.
type NewerError struct {
	Path   string
	Format uint32
}

func (e *NewerError) Error() string {
	return fmt.Sprintf("journal %s: format %d was written by a newer version, this one reads format 1: upgrade to open it", e.Path, e.Format)
}

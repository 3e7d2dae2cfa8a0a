// Package sqlite stores the substrate's state in SQLite: in a file of its own, see [Open], or in the host application's database, see
// [New]. A store in the host's database can write inside the host's transactions; see [Store.ApplyIn].
//
// This package is for programs that use package substrate and need durable state.
//
// A file is written in WAL mode with synchronous FULL: when Apply has returned nil for a durable batch, the batch is on disk
// (SUBSTRATE-OUTBOX-001, SUBSTRATE-ACK-002). Concurrent batches share one transaction, and a non-durable batch is held until the next
// durable one, so that it costs no sync of its own.
//
// Keys are text, times are milliseconds since 1970, so that the host can read, count and remove rows of its inbox with SQL
// (SUBSTRATE-OBJ-008):
//
//	SELECT count(*) FROM substrate_inbox WHERE peer = 'gate' AND obj = 'jobs'
package sqlite

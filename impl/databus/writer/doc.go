// Package writer batches the writes of one task and applies them to the shared storage one microtask later (DATABUS-BATCH-001). The
// writing tab sees them at once (DATABUS-BATCH-002), and storage errors never reach the caller (DATABUS-BATCH-005).
//
// This package is a part of the reference data bus. Programs start from package databus.
//
// Create a [Writer] with [New]. It starts no goroutines and reads no clock; [Config] supplies microtasks and timers. It is not safe for
// concurrent use, and the storage must not call back into it.
package writer

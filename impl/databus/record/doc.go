// Package record defines the keys and records that the tabs of a cluster keep in their shared storage: workers, routes and subscribers.
//
// This package is a part of the reference data bus. Programs start from package databus.
//
// # Where to start
//
// [NewKeys] builds the keys of one cluster. [DecodeWorker], [DecodeRoute] and [DecodeSubscriber] parse a stored value, and each record's
// Encode method produces one. [Hash] is the hash used in keys, and [Less] orders ids.
//
// # Guarantees
//
// No key or record contains a topic, URL or payload in plain text (DATABUS-KEY-003). An unreadable value yields a decode error, and
// callers treat it as absent instead of failing (DATABUS-RECORD-005). Times are whole milliseconds on the tabs' clock.
package record

// Package databus is a publish/subscribe bus that lets the tabs of one origin share connections to a server. The tab that owns a topic
// holds its only subscription at the server, and forwards publications to the other tabs.
//
// This package is for programs that want such a bus in Go. To test another implementation, use databustest.
//
// # Where to start
//
// A [Bus] is the bus of one tab. [New] creates it from a [Config], which holds its [Transport] to the server and the [Environment] that
// it shares with the other tabs. [Origin] is an in-memory environment and [Server] an in-memory server, for tests and for several buses
// in one process.
//
// # Guarantees
//
// Subscriptions survive transport failures and PageHide, until the application unsubscribes or stops the bus (DATABUS-SUBSCRIBE-006). A
// publication that an owner has accepted reaches each handler at most once (DATABUS-INV-003); publications may be lost, and may be
// accepted by two owners (DATABUS-LIMIT-001). Nothing is persisted or replayed (DATABUS-LIMIT-003).
//
// A Bus is safe for concurrent use. Its handlers may call any method except [Bus.Start], [Bus.Ready] and [Bus.Stop], which block.
// Handlers are called one at a time and delay only each other. Goroutines run only while the transport opens or stops; [Bus.Stop] waits
// for them.
//
// Package cluster implements the coordination between tabs.
package databus

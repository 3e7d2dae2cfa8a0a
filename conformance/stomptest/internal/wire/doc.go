// Package wire is the connections of the STOMP suites: it writes frames, waits for them, and yields a [record.Record]. It gives no
// verdict on a law, and knows no case.
package wire

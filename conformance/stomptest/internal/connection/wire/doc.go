// Package wire is the connections of the STOMP suites: it writes frames, waits for them, and yields a [record.Record]. It gives no
// verdict on a law, and knows no case.
//
// On a broker that keeps order, the wait for a message ends once a later one has arrived. Before a wait concludes that nothing has come, it
// asks each connection for a receipt, to rule out that the broker was only paused. Transcripts omit those frames. Connections stay open for
// one second after a case, so that the monitor sees a late duplicate.
package wire

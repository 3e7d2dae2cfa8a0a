// Package monitor judges STOMP traffic. It takes the timed bytes of any number of connections, and charges each finding to the client
// or the server. It does no I/O and knows no case: the suites run it over every case, and assay watch over other people's traffic.
//
// It accuses only on proof. After one side has sent something of doubtful validity, the other is held to little more than the grammar
// on that connection. Unless [Config.Complete] is set, other producers and consumers may exist.
//
// The package also names the symptoms that the monitor and the cases share, so that one fault is one defect.
package monitor

// Command broker serves the reference STOMP broker at the address that is its argument. It links nothing else, so that a mutant is
// quick to build.
package main

import (
	"context"
	"log"
	"net"
	"os"
	"runtime"
	"time"

	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: broker HOST:PORT")
	}
	b, err := broker.New(broker.Config{Credentials: map[string]string{"assay": "passcode"}, HeartBeat: heartbeat.Pair{Send: 300, Want: 300}})
	if err != nil {
		log.Fatal(err)
	}
	l, err := net.Listen("tcp", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	go limitMemory()
	log.Fatal(b.Serve(context.Background(), l))
}

// limitMemory ends a mutant whose loop allocates without end, before the machine runs out.
func limitMemory() {
	const most = 2 << 30
	for range time.Tick(200 * time.Millisecond) {
		var m runtime.MemStats
		if runtime.ReadMemStats(&m); m.HeapAlloc > most {
			log.Fatal("out of memory")
		}
	}
}

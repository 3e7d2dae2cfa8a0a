// Command franz is a delivery driver for franz-go: an idempotent producer, and a consumer that keeps its offset in memory. The receiver
// creates a topic for the run.
//
//	go mod init driver && go mod tidy && go build
//	assay test delivery tcp://127.0.0.1:9092 --expect exactly-once,ordered -- ./driver
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net"
	"os"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

type request struct {
	Op, Run, Role, Host, Text string
	Port                      int
}

func emit(run, event, text string) {
	line, _ := json.Marshal(map[string]string{"run": run, "event": event, "text": text})
	fmt.Printf("%s\n", line) // one write, so that goroutines do not mix their lines
}

// open runs one side until ctx ends.
func open(ctx context.Context, q request, outbox <-chan string) {
	proxy := net.JoinHostPort(q.Host, strconv.Itoa(q.Port))
	client, err := kgo.NewClient(
		kgo.SeedBrokers(proxy), kgo.DefaultProduceTopic(q.Run), kgo.DisableClientMetrics(),
		// A client dials the address that the broker advertises, which would go around the proxy.
		kgo.Dialer(func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, proxy)
		}),
		kgo.RetryBackoffFn(func(int) time.Duration { return 50 * time.Millisecond }), kgo.MetadataMinAge(100*time.Millisecond),
		kgo.ProducerLinger(0), kgo.ProducerBatchCompression(kgo.NoCompression()),
	)
	if err != nil {
		log.Print(err)
		return
	}
	defer client.Close()
	if q.Role == "receiver" {
		receive(ctx, client, q.Run)
		return
	}
	for emit(q.Run, "ready", ""); ; {
		select {
		case text := <-outbox:
			client.Produce(ctx, kgo.StringRecord(text), func(_ *kgo.Record, err error) {
				if err != nil {
					emit(q.Run, "failed", text)
				} else {
					emit(q.Run, "acked", text)
				}
			})
		case <-ctx.Done():
			return
		}
	}
}

func receive(ctx context.Context, client *kgo.Client, run string) {
	create := kmsg.NewPtrCreateTopicsRequest()
	create.Topics = []kmsg.CreateTopicsRequestTopic{{Topic: run, NumPartitions: 1, ReplicationFactor: 1}}
	if _, err := create.RequestWith(ctx, client); err != nil {
		log.Print(err)
		return
	}
	client.AddConsumeTopics(run)
	for emit(run, "ready", ""); ctx.Err() == nil; {
		client.PollFetches(ctx).EachRecord(func(r *kgo.Record) { emit(run, "got", string(r.Value)) })
	}
}

func main() {
	type run struct {
		ctx    context.Context
		close  func()
		outbox chan string
	}
	runs := map[string]run{}
	for input := json.NewDecoder(os.Stdin); ; {
		var q request
		if input.Decode(&q) != nil {
			return
		}
		r, known := runs[q.Run]
		if !known {
			ctx, cancel := context.WithCancel(context.Background())
			r = run{ctx, cancel, make(chan string, 1024)} // Produce may block, and must not hold up other runs
			runs[q.Run] = r
		}
		switch q.Op {
		case "open":
			go open(r.ctx, q, r.outbox)
		case "send":
			r.outbox <- q.Text
		case "close":
			r.close()
			delete(runs, q.Run)
		}
	}
}

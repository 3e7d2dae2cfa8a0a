// Command paho is a delivery driver for Eclipse Paho with QoS 2 and persistent sessions, which stay on the broker after the run.
//
//	go mod init driver && go mod tidy && go build
//	assay test delivery tcp://127.0.0.1:1883 --expect exactly-once,ordered -- ./driver
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"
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
	// The default store resends in random order.
	client := mqtt.NewClient(mqtt.NewClientOptions().AddBroker(fmt.Sprintf("tcp://%s:%d", q.Host, q.Port)).
		SetClientID(q.Run + q.Role[:1]).SetCleanSession(false).SetStore(mqtt.NewOrderedMemoryStore()).SetProtocolVersion(4).
		SetKeepAlive(2 * time.Second).SetPingTimeout(2 * time.Second).SetMaxReconnectInterval(50 * time.Millisecond))
	defer client.Disconnect(100)
	token := client.Connect()
	token.Wait()
	if token.Error() == nil && q.Role == "receiver" {
		outbox = nil
		token = client.Subscribe(q.Run, 2, func(_ mqtt.Client, m mqtt.Message) { emit(q.Run, "got", string(m.Payload())) })
	}
	token.Wait()
	if token.Error() != nil {
		log.Print(token.Error())
		return
	}
	emit(q.Run, "ready", "")
	for {
		select {
		case text := <-outbox:
			go confirm(ctx, client.Publish(q.Run, 2, false, text), q.Run, text)
		case <-ctx.Done():
			return
		}
	}
}

func confirm(ctx context.Context, token mqtt.Token, run, text string) {
	select {
	case <-token.Done():
		if token.Error() != nil {
			emit(run, "failed", text)
		} else {
			emit(run, "acked", text)
		}
	case <-ctx.Done():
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
			r = run{ctx, cancel, make(chan string, 1024)} // Publish may block, and must not hold up other runs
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

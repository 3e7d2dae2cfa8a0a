package driver

import (
	"context"
	"encoding/json"
	"io"
	"log"
	"sync"
)

// Serve is the other end of a [Process]: it makes a driver program of a library, until its input ends.
func Serve(library Library, in io.Reader, out io.Writer) {
	output := &eventWriter{encoder: json.NewEncoder(out)}
	runs := map[string]*servedRun{}
	for requests := json.NewDecoder(in); ; {
		var q request
		if requests.Decode(&q) != nil {
			return
		}
		r := runs[q.Run]
		if r == nil {
			r = &servedRun{name: q.Run, output: output, outbox: make(chan string, servedOutbox)}
			r.ctx, r.close = context.WithCancel(context.Background())
			runs[q.Run] = r
		}
		switch q.Op {
		case "open":
			go r.serve(library, q)
		case "send":
			r.outbox <- q.Text
		case "close":
			r.close()
			delete(runs, q.Run)
		}
	}
}

// servedOutbox is how many messages may wait for a send that blocks, before the other runs have to wait too.
const servedOutbox = 1024

type eventWriter struct {
	mu      sync.Mutex
	encoder *json.Encoder
}

type servedRun struct {
	name   string
	ctx    context.Context
	close  func()
	outbox chan string
	output *eventWriter
}

func (r *servedRun) serve(library Library, q request) {
	e := Endpoint{Run: q.Run, Host: q.Host, Port: q.Port, Listen: q.Listen, State: q.State, Resume: q.Resume}
	var send func(string)
	var err error
	if q.Role == "sender" {
		send, err = library.Sender(r.ctx, e, r)
	} else {
		err = library.Receiver(r.ctx, e, r)
	}
	if err != nil {
		log.Printf("%s of %s: %v", q.Role, q.Run, err)
		return
	}
	r.emit("ready", "")
	for send != nil {
		select {
		case text := <-r.outbox:
			send(text)
		case <-r.ctx.Done():
			return
		}
	}
}

func (r *servedRun) emit(event, text string) {
	r.output.mu.Lock()
	defer r.output.mu.Unlock()
	_ = r.output.encoder.Encode(map[string]string{"run": r.name, "event": event, "text": text}) // the input ends too
}

func (r *servedRun) Got(text string)    { r.emit("got", text) }
func (r *servedRun) Acked(text string)  { r.emit("acked", text) }
func (r *servedRun) Failed(text string) { r.emit("failed", text) }
func (r *servedRun) Gap()               { r.emit("gap", "") }

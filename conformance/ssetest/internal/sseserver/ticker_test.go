package sseserver

import (
	"encoding/json"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// A ticker is a feed that makes its own events, 20 a second, with a ring of 100. Without traits it obeys every law.
type ticker struct {
	traits []string
	crash  func()

	mu      sync.Mutex
	random  *rand.Rand
	epoch   int
	count   int // of ids
	added   int // events for all streams
	ring    []tick
	clients []*tickClient
	served  int
}

type tick struct {
	n, price int
	id       string
}

type tickClient struct {
	number, offered int
	resumed         bool
	blocks          chan string
}

func (f *ticker) is(trait string) bool { return slices.Contains(f.traits, trait) }

// number returns that of a trait such as "a ring of 300".
func (f *ticker) number(prefix string, usual int) int {
	for _, trait := range f.traits {
		if n, err := strconv.Atoi(strings.TrimPrefix(trait, prefix+" ")); err == nil {
			return n
		}
	}
	return usual
}

func (f *ticker) interval() time.Duration {
	return time.Duration(f.number("milliseconds apart", 50)) * time.Millisecond
}

func (f *ticker) restart() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.random = rand.New(rand.NewPCG(1, uint64(f.epoch)))
	f.epoch++
	f.count, f.ring = 0, nil
	for range f.number("earlier events", 0) {
		f.add()
	}
}

func (f *ticker) run(stop <-chan struct{}) {
	for n := 1; ; n++ {
		wait := f.interval()
		if n%f.number("bursts of", math.MaxInt) == 0 {
			wait = time.Duration(f.number("seconds between bursts", 0)) * time.Second
		}
		if f.is("irregular") {
			f.mu.Lock()
			wait = time.Duration(f.random.ExpFloat64() * float64(wait))
			f.mu.Unlock()
		}
		select {
		case <-stop:
			return
		case <-time.After(wait):
		}
		f.mu.Lock()
		for range f.number("batches of", 1) {
			f.add()
		}
		f.mu.Unlock()
	}
}

func (f *ticker) add() {
	f.count++
	f.added++
	e := tick{n: f.count, price: f.random.IntN(f.number("prices up to", 1_000_000)), id: fmt.Sprintf("%d-%d", f.epoch, f.count)}
	switch {
	case f.is("ids start again"):
		e.id = strconv.Itoa(e.n)
	case f.is("hexadecimal ids"):
		e.id = strconv.FormatInt(int64(e.n), 16)
	case f.is("opaque ids"):
		e.id = strconv.FormatUint(f.random.Uint64(), 36)
	case f.is("an id twice") && e.n%25 == 0:
		e.id = fmt.Sprintf("%d-%d", f.epoch, f.count-1)
	}
	if !f.is("stores not every event") || e.n%10 != 0 {
		f.ring = append(f.ring[max(0, len(f.ring)-f.number("a ring of", 100)+1):], e)
	}
	for i, c := range f.clients {
		c.offered++
		if f.is("serves only the newest reader") && i < len(f.clients)-1 || f.is("serves readers in turns") && i != e.n%len(f.clients) {
			continue
		}
		if f.is("skips an event for later readers") && i > 0 && c.offered%40 == 0 || f.is("skips an event for the oldest reader") && i == 0 && len(f.clients) > 1 && e.n%30 == 0 {
			continue
		}
		if f.is("skips an ending now and then") && i > 0 && e.n%30 == 0 {
			continue
		}
		if n := f.number("own events in a row", 0); n > 0 && f.added%10 == 0 {
			f.sendOwn(c, n)
		}
		if n := f.number("own events in the place of one", 0); n > 0 && f.added%5 == 0 && (c.resumed || i > 0 && !f.is("after a resume")) {
			f.sendOwn(c, n)
			continue
		}
		if f.is("masks an event for later readers") && i > 0 && e.n%2 == 0 {
			f.send(c, "id: masked-"+e.id+"\ndata: {}\n\n")
			continue
		}
		if f.is("empty keep-alives with the newest id") && c.offered%7 == 0 {
			f.send(c, fmt.Sprintf("id: %d-%d\ndata:\n\n", f.epoch, f.count-1))
		}
		if !f.is("replays what it never sent") || e.n%3 != 0 {
			f.send(c, f.block(e, false))
		}
		if f.is("sends an event twice") && e.n%20 == 0 {
			f.send(c, f.block(e, false))
		}
		if f.is("events without ids between") && e.n%3 == 0 {
			f.send(c, fmt.Sprintf("data: typing %d\n\n", e.n))
		}
		if f.is("private events") && c.offered%7 == 0 {
			f.send(c, fmt.Sprintf("id: p%d-%d\ndata: for you\n\n", c.number, c.offered))
		}
		if f.is("pings with the newest id") && c.offered%7 == 0 {
			f.send(c, "event: status\nid: "+e.id+"\ndata: ok\n\n")
		}
		if f.is("sends the time") && c.offered%9 == 0 {
			f.send(c, fmt.Sprintf("data: {\"time\":%d}\n\n", time.Now().UnixNano()+int64(c.number)))
		}
	}
}

// sendOwn sends events that are for one stream alone, with ids from the counter of the feed.
func (f *ticker) sendOwn(c *tickClient, n int) {
	for range n {
		f.count++
		f.send(c, fmt.Sprintf("id: %d-%d\ndata: {\"yours\":%d}\n\n", f.epoch, f.count, f.random.Int()))
	}
}

func (f *ticker) send(c *tickClient, block string) {
	select {
	case c.blocks <- block:
	default:
		if !f.is("drops when the queue is full") {
			f.clients = slices.DeleteFunc(slices.Clone(f.clients), func(other *tickClient) bool { return other == c })
			close(c.blocks)
		}
	}
}

func (f *ticker) block(e tick, replayed bool) string {
	head, data := "id: "+e.id+"\n", fmt.Sprintf(`{"price":%d%s}`, e.price, strings.Repeat(" ", f.number("padding of", 0)))
	switch {
	case f.is("no ids"), f.is("replays without ids") && replayed:
		head = ""
	case f.is("replays with the next id") && replayed:
		head = fmt.Sprintf("id: %d-%d\n", f.epoch, min(e.n+1, f.count))
	case f.is("marks a replay") && replayed:
		data = fmt.Sprintf(`{"price":%d,"replayed":true}`, e.price)
	case f.is("other ids and data in a replay") && replayed && e.n%3 == 0:
		head, data = "id: r"+e.id+"\n", fmt.Sprintf(`{"price":%d,"seq":"r"}`, e.price)
	case f.is("issues a replay anew") && replayed:
		head, data = "id: r"+e.id+"\n", fmt.Sprintf(`{"price":%d,"seq":"r"}`, e.price)
	case f.is("stamps each copy"):
		data = fmt.Sprintf(`{"price":%d,"copy":%d}`, e.price, f.random.Int())
	case f.is("replays without types") && !replayed:
		head += "event: price\n"
	case f.is("endings with ids") && e.n%5 == 0:
		head += "event: done\n"
	case f.is("empty events with ids") && e.n%5 == 0:
		data = ""
	}
	switch {
	case f.is("ids behind their events"):
		return "data: " + data + "\n\n" + head + "\n"
	case f.is("ids before their events"):
		return head + "\ndata: " + data + "\n\n"
	}
	return head + "data: " + data + "\n\n"
}

// opening returns what a stream gets first, or else a status.
func (f *ticker) opening(id string) (blocks []string, status int) {
	newest := tick{}
	if len(f.ring) > 0 {
		newest = f.ring[len(f.ring)-1]
	}
	switch {
	case f.is("greets"):
		blocks = append(blocks, "event: hello\ndata: hi\n\n")
	case f.is("greets with the newest id"):
		blocks = append(blocks, "event: hello\nid: "+newest.id+"\ndata: hi\n\n")
	case f.is("a snapshot"):
		return []string{fmt.Sprintf("event: snapshot\nid: %s\ndata: %d\n\n", newest.id, newest.price)}, http.StatusOK
	case f.is("the latest value"):
		return []string{f.block(newest, false)}, http.StatusOK
	}
	at := slices.IndexFunc(f.ring, func(e tick) bool { return e.id == id })
	missed := f.ring[at+1:]
	number, _ := strconv.Atoi(id)
	switch {
	case f.is("a history for all"), id == "" && f.is("a history for newcomers"):
		missed = f.ring[max(0, len(f.ring)-20):]
	case id == "", f.is("no replay"), f.is("no ids"):
		missed = nil
	case f.is("refuses every id"):
		return nil, http.StatusBadRequest
	case f.is("fails at a resume"):
		return nil, http.StatusInternalServerError
	case f.is("dies at a resume"), f.is("dies of an evicted id") && at < 0 && strings.HasPrefix(id, "1-"):
		go f.crash()
		missed = nil
	case f.is("a snapshot for a resume"):
		return []string{fmt.Sprintf("id: %s\ndata: {\"all\":[%d]}\n\n", newest.id, newest.price)}, http.StatusOK
	case at < 0 && f.is("gap by status"):
		return nil, http.StatusGone
	case at < 0 && (f.is("gap by a redirect") || f.is("gap by a redirect elsewhere")):
		return nil, http.StatusTemporaryRedirect
	case at < 0 && f.is("gap by snapshot"):
		return []string{fmt.Sprintf("id: %s\ndata: {\"all\":[%d]}\n\n", newest.id, newest.price)}, http.StatusOK
	case at < 0 && f.is("no notice and no replay"):
		missed = nil
	case at < 0 && f.is("notice off by one") && id == fmt.Sprintf("%d-%d", f.epoch, f.ring[0].n-2), at < 0 && f.is("no notice"):
	case at < 0 && f.is("ids start again") && number > f.count:
		missed = nil
	case at < 0:
		blocks = append(blocks, appNotice)
	case f.is("compares ids as text"):
		missed = slices.DeleteFunc(slices.Clone(f.ring), func(e tick) bool { return e.id <= id })
	case f.is("repeats an event"):
		missed = f.ring[at:]
	case f.is("skips the first"):
		missed = missed[min(1, len(missed)):]
	case f.is("skips the newest"):
		missed = missed[:max(0, len(missed)-1)]
	case f.is("skips the third") && len(missed) > 3:
		missed = slices.Delete(slices.Clone(missed), 2, 3)
	case f.is("everything for the newest id") && len(missed) == 0, f.is("everything for any id"):
		missed = f.ring
	case f.is("replays no endings"):
		missed = slices.DeleteFunc(slices.Clone(missed), func(e tick) bool { return e.n%5 == 0 })
	case f.is("replays one page"):
		missed = missed[:min(len(missed), 30)]
	case f.is("wraps around wrongly"):
		missed = slices.Clone(missed)
		slices.SortStableFunc(missed, func(a, b tick) int { return a.n%100 - b.n%100 })
		missed = slices.DeleteFunc(missed, func(e tick) bool { return e.n%100 == 0 && len(missed) > 10 })
	case f.is("replays backwards"):
		missed = slices.Clone(missed)
		slices.Reverse(missed)
	case f.is("keeps the latest of each key"):
		missed = slices.DeleteFunc(slices.Clone(missed), func(e tick) bool {
			return slices.ContainsFunc(missed, func(later tick) bool { return later.n > e.n && later.price%20 == e.price%20 })
		})
	case f.is("a replay in one event"):
		var all []json.RawMessage
		if f.is("which lacks the first") {
			missed = missed[min(1, len(missed)):]
		}
		for _, e := range missed {
			all = append(all, fmt.Appendf(nil, `{"id":%q,"price":%d}`, e.id, e.price))
		}
		batch, _ := json.Marshal(all)
		return []string{fmt.Sprintf("data: %s\n\n", batch)}, http.StatusOK
	}
	for _, e := range missed {
		blocks = append(blocks, f.block(e, id != ""))
	}
	return blocks, http.StatusOK
}

func (f *ticker) subscribe() *tickClient {
	f.served++
	c := &tickClient{number: f.served, blocks: make(chan string, 50)}
	f.clients = append(f.clients, c)
	return c
}

func (f *ticker) leave(c *tickClient) {
	f.mu.Lock()
	defer f.mu.Unlock()
	i := slices.Index(f.clients, c)
	switch {
	case i < 0:
	case f.is("forgets the next reader too"):
		f.clients = slices.Delete(f.clients, i, min(i+2, len(f.clients)))
	default:
		f.clients = slices.Delete(f.clients, i, i+1)
	}
}

func (f *ticker) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/event-stream")
	write := func(text string) {
		io.WriteString(w, text)
		w.(http.Flusher).Flush()
	}
	if f.is("its own values") || f.is("its own count") || f.is("ids from one counter") || f.is("samples") {
		f.serveAlone(r, write)
		return
	}
	id := r.Header.Get("Last-Event-ID")
	if r.URL.RawQuery == "fresh" {
		id = ""
	}
	w.Header().Set("Location", "?fresh")
	if f.is("gap by a redirect elsewhere") {
		w.Header().Set("Location", "http://127.0.0.1:1/")
	}
	unlocked := func(millis int) {
		if id != "" && millis > 0 {
			f.mu.Unlock()
			time.Sleep(time.Duration(millis) * time.Millisecond)
			f.mu.Lock()
		}
	}
	f.mu.Lock()
	if len(f.clients) >= f.number("streams up to", 1000) {
		f.mu.Unlock()
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	var c *tickClient
	if early := f.number("subscribes early by", 0); early > 0 {
		c = f.subscribe()
		unlocked(early)
	}
	blocks, status := f.opening(id)
	unlocked(f.number("subscribes late by", 0))
	if c == nil {
		c = f.subscribe()
	}
	c.resumed = id != ""
	f.mu.Unlock()
	defer f.leave(c)
	w.WriteHeader(status)
	if len(blocks) > 0 || !f.is("a late head") {
		write(strings.Join(blocks, ""))
	}
	for open := status == http.StatusOK && !(id != "" && f.is("ends after a replay")); open; {
		var block string
		select {
		case block, open = <-c.blocks:
			if id == "" || !f.is("is silent after a replay") {
				write(block)
			}
		case <-r.Context().Done():
			return
		}
	}
}

// serveAlone gives a stream a timer of its own.
func (f *ticker) serveAlone(r *http.Request, write func(string)) {
	n, _ := strconv.Atoi(r.Header.Get("Last-Event-ID"))
	for write(""); r.Context().Err() == nil; {
		time.Sleep(f.interval() * 21 / 20)
		n++
		f.mu.Lock()
		block := fmt.Sprintf("id: %d\ndata: tick %d\n\n", n, n)
		if f.is("its own values") {
			block = fmt.Sprintf("id: %d\ndata: %d\n\n", n, f.random.Int())
		} else if f.is("ids from one counter") {
			f.served++
			block = fmt.Sprintf("id: %d\ndata: %d\n\n", f.served, f.random.Int())
		} else if f.is("samples") && len(f.ring) > 0 {
			block = f.block(f.ring[len(f.ring)-1], false)
		}
		f.mu.Unlock()
		write(block)
	}
}

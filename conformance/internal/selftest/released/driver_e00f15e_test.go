package released

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// With "driver" as its first argument the test binary is a delivery driver, written against the contract of e00f15e.
func TestMain(m *testing.M) {
	if len(os.Args) == 3 && os.Args[1] == "driver" {
		serveDriver(os.Args[2])
		return
	}
	if len(os.Args) == 2 && programs[os.Args[1]] != nil {
		programs[os.Args[1]]()
		return
	}
	os.Exit(m.Run())
}

// serveDriver sends lines, and sends them again after a reconnect until they are echoed. It exits at an operation that the released
// contract does not have. Its receiver "repeats", "dedupes", or "defers": it also dedupes, but echoes a line well before it hands it over.
func serveDriver(mode string) {
	runs := map[string]*driverRun{}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var q struct {
			Op, Run, Role, Host, Text string
			Port                      int
			Listen                    bool
		}
		err := json.Unmarshal(lines.Bytes(), &q)
		if runs[q.Run] == nil {
			ctx, cancel := context.WithCancel(context.Background())
			runs[q.Run] = &driverRun{name: q.Run, ctx: ctx, close: cancel, seen: map[string]bool{}}
		}
		r, address := runs[q.Run], net.JoinHostPort(q.Host, fmt.Sprint(q.Port))
		switch {
		case err != nil:
		case q.Op == "open" && q.Role == "receiver" && q.Listen:
			err = r.listen(address, mode)
		case q.Op == "open" && q.Role == "sender" && !q.Listen:
			go r.dial(address)
		case q.Op == "send":
			r.send(q.Text)
		case q.Op == "close":
			r.close()
		default:
			err = fmt.Errorf("not in the contract: %s", lines.Text())
		}
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
	}
}

type driverRun struct {
	name  string
	ctx   context.Context
	close func()

	mu      sync.Mutex
	conn    net.Conn
	unacked []string
	seen    map[string]bool
}

func (r *driverRun) emit(event, text string) {
	fmt.Printf("{\"run\":%q,\"event\":%q,\"text\":%q}\n", r.name, event, text)
}

// eachLine returns when the connection ends, and leaves out a line that was cut.
func (r *driverRun) eachLine(c net.Conn, handle func(text string)) {
	defer c.Close()
	defer context.AfterFunc(r.ctx, func() { c.Close() })()
	for in := bufio.NewReader(c); ; {
		line, err := in.ReadString('\n')
		if err != nil {
			return
		}
		r.mu.Lock()
		handle(strings.TrimSpace(line))
		r.mu.Unlock()
	}
}

func (r *driverRun) listen(address, mode string) error {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	context.AfterFunc(r.ctx, func() { l.Close() })
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			go r.eachLine(c, func(text string) {
				switch {
				case mode != "repeats" && r.seen[text]:
				case mode == "defers":
					// Long enough for the kill to fall before it on a starved machine too.
					time.AfterFunc(900*time.Millisecond, func() { r.emit("got", text) })
				default:
					r.emit("got", text)
				}
				r.seen[text] = true
				fmt.Fprintln(c, text)
			})
		}
	}()
	r.emit("ready", "")
	return nil
}

func (r *driverRun) dial(address string) {
	ready := sync.OnceFunc(func() { r.emit("ready", "") })
	for ; r.ctx.Err() == nil; time.Sleep(5 * time.Millisecond) {
		c, err := net.Dial("tcp", address)
		if err != nil {
			continue
		}
		r.mu.Lock()
		r.conn = c
		for _, text := range r.unacked {
			fmt.Fprintln(c, text)
		}
		r.mu.Unlock()
		ready()
		r.eachLine(c, func(text string) {
			if i := slices.Index(r.unacked, text); i >= 0 {
				r.unacked = slices.Delete(r.unacked, i, i+1)
				r.emit("acked", text)
			}
		})
	}
}

func (r *driverRun) send(text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unacked = append(r.unacked, text)
	fmt.Fprintln(r.conn, text)
}

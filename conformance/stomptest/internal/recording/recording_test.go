package recording

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// traffic is what a watch would see of a broker that delivers each message at once.
type traffic struct {
	*Recorder
	t        *testing.T
	watching monitor.Watching
	now      time.Time
	sent     int
}

func newTraffic(t *testing.T, bodies bool) *traffic {
	x := &traffic{Recorder: New(bodies), t: t, now: time.Now()}
	x.watching = monitor.NewWatching(conformance.MonitorConfig{Found: func(conformance.Sighting) {}, Secret: func(string) {}}, x.Open)
	return x
}

func (x *traffic) write(c conformance.ConnMonitor, side conformance.Side, frame string) {
	x.now = x.now.Add(200 * time.Millisecond)
	if err := c.Wrote(side, []byte(frame+"\x00"), x.now); err != nil {
		x.t.Fatal(err)
	}
}

func (x *traffic) connect(headers string) conformance.ConnMonitor {
	c := x.watching.Open("client")
	x.write(c, conformance.ClientSide, "CONNECT\naccept-version:1.2\nhost:h\n"+headers+"\n")
	x.write(c, conformance.ServerSide, "CONNECTED\nversion:1.2\nserver:Old/1\n\n")
	return c
}

func (x *traffic) subscriber(destination string) conformance.ConnMonitor {
	c := x.connect("")
	x.write(c, conformance.ClientSide, "SUBSCRIBE\nid:1\ndestination:"+destination+"\n\n")
	return c
}

// relay has a nil sender bypass the watch.
func (x *traffic) relay(from, to conformance.ConnMonitor, destination, headers, body string) {
	rest := "destination:" + destination + "\n" + headers + "\n" + body
	if x.sent++; from != nil {
		x.write(from, conformance.ClientSide, "SEND\n"+rest)
	}
	x.write(to, conformance.ServerSide, fmt.Sprintf("MESSAGE\nsubscription:1\nmessage-id:%d\n%s", x.sent, rest))
}

func asItIs(text string) string { return text }

// text returns the scenarios and the omissions, after it has seen that each scenario reads back as it was written.
func (x *traffic) text() (text string) {
	all, leftOut := x.Finish(asItIs)
	for _, sc := range all {
		read, err := scenario.Parse("r.stomp", []byte(sc.Format()), scenario.Vocabulary{})
		if err != nil || len(read[0].Steps) != len(sc.Steps) {
			x.t.Fatalf("%v in\n%s", err, sc.Format())
		}
		for i, st := range read[0].Steps {
			if st.String() != sc.Steps[i].String() {
				x.t.Errorf("%s reads back as %s", sc.Steps[i], st)
			}
		}
		text += sc.Format()
	}
	return text + strings.Join(leftOut, "\n")
}

func TestCredentialsNeverEnterARecordingAndBodiesOnlyOnRequest(t *testing.T) {
	for _, bodies := range []bool{false, true} {
		x := newTraffic(t, bodies)
		to, from := x.subscriber("/queue/users.CANARY-login"), x.connect("login:CANARY-login\npasscode:CANARY-pass\nAuthorization:Bearer CANARY-bearer\n")
		x.relay(from, to, "/queue/users.CANARY-login", "tenant:acme\nx-api-key:CANARY-key\nnote:by CANARY-pass\n", "PRIVATE CANARY-bearer")
		if text := x.text(); strings.Contains(text, "CANARY") || strings.Contains(text, "PRIVATE") != bodies || !strings.Contains(text, "tenant:acme") {
			t.Errorf("with bodies %v:\n%s", bodies, text)
		}
	}
}

func TestAnyTextReadsBack(t *testing.T) {
	x := newTraffic(t, true)
	to, from := x.subscriber("/queue/a"), x.connect("")
	values := []string{"", "*", " a b ", "{queue}", `"'`, `a\\b\cc\nd`, "#", "|", "as", "é\xff", "STOMP-TX-003", `x\\`}
	for i, value := range values {
		x.relay(from, to, "/queue/a", fmt.Sprintf("h%d:%s\n", i, value), fmt.Sprint(i, value))
	}
	if text := x.text(); strings.Count(text, "MESSAGE") < len(values) {
		t.Error(text)
	}
}

func TestMoreOfTheSameTrafficAddsNothing(t *testing.T) {
	x := newTraffic(t, false)
	to, from := x.subscriber("/queue/a"), x.connect("")
	for i := range 20 * window {
		x.relay(from, to, "/queue/a", fmt.Sprintf("n:%d\n", i), fmt.Sprintf("%08d", i))
		if i == 10*window {
			x.relay(from, to, "/queue/a", "rare:yes\n", "rare")
		}
		if len(x.messages) > 4*window {
			t.Fatalf("%d messages are held after %d", len(x.messages), i)
		}
	}
	if text := x.text(); strings.Count(text, "> SEND") > 50 || !strings.Contains(text, "rare:yes") || !strings.Contains(text, "messages like those that are kept") {
		t.Error(text)
	}
}

func TestANameKeepsItsSyntax(t *testing.T) {
	for subscribed, c := range map[string]struct{ sent, want string }{
		"/topic/chat/room1":     {"/topic/chat/room1", "destination:/topic/chat/room1{fresh}"},
		"/topic/prices.*":       {"/topic/prices.eur", "destination:/topic/prices.{fresh}.*"},
		"/exchange/billing/eur": {"/exchange/billing/eur", "destination:/exchange/billing/eur"},
	} {
		x := newTraffic(t, false)
		to := x.subscriber(subscribed)
		x.relay(x.connect(""), to, c.sent, "", "hello")
		if text := x.text(); !strings.Contains(text, c.want) {
			t.Errorf("no %s in\n%s", c.want, text)
		}
	}
}

func TestAProducerThatBypassesTheWatchGetsAStandIn(t *testing.T) {
	x := newTraffic(t, false)
	x.relay(nil, x.subscriber("/queue/a"), "/queue/a", "source:cron\n", "hello")
	if text := x.text(); !strings.Contains(text, "outside > SEND destination:/queue/a{fresh} source:cron") {
		t.Error(text)
	}
}

func TestSavingChangesNoFileAndRepeatsNoConversation(t *testing.T) {
	dir := t.TempDir()
	save := func(headers string) []string {
		x := newTraffic(t, false)
		to := x.subscriber("/queue/a")
		x.relay(x.connect(""), to, "/queue/a", headers, "hello")
		if _, err := x.Save(dir, asItIs); err != nil {
			t.Fatal(err)
		}
		files, _ := filepath.Glob(filepath.Join(dir, "*"))
		return files
	}
	first := save("")[0]
	data, _ := os.ReadFile(first)
	edited := string(data) + "# a remark\n"
	if err := os.WriteFile(first, []byte(edited), 0o600); err != nil {
		t.Fatal(err)
	}
	same, other := save(""), save("priority:9\n")
	if data, _ = os.ReadFile(first); len(same) != 1 || len(other) != 2 || string(data) != edited {
		t.Errorf("%v, then %v; the first has\n%s", same, other, data)
	}
}

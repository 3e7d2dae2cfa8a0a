package recording

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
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
	for _, o := range leftOut {
		text += o.Text + "\n"
	}
	return text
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

func TestOnlyASecretThatIsNoOrdinaryWordIsReplacedElsewhere(t *testing.T) {
	x := newTraffic(t, false)
	x.connect("login:billing\npasscode:activemq\nexclusive:False\nx-dead-letter-routing-key:q7x2k9.dead\ncsrf:T0x9Qk2ab\n")
	to := x.connect("")
	x.write(to, conformance.ClientSide, "SUBSCRIBE\nid:1\ndestination:/exchange/billing/eur\nactivemq.prefetchSize:1\nexclusive:False\n\n")
	x.relay(x.connect(""), to, "/exchange/billing/eur", "queue:q7x2k9.dead\nT0x9Qk2ab-seen:yes\nnote:T0x9Qk2ab\n", "hello")
	// The watch takes every value of a CONNECT for a secret.
	all, _ := x.Finish(strings.NewReplacer("billing", "*******", "False", "*****", "q7x2k9.dead", "***********").Replace)
	var text string
	for _, sc := range all {
		text += sc.Format()
	}
	for _, want := range []string{
		"/exchange/billing/eur", "activemq.prefetchSize:1 exclusive:False", "queue:q7x2k9.dead", "T0x9Qk2ab-seen:yes note:xxxxxxxx1",
		"1 secret that recurs", "the header csrf of CONNECT, which may hold a secret\"\n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %s in\n%s", want, text)
		}
	}
}

func TestALongPauseIsLeftOutAloudEvenIfTheFolderHasTheSameSteps(t *testing.T) {
	dir := t.TempDir()
	for _, pause := range []time.Duration{0, 70 * time.Second, 80 * time.Second} {
		x := newTraffic(t, false)
		x.now = x.now.Add(-pause - 2*time.Second)
		to := x.subscriber("/queue/a")
		x.now = x.now.Add(pause)
		x.relay(x.connect(""), to, "/queue/a", "", "hello")
		if _, err := x.Save(dir, asItIs); err != nil {
			t.Fatal(err)
		}
	}
	files, _ := filepath.Glob(filepath.Join(dir, "*"))
	paused, _ := os.ReadFile(filepath.Join(dir, "a-2.stomp"))
	if len(files) != 2 || !strings.Contains(string(paused), "left-out \"a pause of 71 s, in which a connection sent no frame and no heart-beat\"\n") {
		t.Errorf("%v; the second has\n%s", files, paused)
	}
}

func TestANameOrABodyKeepsItsMeaningOrIsLeftOut(t *testing.T) {
	for name, c := range map[string]struct{ subscribe, sent, headers, want, unwanted string }{
		"a controller":      {"/topic/chat", "/app/chat", "", "1 message or subscription under /app/", "/app/chat"},
		"a user's queue":    {"/user/queue/x", "/user/bob/queue/x", "", "2 messages or subscriptions under /app/", "/queue/x"},
		"a queue under app": {"/app/jobs", "/app/jobs", "", "SEND destination:/app/jobs{fresh}", "under /app/"},
		"a virtual topic":   {"/queue/Consumer.A.VirtualTopic.x", "/topic/VirtualTopic.x", "", "Consumer.A.VirtualTopic.x{fresh}", "{fresh}{fresh}"},
		"a pattern of them": {"/queue/Consumer.*.VirtualTopic.x", "/topic/VirtualTopic.x", "", "SUBSCRIBE id:1 destination:/queue/Consumer.*.VirtualTopic.x\n", "{fresh}.*"},
		"a duplicate id":    {"/queue/a", "/queue/a", "_AMQ_DUPL_ID:7\n", "_AMQ_DUPL_ID:7{unique}", "_AMQ_DUPL_ID:7 "},
		"an XPATH selector": {"/queue/a\nselector:XPATH '//urgent'", "/queue/a", "", "1 message whose body a selector", "> SEND"},
	} {
		x := newTraffic(t, false)
		to, from := x.subscriber(c.subscribe), x.connect("")
		x.relay(from, to, c.sent, c.headers, "hello")
		if text := x.text(); !strings.Contains(text, c.want) || strings.Contains(text, c.unwanted) {
			t.Errorf("%s: want %s, and no %s, in\n%s", name, c.want, c.unwanted, text)
		}
	}
}

func TestAFrameThatNoStepCanStandForIsCounted(t *testing.T) {
	x := newTraffic(t, false)
	to := x.subscriber("/queue/a")
	x.relay(x.connect(""), to, "/queue/a", "", "hello")
	for _, frame := range []string{"ACK\nid:1\n\n", "COMMIT\ntransaction:none\n\n", "BOGUS\n\n"} {
		x.write(to, conformance.ClientSide, frame)
	}
	text := x.text()
	for _, want := range []string{"1 frame with a malformed head", "2 frames outside a session, or about", "these frames in all: 1 ACK, 1 COMMIT\n"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %s in\n%s", want, text)
		}
	}
}

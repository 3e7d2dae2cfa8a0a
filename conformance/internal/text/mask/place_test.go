package mask

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/assay/assay/conformance/internal/text/redact"
)

var tokens = []string{
	"T0x9Qk2", "aB3x-Zq9k-7Lm2", "shrtQ7x2Lm9", "dashKQ7x2Lm9", "qzkxwvtb", "mivoruke", "QZKXWVTB", "Hvjgqz", "a3f97c2e", "48291375", "482913",
	"4821-9375-1123", "kqpw-zmxo-ewut-nbvq", "550e8400-e29b-41d4-a716-446655440000", "sk_live_9fQ2x8", "Zq8tc+pGf==", "bot4821:AAFq7x", "żółwKq7x",
}

func TestATokenIsHiddenInAnyPlaceAndInTheTargetsOutput(t *testing.T) {
	for _, token := range tokens {
		for _, place := range []string{
			"http://127.0.0.1:8000/hooks/%s", "ws://broker/%s/ws", "http://h/events?t=%s&n=1", "http://h/events?%s", "http://h/#%s", "http://h/a?b#c=%s",
			"node -k %s", "app --tenant=%s -v", "TENANT=%s app", "app '%s'", "app %s; true", `sh -c "sh -k \"%s\""`, `app '{"t":"%s"}'`,
			"app --hook http://h/%s", "app /run/%s/sock", "app a=1 t=%s",
		} {
			text := fmt.Sprintf(place, token)
			m := New(InCommand(text), "")
			for _, got := range []string{Command(text), m.Text(text)} {
				if want := fmt.Sprintf(place, stars(token)); got != want {
					t.Errorf("%s, want %s", got, want)
				}
			}
			if got := m.Text("no such key " + token); got != "no such key "+stars(token) {
				t.Errorf("with %s: %s", text, got)
			}
		}
		for _, request := range [][2]string{{"/hooks/%s/{session}", "%.0s"}, {"/?t=%s", "%.0s"}, {"/%.0s", `{"to":"%s{name}","text":"{text}"}`}} {
			m := New(InRequest(fmt.Sprintf(request[0], token), fmt.Sprintf(request[1], token)), "")
			if got := m.Text(token + " {session} {name} {text}"); got != stars(token)+" {session} {name} {text}" {
				t.Errorf("with %q: %s", request, got)
			}
		}
	}
}

func TestATokenThatIsJoinedToMoreIsFoundAlone(t *testing.T) {
	for _, command := range []string{"app -pT0x9Qk2", "app me:T0x9Qk2", "app a,T0x9Qk2", "app amqp://T0x9Qk2:x@h/", "app x7kq=T0x9Qk2"} {
		if got := Command(command) + New(InCommand(command), "").Text(" got T0x9Qk2"); strings.Contains(got, "x9Q") {
			t.Error(got)
		}
	}
}

func TestAShortPartIsHiddenOnlyInItsPlace(t *testing.T) {
	m := New(InCommand("app -k q7x http://127.0.0.1:8000/zxq/events --key word"), "")
	const text = `'app -k '\''%s'\'' --key %s' GET /%s/events; q7x zxq word /zxqa`
	if got, want := m.Text(fmt.Sprintf(text, "q7x", "word", "zxq")), fmt.Sprintf(text, "***", "****", "***"); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestOrdinaryAddressesAndTheFilesOfCommandsAreShown(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", fstest.MapFS{"zq7broker.py": {}, "x9k2/qzsrv.js": {}, "tls7x.key": {}, "my files/the server.js": {}}); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		"http://127.0.0.1:8000/api/v1/events", "https://x7kq2m.example.com/.well-known/mercure?topic=orders&retry=3000", "ws://[::1]:15674/ws",
		"http://h/connection/uni_sse", "http://h/db/_changes?feed=eventsource&since=now", "http://h/rooms/42/liveUpdates?from=2026-01-31",
		"http://h/__webpack_hmr", "http://h/_next/webpack-hmr", "http://h/gradio_api/queue/data", "http://h/api/trpc/onUpdate", "http://h/esbuild",
		"http://h/api/realtime", "http://h/graphql/stream", "http://h/v1/shape?live=true", "http://h/warehouses/7/shipments/notifications",
		"node 'my files/the server.js'", "python -m zq7broker", "uvicorn zq7broker:app", "node x9k2/qzsrv.js --key tls7x.key --log ./x9k2/out.log",
		"dotnet --dsn --xq-url=http://localhost --urls http://localhost:5000", `sh -c 'cd x9k2 && PORT=$PORT sh zq7broker.py {port} >/dev/null 2>&1'`,
	} {
		if got, secrets := Command(text), InCommand(text); got != text || secrets != nil {
			t.Errorf("%s has the secrets %q", got, secrets)
		}
	}
}

func TestACommandShowsNoValueAndEvidenceKeepsItsWords(t *testing.T) {
	const evidence = "the server of version 1.2 has a summer queue with 8000 messages"
	for command, want := range map[string]string{
		"redis-cli -a summer24 publish news {text}": "redis-cli -a ******** ******* **** {text}",
		"app -w summer --port 8000 --version=1.2":   "app -w ****** --port **** --version=***",
		"MODE=server app -pSummer 'queue'":          "MODE=****** app ******** '*****'",
	} {
		m := New(InCommand(command), "")
		quoted := func(text string) string { return "assay --start '" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
		if Command(command) != want || m.Text(quoted(command)) != quoted(want) || m.Text(evidence) != evidence {
			t.Errorf("%s\n%s\n%s", Command(command), m.Text(quoted(command)), m.Text(evidence))
		}
	}
	if got := New(InCommand("app -a summer24"), "").Text("wrong: summer24"); got != "wrong: ********" {
		t.Error(got)
	}
}

func TestTheNamesInARequestAreShown(t *testing.T) {
	const path, body = "/orders?sku=a&qty=1", `{"sku":"{text}","qty":1,"xq_ref9k":{"zzq":true},"model":"gpt-4o-mini"}`
	if secrets := InRequest(path, body); secrets != nil {
		t.Errorf("%q", secrets)
	}
	if got := New(InRequest("/", `{"xqCode":918273}`), "").Text(`{"xqCode":918273}`); got != `{"xqCode":******}` {
		t.Error(got)
	}
}

func TestTheLastWriterTakesNoWordOfAFormat(t *testing.T) {
	const text = `{"verdict":"inconclusive","pass":1,"ms":48291375,"text":"%s"}`
	New([]string{"inconclusive", "1", "48291375", "Kq7x2Lm9Zw"}, "")
	if got := redact.Text(fmt.Sprintf(text, "Kq7x2Lm9Zw")); got != fmt.Sprintf(text, "**********") {
		t.Error(got)
	}
}

func TestRandomTextsAreSeldomOrdinary(t *testing.T) {
	const lower, upper, digits, trials = "abcdefghijklmnopqrstuvwxyz", "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "0123456789", 5000
	r := rand.New(rand.NewPCG(1, 1))
	for _, alphabet := range []string{lower, upper, digits, digits + "abcdef", lower + digits, lower + upper, lower + upper + digits + "-_"} {
		var shown []string
		for range trials {
			token := make([]byte, 8+r.IntN(4))
			for i := range token {
				token[i] = alphabet[r.IntN(len(alphabet))]
			}
			if Ordinary(string(token)) {
				shown = append(shown, string(token))
			}
		}
		if len(shown) > trials/1000 {
			t.Errorf("%q", shown)
		}
	}
}

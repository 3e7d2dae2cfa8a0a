package mask

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

var tokens = []string{
	"T0x9Qk2", "aB3x-Zq9k-7Lm2", "shrtQ7x2Lm9", "dashKQ7x2Lm9", "qzkxwvtb", "mivoruke", "QZKXWVTB", "Hvjgqz", "a3f97c2e", "48291375", "482913",
	"4821-9375-1123", "kqpw-zmxo-ewut-nbvq", "550e8400-e29b-41d4-a716-446655440000", "sk_live_9fQ2x8", "Zq8tc+pGf==", "bot4821:AAFq7x", "żółwKq7x",
}

func TestATokenIsHiddenInAnyPlaceAndInTheTargetsOutput(t *testing.T) {
	for _, token := range tokens {
		for _, place := range []string{
			"http://127.0.0.1:8000/hooks/%s", "ws://broker/%s/ws", "http://h/events?t=%s&n=1", "http://h/events?%s", "http://h/#%s", "http://h/a?b#c=%s",
			"node server.mjs -k %s", "app --tenant=%s run", "TENANT=%s app", "app '%s'", "app %s; true", `sh -c "app -k \"%s\""`, `app '{"t":"%s"}'`,
			"app --hook http://h/%s", "app /run/%s/sock", "app a=1&t=%s",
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

func TestOrdinaryAddressesAndCommandsAreShown(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", fstest.MapFS{"zq7broker.py": {}, "x9k2/qzsrv.js": {}, "tls7x.key": {}}); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		"http://127.0.0.1:8000/api/v1/events", "https://x7kq2m.example.com/.well-known/mercure?topic=orders&retry=3000", "ws://[::1]:15674/ws",
		"http://h/connection/uni_sse", "http://h/db/_changes?feed=eventsource&since=now", "http://h/rooms/42/liveUpdates?from=2026-01-31",
		"http://h/__webpack_hmr", "http://h/_next/webpack-hmr", "http://h/gradio_api/queue/data", "http://h/api/trpc/onUpdate", "http://h/esbuild",
		"http://h/api/realtime", "http://h/graphql/stream", "http://h/v1/shape?live=true", "http://h/warehouses/7/shipments/notifications",
		"node server.mjs --port 8000", "java -Xmx512m -jar broker.jar", "python -m uvicorn app:app", "python3.12 -u -m http.server 8000",
		"java -Dserver.port=8080 -XX:+UseG1GC -XX:MaxRAMPercentage=75 -cp 'lib/*' com.example.StompBroker", "go run ./cmd/broker -addr :61613",
		"docker run --rm -p 127.0.0.1:61613:61613 apache/activemq-artemis:2.33.0-alpine", "dotnet run --urls http://localhost:5000",
		`sh -c 'cd web && PORT=$PORT npm run start:dev >/dev/null 2>&1'`, "redis-server --port 6379 --appendonly yes --maxmemory 100mb",
		"cargo run --release -- --max-frame 1048576 --timeout 300000 --idle 30s", "gunicorn -w 4 -k gevent -b 0.0.0.0:8000 myapp.wsgi:application",
		"python -m zq7broker", "uvicorn zq7broker:app", "node x9k2/qzsrv.js --key tls7x.key --log ./x9k2/out.log", "./mvnw spring-boot:run",
		`{"model":"gpt-4o-mini","stream":true,"messages":[{"role":"user","content":"Say {text}"}]}`,
	} {
		if got, secrets := Command(text), InCommand(text); got != text || secrets != nil {
			t.Errorf("%s has the secrets %q", got, secrets)
		}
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

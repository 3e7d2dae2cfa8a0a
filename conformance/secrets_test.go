package conformance

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/connection/transcript"
	"github.com/assay/assay/conformance/internal/defect/evidence"

	"github.com/assay/assay/conformance/internal/text/mask"
)

func TestSecretSplitAtEveryByte(t *testing.T) {
	const secret = "s3:cr\\é"
	m := mask.New([]string{secret}, "")
	record := transcript.New()
	for _, b := range []byte("a " + secret + " z") {
		record.Octets("one", "<", []byte{b})
		record.Octets("other", "<", []byte("|"))
	}
	got := ""
	for _, r := range evidence.Masked(CaseResult{Transcript: record.Records()}, m).Transcript {
		got += strings.Trim(r.Text, "|")
	}
	if got != "a ******** z" {
		t.Error(got)
	}
}

func TestMaskingLeavesEvidenceReadable(t *testing.T) {
	for _, tc := range [][3]string{
		{"guest", "login:guest\npasscode:guest\n", "login:guest\npasscode:*****\n"},
		{"message", `message:bad password 'message' passcode\cmessage`, `message:bad password '*******' passcode\c*******`},
		{"1", "version:1.1 passcode:1", "version:1.1 passcode:*"},
		{"swordfish", "no swordfish, a sword, sword… (9 octets)", "no *********, a sword, *****… (9 octets)"},
		{"", "Set-Cookie: id=abc; Path=/", "Set-Cookie: id=***; Path=/"},
	} {
		if got := mask.New(tc[:1], "a message").Text(tc[1]); got != tc[2] {
			t.Errorf("%q, want %q", got, tc[2])
		}
	}
}

// However a stream is split into reads, and wherever a text is shortened, at most three bytes of a secret are left together.
func TestSecretSplitAndCutAnywhere(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 300 {
		letters := make([]byte, 8+r.IntN(40))
		for i := range letters {
			letters[i] = "BDFGHJKQVWXZbdfgjkqvwz123456789"[r.IntN(31)]
		}
		secret, record := string(letters), transcript.New()
		at := r.IntN(len(secret))
		// The limit of a record falls inside the first secret, and the stream ends inside the last.
		record.Octets("one", "<", []byte(strings.Repeat(".", transcript.MaxRecordOctets-at)+secret[:(at+len(secret))/2]))
		for rest := secret[(at+len(secret))/2:] + " " + secret + " " + secret[:at]; rest != ""; {
			n := 1 + r.IntN(len(rest))
			record.Octets("one", "<", []byte(rest[:n]))
			rest = rest[n:]
		}
		c := evidence.Masked(CaseResult{
			Transcript: record.Records(), Reason: EscapeMax(letters, at), Output: []string{mask.Cut + secret[at:]},
			Notes: []Note{{Value: fmt.Sprintf("%q… (%d octets)", secret[:at], len(secret))}},
		}, mask.New([]string{secret}, ""))
		shown := []string{c.Reason, c.Output[0], c.Notes[0].Value, c.Transcript[0].Text, ""}
		for _, r := range c.Transcript[1:] {
			shown[4] += r.Text
		}
		for i := 0; i+4 <= len(secret); i++ {
			if all := strings.Join(shown, " "); strings.Contains(all, secret[i:i+4]) {
				t.Fatalf("%q of %q, cut at %d, is in %q", secret[i:i+4], secret, at, strings.ReplaceAll(all, ".", ""))
			}
		}
	}
}

func TestSecretsAreFoundByTheirPlace(t *testing.T) {
	for text, want := range map[string]string{
		`{"auth":{"user":"me","more":[{"v":"a}b"}]},"model":"x","n":{count}}`:                       `{"auth":{"user":"**","more":[{"v":"***"}]},"model":"x","n":{count}}`,
		`{"password":12345678,"max_tokens":100000}`:                                                 `{"password":********,"max_tokens":100000}`,
		`node app.js --config "{\"api_key\":\"abc\",\"n\":\"x\"}"`:                                  `node app.js --config "{\"api_key\":\"***\",\"n\":\"x\"}"`,
		`sh -c "app \"{\\\"token\\\": \\\"abc\\\"}\""`:                                              `sh -c "app \"{\\\"token\\\": \\\"***\\\"}\""`,
		`'app "{'\''secret'\'': '\''abc'\''}"'`:                                                     `'app "{'\''secret'\'': '\''***'\''}"'`,
		`app '{apiKey: "abc", password: abcdef}'`:                                                   `app '{apiKey: "***", password: ******}'`,
		`curl -u me:abc -H 'X-Api-Key: abcdef' -H "Authorization: Basic YWJjZGVm"`:                  `curl -u me:*** -H 'X-Api-Key: ******' -H "Authorization: Basic ********"`,
		`https\c//me\cabc@h/`:                                                                       `https\c//me\c***@h/`,
		`http://h/hooks/x7Kq2mPz9a/token/a-long-word/events`:                                        `http://h/hooks/**********/token/***********/events`,
		`http://h/v1beta/models/gemini-1.5-flash:streamGenerateContent http://h/auth/notifications`: `http://h/v1beta/models/gemini-1.5-flash:streamGenerateContent http://h/auth/notifications`,
		`auth[value]=abc&q=1`:                                                                       `auth[value]=***&q=1`,
		`redis-server --requirepass abc --port 1`:                                                   `redis-server --requirepass *** --port 1`,
		`amqp://me:abc@127.0.0.1/`:                                                                  `amqp://me:***@127.0.0.1/`,
	} {
		if got := Redact(text); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestOrdinaryValuesAreMaskedOnlyWhereTheyStand(t *testing.T) {
	m := mask.New(mask.InHeaders(map[string]string{
		"X-Stainless-Lang": "python", "Cookie": "theme=darkmode", "X-Api-Key": "swordfish", "X-Tenant": "x7Kq2mPz9a", "X-Script": "f(a);\n        g(b)",
	}), "")
	for text, want := range map[string]string{
		`x-stainless-lang: python {"X-Stainless-Lang": "python"} theme=darkmode`: `x-stainless-lang: ****** {"X-Stainless-Lang": "******"} **************`,
		"sdk/bin/python darkmode swordfish x7Kq2mPz9a":                           "sdk/bin/python darkmode ********* **********",
		"captureStackTrace(err);\n      at":                                      "captureStackTrace(err);\n      at",
	} {
		if got := m.Text(text); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestPasswordsInURLsHaveAnyCharacter(t *testing.T) {
	for _, password := range []string{"Zq8tc/pGf", "Zq8tc#pGf", "Zq8tc?pGf", "/Zq8tc", "12/Zq8tc", "Zq8tc@p Gf", `Zq8tc'p"G:f`, "a/b"} {
		for _, format := range []string{"redis://:%s@host", "app amqp://me@example.com:%s@host:1/v --mail me@example.com"} {
			text, want := fmt.Sprintf(format, password), fmt.Sprintf(format, strings.Repeat("*", len(password)))
			if got := mask.New(mask.Find(text), "").Text(text); got != want || Redact(text) != want {
				t.Errorf("%s and %s, want %s", got, Redact(text), want)
			}
			if _, err := ParseTarget(text); err == nil || strings.Contains(err.Error(), "Zq8") {
				t.Errorf("%s: %v", Redact(text), err)
			}
		}
	}
	if got := mask.New(mask.Find("redis://:Zq8tc/pGf@host"), "").Text("invalid port 'Zq8tc'"); got != "invalid port '*****'" {
		t.Error(got)
	}
	for _, text := range []string{
		"tcp://broker:61613 --only a/b@later", "tcp://broker:61613: case a/b@1.2", "http://api:8000/events?user=me@example.com", "http://127.0.0.1:1/@me",
	} {
		if got := Redact(text); got != text {
			t.Error(got)
		}
	}
}

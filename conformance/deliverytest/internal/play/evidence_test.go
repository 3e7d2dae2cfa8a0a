package play

import (
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/corpus"
)

const tag = "-0042"

func newOutcome(known ...string) *Outcome {
	o := &Outcome{}
	o.evidence.masker = mask.New(known, "")
	o.evidence.handshakes = &handshakes{run: "rname0000042", tag: tag, conns: map[connID]*handshake{}}
	return o
}

// feed records bytes in random reads, and drops them from a random offset on.
func (o *Outcome) feed(r *rand.Rand, p proxy.Record, text string) {
	dropFrom := r.IntN(2 * len(text))
	for at := 0; at < len(text); at += len(p.Data) {
		p.Data = []byte(text[at:min(len(text), at+1+r.IntN(1+r.IntN(len(text))))])
		p.Dropped = min(len(p.Data), max(0, at+len(p.Data)-dropFrom))
		o.evidence.add(Sender, p, 0)
	}
}

// shown returns all bytes of the evidence, by direction, so that a secret is found across records.
func (o *Outcome) shown() string {
	streams := map[string]string{}
	for _, r := range o.Exchange("m1" + tag) {
		data, _ := corpus.Unquote(r.Text)
		streams[r.Dir] += string(data)
	}
	return streams[">"] + "|" + streams["<"] + "|" + streams["-"]
}

func canary(r *rand.Rand) string {
	letters := make([]byte, 8+r.IntN(40))
	for i := range letters {
		letters[i] = "BDFGJKQVWXYZ23456789"[r.IntN(20)]
	}
	return string(letters)
}

func TestNoLoginReachesTheEvidence(t *testing.T) {
	logins := map[string]string{
		"MQTT password":  "\x10\x20\x00\x04MQTT\x04\xc0\x00\x3c\x00\x01c\x00\x01u\x00\x0b%s",
		"MQTT user name": "\x10\x20\x00\x04MQTT\x04\x80\x00\x3c\x00\x01c\x00\x0b%s",
		"AMQP PLAIN":     "AMQP\x00\x00\x09\x01\x01\x00\x00\x05PLAIN\x00\x00\x00\x0c\x00guest\x00%s\x05en_US\xce",
		"Redis":          "*2\r\n$4\r\nAUTH\r\n$12\r\n%s\r\n",
		"unknown":        "\x07\x01%s\x02",
	}
	r := rand.New(rand.NewPCG(1, 1))
	for name, login := range logins {
		for range 40 {
			first, second, fromEnvironment := canary(r), canary(r), canary(r)
			o := newOutcome(fromEnvironment)
			o.feed(r, proxy.Record{Conn: 1, Early: true}, fmt.Sprintf(login, first))
			o.feed(r, proxy.Record{Conn: 1}, "put m1"+tag+" again "+first+" and "+fromEnvironment+" readable")
			o.feed(r, proxy.Record{Conn: 1, Direction: proxy.Down}, "refused "+first+" "+base64.StdEncoding.EncodeToString([]byte(first)))
			// A reconnect may log in with a new token, and in one read with a message.
			o.feed(r, proxy.Record{Conn: 2}, fmt.Sprintf(login, second)+"put m2"+tag+" readable")
			shown := o.shown() + o.Short("garbled "+first)
			for _, secret := range []string{first, second, fromEnvironment, base64.RawStdEncoding.EncodeToString([]byte(first))} {
				for i := 0; i+4 <= len(secret); i++ {
					if strings.Contains(shown, secret[i:i+4]) {
						t.Fatalf("%s: %q of %q is in %q", name, secret[i:i+4], secret, shown)
					}
				}
			}
			if strings.Count(shown, "readable") != 2 || !strings.Contains(shown, "refused") {
				t.Fatalf("%s: too little is left: %q", name, shown)
			}
		}
	}
}

func TestShownHandshakeLosesOnlyNamedCredentials(t *testing.T) {
	o := newOutcome()
	o.evidence.handshakes = nil
	o.feed(rand.New(rand.NewPCG(1, 1)), proxy.Record{Conn: 2}, "GET /?token=CANARY1 HTTP/1.1\r\nAuthorization: Basic CANARY2\r\nLast-Event-ID: 3\r\n\r\n")
	if shown := o.shown(); strings.Contains(shown, "CANARY") || !strings.Contains(shown, "Last-Event-ID: 3") {
		t.Error(shown)
	}
}

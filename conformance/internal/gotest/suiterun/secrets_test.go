package suiterun_test

import (
	"context"
	"fmt"
	"io/fs"
	"log"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/selftest/rerun"
	"github.com/assay/assay/conformance/partstest"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/ssetest/parsertest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/stomptest/decodertest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// The targets in this file log their secrets, fail their test with them, and panic with them.

const tokenVariable = "SHOP_TOKEN"

// talk returns what a target says: the secret of its profile, and that of the environment.
func talk(tb testing.TB) string { return rerun.Setup(tb) + " " + os.Getenv(tokenVariable) }

func optionsWith(section conformance.Section, only string) suitetest.Options {
	return suitetest.Options{Only: []string{only}, Profile: conformance.Profile{Sections: []conformance.Section{section}}}
}

// talkativeFeed also logs the session that its login has issued.
func talkativeFeed(tb testing.TB, only string) (func(testing.TB) http.Handler, suitetest.Options) {
	secrets, o := talk(tb), optionsWith(ssetest.Section{HTTP: ssetest.HTTP{
		Open:    ssetest.Request{Method: "POST", Path: "/login", Session: "id"},
		Publish: ssetest.Request{Method: "POST", Path: "/publish?text={text}"},
		Header:  map[string]string{"X-Session": "{session}", "X-Tenant": rerun.Setup(tb)},
	}}, only)
	return func(t testing.TB) http.Handler {
		feed := newFeed(t, "trims")
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/login" {
				fmt.Fprintf(w, `{"id":%q}`, os.Getenv("ISSUED"))
				return
			}
			log.Println("serving", secrets, r.Header.Get("X-Session"))
			if _, isTest := t.(*testing.T); isTest {
				t.Error("serving", secrets, r.Header.Get("X-Session"))
			}
			feed.ServeHTTP(w, r)
		})
	}, o
}

func TestTalkativeHandler(t *testing.T) {
	newHandler, o := talkativeFeed(t, "sse/server/data/leading-spaces")
	ssetest.TestHandler(t, newHandler, "/events", o)
}

func FuzzTalkativeServer(f *testing.F) {
	newHandler, o := talkativeFeed(f, "fuzz/text")
	ssetest.FuzzServer(f, newHandler(f), "/events", o)
}

func TestTalkativeProxy(t *testing.T) {
	secrets := talk(t)
	o := optionsWith(ssetest.Section{HTTP: ssetest.HTTP{Header: map[string]string{"X-Tenant": rerun.Setup(t)}}}, "SSE-PROXY-001")
	ssetest.TestProxy(t, func(*url.URL) http.Handler {
		return http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic("serving " + secrets) })
	}, "/events", o)
}

func talkativeBroker(secrets string) func(testing.TB, net.Listener) {
	return func(t testing.TB, l net.Listener) {
		log.Println("serving", secrets)
		serveBroker("panics")(t, l)
	}
}

func TestTalkativeListener(t *testing.T) {
	o := optionsWith(stomptest.Section{Login: "me", Passcode: rerun.Setup(t)}, "stomp/server/**/content-type-is-kept@1.2")
	stomptest.TestListener(t, talkativeBroker(talk(t)), o)
}

func TestTalkativeTestee(t *testing.T) {
	o := suitetest.Options{Only: []string{"STOMP-CONNECT-001"}}
	stomptest.TestClient(t, []string{"sh", "-c", `echo "serving $1 $` + tokenVariable + `" >&2`, "sh", rerun.Setup(t)}, o)
}

func TestTalkativeLibrary(t *testing.T) {
	rerun.Setup(t)
	ssetest.TestClient(t, sseclient.Library{Software: "talkative", Run: func(context.Context, sseclient.Order, *sseclient.Source) error {
		go panicWithToken()
		select {}
	}}, suitetest.Options{Only: []string{"SSE-WHATWG-001"}})
}

// panicWithToken is for the helpers whose profile has no secret.
func panicWithToken() { panic("serving " + os.Getenv(tokenVariable)) }

type talkativeTable struct{}

func (talkativeTable) Claim(_, _ string) (bool, error) {
	log.Println("serving", os.Getenv(tokenVariable))
	panicWithToken()
	return false, nil
}

func TestTalkativeTable(t *testing.T) {
	rerun.Setup(t)
	partstest.TestDedupeTable(t, func(testing.TB) partstest.DedupeTable { return talkativeTable{} }, partstest.DedupeContract{})
}

func FuzzTalkativeDecoder(f *testing.F) {
	rerun.Setup(f)
	decodertest.Fuzz(f, decodertest.Options{}, func(*testing.T, []byte) []decodertest.Frame { panicWithToken(); return nil })
}

func FuzzTalkativeParser(f *testing.F) {
	rerun.Setup(f)
	parsertest.Fuzz(f, parsertest.Options{}, func(*testing.T, []byte) []parsertest.Event { panicWithToken(); return nil })
}

func drawSecret(r *rand.Rand) string {
	const alphabet = "BDFGHJKQVWXZgjkqvwz0123456789-_"
	secret := []byte("Qz")
	for range 10 + r.IntN(20) {
		secret = append(secret, alphabet[r.IntN(len(alphabet))])
	}
	return string(secret)
}

func TestGeneratedSecretsOfEachHelper(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	r := rand.New(rand.NewPCG(testtier.Seed(), 0))
	for _, test := range []string{
		"TestTalkativeHandler", "FuzzTalkativeServer", "TestTalkativeProxy", "TestTalkativeListener", "TestTalkativeTestee",
		"TestTalkativeLibrary", "TestTalkativeTable", "FuzzTalkativeDecoder", "FuzzTalkativeParser",
	} {
		password, token, issued := drawSecret(r), drawSecret(r), drawSecret(r)
		t.Run(test, func(t *testing.T) {
			t.Parallel()
			user := rerun.NewPackage(t)
			user.Env = []string{tokenVariable + "=" + token, "ISSUED=" + issued}
			flags := []string{"-test.v", "-test.run=^" + test + "$", "-test.artifacts", "-test.outputdir=" + user.Folder}
			texts := filesOf(t, user.Folder, user.Run(password, flags...).Text)
			shown := false
			for name, text := range texts {
				shown = shown || strings.Contains(text, "serving ************")
				for _, secret := range []string{password, token, issued} {
					if at := strings.Index(text, secret[:8]); at >= 0 {
						t.Errorf("%s has a secret behind %q", name, text[max(0, at-100):at])
					}
				}
			}
			if !shown {
				t.Errorf("the target's words are nowhere:\n%s", texts["the output"])
			}
		})
	}
}

// filesOf returns the files of a folder and the output of a test, by their names.
func filesOf(t *testing.T, folder, output string) map[string]string {
	texts, files := map[string]string{"the output": output}, os.DirFS(folder)
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			var data []byte
			data, err = fs.ReadFile(files, name)
			texts[name] = string(data)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return texts
}

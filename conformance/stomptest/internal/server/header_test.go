package server

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
)

type replacingWriter struct {
	to io.Writer
	*strings.Replacer
}

func (w replacingWriter) Write(p []byte) (int, error) {
	_, err := io.WriteString(w.to, w.Replace(string(p)))
	return len(p), err
}

// failuresBehind runs one case on the reference, with texts replaced on the way there and back, and returns the headlines of its fails.
func failuresBehind(t *testing.T, there, back *strings.Replacer, id string) (headlines []string) {
	target := proxied(t, broker.Config{}, func(_ *broker.Broker, client, server network.Conn) {
		go func() {
			_, _ = io.Copy(replacingWriter{server, there}, client)
			_ = server.CloseWrite()
		}()
		_, _ = io.Copy(replacingWriter{client, back}, server)
	})
	c := suitetest.One(t, Suite(), conformance.Config{Target: target}, id)
	if !c.Verdict.Decided() {
		t.Fatal(suitetest.Told(c))
	}
	for _, f := range c.Findings {
		if f.Verdict == conformance.Fail {
			headlines = append(headlines, f.Headline)
		}
	}
	return slices.Compact(headlines)
}

func TestHeadlineSaysWhatBecameOfALineWithoutAColon(t *testing.T) {
	for _, row := range []struct{ abc, a, want string }{
		{"abc", "a", "Relays a header line without a colon to subscribers"},
		{"ab:abc", ":a", "Sends a header line without a name after it has accepted a header line without a colon"},
		{"ab:abc", "a:", ""},
	} {
		virtual.Run(t, row.abc+" "+row.a, func(t *testing.T) {
			there := strings.NewReplacer("\nabc\n", "\nwas:abc\n", "\na\n", "\nwas:a\n")
			back := strings.NewReplacer("was:abc", row.abc, "was:a", row.a)
			if got := failuresBehind(t, there, back, "stomp/server/header/missing-colon@1.2"); strings.Join(got, "; ") != row.want {
				t.Errorf("got %q, want %q", got, row.want)
			}
		})
	}
}

func TestEscapedBackslashIsNoEscapedCR(t *testing.T) {
	for name, row := range map[string]struct {
		back  *strings.Replacer
		fails bool
	}{
		"a backslash before an r elsewhere": {strings.NewReplacer("MESSAGE\n", "MESSAGE\n"+`user:corp\\rita`+"\n"), false},
		"an escaped CR":                     {strings.NewReplacer("\r", `\r`), true},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			if got := failuresBehind(t, strings.NewReplacer(), row.back, "stomp/server/escape/raw-cr-in-1.1@1.1"); (len(got) > 0) != row.fails {
				t.Errorf("fails: %q", got)
			}
		})
	}
}

func TestTrimmingBeyondASCIIBreaksTheLawAboutTrimming(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		trims := on("MESSAGE", func(_ *link, f *passing) { f.user(func(h *wire.Header) { h.Value = strings.TrimSpace(h.Value) }) })
		_, defects := withSettings(t, Suite(), conformance.Config{Target: faulty(t, fault{apply: trims})}, "header/unicode-values@1.2")
		if len(defects) != 1 || defects[0].Law != "STOMP-HDR-007" {
			t.Errorf("%+v", defects)
		}
	})
}

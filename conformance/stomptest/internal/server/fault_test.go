package server

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/spec/testtier"
)

var faults = []fault{
	{"twice", "^Delivers a message twice$", on("MESSAGE", func(l *link, f *passing) { f.out = []string{l.encode(f.Frame), l.encode(f.Frame)} })},
	{"sent-twice", "^Delivers a message twice$", on("SEND", func(l *link, f *passing) {
		if first := l.encode(f.Frame); f.Get("destination") != "" {
			f.out = []string{first, l.encode(f.Without("receipt"))}
		}
	})},
	{"length-plus-one", "content-length that is one too large$", on("MESSAGE", func(_ *link, f *passing) { f.set("content-length", strconv.Itoa(len(f.Body)+1)) })},
	{"length-in-characters", "content-length that is too small when the body contains non-ASCII", on("MESSAGE", func(_ *link, f *passing) {
		f.set("content-length", strconv.Itoa(len([]rune(string(f.Body)))))
	})},
	{"escapes-for-1.0", "^Sends escaped headers to a STOMP 1.0 subscriber$", on("MESSAGE", func(l *link, f *passing) {
		if l.version == "1.0" {
			f.user(func(h *wire.Header) { h.Value = wire.Escape(h.Value, "1.1") })
		}
	})},
	{"error-without-receipt-id", "^ERROR lacks the receipt-id", on("ERROR", func(_ *link, f *passing) { f.Without("receipt-id") })},
	{"refuses-hyphens", "SEND with ERROR when a header name contains a hyphen$", refusingIf(func(_ *link, f *passing) bool {
		return f.is("SEND") && f.Get("content-type") != "" || f.anyUser(func(h wire.Header) bool { return strings.Contains(h.Name, "-") })
	})},
	{"refuses-eols", "when an EOL stands between two frames$", refusingIf(func(_ *link, f *passing) bool { return f.eols != "" })},
	{"refuses-splits", "when a frame is split across packets$", refusingIf(func(_ *link, f *passing) bool { return f.split })},
	{"refuses-raw-colons", "when a STOMP 1.0 header value contains a colon$", refusingIf(func(l *link, f *passing) bool {
		return l.version == "1.0" && f.anyUser(func(h wire.Header) bool { return strings.Contains(h.Value, ":") })
	})},
	{"trims", "^Trims whitespace from header values$", func(_ *link, f *passing) {
		for i, h := range f.Headers {
			f.Headers[i].Value = strings.Trim(h.Value, " \t")
		}
	}},
	{"cuts-at-nul", "^Cuts bodies at the first NUL", on("SEND", func(_ *link, f *passing) {
		body, _, _ := strings.Cut(string(f.Body), "\x00")
		f.setBody(body)
	})},
	{"drops-empty-values", "^Drops a user header when a header value is empty$", on("MESSAGE", func(_ *link, f *passing) {
		f.user(func(h *wire.Header) {
			if h.Value == "" {
				h.Name = ""
			}
		})
	})},
	{"truncates", "^Truncates bodies when the body has 4097 bytes or more$", on("MESSAGE", func(_ *link, f *passing) { f.setBody(string(f.Body[:min(len(f.Body), 4096)])) })},
	{"no-receipts", "^Sends no RECEIPT", on("RECEIPT", func(_ *link, f *passing) { f.drop = true })},
	{"no-receipt-for-unsubscribe", "^Sends no RECEIPT for UNSUBSCRIBE$", on("UNSUBSCRIBE", func(_ *link, f *passing) { f.Without("receipt") })},
	{"wrong-receipt-id", "^The receipt-id of a RECEIPT is not", on("RECEIPT", func(_ *link, f *passing) { f.set("receipt-id", "1") })},
	{"no-errors", "^Closes the connection without an ERROR", on("ERROR", func(_ *link, f *passing) { f.drop = true })},
	{"abort-commits", "aborted transaction$", on("ABORT", func(_ *link, f *passing) { f.Command = "COMMIT" })},
	{"send-outside-transaction", "before its COMMIT$", on("SEND", func(_ *link, f *passing) { f.Without("transaction") })},
	{"ignores-ack", "^Redelivers a message that was acknowledged", ignoring("ACK")},
	{"ignores-unsubscribe", "after UNSUBSCRIBE$", ignoring("UNSUBSCRIBE")},
	{"no-subscription-header", "^MESSAGE has no subscription header$", on("MESSAGE", func(_ *link, f *passing) { f.Without("subscription") })},
	{"no-ack-header", "^MESSAGE has no ack header$", on("MESSAGE", func(_ *link, f *passing) { f.Without("ack") })},
	{"same-message-id", "same message-id$", on("MESSAGE", func(_ *link, f *passing) { f.set("message-id", "1") })},
	{"does-not-escape", "^Does not escape the headers", on("MESSAGE", func(_ *link, f *passing) { f.out = []string{string(f.Encode("1.0"))} })},
	{"escapes-twice", "escapes it twice", on("MESSAGE", func(l *link, f *passing) {
		if l.version != "1.0" {
			f.user(func(h *wire.Header) {
				h.Name, h.Value = wire.Escape(h.Name, l.version), wire.Escape(h.Value, l.version)
			})
		}
	})},
	{"lower-case-names", "letter case of header names$", on("SEND", func(_ *link, f *passing) { f.user(func(h *wire.Header) { h.Name = strings.ToLower(h.Name) }) })},
	{"drops-packed-frames", "when frames arrive in one packet$", on("SEND", func(_ *link, f *passing) { f.drop = f.behind })},
	{"appends-lf", "^Adds whitespace to bodies$", on("MESSAGE", func(_ *link, f *passing) { f.setBody(string(f.Body) + "\n") })},
	{"refuses-crlf", "when lines end with CR LF$", refusingIf(func(l *link, f *passing) bool {
		return l.version == "1.2" && strings.HasPrefix(string(f.Raw), f.Command+"\r")
	})},
	{"refuses-nack", "^Answers a valid NACK with ERROR", refusingIf(func(_ *link, f *passing) bool { return f.is("NACK") })},
	{"drops-content-type", "^Drops the content-type header", on("MESSAGE", func(_ *link, f *passing) { f.Without("content-type") })},
	{"drops-user-headers", "^Drops a user header$", on("MESSAGE", func(_ *link, f *passing) { f.user(func(h *wire.Header) { h.Name = "" }) })},
	{"keeps-ten-headers", "Drops a user header when a frame has 1[01] user headers or more", on("SEND", func(_ *link, f *passing) {
		n := 0
		f.user(func(h *wire.Header) {
			n++
			if n > 10 {
				h.Name = ""
			}
		})
	})},
	{"cuts-long-values", "^Truncates header values when a header value has 256 bytes or more$", on("MESSAGE", func(_ *link, f *passing) {
		f.user(func(h *wire.Header) { h.Value = h.Value[:min(len(h.Value), 255)] })
	})},
	{"latin-1-headers", "^Corrupts non-ASCII characters in headers$", on("MESSAGE", func(_ *link, f *passing) {
		f.user(func(h *wire.Header) { h.Name, h.Value = latin1(h.Name), latin1(h.Value) })
	})},
	{"cuts-values-at-colon", "^Cuts header values at a colon$", on("SEND", func(_ *link, f *passing) {
		f.user(func(h *wire.Header) { h.Value, _, _ = strings.Cut(h.Value, ":") })
	})},
	{"last-header-wins", "^Uses a later value of a repeated header", on("SEND", func(_ *link, f *passing) {
		for i, h := range f.Headers {
			for _, later := range f.Headers[i+1:] {
				if later.Name == h.Name && h.Name != "content-length" {
					f.Headers[i].Value = later.Value
				}
			}
		}
	})},
	{"normalises-line-ends", "^Changes line ends in bodies$", on("SEND", func(_ *link, f *passing) { f.setBody(strings.ReplaceAll(string(f.Body), "\r\n", "\n")) })},
	{"mends-utf-8", "^Alters bytes that are not valid UTF-8 in bodies$", on("MESSAGE", func(_ *link, f *passing) { f.setBody(strings.ToValidUTF8(string(f.Body), "\ufffd")) })},
	{"trims-bodies", "^Trims whitespace from bodies$", on("MESSAGE", func(_ *link, f *passing) { f.setBody(strings.TrimSpace(string(f.Body))) })},
	{"drops-empty-bodies", "^Does not deliver a message when the body is empty$", on("MESSAGE", func(_ *link, f *passing) { f.drop = len(f.Body) == 0 })},
	{"wants-destination-first", "^Does not deliver a message when the headers of a frame are in an unusual order$", on("SEND", func(_ *link, f *passing) {
		f.drop = f.Get("destination") != "" && f.Headers[0].Name != "destination"
	})},
	{"drops-padded-lengths", "^Does not deliver a message when content-length has a leading zero$", on("SEND", func(_ *link, f *passing) {
		f.drop = f.hasPaddedLength()
	})},
	{"drops-large-messages", "^Does not deliver a message when the body has 8193 bytes or more$", on("MESSAGE", func(_ *link, f *passing) { f.drop = len(f.Body) > 8192 })},
	{"refuses-nul", "SEND with ERROR when the body contains a NUL$", refusingIf(func(_ *link, f *passing) bool { return slices.Contains(f.Body, 0) })},
	{"closes-on-non-ascii", "^Drops the connection on a valid SEND when a header (name|value) contains non-ASCII", on("SEND", func(l *link, f *passing) {
		f.drop = f.anyUser(func(h wire.Header) bool { return latin1(h.Name+h.Value) != h.Name+h.Value })
		if f.drop {
			_ = l.client.CloseWrite()
		}
	})},
	{"no-content-length", "without content-length", on("MESSAGE", func(_ *link, f *passing) { f.Without("content-length").Uncounted = true })},
	{"no-message-id", "^MESSAGE has no message-id header$", on("MESSAGE", func(_ *link, f *passing) { f.Without("message-id") })},
	{"renames-destination", "^The destination of a MESSAGE is not", on("MESSAGE", func(_ *link, f *passing) { f.set("destination", strings.TrimPrefix(f.Get("destination"), "/")) })},
	{"fixed-subscription", "^The subscription header of a MESSAGE is not", on("MESSAGE", func(_ *link, f *passing) { f.set("subscription", "sub-0") })},
	{"receipts-twice", "^Sends a RECEIPT twice", on("RECEIPT", func(l *link, f *passing) { f.out = []string{l.encode(f.Frame), l.encode(f.Frame)} })},
	{"no-receipt-for-disconnect", "^Sends no RECEIPT for DISCONNECT$", on("DISCONNECT", func(_ *link, f *passing) { f.Without("receipt") })},
	{"receipt-with-body", "^Sends a body in RECEIPT$", on("RECEIPT", func(_ *link, f *passing) { f.With("content-type", "text/plain").Carrying("ok") })},
	{"error-without-message", "^ERROR has no message header$", on("ERROR", func(_ *link, f *passing) { f.Without("message") })},
	{"commit-aborts", "^Does not deliver a message when it is in a transaction$", on("COMMIT", func(_ *link, f *passing) { f.Command = "ABORT" })},
	{"ack-outside-transaction", "^An ACK in a transaction takes effect without its COMMIT", on("ACK", func(_ *link, f *passing) { f.Without("transaction") })},
	{"individual-is-cumulative", "client-individual mode also acknowledges earlier", on("SUBSCRIBE", func(_ *link, f *passing) {
		if f.Get("ack") == "client-individual" {
			f.set("ack", "client")
		}
	})},
	{"client-is-individual", "^An ACK in client mode does not cover earlier", on("SUBSCRIBE", func(l *link, f *passing) {
		if f.Get("ack") == "client" && l.version != "1.0" {
			f.set("ack", "client-individual")
		}
	})},
	{"default-is-client", "ack mode is auto or not given$", on("SUBSCRIBE", func(_ *link, f *passing) {
		if f.Get("ack") == "" {
			f.With("ack", "client")
		}
	})},
	{"lowest-version", "^Does not choose the highest", on("CONNECT", func(l *link, f *passing) {
		if first, _, several := strings.Cut(f.Get("accept-version"), ","); several && slices.Contains(traits.AllVersions, first) {
			f.set("accept-version", first)
			l.version = first
		}
	})},
	{"crlf-before-1.2", "^Ends lines with CR LF in", on("MESSAGE", func(l *link, f *passing) {
		head, body, _ := strings.Cut(l.encode(f.Frame), "\n\n")
		f.out = []string{strings.ReplaceAll(head+"\n\n", "\n", "\r\n"), body}
	})},
	{"numbers", "^Rewrites header values that look like numbers$", on("SEND", func(_ *link, f *passing) {
		f.user(func(h *wire.Header) {
			if n, err := strconv.Atoi(h.Value); err == nil {
				h.Value = strconv.Itoa(n)
			}
		})
	})},
	{"json-bodies", "^Rewrites bodies that look like JSON$", on("SEND", func(_ *link, f *passing) {
		var compact bytes.Buffer
		if json.Compact(&compact, f.Body) == nil {
			f.setBody(compact.String())
		}
	})},
	{"redelivers-bare", "^Drops a user header when it redelivers a message$", on("MESSAGE", func(_ *link, f *passing) {
		if f.Get("redelivered") == "true" {
			f.user(func(h *wire.Header) { h.Name = "" })
		}
	})},
	{"frames-for-beats", "^Sends a frame whose command STOMP does not define$", on("CONNECT", func(l *link, f *passing) {
		if _, wanted, _ := stompmodel.ParseHeartBeat(f.Get("heart-beat")); wanted > 0 {
			_, _ = l.client.Write([]byte("heartbeat\n\n\x00"))
		}
	})},
	{"closes-on-empty", "^Closes the connection without an ERROR after a SUBSCRIBE with an empty destination$", on("SUBSCRIBE", func(l *link, f *passing) {
		if destination, present := f.Lookup("destination"); present && destination == "" {
			f.drop = true
			_ = l.client.CloseWrite()
		}
	})},
	{"needs-an-ack-header", "valid SUBSCRIBE with ERROR when SUBSCRIBE has no ack header$", refusingIf(func(_ *link, f *passing) bool {
		return f.is("SUBSCRIBE") && f.Get("ack") == ""
	})},
	{"overlooks-resets", "^Goes on giving a queue's messages to a consumer whose connection was reset$", on("SUBSCRIBE", func(l *link, f *passing) {
		l.overlooksResets = l.overlooksResets || strings.HasPrefix(f.Get("destination"), "/queue/")
	})},
	{"receipts-again-at-commit", "^Sends a RECEIPT twice.* when it is in a transaction$", func(l *link, f *passing) {
		if id, asks := f.Lookup("receipt"); asks && f.is("SEND", "ACK") && f.Get("transaction") != "" {
			l.staged = append(l.staged, id)
		}
		for ; f.is("COMMIT") && len(l.staged) > 0; l.staged = l.staged[1:] {
			_, _ = l.client.Write(wire.NewFrame("RECEIPT", "receipt-id", l.staged[0]).Encode(l.version))
		}
	}},
	{"refuses-one-name", `when a header name is "X-Case"$`, refusingIf(func(_ *link, f *passing) bool {
		return f.is("SEND") && f.Get("X-Case") != ""
	})},
	{"refuses-abort", "^Answers a valid ABORT with ERROR$", refusingIf(func(_ *link, f *passing) bool { return f.is("ABORT") })},
}

// latin1 reads UTF-8 as ISO 8859-1.
func latin1(s string) string {
	var runes []rune
	for _, b := range []byte(s) {
		runes = append(runes, rune(b))
	}
	return string(runes)
}

func allFaults() []fault {
	return slices.Concat(faults, unwrittenFaults(), everydayFaults(), countFaults(), narrowFaults(), historyFaults(), []fault{losesTheNinthReceipt(), givesLargeBodiesToOne()})
}

func faultNamed(name string) fault {
	all := allFaults()
	return all[slices.IndexFunc(all, func(f fault) bool { return f.name == name })]
}

var defectsOut = flag.String("defects", "", "write the result for each fault to this folder")

var shortDeadlines = conformance.ProfileDeadlines{
	Reply: conformance.Duration(time.Second), Close: conformance.Duration(time.Second), Quiet: conformance.Duration(150 * time.Millisecond),
}

// defectsOf runs the cases that only names, or all, on the reference with those faults.
func defectsOf(t *testing.T, only []string, faults ...fault) []report.Defect {
	t.Helper()
	cfg := conformance.Config{Target: faulty(t, faults...), Selection: conformance.Selection{Only: only}}
	cfg.Profile.Deadlines = shortDeadlines
	if *defectsOut != "" {
		cfg.Out = filepath.Join(*defectsOut, filepath.Base(t.Name()))
	}
	res, err := conformance.Run(virtual.Context(t), Suite(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	return report.Join(nil, res).Summary().Targets[0].Defects
}

func headlines(defects []report.Defect) (list string) {
	for _, d := range defects {
		list += fmt.Sprintf("\n  %s %s %v (%s, %d cases)", d.Verdict, d.Headline, d.Laws, d.Cases[0], len(d.Cases))
	}
	return list
}

// Each fault shows in cases that are about something else.
func TestTheCauseIsFoundByExperiment(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		fault, law, exchange string
		cases                []string
	}{
		{"refuses-hyphens", "STOMP-SEND-003", `SEND\ndestination:/queue/q1\nx-name:value\n\nhello\0`, []string{"body/line-ends@1.2", "body/counted-nuls@1.2"}},
		{"refuses-eols", "STOMP-FRAME-010", `\nSEND\ndestination:/queue/q1\n\nhello\0`, []string{"body/uncounted@1.2"}},
		{"refuses-raw-colons", "STOMP-HDR-004", `SEND\ndestination:/queue/q1\nname:a:b\n\nhello\0`, []string{"escape/encoded-from-1.0@1.2"}},
		{"wants-destination-first", "STOMP-SEND-004", `SEND\nname:value\ndestination:/queue/q1\n\nhello\0`, []string{"header/order-in-a-delivery@1.2"}},
		{"drops-padded-lengths", "STOMP-SEND-004", `SEND\ndestination:/queue/q1\ncontent-length:005\n\nhello\0`, []string{"body/empty@1.2"}},
		{"twice", "STOMP-SEND-004", `SEND\ndestination:/queue/q1\n\nhello\0`, []string{"send/is-delivered@1.2"}},
	} {
		virtual.Run(t, c.fault, func(t *testing.T) {
			f := faultNamed(c.fault)
			defects := defectsOf(t, c.cases, f)
			if len(defects) != 1 || !f.isNamedBy(defects[0]) || !slices.Equal(defects[0].Laws, []string{c.law}) {
				t.Fatalf("want one defect like %q under %s:%s", f.headline, c.law, headlines(defects))
			}
			if d := defects[0]; len(d.Cases) != len(c.cases) || !slices.ContainsFunc(d.Exchange, func(s report.Step) bool { return s.Text == c.exchange }) {
				t.Errorf("want %s in the exchange of all cases: %+v", c.exchange, d)
			}
		})
	}
}

// No case was written for these faults. The crossed cases provoke them, and the monitor names them.
func TestTheMonitorFindsWhatCrossedCasesProvoke(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, only := range map[string]string{
		"numbers": "crossed/{first-delivery,fan-out}@1.2", "json-bodies": "crossed/transaction@1.1", "redelivers-bare": "crossed/{first-delivery,redelivery,nack}@1.2",
		"closes-on-empty": "crossed/required-headers@1.2", "frames-for-beats": "heart-beat/header-syntax@1.2",
	} {
		virtual.Run(t, name, func(t *testing.T) {
			f := faultNamed(name)
			if defects := defectsOf(t, []string{only}, f); len(defects) != 1 || !f.isNamedBy(defects[0]) {
				t.Errorf("want one defect like %q:%s", f.headline, headlines(defects))
			}
		})
	}
}

func TestAMovedFindingKeepsItsBaselineAndItsSecret(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const passcode = "s3cr3t-passcode"
		cfg := conformance.Config{Target: faulty(t, faultNamed("refuses-hyphens")), Selection: conformance.Selection{Only: []string{"body/line-ends@1.2"}}}
		cfg.Profile.Sections = []conformance.Section{traits.Section{Login: "user", Passcode: passcode}}
		cfg.Profile.Deadlines = shortDeadlines
		res, err := conformance.Run(virtual.Context(t), Suite(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		c := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Fail })]
		if slices.Contains(c.Laws, "STOMP-BODY-014") || c.Findings[0].Checked != "STOMP-BODY-014" {
			t.Fatalf("the case still accuses bodies: %v %+v", c.Laws, c.Findings)
		}
		before := conformance.CaseResult{Verdict: c.Verdict, Findings: []conformance.Finding{{Law: "STOMP-BODY-014", Verdict: c.Verdict, Reason: c.Findings[0].Reason}}}
		if before.Fingerprint() != c.Fingerprint() {
			t.Error("a baseline that was written without the explanation no longer matches")
		}
		if minimal := fmt.Sprint(c.Minimal); !strings.Contains(minimal, "passcode:") || strings.Contains(minimal, passcode) {
			t.Errorf("the minimal exchange does not mask the passcode: %s", minimal)
		}
	})
}

func TestTwoFaultsAreTwoDefects(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, c := range []struct{ a, b, cases string }{
		{"refuses-eols", "refuses-crlf", "frame/{crlf-lines,eols-between-frames}@1.2"},
		{"truncates", "cuts-long-values", "send/{bodies-of-every-size,user-headers-pass-through}@1.2"},
		{"twice", "trims", "{send/is-delivered,header/spaces-of-values-are-kept}@1.2"},
		{"twice", "abort-commits", "{send/is-delivered,transaction/abort-drops}@1.2"},
		{"normalises-line-ends", "twice", "{send/is-delivered,body/line-ends}@1.2"},
	} {
		virtual.Run(t, c.a+"+"+c.b, func(t *testing.T) {
			a, b := faultNamed(c.a), faultNamed(c.b)
			defects := defectsOf(t, []string{c.cases}, a, b)
			for _, f := range []fault{a, b} {
				if len(defects) != 2 || !slices.ContainsFunc(defects, f.isNamedBy) {
					t.Errorf("want two defects, one like %q:%s", f.headline, headlines(defects))
				}
			}
		})
	}
}

func TestTextBeforeABodyIsNotTakenForALineBreakInAHeader(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		prefixes := fault{apply: on("MESSAGE", func(_ *link, f *passing) {
			if f.anyUser(func(h wire.Header) bool { return strings.Contains(h.Value, "\n") }) {
				f.setBody("x" + string(f.Body))
			}
		})}
		defects := defectsOf(t, []string{"stomp/server/escape/in-values*@1.2"}, prefixes)
		if found := headlines(defects); len(defects) == 0 || strings.Contains(found, "escape the headers") {
			t.Errorf("defects:%s", found)
		}
	})
}

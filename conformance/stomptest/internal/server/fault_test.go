package server

import (
	"flag"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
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
}

func faultNamed(name string) fault {
	return faults[slices.IndexFunc(faults, func(f fault) bool { return f.name == name })]
}

var defectsOut = flag.String("defects", "", "run the whole suite on each fault, and write the reports to this folder")

// defectsOf runs the cases that only names, or all, on the reference with those faults.
func defectsOf(t *testing.T, only []string, faults ...fault) []report.Defect {
	t.Helper()
	cfg := conformance.Config{Target: faulty(t, faults...), Selection: conformance.Selection{Only: only}}
	cfg.Profile.Deadlines = conformance.ProfileDeadlines{Reply: conformance.Duration(time.Second), Close: conformance.Duration(time.Second), Quiet: conformance.Duration(150 * time.Millisecond)}
	if testing.Short() {
		cfg.Selection.Skip = []string{"robustness/{cut-*,flood-*,slow-reader,idle-*}", "limit/*mib-*{line,body}", "**/{rapid-connections,every-octet-*,server-keeps-*}"}
	}
	if *defectsOut != "" {
		cfg.Out = filepath.Join(*defectsOut, filepath.Base(t.Name()))
	}
	res, err := conformance.Run(t.Context(), Suite(), cfg)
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

func TestEachFaultIsOneDefect(t *testing.T) {
	if *defectsOut == "" {
		t.Skip("runs the whole suite on each fault: run make defects")
	}
	for _, f := range faults {
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			defects := defectsOf(t, nil, f)
			if t.Log(headlines(defects)); len(defects) != 1 || !regexp.MustCompile(f.headline).MatchString(defects[0].Headline) {
				t.Errorf("want one defect like %q", f.headline)
			}
		})
	}
}

// The cases are those that each fault used to be blamed on.
func TestTheCauseIsFoundByExperiment(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		fault, law, exchange string
		cases                []string
	}{
		{"refuses-hyphens", "STOMP-SEND-003", `SEND\ndestination:/queue/q1\nx-name:value\n\nhello\0`, []string{"body/line-ends@1.2", "body/counted-nuls@1.2"}},
		{"refuses-eols", "STOMP-FRAME-010", `\nSEND\ndestination:/queue/q1\n\nhello\0`, []string{"body/uncounted@1.2"}},
		{"refuses-raw-colons", "STOMP-HDR-004", `SEND\ndestination:/queue/q1\nname:a:b\n\nhello\0`, []string{"escape/encoded-from-1.0@1.2"}},
		{"twice", "STOMP-SEND-004", `SEND\ndestination:/queue/q1\n\nhello\0`, []string{"body/line-ends@1.2", "transaction/commit-makes-visible@1.2"}},
	} {
		t.Run(c.fault, func(t *testing.T) {
			t.Parallel()
			f := faultNamed(c.fault)
			defects := defectsOf(t, c.cases, f)
			if len(defects) != 1 || !regexp.MustCompile(f.headline).MatchString(defects[0].Headline) || !slices.Equal(defects[0].Laws, []string{c.law}) {
				t.Fatalf("want one defect like %q under %s:%s", f.headline, c.law, headlines(defects))
			}
			if d := defects[0]; len(d.Cases) != len(c.cases) || !slices.ContainsFunc(d.Exchange, func(s report.Step) bool { return s.Text == c.exchange }) {
				t.Errorf("want %s in the exchange of all cases: %+v", c.exchange, d)
			}
		})
	}
}

func TestTwoFaultsAreTwoDefects(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ a, b, cases string }{
		{"refuses-eols", "refuses-crlf", "frame/{crlf-lines,eols-between-frames}@1.2"},
		{"twice", "trims", "{body/line-ends,header/spaces-of-values-are-kept}@1.2"},
		{"twice", "abort-commits", "transaction/{abort-drops,commit-makes-visible}@1.2"},
	} {
		t.Run(c.a+"+"+c.b, func(t *testing.T) {
			t.Parallel()
			a, b := faultNamed(c.a), faultNamed(c.b)
			defects := defectsOf(t, []string{c.cases}, a, b)
			for _, f := range []fault{a, b} {
				if len(defects) != 2 || !slices.ContainsFunc(defects, func(d report.Defect) bool { return regexp.MustCompile(f.headline).MatchString(d.Headline) }) {
					t.Errorf("want two defects, one like %q:%s", f.headline, headlines(defects))
				}
			}
		})
	}
}

package client

import (
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/suitetest"
)

// headlines returns those of a case on the reference behind a relay that spoils what it sends.
func headlines(t *testing.T, id string, spoil func(string) string) []string {
	t.Helper()
	return headlinesOf(t, spoilt(spoil), id)
}

func headlinesOf(t *testing.T, suite *conformance.Suite, id string) (list []string) {
	t.Helper()
	got := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "ref")}, "stomp/client/"+id)
	for _, f := range got.Findings {
		if f.Verdict.Deviation() && !slices.Contains(list, f.Headline) {
			list = append(list, f.Headline)
		}
	}
	if len(list) == 0 && got.Verdict != conformance.Pass && got.Verdict != conformance.Info {
		t.Error(suitetest.Told(got))
	}
	return list
}

// Each row is a case that does not look for the fault, and one that does. Both must give it one name.
func TestMonitorNamesAFaultAsItsCaseDoes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, other, own string
		spoil            func(string) string
	}{
		{"host", "decode/text@1.2", "connect/carries-version-and-host@1.2", inFrame("CONNECT", "host:", "x-host:")},
		{"receipt", "decode/text@1.1", "connect/no-receipt@1.1", inFrame("CONNECT", "host:", "receipt:r\nhost:")},
		{"body", "decode/text@1.2", "send/whole-session@1.2", inFrame("SUBSCRIBE", "\n\n\x00", "\n\nx\x00")},
		{"line ends", "send/destination@1.1", "send/whole-session@1.1", inFrame("SEND", "SEND\n", "SEND\r\n")},
		{"colon", "send/destination@1.2", "escape/colon-in-value@1.2", func(f string) string {
			return strings.ReplaceAll(inFrame("SEND", "SEND\n", "SEND\nx-time:12\\c00\n")(f), `\c`, ":")
		}},
		{"ack", "ambiguity/ack-after-unsubscribe@1.2", "ack/names-the-message@1.2", inFrame("ACK", "id:a-", "id:m-")},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			other, own := headlines(t, c.other, c.spoil), headlines(t, c.own, c.spoil)
			if len(own) != 1 || !slices.Equal(other, own) {
				t.Errorf("%s reports %q, and %s %q", c.other, other, c.own, own)
			}
		})
	}
}

func TestMonitorLeavesMisuseAndAdviceToTheirCases(t *testing.T) {
	t.Parallel()
	uncounted := func(f string) string { return contentLength.ReplaceAllString(f, "") }
	if got := headlines(t, "send/destination@1.2", uncounted); got != nil {
		t.Errorf("a case about something else reports a SHOULD: %q", got)
	}
	if got := headlines(t, "crossed/values-sent@1.2", uncounted); !slices.Equal(got, []string{monitor.Uncounted.Headline}) {
		t.Errorf("a crossed case reports %q", got)
	}
	copiesTransaction := inFrame("ACK", "ACK\n", "ACK\ntransaction:of-the-sender\n")
	if got := headlines(t, "ambiguity/ack-takes-headers-of-the-message@1.2", copiesTransaction); got != nil {
		t.Errorf("the client is blamed for what Assay led it to: %q", got)
	}
}

package client

import (
	"regexp"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/spec/testtier"
)

// Each fault shows only where one kind of text or header meets one path.
func TestCrossedCasesFindPairs(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	inTransaction := func(old, spoilt string) func(string) string {
		return func(f string) string {
			if !strings.Contains(f, "\ntransaction:") {
				return f
			}
			return strings.ReplaceAll(f, old, spoilt)
		}
	}
	lastWins := func(name string) *conformance.Suite {
		first := regexp.MustCompile(`(?s)\n` + name + `:[^\n]*(.*\n` + name + `:)`)
		return misreading(func(f string) string { return first.ReplaceAllString(f, "$1") })
	}
	const firstIgnored = "Does not use the first value of a repeated header"
	for _, c := range []struct {
		id, want string
		suite    *conformance.Suite
	}{
		{"values-sent@1.0", "Rewrites sent header values that look like numbers", spoilt(swap(":1.50\n", ":1.5\n"))},
		{"values-sent-in-transaction@1.2", "sent header values", spoilt(inTransaction(":TRUE\n", ":true\n"))},
		{"bodies-sent-in-transaction@1.1", "sent bodies", spoilt(inTransaction("\n\n0x1F\x00", "\n\n0x1f\x00"))},
		{"values-acknowledged@1.1", "Rewrites sent header values that look like constants", spoilt(inFrame("ACK", ":null\n", ":None\n"))},
		{"values-refused@1.2", "Does not escape headers that STOMP defines (id)", spoilt(inFrame("NACK", `\c`, ":"))},
		{"values-of-subscriptions@1.2", "Rewrites sent header values that look like numbers", spoilt(inFrame("UNSUBSCRIBE", ":1e3\n", ":1000\n"))},
		{"values-received@1.2", "Rewrites received header values that look like numbers", misreading(swap(":007\n", ":7\n"))},
		{"values-received@1.1", "Misreads " + driver.ReinterpretedValue, misreading(swap("x-value:0\n", ""))},
		{"values-of-error@1.2", "Trims whitespace from received header values", misreading(inFrame("ERROR", ":  a  \n", ":a\n"))},
		{"bodies-received@1.0", "received bodies", misreading(swap("\n\nYQ==\x00", "\n\nyq==\x00"))},
		{"message-headers-repeated@1.2", firstIgnored, lastWins("message-id")},
		{"receipt-id-absent-empty-repeated@1.2", firstIgnored, lastWins("receipt-id")},
		{"connected-headers-repeated@1.2", "a frame with a repeated header", lastWins("version")},
	} {
		t.Run(c.id, func(t *testing.T) {
			t.Parallel()
			if got := headlinesOf(t, c.suite, "crossed/"+c.id); len(got) != 1 || !strings.Contains(got[0], c.want) {
				t.Errorf("reports %q, want one headline with %q", got, c.want)
			}
		})
	}
}

package client

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/testee"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
)

var contentLength = regexp.MustCompile(`content-length:\d+\n`)

// failsOrder is the suite with a reference whose process ends at its nth order or, with a refusal, reports that instead.
func failsOrder(n int, refusal string) *conformance.Suite {
	suite := Suite()
	suite.Alive = nil // its dialogue has an nth order too
	suite.Reference = func(context.Context) (*conformance.Reference, error) {
		return &conformance.Reference{Profile: conformance.Profile{Name: "ref", Versions: traits.AllVersions}, Stop: func() {}, Testee: func(ctx context.Context, address string) error {
			ctx, end := context.WithCancel(ctx)
			defer end()
			number := fmt.Sprintf(`"n":%d`, n)
			relay, stop, err := peer.Listen(peer.Nth(func(connection int64) peer.Handler {
				return peer.Relays(address, func(s string) string {
					switch {
					case connection > 1 || !strings.Contains(s, number):
						return s
					case refusal == "":
						// The library writes the order's frame in the background, and a case is blocked if that never comes.
						time.AfterFunc(500*time.Millisecond, end)
						return ""
					}
					return strings.Replace(contentLength.ReplaceAllString(s, ""), number, fmt.Sprintf(`%s,"error":%q`, number, refusal), 1)
				})
			}))
			if err != nil {
				return err
			}
			defer stop()
			return testee.Run(ctx, relay)
		}}, nil
	}
	return suite
}

// A client that fails at the very thing that a case is about is reported by that case.
func TestFailureAtTheSubjectIsAFinding(t *testing.T) {
	t.Parallel()
	var all []suitetest.Broken
	for _, c := range []struct {
		id, law string
		suite   *conformance.Suite
	}{
		{"escape/line-end-in-value", "STOMP-ESC-005", failsOrder(2, "")},
		{"send/text", "STOMP-BODY-014", failsOrder(2, "")},
		{"send/many-in-a-row", driver.SendCarries, failsOrder(50, "")},
		{"subscribe/ack-client-individual", "STOMP-SUBSCRIBE-018", failsOrder(2, "no")},
		{"subscribe/destination-and-id", driver.SubscribeCarries, failsOrder(2, "")},
		{"subscribe/ids-differ", driver.SubscribeCarries, failsOrder(9, "")},
		{"subscribe/unsubscribe-names-it", "STOMP-UNSUBSCRIBE-001", failsOrder(4, "no")},
		{"subscribe/message-that-crosses-unsubscribe", "STOMP-SUBSCRIBE-016", failsOrder(4, "")},
		{"subscribe/message-before-receipt", "STOMP-SUBSCRIBE-016", failsOrder(2, "")},
		{"subscribe/message-with-the-receipt", "STOMP-SUBSCRIBE-016", failsOrder(2, "")},
		{"decode/message-right-behind-subscribe", "STOMP-SUBSCRIBE-016", failsOrder(2, "")},
		{"ack/long-value", "STOMP-SUBSCRIBE-016", failsOrder(3, "")},
		{"ack/in-transaction", driver.JoinsTransaction, failsOrder(6, "no")},
		{"transaction/abort", driver.TransactionCarries, failsOrder(4, "no")},
		{"disconnect/and-again", "STOMP-CONNECT-018", failsOrder(4, "no")},
	} {
		all = append(all, suitetest.Broken{
			Name: c.id, Law: c.law, Only: []string{"stomp/client/" + c.id + "@1.2"}, Suite: c.suite, Config: conformance.Config{Target: suitetest.Target(t, "ref")},
		})
	}
	suitetest.GoesRed(t, len(all), all, nil)
}

// A client that ignores a feature does not pass the cases that expect something to be absent.
func TestIgnoredFeatureDoesNotPass(t *testing.T) {
	t.Parallel()
	dropsLines := func(prefix string) *conformance.Suite {
		line := regexp.MustCompile(`(?m)^` + prefix + `.*\n`)
		return spoilt(func(s string) string {
			if strings.HasPrefix(s, "SEND\n") {
				return line.ReplaceAllString(s, "")
			}
			return s
		})
	}
	for id, suite := range map[string]*conformance.Suite{
		"escape/no-header-made-of-a-value": dropsLines("x-"),
		"transaction/outside":              dropsLines("transaction:"),
	} {
		if got := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "ref")}, "stomp/client/"+id+"@1.2"); got.Verdict != conformance.Blocked {
			t.Errorf("%s is %s", id, suitetest.Told(got))
		}
	}
}

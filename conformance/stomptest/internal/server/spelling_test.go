package server

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/spec/testtier"
)

// STOMP does not say how a number is spelled (STOMP-BODY-010).
func TestABrokerMayRefuseAPaddedLength(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		refusals := new(atomic.Int32)
		strict := fault{"refuses-padded-lengths", "", on("SEND", func(l *link, f *passing) {
			if f.hasPaddedLength() {
				refusals.Add(1)
				l.refuse(f)
			}
		})}
		if defects := defectsOf(t, []string{"body/empty"}, strict); len(defects) > 0 || refusals.Load() == 0 {
			t.Errorf("after %d refusals, want some and no defect:%s", refusals.Load(), headlines(defects))
		}
	})
}

// STOMP lets a broker answer any SEND with ERROR. These cases are about something else than the header that is refused.
func TestARefusedHeaderIsNotTakenForAnotherFault(t *testing.T) {
	t.Parallel()
	for only, unwanted := range map[string]func(wire.Header) bool{
		"header/content-length-is-case-sensitive@1.2": func(h wire.Header) bool { return h.Name == "Content-Length" },
		"header/ascii-for-1.0":                        func(h wire.Header) bool { return h.Value == "" },
	} {
		virtual.Run(t, only, func(t *testing.T) {
			strict := fault{"strict", "", refusingIf(func(_ *link, f *passing) bool { return f.is("SEND") && f.anyUser(unwanted) })}
			defects := defectsOf(t, []string{only}, strict)
			if len(defects) != 1 || defects[0].Verdict != conformance.Lax || !strings.HasPrefix(defects[0].Headline, "Answers a valid SEND with ERROR when") {
				t.Errorf("want one lax refusal:%s", headlines(defects))
			}
		})
	}
}

func TestAFrameThatIsIgnoredForTheOrderOfItsHeaders(t *testing.T) {
	t.Parallel()
	for command, first := range map[string]string{"SUBSCRIBE": "id", "UNSUBSCRIBE": "id", "COMMIT": "transaction", "ACK": "id"} {
		virtual.Run(t, command, func(t *testing.T) {
			byOrder := fault{"by-order", "(when|and) the headers of a frame are in an unusual order$", func(l *link, f *passing) {
				if f.Get(first) != "" && f.Headers[0].Name != first {
					ignoring(command)(l, f)
				}
			}}
			if defects := defectsOf(t, []string{"header/order-*"}, byOrder); len(defects) != 1 || !byOrder.isNamedBy(defects[0]) {
				t.Errorf("want one defect like %q:%s", byOrder.headline, headlines(defects))
			}
		})
	}
}

func TestACampaignPlaysTheCasesWithTheirHeadersInBothOrders(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		byOrder := fault{"by-order", "unusual order$", on("SUBSCRIBE", func(_ *link, f *passing) {
			if f.Headers[0].Name == "ack" {
				f.set("ack", "auto")
			}
		})}
		defects := fuzzUntilFound(t, conformance.Config{Target: faulty(t, byOrder), Seed: 1}, "varied/header-order")
		if len(defects) == 0 || !byOrder.isNamedBy(defects[0]) {
			t.Errorf("want a defect like %q:%s", byOrder.headline, headlines(defects))
		}
	})
}

package server

import (
	"fmt"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
)

// whileHolding withholds the messages of a connection that has so many unacknowledged ones, until it has fewer. It loses the first of
// them, as many as loses says.
func whileHolding(limit, loses int) fault {
	type window struct {
		held, lost int
		withheld   []*wire.Frame
	}
	return fault{apply: perLink(func(w *window, l *link, f *passing) {
		switch {
		case f.is("ACK", "NACK"):
			w.held--
			for ; len(w.withheld) > 0 && w.held < limit; w.withheld = w.withheld[1:] {
				_, _ = l.client.Write(w.withheld[0].Encode(l.version))
				if w.withheld[0].Get("ack") != "" {
					w.held++
				}
			}
		case f.is("MESSAGE") && w.held >= limit && w.lost < loses:
			f.drop = true
			w.lost++
		case f.is("MESSAGE") && w.held >= limit:
			f.drop = true
			w.withheld = append(w.withheld, f.Frame)
		case f.is("MESSAGE") && f.Get("ack") != "":
			w.held++
		}
	})}
}

func TestAPrefetchLimitOfTheConnectionIsNoLoss(t *testing.T) {
	t.Parallel()
	const (
		id    = "stomp/server/varied/sessions"
		holds = `{"op":"subscribe","sub":1,"mode":"client"},{"op":"send","more":%d}`
		other = `{"op":"subscribe","sub":2,"dest":2,"mode":"auto"},{"op":"send","dest":2}`
		ended = `{"op":"unsubscribe","sub":1}`
		all   = 1000
	)
	for name, c := range map[string]struct {
		limit, loses int
		then         string
		want         conformance.Verdict
	}{
		"one, on another subscription":  {1, 0, other, conformance.Pass},
		"one, on an ended subscription": {1, 0, ended, conformance.Pass},
		"five":                          {5, 0, other, conformance.Pass},
		"five, and a backlog":           {5, 0, `{"op":"send","more":7},` + other, conformance.Pass},
		"a later message arrives":       {5, 1, other, conformance.Fail},
		"nothing comes after the ACK":   {5, all, other, conformance.Fail},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			steps := fmt.Appendf(nil, `{"moves":[`+holds+`,%s,{"op":"end"}]}`, c.limit-1, c.then)
			cfg := conformance.Config{Target: faulty(t, whileHolding(c.limit, c.loses)), Steps: steps}
			if got := suitetest.One(t, Suite(), cfg, id); got.Verdict != c.want {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

func TestAStalledSubscriberIsNotTakenForAnAckThatCoversMore(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		stallsAfterOne := fault{apply: perLink(func(delivered *int, _ *link, f *passing) {
			if f.is("MESSAGE") && f.Get("subscription") == "again" {
				*delivered++
				f.drop = *delivered > 1
			}
		})}
		cfg := conformance.Config{Target: faulty(t, stallsAfterOne)}
		res, defects := withSettings(t, Suite(), cfg, "ack/client-individual-is-not-cumulative@1.2")
		if len(defects) > 0 || res.Footer.Counts[conformance.Inconclusive] != 1 {
			t.Errorf("%v:%s", res.Footer.Counts, headlines(defects))
		}
	})
}

func TestAStalledSubscriberIsNotTakenForANackWithoutEffect(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		stallsAfterNack := fault{apply: perLink(func(nacked *bool, _ *link, f *passing) {
			*nacked = *nacked || f.is("NACK")
			f.drop = *nacked && f.is("MESSAGE")
		})}
		cfg := conformance.Config{Target: faulty(t, stallsAfterNack)}
		res, defects := withSettings(t, Suite(), cfg, "nack/cumulative-in-client-mode@1.2")
		if len(defects) > 0 || res.Footer.Counts[conformance.Inconclusive] != 1 || res.UnfitForBaseline() == "" {
			t.Errorf("%v, no baseline since %q:%s", res.Footer.Counts, res.UnfitForBaseline(), headlines(defects))
		}
	})
}

package server

import (
	"fmt"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// whileHolding withholds messages of a connection that has so many unacknowledged ones, but no more than most. It never delivers them,
// which only a session with an ACK could tell.
func whileHolding(limit, most int) fault {
	type counts struct{ held, withheld int }
	return fault{apply: perLink(func(n *counts, _ *link, f *passing) {
		switch {
		case f.is("ACK", "NACK"):
			n.held--
		case f.is("MESSAGE") && n.held >= limit && n.withheld < most:
			f.drop = true
			n.withheld++
		case f.is("MESSAGE") && f.Get("ack") != "":
			n.held++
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
		limit, withholds int
		then             string
		want             conformance.Verdict
	}{
		"one, on another subscription":  {1, all, other, conformance.Pass},
		"one, on an ended subscription": {1, all, ended, conformance.Pass},
		"five":                          {5, all, other, conformance.Pass},
		"a later message arrives":       {5, 1, other, conformance.Fail},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			steps := fmt.Appendf(nil, `{"moves":[`+holds+`,%s,{"op":"end"}]}`, c.limit-1, c.then)
			cfg := conformance.Config{Target: faulty(t, whileHolding(c.limit, c.withholds)), Steps: steps}
			if got := suitetest.One(t, Suite(), cfg, id); got.Verdict != c.want {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

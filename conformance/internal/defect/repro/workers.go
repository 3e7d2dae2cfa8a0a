package repro

import (
	_ "embed"
	"slices"
)

//go:embed workers.py.tmpl
var workersText string

var workersTemplate = parse(workersText)

// maxWorkersLines is the length of a script that runs several workers.
const maxWorkersLines = MaxDeliveryLines + storeLines

// Workers are competing receivers, of which a fault meets the first while its handler runs.
type Workers struct {
	Count  int    `json:"count"`
	WorkMS int64  `json:"work_ms"`
	Fault  string `json:"fault,omitempty"` // kill, stop, pause or cut
	// LeaseMS is how long the others get to take over.
	LeaseMS int64 `json:"lease_ms"`
	// CutsDatabase says that the workers take their messages from the database, so that it is that link which a cut breaks.
	CutsDatabase bool  `json:"cuts_database,omitempty"`
	Race         *Race `json:"race,omitempty"` // in place of the fault
}

// A Race holds a worker at a point until a second has the same message.
type Race struct {
	Point       string `json:"point"`
	Retry       bool   `json:"retry,omitempty"` // the second gets it because the sender loses its answer, and not because a lease runs out
	SecondFirst bool   `json:"second_first,omitempty"`
	Raise       bool   `json:"raise,omitempty"` // the first fails at the point
}

// showsAmongWorkers has for each anomaly the expression by which a try shows it, once the run has settled.
var showsAmongWorkers = map[string]string{
	"lost":        `missing() and SENT[-1] not in missing()`,
	"stuck":       `SENT[-1] in missing()`,
	"duplicated":  `len(counted) > len(set(counted))`,
	"corrupted":   `set(counted) - set(SENT)`,
	"overlapped":  `overlaps()`,
	"rejected":    `texts("failed")`,
	"unanswered":  `set(SENT) - {*texts("acked"), *texts("failed")}`,
	"crashed":     `False`,
	"uncommitted": `set(done()) - set(stored("sender"))`,
}

func (d *Delivery) workersInPython(h Heading) (string, error) {
	w := d.Workers
	shows, known := showsAmongWorkers[d.Anomaly]
	if !known || w.Count < 2 || !slices.Contains([]string{"", "kill", "stop", "pause", "cut"}, w.Fault) {
		return "", errInvalid
	}
	point := ""
	if w.Race != nil {
		point = textLiteral(w.Race.Point)
	}
	return render(workersTemplate, maxWorkersLines, true, struct {
		Heading
		*Delivery
		Title, Wait, Lease, Shows, Point string
		Secrets                          secrets
	}{h.commented(), d, textLiteral(h.Headline), seconds(d.WaitMS), seconds(w.LeaseMS), shows, point, secrets{Values: inheritedSecrets}})
}

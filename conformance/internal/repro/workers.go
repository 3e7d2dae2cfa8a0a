package repro

import (
	_ "embed"
	"slices"
)

//go:embed workers.py.tmpl
var workersText string

var workersTemplate = parse(workersText)

// maxWorkersLines is the length of a script that runs several workers.
const maxWorkersLines = MaxDeliveryLines

// Workers are competing receivers, of which a fault meets the first while its handler runs.
type Workers struct {
	Count  int    `json:"count"`
	WorkMS int64  `json:"work_ms"`
	Fault  string `json:"fault,omitempty"` // kill, stop, pause or cut
	// LeaseMS is how long the others get to take over.
	LeaseMS int64 `json:"lease_ms"`
}

// showsAmongWorkers has for each anomaly the expression by which a try shows it, once the run has settled.
var showsAmongWorkers = map[string]string{
	"lost":       `missing() and SENT[-1] not in missing()`,
	"stuck":      `SENT[-1] in missing()`,
	"duplicated": `len(counted) > len(set(counted))`,
	"corrupted":  `set(counted) - set(SENT)`,
	"overlapped": `overlaps()`,
	"rejected":   `texts("failed")`,
	"unanswered": `set(SENT) - {*texts("acked"), *texts("failed")}`,
	"crashed":    `False`,
}

func (d *Delivery) workersInPython(h Heading) (string, error) {
	w := d.Workers
	shows, known := showsAmongWorkers[d.Anomaly]
	if !known || w.Count < 2 || !slices.Contains([]string{"", "kill", "stop", "pause", "cut"}, w.Fault) {
		return "", errInvalid
	}
	return render(workersTemplate, maxWorkersLines, true, struct {
		Heading
		*Delivery
		Title, Wait, Lease, Shows string
		Secrets                   secrets
	}{h.commented(), d, textLiteral(h.Headline), seconds(d.WaitMS), seconds(w.LeaseMS), shows, secrets{Values: inheritedSecrets}})
}

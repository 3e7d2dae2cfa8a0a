package diagnosis

import (
	"strings"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

// suspectWorkers is a control of lost events. The probe may have met only one worker, since the others start later or were idle.
func (d *diagnosis) suspectWorkers() {
	if d.Memory().Split.Load() == nil {
		d.control(func(c *check.T) {
			c.Unmonitored, c.Heavy = true, true
			probe.DetectSplit(c.Feed, c.Join("alone"))
		})
	}
	if seen := d.Memory().Split.Load(); seen != nil && d.Generated {
		d.KeepSteps()
		basic.ReportSplit(d.T, *seen)
	}
	d.RequireSharedEvents()
}

// suspectWorkersOfMarkers rules out that the markers of a campaign's round have all gone to another worker. A fixed case is repeated instead.
func (d *diagnosis) suspectWorkersOfMarkers() {
	once := strings.HasPrefix(casecontext.CaseOf(d.Context()).ID, check.OnceGroup)
	if (d.Generated || once) && d.Last > 0 && d.Witness == nil {
		d.suspectWorkers()
	}
}

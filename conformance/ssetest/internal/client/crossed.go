package client

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

func crossedCases() (cases []conformance.Case) {
	for _, k := range crossed.Kinds {
		title := "a value that looks like " + k.Looks + " is read as text in every field, with every line end, in split reads and after a reconnection"
		cases = append(cases, crossed.Case(clientCase("crossed/"+k.ID, title, []string{lawEvents}, func(c *client) { c.checkValues(k) })))
	}
	return cases
}

// blocks returns an event for each value, which has it in every field. A client that carries over a type or an id wrongly reads them
// all the same.
func blocks(values []string, lineEnd string) (all []string) {
	for _, v := range values {
		all = append(all, strings.ReplaceAll(fmt.Sprintf("event: %s\nid: %[1]s\ndata: %[1]s\n\n", v), "\n", lineEnd))
	}
	return all
}

// lastBlock has an id of its own, as every event before it has.
const lastBlock = "id: 1\ndata: " + barrier + "\n\n"

// checkValues reports the first path on which the monitor finds a value misread.
func (c *client) checkValues(k crossed.Kind) {
	c.policy.Everything, c.kind = true, &k
	// The usual line end comes first and the others last, so that a client which lacks one of them is still tested on the rest.
	c.readsValues([]string{strings.Join(blocks(k.Texts, "\n"), "")})
	c.readsValues(splitInValues(blocks(k.Texts, "\n")))
	if c.comesBack() {
		c.reportsValues(k)
	}
	for _, end := range crossed.LineEnds[1:] {
		c.readsValues([]string{strings.Join(blocks(k.Texts, end.Text), "")})
	}
}

// splitInValues ends a read before the last byte of the data of each block.
func splitInValues(blocks []string) []string {
	reads := []string{""}
	for _, block := range blocks {
		cut := len(block) - len("x\n\n")
		reads[len(reads)-1] += block[:cut]
		reads = append(reads, block[cut:])
	}
	return reads
}

// readsValues sends a stream to a client of its own, and ends the case if that is misread.
func (c *client) readsValues(reads []string) {
	s := c.start()
	s.request.sendAll(reads, func() {
		if len(reads) > 1 {
			s.separate(c.Timing().Quiet / 100)
		}
	})
	s.requireLastBlock()
}

// requireLastBlock waits until the client has read all, and ends the case on a finding.
func (s *source) requireLastBlock() {
	// Twice, for a client that hands out an event only when another has begun.
	s.request.sendClosing(lastBlock)
	s.request.sendClosing(lastBlock)
	arrived := s.until(func() bool { return slices.ContainsFunc(s.events, holdsBarrier) })
	s.c.reportMonitored()
	if s.c.Verdict() != conformance.Pass {
		s.c.Stop()
	}
	if !arrived {
		s.differs(byData, lawEvents, monitor.ReasonEvents, s.events, false, eventsOf(strings.Join(s.request.sent, "")))
	}
	s.shut()
}

// reportsValues ends a stream behind each value, so that it comes back as Last-Event-ID. Ids outside ASCII have a case of their own,
// since many HTTP libraries refuse to send them, and no header can begin or end with a space.
func (c *client) reportsValues(k crossed.Kind) {
	values := slices.DeleteFunc(slices.Clone(k.Texts), func(v string) bool { return notASCII(line{text: v}) || strings.TrimSpace(v) != v })
	if c.lacks(retried) || c.Capabilities().Missing[retried] != "" {
		values = values[:min(1, len(values))] // each reconnection may take seconds
	}
	s := c.start()
	for _, block := range blocks(values, "\n") {
		s.request.send(soon + block)
		s.until(func() bool { return s.total > s.settled })
		s.over()
		s.starts(s.again())
	}
	s.request.send(strings.Join(blocks(k.Texts, "\n"), ""))
	s.requireLastBlock()
}

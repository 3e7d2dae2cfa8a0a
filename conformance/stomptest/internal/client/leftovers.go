package client

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/stuck"
	"github.com/assay/assay/conformance/internal/suite/leftover"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const leftoversLaw = "STOMP-DISCONNECT-011"

func disconnectsGracefully(c *driver.T, p *check.Conn) {
	order := c.Order("disconnect", nil)
	if f := p.Await(wire.Is("DISCONNECT"), c.Timing().Reply).Frame; f != nil && f.Get("receipt") != "" {
		p.Confirm(f)
	}
	p.HangUp()
	order.Survived("")
}

func disconnectsAfterError(c *driver.T, p *check.Conn) {
	p.Send(wire.NewFrame("ERROR", "message", "shutting down"))
	disconnectsAfterClose(c, p)
}

// disconnectsAfterClose closes a connection, and has the application disconnect once it has been told. Until then the library may keep what it
// likes.
func disconnectsAfterClose(c *driver.T, p *check.Conn) {
	p.HangUp()
	c.Next(c.Timing().Quiet)
	c.Order("disconnect", driver.Fields{"wait": c.Timing().Quiet}).Survived("")
}

func leftoversCases() []conformance.Case {
	return []conformance.Case{{
		ID: "stomp/client/disconnect/leaves-nothing", Title: "a client that has disconnected leaves no goroutine that can never run again",
		Laws: []string{leftoversLaw}, Needs: conformance.Needs{Options: []string{driver.ListsStuck}},
		Run: driver.Run(func(c *driver.T) {
			closed := func(when string, end func(*driver.T, *check.Conn)) leftover.Way {
				return leftover.Way{When: when, Use: func() { useAndEnd(c, end) }}
			}
			leftover.Judge(c, leftoversLaw, func() []stuck.Stack { return stuckStacks(c) },
				closed("by a graceful disconnect", disconnectsGracefully),
				closed("after the broker had closed the connection", disconnectsAfterClose),
				closed("after an ERROR", disconnectsAfterError),
			)
		}),
	}}
}

func useAndEnd(c *driver.T, end func(*driver.T, *check.Conn)) {
	s := c.Listening()
	s.Deliver("first")
	if len(await(c, "first").missing) > 0 {
		c.Blocked("prerequisite", "a plain message is not delivered")
	}
	end(c, s.Conn)
	if !c.StartsAgain() {
		c.Unsupported("the testee opens no second session")
	}
}

func stuckStacks(c *driver.T) []stuck.Stack {
	stacks := c.Do(driver.ListsStuck, nil).Stacks
	if stacks == nil {
		c.Unsupported("the testee does not list the goroutines that are stuck")
	}
	return stacks
}

package client

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/stuck"
	"github.com/assay/assay/conformance/internal/suite/leftover"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const leftoversLaw = "STOMP-DISCONNECT-011"

// farewells are the ways in which a session ends before its application has finished with the client, the plainest first.
var farewells = []struct {
	when string
	end  func(*driver.T, *check.Conn)
}{
	{"by a graceful disconnect", func(c *driver.T, p *check.Conn) {
		order := c.Order("disconnect", nil)
		if f := p.Await(wire.Is("DISCONNECT"), c.Timing().Reply).Frame; f != nil && f.Get("receipt") != "" {
			p.Confirm(f)
		}
		p.HangUp()
		order.Survived("")
	}},
	{"after the broker had closed the connection", func(c *driver.T, p *check.Conn) { disconnectsAfter(c, p) }},
	{"after an ERROR", func(c *driver.T, p *check.Conn) {
		p.Send(wire.NewFrame("ERROR", "message", "shutting down"))
		disconnectsAfter(c, p)
	}},
}

// disconnectsAfter closes a connection, and has the application disconnect once it has been told. Until then the library may keep what it
// likes.
func disconnectsAfter(c *driver.T, p *check.Conn) {
	p.HangUp()
	c.Next(c.Timing().Quiet)
	c.Order("disconnect", driver.Fields{"wait": c.Timing().Quiet}).Survived("")
}

func leftoversCases() []conformance.Case {
	return []conformance.Case{{
		ID: "stomp/client/disconnect/leaves-nothing", Title: "a client that has disconnected leaves no goroutine that can never run again",
		Laws: []string{leftoversLaw}, Needs: conformance.Needs{Options: []string{driver.ListsStuck}},
		Run: driver.Run(func(c *driver.T) {
			before := stuckStacks(c)
			for _, farewell := range farewells {
				for range leftover.Clients {
					s := c.Listening()
					s.Deliver("first")
					if len(await(c, "first").missing) > 0 {
						c.Blocked("prerequisite", "a plain message is not delivered")
					}
					farewell.end(c, s.Conn)
					if !c.StartsAgain() {
						c.Unsupported("the testee opens no second session")
					}
				}
				time.Sleep(c.Timing().Quiet / 3) // a goroutine counts only once it has begun to wait
				after := stuckStacks(c)
				c.Step()
				for _, leak := range leftover.Between(before, after) {
					c.Stopped(conformance.Break{
						Law: leftoversLaw, Reason: "a client that has disconnected ends what it has started",
						Expected: leftover.Expected, Seen: leak.Seen(), Symptom: leak.Symptom(farewell.when),
					})
				}
				before = after
			}
		}),
	}}
}

func stuckStacks(c *driver.T) []stuck.Stack {
	stacks := c.Do(driver.ListsStuck, nil).Stacks
	if stacks == nil {
		c.Unsupported("the testee does not list the goroutines that are stuck")
	}
	return stacks
}

package client

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func clientTransactionCases() []conformance.Case {
	needs := conformance.Needs{Options: []string{traits.Transactions}}
	return []conformance.Case{
		{
			ID:       "stomp/client/transaction/begin-names-it",
			Title:    "BEGIN names its transaction",
			Laws:     []string{driver.TransactionCarries},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				f := c.Order("begin", driver.Fields{"transaction": "tx-1"}).LeadsTo(p, "BEGIN")
				c.Holds(f.Get("transaction") != "", c.SentHeader(f, "transaction", "tx-1"), driver.TransactionCarries, "BEGIN requires a transaction header", "transaction", f.String())
			}),
		},
		endsCase("commit", needs),
		endsCase("abort", needs),
		{
			ID:       "stomp/client/transaction/empty",
			Title:    "a transaction without a message begins and ends",
			Laws:     []string{driver.TransactionCarries},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				tx := c.Begins(p, "tx-1").Get("transaction")
				ends(c, p, "commit", "tx-1", tx)
			}),
		},
		{
			ID:       "stomp/client/transaction/two-open-differ",
			Title:    "two open transactions have different names, and each SEND carries its own",
			Laws:     []string{"STOMP-TX-002", driver.TransactionCarries, driver.JoinsTransaction},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				one, two := c.Begins(p, "tx-1").Get("transaction"), c.Begins(p, "tx-2").Get("transaction")
				c.Holds(one != two, monitor.SameTransactions, "STOMP-TX-002", "different transactions have different names", "two names", one+" twice")
				joins(c, p, "tx-2", two, "in the second")
				joins(c, p, "tx-1", one, "in the first")
				joins(c, p, "tx-2", two, "in the second again")
				ends(c, p, "commit", "tx-1", one)
				joins(c, p, "tx-2", two, "still in the second")
				ends(c, p, "abort", "tx-2", two)
			}),
		},
		{
			ID:       "stomp/client/transaction/outside",
			Title:    "a SEND outside of the open transaction does not name it",
			Laws:     []string{driver.JoinsTransaction},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				c.Begins(p, "tx-1")
				f := c.Sends(p, "", driver.Fields{"body": driver.Octets("outside")})
				c.Holds(!driver.HeaderNamed(f, "transaction"), driver.JoinsUnasked("SEND"), driver.JoinsTransaction, "a SEND takes part in a transaction when it is told to", "no transaction", f.String())
				// The control: a client that names no transaction at all would pass.
				if inside := c.Sends(p, "", driver.Fields{"transaction": "tx-1"}); !driver.HeaderNamed(inside, "transaction") {
					c.Blocked("stomp/client/transaction/commit", "a SEND inside the transaction does not name it either")
				}
				c.Do("commit", driver.Fields{"transaction": "tx-1"})
				f = c.Sends(p, "", driver.Fields{"body": driver.Octets("after")})
				c.Holds(!driver.HeaderNamed(f, "transaction"), driver.JoinsUnasked("SEND"), driver.JoinsTransaction, "a transaction that has ended takes no SEND", "no transaction", f.String())
			}),
		},
		{
			ID:       "stomp/client/transaction/name-used-again",
			Title:    "a name may be used again after COMMIT and after ABORT",
			Laws:     []string{driver.TransactionCarries, driver.JoinsTransaction},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				for _, end := range []string{"commit", "abort", "commit"} {
					tx := c.Begins(p, "tx-1").Get("transaction")
					joins(c, p, "tx-1", tx, "in it")
					ends(c, p, end, "tx-1", tx)
				}
			}),
		},
		{
			ID:       "stomp/client/transaction/name-with-escapes",
			Title:    "a name with a colon and a backslash is written as the version writes it, in every frame",
			Laws:     append([]string{driver.TransactionCarries, driver.JoinsTransaction}, driver.EncodingLaws...),
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				const name = `assay-tx:1\n`
				p, law := c.Connect(), driver.EncodingLaw(c.Version())
				begin := c.Begins(p, name)
				if !strings.Contains(begin.Get("transaction"), "assay-tx") {
					c.Unsupported("the library names transactions itself: %q", begin.Get("transaction"))
				}
				c.Writes(begin, law, "transaction", name)
				c.Writes(c.Sends(p, driver.JoinsTransaction, driver.Fields{"transaction": name}), law, "transaction", name)
				c.Do("commit", driver.Fields{"transaction": name})
				c.Writes(c.Takes(p, driver.TransactionCarries, "the client commits", "COMMIT"), law, "transaction", name)
			}),
		},
		{
			ID:       "stomp/client/transaction/in-order",
			Title:    "the frames of a transaction leave in the user's order",
			Laws:     []string{driver.JoinsTransaction},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				p.Drain(wire.AnyFrame)
				c.Do("begin", driver.Fields{"transaction": "tx-1"})
				for _, body := range wire.NumberedBodies("n", 3) {
					c.Do("send", driver.Fields{"destination": "/queue/a", "body": driver.Octets(body), "text": true, "transaction": "tx-1"})
				}
				c.Do("commit", driver.Fields{"transaction": "tx-1"})
				var got []string
				for range 5 {
					got = append(got, c.TakesSuch(p, driver.JoinsTransaction, "each order leads to its frame", "a frame", wire.AnyFrame).Command)
				}
				c.Matches(driver.Reorders.After(monitor.LengthTooLarge), driver.JoinsTransaction, "what a transaction holds stands between its BEGIN and its COMMIT", "BEGIN SEND SEND SEND COMMIT", strings.Join(got, " "))
			}),
		},
		{
			ID:       "stomp/client/transaction/with-receipt",
			Title:    "a SEND in a transaction may ask for a receipt",
			Laws:     []string{driver.JoinsTransaction, "STOMP-RECEIPT-007"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Transactions, traits.Receipts}},
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				tx := c.Begins(p, "tx-1").Get("transaction")
				w := sendsForReceipt(c, p, driver.Fields{"transaction": "tx-1"})
				c.Joined(w.frame, tx)
				p.Send(wire.NewFrame("RECEIPT", "receipt-id", w.id))
				w.told("a receipt inside a transaction is told")
			}),
		},
	}
}

func endsCase(end string, needs conformance.Needs) conformance.Case {
	return conformance.Case{
		ID: "stomp/client/transaction/" + end, Title: "BEGIN, SEND and " + strings.ToUpper(end) + " name the same transaction",
		Laws: []string{driver.TransactionCarries, driver.JoinsTransaction}, Versions: traits.AllVersions, Needs: needs, Run: driver.Run(func(c *driver.T) {
			p := c.Connect()
			tx := c.Begins(p, "tx-1").Get("transaction")
			joins(c, p, "tx-1", tx, "in it")
			ends(c, p, end, "tx-1", tx)
		}),
	}
}

// joins orders a SEND in a transaction and checks that it names it as its BEGIN did.
func joins(c *driver.T, p *check.Conn, name, tx, body string) {
	f := c.Sends(p, driver.JoinsTransaction, driver.Fields{"transaction": name, "body": driver.Octets(body)})
	c.Joined(f, tx)
	c.Matches(c.SentBody(f, body), driver.JoinsTransaction, "the message is the user's", body, string(f.Body))
}

// ends orders COMMIT or ABORT and checks that it names the transaction as its BEGIN did.
func ends(c *driver.T, p *check.Conn, do, name, tx string) {
	c.Order(do, driver.Fields{"transaction": name}).DoneUnder(driver.TransactionCarries)
	command := strings.ToUpper(do)
	f := c.Takes(p, driver.TransactionCarries, "the transaction ends", command)
	c.Carries(f, driver.TransactionCarries, command+" names its transaction", "transaction", tx)
}

package fuzzer

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

var sendLaws = slices.Concat(driver.EncodingLaws, driver.BodyLaws, driver.WireLaws, []string{driver.SendCarries})

// sendKinds are those of a stream that a user can ask for.
var sendKinds = func() (kinds []kind) {
	for _, name := range strings.Fields(`
		header value reinterpretable-value word-value word-header name padded-value colon backslash escape escaped-cr escaped-backslash escape-in-name control utf-8 four-bytes separator
		utf-8-name letter-case text reinterpretable-body word-body empty-body padded-body lines cr backslashes controls like-a-frame non-ascii separators
		binary nul long-body next`) {
		k := kindNamed(streamKinds, name)
		if name == "header" || slices.Contains(k.basics, "header") {
			k.needs = []string{driver.OwnHeaders}
		}
		if name == "nul" {
			k.needs = []string{driver.Binary}
		}
		k.what = strings.NewReplacer("a MESSAGE", "a SEND", "a frame", "a SEND", "1.0 frame", "1.0 SEND").Replace(k.what)
		kinds = append(kinds, k)
	}
	return kinds
}()

func sendLawsOf(k kind, version string) []string {
	laws := slices.Concat(driver.BodyLaws, driver.WireLaws, []string{driver.SendCarries})
	if slices.Contains(k.needs, driver.OwnHeaders) {
		laws = append(laws, driver.EncodingLaw(version))
	}
	return laws
}

// playSends orders a SEND for each message of the input.
func playSends(c *driver.T, in edits, _ bool) *conformance.Break {
	p, law := c.Connect(), driver.EncodingLaw(c.Version())
	if kinds := in.kinds(sendKinds, false); len(kinds) > 0 {
		c.Condition = "for " + kinds[len(kinds)-1].what
	}
	for n, m := range drafted(in, sendKinds).messages {
		body, headers := m.content(n), map[string]string{}
		for _, h := range m.userHeaders() {
			headers[h.Name] = h.Value
		}
		order, frameLaw := driver.Fields{"body": driver.Octets(body), "text": driver.IsText(body)}, "STOMP-BODY-014"
		if len(headers) > 0 {
			order["headers"], frameLaw = headers, law
		}
		var f *wire.Frame
		if len(body) > shortOrder {
			f, body = c.SendsSized(p, frameLaw, order, len(body))
		} else {
			f = c.Sends(p, frameLaw, order)
		}
		for _, h := range m.userHeaders() {
			c.Writes(f, law, h.Name, h.Value)
		}
		c.BodyIs(f, body)
		c.Carries(f, driver.SendCarries, "SEND names where the message goes", "destination", "/queue/a")
		c.Taken = nil // two messages of an input may be equal
	}
	c.Holds(len(p.Drain(wire.Is("SEND"))) == 0, driver.SendsTwice("SEND"), driver.SendCarries, "each message leaves once", "no further SEND", "another SEND")
	return nil
}

// shortOrder is the longest body that an order spells out. An order is itself a message, which the library may have to read.
const shortOrder = 2 << 10

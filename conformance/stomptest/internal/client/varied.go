package client

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// Cases by the start of their id, without stomp/client/.
var (
	// These measure time, count, judge the handshake or break the protocol, so that a varied session would be no legal one, or another test.
	notVaried = []string{"heart-beat/", "deviant/", "ambiguity/", "connect/", "crossed/", "habit/", "forward/", "websocket/", "error/no-new-connection", "limit/", "own/limit/"}
	// What these send and order is legal in every version.
	portable = []string{
		"subscribe/others-go-on", "subscribe/again-after-", "subscribe/message-that-crosses-", "subscribe/many-messages-cross-",
		"subscribe/order-within-", "subscribe/message-before-receipt", "subscribe/message-with-the-receipt", "disconnect/",
	}
)

func among(c *conformance.Case, starts []string) bool {
	return slices.ContainsFunc(starts, func(start string) bool { return strings.HasPrefix(c.ID, "stomp/client/"+start) })
}

// varied returns the cases that a campaign plays with other ids, histories and answers.
func varied(cases []conformance.Case) vary.Cases {
	v := vary.Cases{
		Group: "stomp/client/varied", Law: driver.SendCarries, Dimensions: driver.Dimensions(), AtOnce: 8,
		Versions: traits.AllVersions, Portable: func(in conformance.Instance) bool { return among(in.Case, portable) },
	}
	for _, c := range cases {
		if !among(&c, notVaried) {
			c.Laws = slices.Concat(c.Laws, driver.VariedLaws)
			v.All = append(v.All, c)
		}
	}
	return v
}

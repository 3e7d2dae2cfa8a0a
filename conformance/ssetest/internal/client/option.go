package client

import (
	"maps"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
)

// Options that the probe finds out.
const (
	again   = "again"   // the client asks again after a stream has ended
	retried = "retry"   // it waits as long as a retry field says
	carries = "payload" // it hands out any text, or text in the profile's payload
)

// Options are those that an adapter or a profile may list as unsupported.
var Options = []string{
	sseclient.Text, sseclient.Envelope, sseclient.StartingID, sseclient.Headers, sseclient.StateReported, sseclient.Reconnects,
	sseclient.HTTP, sseclient.EventType, sseclient.EventID, sseclient.StopsAt, sseclient.AsksMaxQueued, again, retried, carries,
}

// declared returns the options that the adapter or the profile lists as unsupported, and those that follow from them.
func declared(hello map[string]string, profile conformance.Profile) map[string]string {
	absent := map[string]string{}
	maps.Copy(absent, hello)
	maps.Copy(absent, profile.Unsupported)
	implies := func(option, other string) {
		reason, listed := absent[option]
		if _, known := absent[other]; listed && !known {
			absent[other] = reason
		}
	}
	implies(again, sseclient.Reconnects)
	implies(sseclient.Reconnects, again)
	if conformance.SectionOf[Section](profile).Payload == "" {
		implies(sseclient.Text, carries)
	} else {
		absent[sseclient.Text] = "the data of every event has to fit the profile's payload"
		implies(sseclient.Text, sseclient.Envelope)
	}
	return absent
}

// lacks reports whether an option is unsupported.
func (c *client) lacks(option string) bool {
	_, absent := c.absent[option]
	return absent
}

// comesBack reports whether the client is known to ask again after a stream has ended.
func (c *client) comesBack() bool { return !c.lacks(again) && c.Capabilities().Missing[again] == "" }

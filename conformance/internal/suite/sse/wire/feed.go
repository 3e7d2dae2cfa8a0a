package wire

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// A Gap says how a server announces lost events.
type Gap struct {
	// Event is the type of the event that it sends.
	Event string `yaml:"event"`
	// Status is that with which it refuses an id that it cannot resume from.
	Status int `yaml:"status"`
}

// Limits say how far Assay goes to exhaust a server's buffers and slots.
type Limits struct {
	// Events is the size of the largest replay buffer or subscriber queue that is overflowed; 0: 2,048.
	Events int `yaml:"events"`
	// Streams is how many are opened and closed in a row; 0: 1,100.
	Streams int `yaml:"streams"`
	// Release is how long the server may keep the slot of a client that has left; 0: 65 s, or two keep-alives and 5 s if that is more.
	Release conformance.Duration `yaml:"release"`
}

// Bounds of [Limits].
const (
	maxLimit   = 40_000
	MaxRelease = profile.MaxRelease
)

// LimitsOrDefaults returns the limits that apply. The default release outlasts a rate limit that counts by the minute.
func (p HTTP) LimitsOrDefaults() Limits {
	release := max(time.Minute, 2*time.Duration(p.KeepAlive)) + 5*time.Second
	return Limits{cmp.Or(p.Limits.Events, 2048), cmp.Or(p.Limits.Streams, 1100), cmp.Or(p.Limits.Release, conformance.Duration(release))}
}

// An Identity is a second user of a server.
type Identity struct {
	// Header replaces the first user's credentials, and headers of the same name.
	Header map[string]string `yaml:"header"`
	// Events is the path and query of this user's stream; empty: as for the first.
	Events string `yaml:"events"`
	// Open logs this user in; if it is not configured, the first user's request is sent with Header.
	Open Request `yaml:"open"`
	// Publish makes the target emit an event with {text} for this user alone.
	Publish Request `yaml:"publish"`
}

// AsOther returns the profile of the second user.
func (p HTTP) AsOther() HTTP {
	other := p.Other
	for _, r := range []*Request{&p.Stream, &p.Open, &p.Init, &p.Shut, &p.Subscribe} {
		r.Header = other.replacing(r.Header)
	}
	p.Header, p.Publish, p.Burst, p.Other = other.replacing(p.Header), other.Publish, Request{}, Identity{}
	p.Command = ""
	if other.Events != "" {
		p.Events, p.Stream.Path = other.Events, ""
	}
	if other.Open.Given() {
		p.Open = other.Open
	}
	return p
}

// replacing leaves out the first user's credentials: a server that got both users' might rightly go by the first.
func (i Identity) replacing(first map[string]string) map[string]string {
	kept := maps.Clone(first)
	maps.DeleteFunc(kept, func(name, value string) bool {
		return len(i.Header) > 0 && !strings.Contains(value, "{session}") && mask.InHeaders(map[string]string{name: value}) != nil
	})
	return Request{Header: i.Header}.WithDefaults(kept).Header
}

func (p HTTP) validateFeed() error {
	switch status, release := p.Gap.Status, time.Duration(p.Limits.Release); {
	case status != 0 && (status <= http.StatusOK || status > 599):
		return fmt.Errorf("http: gap: status %d is outside 201 to 599", status)
	case p.Lossy && p.Gap != Gap{}:
		return errors.New("http: lossy allows the silent gaps that gap forbids: remove one of them")
	case p.Limits.Events < 0 || p.Limits.Events > maxLimit:
		return fmt.Errorf("http: limits: events %d is outside 0 to %d", p.Limits.Events, maxLimit)
	case p.Limits.Streams < 0 || p.Limits.Streams > maxLimit:
		return fmt.Errorf("http: limits: streams %d is outside 0 to %d", p.Limits.Streams, maxLimit)
	case release < 0 || release > MaxRelease:
		return fmt.Errorf("http: limits: release %v is outside 0 to %v", release, MaxRelease)
	}
	for i, replica := range p.Replicas {
		if !isOrigin(replica) {
			return fmt.Errorf("http: replicas: entry %d is no origin such as http://127.0.0.1:8001; paths and credentials are those of the target", i+1)
		}
	}
	switch other := p.Other; {
	case reflect.ValueOf(other).IsZero():
		return nil
	case !other.Publish.Given():
		return errors.New("http: other: publish is missing: it causes an event for the second user alone")
	case len(other.Header) == 0 && other.Events == "" && !other.Open.Given():
		return errors.New("http: other: nothing tells this user's stream from the first user's: set header, events or open")
	}
	if err := p.AsOther().validate(); err != nil {
		return fmt.Errorf("http: other: %s", strings.TrimPrefix(err.Error(), "http: "))
	}
	return nil
}

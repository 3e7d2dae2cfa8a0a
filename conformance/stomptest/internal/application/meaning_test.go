package application_test

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/spec/testtier"
)

// expiringUnlessZero is a broker for which expires:0 means never.
func expiringUnlessZero(l *link, f *wire.Frame) bool {
	return f.Get("expires") == "0" || expiring("expires")(l, f)
}

// expiringUpTo gives a message whose expiration is 0, or over the longest, only to a consumer that waits for it.
func expiringUpTo(longest time.Duration) edit {
	return func(l *link, f *wire.Frame) bool {
		ms, err := strconv.ParseInt(f.Get("expiration"), 10, 64)
		if f.Command == "SEND" && err == nil && (ms == 0 || ms > longest.Milliseconds()) {
			f.With("x-due", fmt.Sprint(time.Now().UnixMilli()+10))
			return true
		}
		return expiring("expiration")(l, f)
	}
}

// expiresIn sends a message for each lifetime to a consumer that waits. A lifetime of 0 is sent as it is.
func expiresIn(lifetimes ...time.Duration) app {
	return func(w *world) string {
		var sends [][]string
		for _, d := range lifetimes {
			if sends = append(sends, []string{"expires", "0"}); d > 0 {
				sends[len(sends)-1][1] = fmt.Sprint(time.Now().Add(d).UnixMilli())
			}
		}
		return listens("/queue/jobs", nil, sends...)(w)
	}
}

// durably gives each subscription to a topic for which name returns one a queue of that name.
func durably(name func(client string, subscribe *wire.Frame) string) edit {
	var topics sync.Map // by queue
	return func(l *link, f *wire.Frame) bool {
		switch d := f.Get("destination"); {
		case f.Command == "CONNECT":
			l.notes["client"] = f.Get("client-id")
		case f.Command == "SUBSCRIBE" && strings.HasPrefix(d, "/topic/") && name(l.notes["client"], f) != "":
			queue := fmt.Sprintf("/queue/durable.%x", d+name(l.notes["client"], f))
			topics.Store(queue, d)
			f.Without("destination").With("destination", queue)
		case f.Command == "SEND":
			for queue, topic := range topics.Range {
				if topic == d {
					copied := wire.NewFrame("SEND", "destination", queue.(string), "persistent", "true").Carrying(string(f.Body))
					_, _ = l.server.Write(copied.Encode("1.2"))
				}
			}
		case f.Command == "MESSAGE":
			if topic, isDurable := topics.Load(d); isDurable {
				f.Without("destination").With("destination", topic.(string))
			}
		}
		return true
	}
}

func byClientAndName(client string, f *wire.Frame) string {
	if name := f.Get("activemq.subscriptionName"); name != "" && client != "" {
		return client + " " + name
	}
	return ""
}

// byHeaderOrID knows a subscription with durable:true by a header, or else by its id.
func byHeaderOrID(header string) func(string, *wire.Frame) string {
	return func(_ string, f *wire.Frame) string {
		switch {
		case f.Get("durable") != "true":
			return ""
		case f.Get(header) != "":
			return f.Get(header)
		}
		return f.Get("id")
	}
}

func TestAdviceKeepsTheMeaningOfEachValue(t *testing.T) {
	testtier.Slow(t)
	const day, noEdit = 24 * time.Hour, "no edit"
	named := resumes("activemq.subscriptionName", "audit")
	for name, c := range map[string]struct {
		app            app
		origin, target edit
		instead        string // empty: there is no difference
		needsOrigin    bool
	}{
		"never, and in ten minutes": {
			app: expiresIn(0, 10*time.Minute), origin: expiringUnlessZero, target: expiringUpTo(day),
			instead: `^expiration:600000 in SEND, in place of expires, but not for expires:0$`,
		},
		"never": {app: expiresIn(0), origin: expiringUnlessZero, target: expiringUpTo(day)},
		"longer than the broker can count": {
			app: expiresIn(time.Minute, 30*day), origin: expiringUnlessZero, target: expiringUpTo(day), instead: noEdit, needsOrigin: true,
		},
		"a name that needs a further header": {
			app: named, origin: durably(byClientAndName), target: durably(byHeaderOrID("x-queue-name")),
			instead: `^durable:true and auto-delete:false and x-queue-name:auditor\d+\.audit in SUBSCRIBE, in place of activemq.subscriptionName$`,
		},
		"a name that has no place": {app: named, origin: durably(byClientAndName), target: durably(byHeaderOrID("none")), instead: noEdit},
		"an id that becomes the name": {
			app: resumes("durable", "true", "auto-delete", "false"), origin: durably(byHeaderOrID("none")), target: durably(byClientAndName),
			instead: `^activemq.subscriptionName:/topic/audit\d+ in SUBSCRIBE, in place of durable and auto-delete$`,
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			ctx, origin, target := virtual.Context(t), brokerWith(t, "Old/1", c.origin), brokerWith(t, "New/1", c.target)
			_, dir := record(ctx, t, origin, c.app)
			all := play(ctx, t, dir, origin, target)[1:]
			if !c.needsOrigin {
				all = append(all, play(ctx, t, dir, target)...)
			}
			for _, p := range all {
				if len(p.Differences) != min(1, len(c.instead)) || p.Unplayed != nil {
					t.Fatalf("%+v\n%s", p, filesIn(dir))
				}
				for _, d := range p.Differences {
					if c.instead == noEdit && d.Instead != "" || c.instead != noEdit && !regexp.MustCompile(c.instead).MatchString(d.Instead) {
						t.Errorf("%s: write instead: %s", d.Headline, d.Instead)
					}
				}
			}
		})
	}
}

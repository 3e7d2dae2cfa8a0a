package application_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// prefetching holds a message back while another is not acknowledged, if the SUBSCRIBE has that header.
func prefetching(header string) edit {
	return func(l *link, f *wire.Frame) bool {
		switch {
		case f.Command == "SUBSCRIBE" && f.Get(header) != "" && strings.HasPrefix(f.Get("ack"), "client"):
			l.notes["limited"] = f.Get("id")
		case f.Command == "ACK" && l.held != nil:
			l.toClient(l.held[0])
			l.held = l.held[1:]
			if len(l.held) == 0 {
				l.held = nil
			}
		case f.Command == "ACK":
			l.notes["busy"] = ""
		case f.Command != "MESSAGE" || l.notes["limited"] != f.Get("subscription"):
		case l.notes["busy"] != "":
			l.held = append(l.held, f)
			return false
		default:
			l.notes["busy"] = "yes"
		}
		return true
	}
}

// worksQuickly has one job, so that its traffic shows no effect of any header.
func worksQuickly(subscription ...string) app {
	return func(w *world) string {
		a := w.connect()
		a.subscribe(w.name("/queue/jobs"), subscription...)
		w.connect().send(w.name("/queue/jobs"), "job")
		if m := a.next(); slices.Contains(subscription, "client-individual") {
			a.settle("ACK", m)
		}
		a.disconnect()
		return ""
	}
}

// privately delivers to a temporary queue that a client only names in reply-to.
func privately(l *link, f *wire.Frame) bool {
	if name := f.Get("reply-to"); f.Command == "SEND" && strings.HasPrefix(name, "/temp-queue/") {
		own := "/queue/private." + strings.TrimPrefix(name, "/temp-queue/")
		_, _ = l.server.Write(wire.NewFrame("SUBSCRIBE", "id", name, "destination", own).Encode("1.2"))
		f.Without("reply-to").With("reply-to", "/reply-queue/"+strings.TrimPrefix(own, "/queue/"))
	}
	if name, isReply := strings.CutPrefix(f.Get("destination"), "/reply-queue/"); isReply && f.Command == "SEND" {
		f.Without("destination").With("destination", "/queue/"+name)
	}
	return true
}

func asksPrivately(w *world) string {
	server, caller := w.connect(), w.connect()
	server.subscribe(w.name("/queue/requests"))
	caller.send(w.name("/queue/requests"), "question", "reply-to", "/temp-queue/replies")
	server.send(server.next().Get("reply-to"), "answer")
	return caller.bodies()
}

func TestWhatTheTrafficDoesNotShowIsTried(t *testing.T) {
	fair := worksQuickly("ack", "client-individual", "prefetch-count", "1")
	limiting := prefetching("prefetch-count")
	for name, c := range map[string]struct {
		app                      app
		origin, target           edit
		kind                     result.DifferenceKind // empty: there is none
		headline, instead, other string                // other is a part of the advice or the doubt
	}{
		"an ignored header": {
			app: fair, origin: limiting, kind: result.DifferenceIgnored, headline: "Ignores prefetch-count:1 in SUBSCRIBE", other: "has to do without it",
		},
		"another spelling": {
			app: fair, origin: limiting, target: prefetching("consumer-window-size"), kind: result.DifferenceIgnored,
			headline: "Ignores prefetch-count:1 in SUBSCRIBE", instead: "consumer-window-size:0 in SUBSCRIBE, in place of prefetch-count",
		},
		"the same spelling":    {app: fair, origin: limiting, target: limiting},
		"ignored on both":      {app: fair},
		"a prefetch with auto": {app: worksQuickly("prefetch-count", "1"), origin: limiting},
		"portable code": {
			app:    worksQuickly("ack", "client-individual", "prefetch-count", "1", "consumer-window-size", "0"),
			origin: limiting, target: prefetching("consumer-window-size"),
		},
		"one subscriber of a name that copies": {
			app: worksQuickly(), origin: copying(), kind: result.DifferenceSharing, headline: "only one subscriber gets it", other: "can have more",
		},
		"one subscriber after another": {
			app:    func(w *world) string { return worksQuickly()(w) + worksQuickly()(w) },
			origin: copying(), kind: result.DifferenceSharing, headline: "only one subscriber gets it", other: "can have more",
		},
		"a temporary queue that is shared": {
			app: asksPrivately, origin: privately, kind: result.DifferenceMissing, headline: "Does not deliver", other: "a name that no other has",
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			ctx, origin := virtual.Context(t), brokerWith(t, "Old/1", orUnchanged(c.origin))
			_, dir := record(ctx, t, origin, c.app)
			both := play(ctx, t, dir, origin, brokerWith(t, "New/1", orUnchanged(c.target)))
			if !holds(both[0]) || holds(both[1]) != (c.kind == "") || len(both[1].Differences) > 1 || both[1].UnknownOptions != nil {
				t.Fatalf("%+v\n%s", both, filesIn(dir))
			}
			for _, d := range both[1].Differences {
				if d.Kind != c.kind || !strings.Contains(d.Headline, c.headline) || d.Instead != c.instead || !strings.Contains(d.Advice+d.Doubt, c.other) {
					t.Errorf("%+v", d)
				}
			}
		})
	}
}

func TestAChangedMessageHidesNoIgnoredHeader(t *testing.T) {
	renaming := func(_ *link, f *wire.Frame) bool {
		if f.Command == "MESSAGE" && f.Get("subscription") != "1" {
			f.Without("destination").With("destination", "/queue/renamed")
		}
		return true
	}
	// The original broker gives the application's subscription no message without its header, so that shrinking keeps it.
	limiting := prefetching("prefetch-count")
	insisting := func(l *link, f *wire.Frame) bool {
		isJob := f.Command == "MESSAGE" && strings.HasPrefix(f.Get("subscription"), "/queue/jobs")
		return (!isJob || l.notes["limited"] != "") && limiting(l, f)
	}
	virtual.Test(t, func(t *testing.T) {
		ctx, origin := virtual.Context(t), brokerWith(t, "Old/1", insisting)
		_, dir := record(ctx, t, origin, worksQuickly("ack", "client-individual", "prefetch-count", "1"))
		var kinds []result.DifferenceKind
		for _, d := range play(ctx, t, dir, origin, brokerWith(t, "New/1", renaming))[1].Differences {
			kinds = append(kinds, d.Kind)
		}
		if !slices.Equal(kinds, []result.DifferenceKind{result.DifferenceChanged, result.DifferenceIgnored}) {
			t.Errorf("got %v", kinds)
		}
	})
}

func TestAHeaderOfSubscribeThatNoFeatureIsAboutIsNamed(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		ctx, origin := virtual.Context(t), brokerWith(t, "Old/1", unchanged)
		_, dir := record(ctx, t, origin, worksQuickly("x-single-active-consumer", "true"))
		if p := play(ctx, t, dir, origin, brokerWith(t, "New/1", unchanged))[1]; !slices.Equal(p.UnknownOptions, []string{"x-single-active-consumer"}) {
			t.Errorf("%+v", p)
		}
	})
}

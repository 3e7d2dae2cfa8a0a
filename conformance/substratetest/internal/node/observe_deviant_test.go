package node

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// ofEach makes a hook of what is done about one deed.
func ofEach[D ~[]*driver.Effect](instead func(*bridge.Node, *driver.Effect) D) func(*bridge.Node, driver.Effects) driver.Effects {
	return func(n *bridge.Node, did driver.Effects) (out driver.Effects) {
		for _, d := range did {
			out = append(out, instead(n, d)...)
		}
		return out
	}
}

// deedwise has something else done for each deed.
func deedwise(instead func(*bridge.Node, *driver.Effect) []*driver.Effect) bridge.Hooks {
	return bridge.Hooks{Did: ofEach(instead)}
}

// A measuring says what becomes of a measurement.
type measuring func(*driver.Measurement) []driver.Measurement

// measured has a node tell something else of what it measures.
func measured(what measuring) func() bridge.Hooks {
	return replying(func(r *driver.SignalsReply) {
		out := []driver.Measurement{}
		for i := range r.Measures {
			out = append(out, what(&r.Measures[i])...)
		}
		r.Measures = out
	})
}

// replying changes what an operation replies, as far as it is of a type.
func replying[R any](change func(*R)) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Reply: func(_ string, v any, err error) (any, error) {
			if r, ok := v.(R); ok {
				change(&r)
				v = r
			}
			return v, err
		}}
	}
}

// named is a measuring of the metric of a name, without its prefix.
func named(name string, what measuring) measuring {
	return func(m *driver.Measurement) []driver.Measurement {
		if strings.TrimPrefix(m.Name, "substrate.") != name {
			return []driver.Measurement{*m}
		}
		return what(m)
	}
}

// The measurings of most deviants.
func twice(m *driver.Measurement) []driver.Measurement { return []driver.Measurement{*m, *m} }
func never(*driver.Measurement) []driver.Measurement   { return nil }

// asIf tells of a metric as of another.
func asIf(name string) measuring {
	return func(m *driver.Measurement) []driver.Measurement {
		m.Name = "substrate." + name
		return []driver.Measurement{*m}
	}
}

// counting counts something when a deed is done.
func counting(name string, when func(*driver.Effect) bool) func() bridge.Hooks {
	return func() bridge.Hooks {
		seen := map[string]bool{}
		return deedwise(func(n *bridge.Node, d *driver.Effect) []*driver.Effect {
			key := string(d.Octets)
			if when(d) || name == "ops.enqueued" && d.Kind == driver.DidTransmit && seen[key] && wire.Decode(d.Octets).Durable() {
				n.Seen.Got.Measures = append(n.Seen.Got.Measures, driver.Measurement{Name: "substrate." + name, As: "count", Value: 1})
			}
			seen[key] = true
			return []*driver.Effect{d}
		})
	}
}

// arriving counts something when a frame comes.
func arriving(name string, when func(*wire.Frame) bool) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
			if when(f) {
				n.Seen.Got.Measures = append(n.Seen.Got.Measures, driver.Measurement{Name: "substrate." + name, As: "count", Value: 1, Labels: map[string]string{"verb": f.Kind()}})
			}
			return f
		}}
	}
}

// refusals are deeds that say of a commit that it was refused.
func refusals(d *driver.Effect) bool { return d.Kind == driver.DidRefused }

// bounces are errs on the wire that are no ops, answers those that are.
func bounces(d *driver.Effect) bool { return is(d, "err") && wire.Decode(d.Octets).Bounce() }
func errs(d *driver.Effect) bool    { return is(d, "err") && !wire.Decode(d.Octets).Bounce() }

// measureDeviants measure something else, or at another time.
func measureDeviants() []nodeDeviant {
	plus := func(by float64) measuring {
		return func(m *driver.Measurement) []driver.Measurement {
			m.Value += by
			return []driver.Measurement{*m}
		}
	}
	label := func(name, value string) measuring {
		return func(m *driver.Measurement) []driver.Measurement {
			m.Labels[name] = value
			return []driver.Measurement{*m}
		}
	}
	return []nodeDeviant{
		{law: "SUBSTRATE-OBSERVE-003", name: "counts each enqueue twice", hooks: measured(named("ops.enqueued", twice))},
		{law: "SUBSTRATE-OBSERVE-003", name: "counts resends as enqueued", hooks: counting("ops.enqueued", func(*driver.Effect) bool { return false })},
		{law: "SUBSTRATE-OBSERVE-003", name: "counts failed writes as enqueued", hooks: counting("ops.enqueued", refusals)},
		{law: "SUBSTRATE-OBSERVE-003", name: "counts each call as enqueued", hooks: func() bridge.Hooks {
			return bridge.Hooks{Op: func(n *bridge.Node, op string) {
				if op == "send" || op == "open" {
					n.Seen.Got.Measures = append(n.Seen.Got.Measures, driver.Measurement{Name: "substrate.ops.enqueued", As: "count", Value: 1})
				}
			}}
		}},
		{law: "SUBSTRATE-OBSERVE-003", name: "counts stale acks", hooks: arriving("ops.acked", func(f *wire.Frame) bool { return f.Kind() == "ack" })},
		{law: "SUBSTRATE-OBSERVE-012", name: "counts answered rows as acked", hooks: measured(named("ops.answered", asIf("ops.acked")))},
		{law: "SUBSTRATE-OBSERVE-012", name: "counts no purge", hooks: measured(named("ops.purged", never))},
		{law: "SUBSTRATE-OBSERVE-011", name: "loses purged rows", hooks: measured(named("ops.purged", never))},
		{law: "SUBSTRATE-OBSERVE-011", name: "counts more than there is", hooks: measured(named("ops.enqueued", twice))},
		{law: "SUBSTRATE-OBSERVE-004", name: "is off by one", hooks: measured(named("outbox.depth", plus(1)))},
		{law: "SUBSTRATE-OBSERVE-005", name: "latencies with a ms too many", hooks: measured(func(m *driver.Measurement) []driver.Measurement {
			if m.As == "sample" {
				m.Value++
			}
			return []driver.Measurement{*m}
		})},
		{law: "SUBSTRATE-OBSERVE-005", name: "latencies by a clock that ran backwards", only: "observe/ack-latency-after-*", hooks: measured(func(m *driver.Measurement) []driver.Measurement {
			if m.As == "sample" {
				m.Value = -m.Value - 1
			}
			return []driver.Measurement{*m}
		})},
		{law: "SUBSTRATE-OBSERVE-005", name: "answer latencies of acks", hooks: measured(func(m *driver.Measurement) []driver.Measurement {
			if m.Name == "substrate.ack.latency_ms" {
				m.Name = "substrate.answer.latency_ms"
			}
			return []driver.Measurement{*m}
		})},
		{law: "SUBSTRATE-OBSERVE-006", name: "ingress by no verb", hooks: measured(named("ingress.op", label("verb", "op")))},
		{law: "SUBSTRATE-OBSERVE-006", name: "ingress of everything", hooks: arriving("ingress.op", func(*wire.Frame) bool { return true })},
		{law: "SUBSTRATE-OBSERVE-007", name: "no duplicates", hooks: measured(named("dedupe.duplicate", never))},
		{law: "SUBSTRATE-OBSERVE-007", name: "deferred frames as duplicates", hooks: measured(named("seq.deferred", asIf("dedupe.duplicate")))},
		{law: "SUBSTRATE-OBSERVE-007", name: "each ack is of a duplicate", hooks: counting("dedupe.duplicate", func(d *driver.Effect) bool { return is(d, "ack") })},
		{law: "SUBSTRATE-OBSERVE-008", name: "names the object of a denial", hooks: measured(named("authorize.denied", label("obj", "o")))},
		{law: "SUBSTRATE-OBSERVE-008", name: "bounces as denials", hooks: counting("authorize.denied", bounces)},
		{law: "SUBSTRATE-OBSERVE-009", name: "each bounce twice", hooks: measured(named("bounce", twice))},
		{law: "SUBSTRATE-OBSERVE-009", name: "answers as bounces", hooks: counting("bounce", errs)},
		{law: "SUBSTRATE-OBSERVE-009", name: "futile by no code", hooks: measured(named("futile", label("code", "closed_or_not")))},
		{law: "SUBSTRATE-OBSERVE-010", name: "no end", hooks: measured(named("conn.ended", never))},
		{law: "SUBSTRATE-OBSERVE-010", name: "each connection is ready twice", hooks: measured(named("conn.ready", twice))},
	}
}

// observerDeviants do with their observers what they should not.
func observerDeviants() []nodeDeviant {
	watched := func(n *bridge.Node, word string) bool { return slices.Contains(n.Request.Observe, word) }
	return []nodeDeviant{
		{law: "SUBSTRATE-OBSERVE-002", name: "acks nothing while it is observed otherwise", hooks: func() bridge.Hooks {
			return deedwise(func(n *bridge.Node, d *driver.Effect) []*driver.Effect {
				if len(n.Request.Observe) > 0 && is(d, "ack") {
					return nil
				}
				return []*driver.Effect{d}
			})
		}},
		{law: "SUBSTRATE-OBSERVE-002", name: "a panic ends the turn of all", only: "observe/later-members-run", hooks: func() bridge.Hooks {
			return deedwise(func(n *bridge.Node, d *driver.Effect) []*driver.Effect {
				if watched(n, "panics") {
					n.Seen.Got.Measures = nil
				}
				return []*driver.Effect{d}
			})
		}},
		{law: "SUBSTRATE-OBSERVE-001", name: "measures for nobody", only: "observe/none-is-told-nothing", hooks: counting("conn.ready", func(*driver.Effect) bool { return true })},
		{law: "SUBSTRATE-OBSERVE-001", name: "members in another order", only: "observe/composite", hooks: measured(func(m *driver.Measurement) []driver.Measurement {
			m.By = (m.By + 1) % 3
			return []driver.Measurement{*m}
		})},
		{law: "SUBSTRATE-OBSERVE-001", name: "one member is left out", only: "observe/composite", hooks: replying(func(r *driver.SignalsReply) {
			r.Events = slices.DeleteFunc(r.Events, func(e driver.SeenEvent) bool { return e.By == 2 })
		})},
		{law: "SUBSTRATE-OBSERVE-001", name: "events of one level", only: "observe/events", hooks: replying(func(r *driver.SignalsReply) {
			for i := range r.Events {
				r.Events[i].Level = "info"
			}
		})},
		{law: "SUBSTRATE-OBSERVE-001", name: "spans without an end", only: "observe/spans", hooks: replying(func(r *driver.SignalsReply) {
			r.Spans = slices.DeleteFunc(r.Spans, func(s driver.SeenSpan) bool { return s.Ends })
		})},
	}
}

// sinkDeviants have sinks that are not bounded, or lose what is in them.
func sinkDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-OBSERVE-013", name: "keeps every series", hooks: replying(func(r *driver.SinkReply) { r.Kept, r.Dropped = r.Kept+r.Dropped, 0 })},
		{law: "SUBSTRATE-OBSERVE-013", name: "keeps every set", only: "observe/telemetry-sink-is-bounded", hooks: replying(func(r *driver.SinkReply) { r.Kept = r.Handed })},
		{law: "SUBSTRATE-OBSERVE-013", name: "begins anew when it is full", only: "observe/memory-sink-goes-on", hooks: replying(func(r *driver.SinkReply) {
			for i := range r.Series {
				r.Series[i].Value = 1
			}
		})},
		{law: "SUBSTRATE-OBSERVE-013", name: "has room for nothing", only: "observe/memory-sink-makes-room", hooks: replying(func(r *driver.SinkReply) { r.Dropped = 10 })},
		{law: "SUBSTRATE-OBSERVE-001", name: "a snapshot that is no copy", only: "observe/snapshot", hooks: replying(func(r *driver.SinkReply) {
			for i := range r.Series {
				r.Series[i].Value = 0
			}
		})},
	}
}

package tab

import "github.com/assay/assay/conformance/databustest/internal/driver"

func beatsNoMore(t *driver.T, leave func(*driver.Tab) driver.Effects) {
	const law = "DATABUS-HEARTBEAT-003"
	o, a, _, _ := ownedByA(t, driver.OriginRequest{}, "x")
	o.Pass(1000)
	leave(a)
	o.Drain()
	did := o.Advance(60_000).By(a)
	t.Equal(law, "what it does in a minute", "nothing", did.Of(driver.DidWrite, driver.DidRemove, driver.DidPost).String())
	_, found := o.Snapshot().Worker(a)
	t.Equal(law, "whether the worker record exists after pagehide or stop", false, found)
}

// ticks returns the distinct times at which a worker record was written, in ms from the start of the case.
func ticks(ds driver.Effects) []int64 {
	var at []int64
	for _, d := range ds.Family("worker") {
		if d.Kind == driver.DidWrite && (len(at) == 0 || at[len(at)-1] != d.At-driver.StartTime) {
			at = append(at, d.At-driver.StartTime)
		}
	}
	return at
}

func beatsAnew(t *driver.T) {
	o := t.Origin()
	a := o.Tab("A")
	o.Pass(1000)
	a.PageHide()
	t.Equal("DATABUS-HEARTBEAT-003", "when it writes while it is away", 0, len(ticks(o.Pass(4700))))
	a.PageShow()
	o.Drain()
	t.Equal("DATABUS-HEARTBEAT-001", "when it writes afterwards", []int64{8700, 11_700}, ticks(o.Pass(8999)))
	r, _ := o.Snapshot().Worker(a)
	t.Equal("DATABUS-RECORD-004", "registeredAt in the worker record", driver.StartTime+5700, r.RegisteredAt)
}

func beatsOnce(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-003"
	o := t.Origin()
	a := o.Tab("A")
	o.Pass(2000)
	a.PageHide()
	o.Pass(500)
	a.PageShow()
	o.Drain()
	t.Equal(law, "when it writes", []int64{5500, 8500}, ticks(o.Pass(8000)))
}

// pinged asks at which times a tab pings its SharedWorker.
func pinged(t *driver.T, interval string, until int64) driver.BackendPingReply {
	var r driver.BackendPingReply
	t.MustAsk("backend-ping", driver.BackendPingRequest{Interval: interval, Until: until}, &r)
	return r
}

func pings(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-004"
	t.Equal(law, "the PINGs of 9999 ms", []int64{}, append([]int64{}, pinged(t, "", 9999).Pings...))
	t.Equal(law, "the PINGs of 30000 ms", []int64{10_000, 20_000, 30_000}, pinged(t, "", 30_000).Pings)
	t.Equal(law, "the PINGs of an interval of 250 ms", []int64{250, 500, 750}, pinged(t, "250", 999).Pings)
}

func pingIntervals(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-004"
	r := pinged(t, "Infinity", 1_000_000)
	t.Check(!r.Refused && len(r.Pings) == 0, law, "an infinite interval sends no PING", "none", driver.JSON(r))
	for _, interval := range []string{"0", "-1", "-Infinity", "NaN"} {
		r := pinged(t, interval, 100_000)
		t.Check(r.Refused && len(r.Pings) == 0, law, "an interval of "+interval+" is refused", "refused", driver.JSON(r))
	}
}

// ports asks when a SharedWorker ends its ports, given the messages that arrive on them.
func ports(t *driver.T, until int64, messages ...driver.PortMessage) []driver.PortEnded {
	var r driver.BackendPortsReply
	t.MustAsk("backend-ports", driver.BackendPortsRequest{Until: until, Messages: messages}, &r)
	t.Check(!r.Refused, "", "the default interval is taken", "taken", "refused")
	return append([]driver.PortEnded{}, r.Ended...)
}

func reaps(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-004"
	silent := driver.PortMessage{At: 100, Port: "silent"}
	talks := []driver.PortMessage{silent, {At: 200, Port: "talks"}, {At: 10_200, Port: "talks"}, {At: 20_200, Port: "talks"}, {At: 30_200, Port: "talks"}}
	t.Equal(law, "what ends within 30100 ms", []driver.PortEnded{}, ports(t, 30_100, talks...))
	got := ports(t, 40_100, talks...)
	if !t.Check(len(got) == 2, law, "a silent port and its session end, and no other", "the port named silent and its session close", driver.JSON(got)) {
		return
	}
	for n, what := range []string{"port", "session"} {
		t.Equal(law, "whose port or session ends", "silent", got[n].Port)
		t.Equal(law, "the port goes before the session", what, got[n].What)
		t.Check(got[n].At > 30_100 && got[n].At <= 40_100, law, "the port and its session close at the first sweep after 30000 ms of silence",
			"at most one interval later",
			driver.JSON(got[n]))
	}
}

func reapsAtTheEdge(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-004"
	t.Equal(law, "what ends at exactly 30000 ms of silence", []driver.PortEnded{}, ports(t, 30_000, driver.PortMessage{At: 0, Port: "a"}))
	got := ports(t, 40_000, driver.PortMessage{At: 0, Port: "a"})
	t.Check(len(got) == 2 && got[0].At > 30_000, law, "a silent port is closed at the first sweep after 30000 ms",
		"the port and its session close", driver.JSON(got))
	t.Equal(law, "ports closed by 59999 ms after a message at 29999 ms",
		[]driver.PortEnded{}, ports(t, 59_999, driver.PortMessage{At: 0, Port: "a"}, driver.PortMessage{At: 29_999, Port: "a"}))
	t.Equal(law, "ports closed by 60000 ms after a message at 30000 ms",
		[]driver.PortEnded{}, ports(t, 60_000, driver.PortMessage{At: 0, Port: "a"}, driver.PortMessage{At: 30_000, Port: "a"}))
	got = ports(t, 60_000, driver.PortMessage{At: 0, Port: "a"}, driver.PortMessage{At: 0, Port: "b"}, driver.PortMessage{At: 25_000, Port: "b"})
	t.Check(len(got) == 4 && got[0].Port == "a" && got[2].Port == "b" && got[2].At > 55_000, law, "each port has its own idle timeout",
		"port a closes first, port b after 55000 ms", driver.JSON(got))
}

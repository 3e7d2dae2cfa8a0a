package sseserver

import (
	"runtime"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
)

// BenchmarkSoundFeed runs the whole suite over loopback. The memory is all that the process has ever taken, with that of the feed.
func BenchmarkSoundFeed(b *testing.B) {
	for _, size := range []struct {
		name         string
		times, queue int
	}{{"default limits", 1, 1000}, {"ten times", 10, 1 << 30}} {
		b.Run(size.name, func(b *testing.B) {
			p := appProfile
			p.Limits = p.LimitsOrDefaults()
			p.Limits.Events *= size.times
			p.Limits.Streams *= size.times
			cfg := conformance.Config{Profile: conformance.Profile{Sections: []conformance.Section{wire.Section{HTTP: p}}}}
			cfg.Profile.Deadlines.Case = conformance.Duration(time.Duration(size.times) * cfg.Profile.Timing().Case)
			for b.Loop() {
				address, stop, err := Serve(b.Context(), &app{queue: size.queue})
				if err != nil {
					b.Fatal(err)
				}
				cfg.Target = suitetest.Target(b, "http://"+address)
				res, err := conformance.Run(b.Context(), Suite(), cfg)
				stop()
				if err != nil {
					b.Fatal(err)
				}
				if res.Footer.Exit != conformance.ExitHeld {
					b.Fatalf("a sound feed gets %v", res.Footer.Counts)
				}
			}
			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.Sys)/1e6, "MB")
		})
	}
}

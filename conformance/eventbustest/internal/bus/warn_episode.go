package bus

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
)

// busWarnEpisodeCases are about when a second warning may come.
func busWarnEpisodeCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/bus/warn/one-warning-for-a-fill",
			Title:    "filling up to the cap warns once",
			Laws:     []string{"EVENTBUS-WARN-003"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				for _, limit := range []int{4, 8, 16, 100, 256} {
					bus := b.New(driver.BusSettings{})
					sub := bus.Subscribe(driver.MaxQueued(limit))
					bus.Burst(limit)
					b.Equal("EVENTBUS-WARN-003", fmt.Sprintf("all events above the line of %d belong to one episode", limit), 1, warnings(sub.Drain()))
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/second-dimension-is-silent",
			Title:    "frames reach their line, then octets, and the other way round",
			Laws:     []string{"EVENTBUS-WARN-003"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				data := filling(b)
				for _, c := range []struct {
					first string
					sizes []int
					want  string
				}{
					{"frames", []int{100, 100, 100, 500}, "10..12 slow_client_warning 13 parked"},
					{"octets", []int{800, 100, 100}, "10 slow_client_warning 11 12 parked"},
				} {
					bus := twoDigits(b, driver.BusSettings{MaxQueuedBytes: 1000})
					sub := bus.Subscribe(driver.MaxQueued(4))
					for _, size := range c.sizes {
						bus.Publish(data(size))
					}
					b.Sees("EVENTBUS-WARN-003", c.first+" reach their line first, the others later", sub.Drain(), c.want)
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/hovering-at-the-line",
			Title:    "a queue that goes below its line and back without coming down",
			Laws:     []string{"EVENTBUS-WARN-003"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				sub := bus.Subscribe(driver.MaxQueued(8))
				bus.Burst(6)
				sub.Next(1)
				seen := 0
				for range 20 {
					bus.Burst(2)
					seen += warnings(sub.Next(2))
				}
				b.Equal("EVENTBUS-WARN-003", "5 of 8 is below the line and above the line of re-arming", 1, seen+warnings(sub.Drain()))
			}),
		},
		{
			ID:       "eventbus/bus/warn/re-arms-at-the-reset-line",
			Title:    "cap 8, drained to 1, 2, 3 and 4, refilled",
			Laws:     []string{"EVENTBUS-WARN-005"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				for left := 4; left >= 1; left-- {
					b.AboutIf(left == 2 || left == 3, driver.RearmMoment).Equal("EVENTBUS-WARN-005", fmt.Sprintf("drained to %d of 8, the next publish makes %d", left, left+1),
						map[bool]int{true: 1, false: 0}[left+1 <= 3], secondWarnings(b, 8, 6, left))
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/re-arms-in-every-size",
			Title:    "caps 3 to 256, drained to just where the next publish re-arms, and one above",
			Laws:     []string{"EVENTBUS-WARN-004", "EVENTBUS-WARN-005"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				for _, c := range firstWarnings {
					// The largest count that is at most 0.375 of the cap.
					reset := 3 * c.limit / 8
					if reset == 0 {
						continue
					}
					b.AboutIf(8*reset == 3*c.limit, driver.RearmMoment).Equal("EVENTBUS-WARN-004", fmt.Sprintf("cap %d re-arms at %d", c.limit, reset), 1, secondWarnings(b, c.limit, c.warns, reset-1))
					b.About(driver.RearmMoment).Equal("EVENTBUS-WARN-005", fmt.Sprintf("cap %d drained to %d does not: the publish makes %d", c.limit, reset, reset+1), 0, secondWarnings(b, c.limit, c.warns, reset))
					if b.Port() {
						b.Equal("EVENTBUS-WARN-004", fmt.Sprintf("cap %d does not re-arm above %d", c.limit, reset), 0, secondWarnings(b, c.limit, c.warns, reset+1))
					}
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/draining-all-re-arms-with-the-next-publish",
			Title:    "four episodes, each drained completely",
			Laws:     []string{"EVENTBUS-WARN-005"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				sub := bus.Subscribe(driver.MaxQueued(4))
				for n := 0; n < 16; n += 4 {
					bus.Burst(4)
					b.Sees("EVENTBUS-WARN-005", "each episode has its own warning", sub.Next(5), fmt.Sprintf("%d..%d slow_client_warning %d ready", n+1, n+3, n+4))
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/octets-keep-it-armed-off",
			Title:    "few frames and too many octets, 3000 of 8000 and one octet above",
			Laws:     []string{"EVENTBUS-WARN-004"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				data := filling(b)
				for _, c := range lastForPorts(b, []struct{ held, push, want int }{{2000, 1000, 1}, {2000, 1001, 0}, {3001, 200, 0}}) {
					bus := twoDigits(b, driver.BusSettings{MaxQueuedBytes: 8000})
					sub := bus.Subscribe(driver.MaxQueued(8))
					bus.BurstOf(append(slices.Repeat([]string{data(200)}, 5), data(c.held))...)
					b.Sees("", "frames reach their line", sub.Next(5), "10..14 ready")
					bus.BurstOf(append([]string{data(c.push)}, slices.Repeat([]string{data(200)}, 4)...)...)
					b.AboutIf(c.held <= 3000, driver.RearmMoment).Equal("EVENTBUS-WARN-004", fmt.Sprintf("2 of 8 frames with %d of 8000 octets, then 6 frames", c.held+c.push), 1+c.want, warnings(sub.Drain()))
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/frames-keep-it-armed-off",
			Title:    "few octets and too many frames, 3 of 8 and one above",
			Laws:     []string{"EVENTBUS-WARN-004"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				data := filling(b)
				for _, c := range lastForPorts(b, []struct{ small, want int }{{2, 1}, {3, 0}, {4, 0}}) {
					bus := twoDigits(b, driver.BusSettings{MaxQueuedBytes: 8000})
					sub := bus.Subscribe(driver.MaxQueued(8))
					bus.BurstOf(append([]string{data(6000)}, slices.Repeat([]string{data(100)}, c.small)...)...)
					b.Sees("", "octets reach their line at once", sub.Next(2), "10 slow_client_warning ready")
					bus.BurstOf(data(100), data(6000))
					b.AboutIf(c.small <= 3, driver.RearmMoment).Equal("EVENTBUS-WARN-004", fmt.Sprintf("%d of 8 frames with %d of 8000 octets, then 6000 more octets", c.small+1, 100*(c.small+1)), c.want, warnings(sub.Drain()))
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/octets-re-arm-to-the-octet",
			Title:    "a second warning for octets, with the reset line at 3000 of 8000",
			Laws:     []string{"EVENTBUS-WARN-004"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				data := filling(b)
				for _, c := range lastForPorts(b, []struct{ push, want int }{{3000, 1}, {3001, 0}, {2999, 1}}) {
					bus := twoDigits(b, driver.BusSettings{MaxQueuedBytes: 8000})
					sub := bus.Subscribe(driver.MaxQueued(100))
					bus.BurstOf(data(6000))
					b.Sees("", "octets reach their line at once", sub.Next(2), "10 slow_client_warning ready")
					bus.BurstOf(data(c.push), data(max(3000, 6000-c.push)))
					b.AboutIf(c.push >= 3000, driver.RearmMoment).Equal("EVENTBUS-WARN-004", fmt.Sprintf("%d of 8000 octets, then at least 6000", c.push), c.want, warnings(sub.Drain()))
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/caps-1-and-2-re-arm-by-direct-delivery",
			Title:    "a full queue of 1 and 2, drained, refilled with and without a waiting consumer between",
			Laws:     []string{"EVENTBUS-WARN-006"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				for limit := 1; limit <= 2; limit++ {
					bus := b.New(driver.BusSettings{})
					sub := bus.Subscribe(driver.MaxQueued(limit))
					bus.Burst(limit)
					b.Equal("", "the first fill warns", 1, warnings(sub.Next(limit+1)))
					bus.Burst(limit)
					b.Equal("EVENTBUS-WARN-006", fmt.Sprintf("no buffered event is below 0.375 of %d", limit), 0, warnings(sub.Drain()))
					bus.Burst(1 + limit)
					b.Equal("EVENTBUS-WARN-006", "an event that is handed over leaves nothing buffered, which is", 1, warnings(sub.Drain()))
				}
			}),
		},
		{
			ID:       "eventbus/bus/warn/warnings-equal-a-model",
			Title:    "random fills and drains with mixed sizes: where the warnings are",
			Laws:     []string{"EVENTBUS-WARN-001", "EVENTBUS-WARN-003", "EVENTBUS-WARN-004"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				for round := range 8 {
					var want, seen string
					due := 0
					s := playQueueStory(b, round%2 == 0)
					for _, line := range s.lines {
						want, seen = want+" "+expanded(line[0]), seen+" "+expanded(line[1])
						due += countOf(driver.Tokens(line[0]), "slow_client_warning")
					}
					came := 0
					for _, got := range s.items {
						came += warnings(got)
					}
					law := "EVENTBUS-WARN-001"
					switch {
					case came > due:
						law = "EVENTBUS-WARN-003"
					case came < due:
						law = "EVENTBUS-WARN-004"
					}
					if !b.Equal(law, "warnings are where the thresholds put them", want, seen) {
						return
					}
				}
			}),
		},
	}
}

// lastForPorts returns the inputs of a case. The last has the same outcome whenever a bus re-arms, and only a port needs it, since
// the others cannot fail one.
func lastForPorts[I any](b *driver.T, inputs []I) []I {
	if b.Port() {
		return inputs
	}
	return inputs[:len(inputs)-1]
}

// secondWarnings fills a queue of a cap to its first warning, drains it until so many frames are left, refills it to the cap and
// returns how many further warnings came.
func secondWarnings(b *driver.T, limit, warns, left int) int {
	bus := b.New(driver.BusSettings{})
	sub := bus.Subscribe(driver.MaxQueued(limit))
	bus.Burst(warns)
	taken := sub.Next(warns - left)
	if left == 0 {
		// Behind the last event stands the warning.
		taken.Frames = append(taken.Frames, sub.Next(1).Frames...)
	}
	bus.Burst(limit - left)
	b.Equal("", "the refill fits", 1, bus.Subscribers())
	return warnings(taken) + warnings(sub.Drain()) - 1
}

// warnings returns how many warnings are among the items.
func warnings(got driver.Items) int { return len(got.Of("slow_client_warning")) }

func countOf(words []string, word string) int {
	n := 0
	for _, w := range words {
		if w == word {
			n++
		}
	}
	return n
}

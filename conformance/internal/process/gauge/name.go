package gauge

import (
	"regexp"
	"slices"
	"strings"
)

// A counter of the clients that have come behaves exactly like a list from which no client is ever removed. JSON has no types that tell
// them apart, and exporters declare many a counter as a gauge. That leaves the conventions for naming them.
var (
	// Words for what is kept on purpose, up to a bound that may be beyond Assay's rounds, and for what is no amount.
	keptWords = strings.Fields(`cache cached caches lru pool pooled ring history replay recent retained stored store disk journal log virtual
		max maximum peak highest limit capacity rate per average avg mean id seq sequence offset next last latest time timestamp uptime seconds`)
	// Words that make even a total one of the present.
	presentWords = strings.Fields(`active open current live alive pending inflight running waiting connected`)
	counterWords = strings.Fields(`total totals sum counter cumulative lifetime ever since all served accepted accepts handled opened closed created
		added removed started ended finished completed seen sent received written delivered published dropped evicted aborted joined left
		disconnects disconnected disconnections errors failed allocated mallocs frees enqueued dequeued requests hits calls visits
		connects opens closes resets aborts evictions subscribes subscribed unsubscribes unsubscribed commits committed`)
	heldWords = strings.Fields(`listener listeners subscriber subscribers subscriptions subs clients consumers watchers observers handlers callbacks
		goroutine goroutines threads tasks timers intervals handles descriptors fds sockets queues queued channels size length len kept held leaked`)
	// Those of a number that has to change while clients are connected.
	clientWords = strings.Fields(`listeners subscribers subscriptions subs clients consumers watchers observers connections sessions streams`)
	memoryWords = strings.Fields(`rss resident heap memory mem external buffers`)
	// Prefixes of the metrics of runtimes whose young generation alone may take gigabytes.
	lazyRuntimes = []string{"jvm_", "java_", "dotnet_"}
)

var wordOfName = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+`)

// byName returns a gauge with what its name says of it. declared says that its page calls it a gauge.
func byName(name string, declared bool) Gauge {
	metric, labels, _ := strings.Cut(name, "{")
	has := func(some []string) bool { return hasWord(metric, some) }
	g := Gauge{Bytes: has(memoryWords) && (!declared || has([]string{"bytes"}))}
	switch {
	case has(keptWords), has(counterWords) && !has(presentWords):
		g.Meaning = Growing
	// Some exporters put counters and gauges into one metric, as in connections{state="accepted"}.
	case namesCountedState(labels) && !has(presentWords):
		g.Meaning = Unknown
	case declared, has(presentWords), has(heldWords), g.Bytes:
		g.Meaning = Held
	}
	return g
}

var label = regexp.MustCompile(`(\w+)="((?:[^"\\]|\\.)*)"`)

// namesCountedState reports whether a label picks a counter out of its metric. A label that names a topic or a route says nothing of
// that, whatever words the name has.
func namesCountedState(labels string) bool {
	placeWords := strings.Fields(`topic channel queue destination stream subject room route path url endpoint handler name job instance tenant`)
	return slices.ContainsFunc(label.FindAllStringSubmatch(labels, -1), func(l []string) bool {
		return !hasWord(l[1], placeWords) && !strings.ContainsAny(l[2], "./:") && hasWord(l[2], counterWords)
	})
}

// Metric returns the name of a gauge without its labels.
func Metric(name string) string {
	metric, _, _ := strings.Cut(name, "{")
	return metric
}

// CountsClients reports whether a gauge is named like a number of clients.
func CountsClients(name string) bool { return hasWord(Metric(name), clientWords) }

func hasWord(text string, words []string) bool {
	return slices.ContainsFunc(wordOfName.FindAllString(text, -1), func(word string) bool { return slices.Contains(words, strings.ToLower(word)) })
}

func isOfLazyRuntime(name string) bool {
	return slices.ContainsFunc(lazyRuntimes, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

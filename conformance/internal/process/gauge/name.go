package gauge

import (
	"regexp"
	"slices"
	"strings"
)

// A counter of the clients that have come behaves exactly like a list from which no client is ever removed. JSON has no types that tell
// them apart, and exporters declare many a counter as a gauge. So for a number that never falls, only the conventions for names are left.
var (
	// Words for what is kept on purpose, up to a bound that may be beyond Assay's rounds, and for what is no amount.
	keptWords = strings.Fields(`cached pooled recent retained stored
		max maximum peak highest limit capacity per average avg mean id seq sequence offset last timestamp uptime seconds`)
	// The same, unless the name goes on to say what it counts: log_size is the size of a log, and log_subscribers are subscribers.
	subjectWords = strings.Fields(`cache caches lru pool ring history replay store disk journal log virtual rate next latest time`)
	// Words that make even a total one of the present.
	presentWords = strings.Fields(`active open current live alive pending inflight running waiting connected`)
	counterWords = strings.Fields(`total totals sum counter cumulative lifetime ever since all served accepted accepts handled opened closed created
		added removed started ended finished completed seen sent received written delivered published dropped evicted aborted joined left
		disconnects disconnected disconnections errors failed allocated mallocs frees enqueued dequeued requests hits calls visits
		connects opens closes resets aborts evictions subscribes subscribed unsubscribes unsubscribed commits committed`)
	// Things that a server holds for a client.
	thingWords = strings.Fields(`listeners subscribers subscriptions subs clients consumers watchers observers handlers callbacks
		goroutines threads tasks timers intervals handles descriptors fds sockets queues queued channels`)
	heldWords = slices.Concat(thingWords, strings.Fields(`listener subscriber goroutine size length len kept held leaked`))
	// What a name may count. The other words of heldWords also fit a cache, as in cache_size.
	countedWords = slices.Concat(thingWords, strings.Fields(`connections conns streams readers followers viewers peers backlog`))
	// Those of a number that has to change while clients are connected.
	clientWords = strings.Fields(`listeners subscribers subscriptions subs clients consumers watchers observers connections sessions streams`)
	memoryWords = strings.Fields(`rss resident heap memory mem external buffers`)
	unitWords   = strings.Fields(`bytes seconds`)
	// Prefixes of the metrics of runtimes whose young generation alone may take gigabytes.
	lazyRuntimes = []string{"jvm_", "java_", "dotnet_"}
)

var wordOfName = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+`)

// byName returns a gauge with what its name says of it. declared says that its page calls it a gauge. No name takes such a count out of
// the test: if the name contradicts the page, the meaning is Unknown, and what the number does has to decide.
func byName(name string, declared bool) Gauge {
	metric, labels, _ := strings.Cut(name, "{")
	has := func(some []string) bool { return hasWord(metric, some) }
	g := Gauge{Bytes: has(memoryWords) && (!declared || has([]string{"bytes"}))}
	seemsToGrow := has(keptWords) || hasWord(fromCounted(metric), subjectWords) || has(counterWords) && !has(presentWords)
	switch {
	// Bytes and seconds rise and fall by themselves, which would pass for following the clients.
	case seemsToGrow && declared && !has(unitWords):
		g.Meaning = Unknown
	case seemsToGrow:
		g.Meaning = Growing
	// Some exporters put counters and gauges into one metric, as in connections{state="accepted"}.
	case namesCountedState(labels) && !has(presentWords):
		g.Meaning = Unknown
	case declared, has(presentWords), has(heldWords), g.Bytes:
		g.Meaning = Held
	}
	return g
}

// fromCounted returns a name from the last word on that says what it counts, or all of it if it has no such word. The words before
// that one name a program or a channel.
func fromCounted(metric string) string {
	for _, at := range slices.Backward(wordOfName.FindAllStringIndex(metric, -1)) {
		if hasWord(metric[at[0]:at[1]], countedWords) {
			return metric[at[0]:]
		}
	}
	return metric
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

package server

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

const leavingGenerator = "stomp/server/fuzz/leaving"

// durables gives the reference durable subscriptions, one for each topic, by keeping the topic's messages in a queue.
type durables struct {
	header string // that names one
	// erases reports whether a frame deletes the subscription of its connection by mistake; nil: none does.
	erases func(f *passing, before []string) bool

	mu     sync.Mutex
	queues map[string]string // by topic
	made   int
}

func (d *durables) fault() fault {
	type session struct {
		topic, queue string
		commands     []string
	}
	d.queues = map[string]string{}
	return fault{apply: perLink(func(s *session, _ *link, f *passing) {
		d.mu.Lock()
		defer d.mu.Unlock()
		destination, named := f.Get("destination"), f.Get(d.header) != ""
		switch {
		case f.is("SUBSCRIBE") && named:
			if d.queues[destination] == "" {
				d.made++
				d.queues[destination] = fmt.Sprint("/queue/kept-", d.made)
			}
			s.topic, s.queue = destination, d.queues[destination]
			f.set("destination", s.queue)
		case f.is("SUBSCRIBE"):
			s.topic = destination
		case f.is("SEND") && d.queues[destination] != "":
			f.set("destination", d.queues[destination])
		case f.is("MESSAGE") && destination == s.queue:
			f.set("destination", s.topic)
		case f.is("UNSUBSCRIBE") && named, d.erases != nil && d.erases(f, s.commands):
			delete(d.queues, s.topic)
		}
		s.commands = append(s.commands, f.Command)
	})}
}

func atUnsubscribe(f *passing, _ []string) bool { return f.is("UNSUBSCRIBE") }

// exclusiveConsumers lets only the first exclusive subscriber of a queue reach it, until that one leaves.
func exclusiveConsumers(bug string) fault {
	var holders sync.Map
	return fault{apply: perLink(func(queue *string, l *link, f *passing) {
		switch {
		case f.is("SUBSCRIBE") && f.Get("activemq.exclusive") != "":
			*queue = f.Get("destination")
			if holder, held := holders.LoadOrStore(*queue, l); held && (!holder.(*link).gone.Load() || bug == "waits for DISCONNECT") {
				f.set("destination", "/topic/standing-by")
			} else {
				holders.Store(*queue, l)
			}
		case f.is("UNSUBSCRIBE") && bug == "anybody releases":
			holders.Delete(*queue)
		case f.is("UNSUBSCRIBE", "DISCONNECT"):
			holders.CompareAndDelete(*queue, l)
		}
	})}
}

// duplicateDetection drops a message whose id it has seen.
func duplicateDetection(forgetsWithSender bool) fault {
	var senders sync.Map
	return fault{apply: on("SEND", func(l *link, f *passing) {
		if id := f.Get("_AMQ_DUPL_ID"); id != "" {
			if first, seen := senders.LoadOrStore(id, l); seen && (!forgetsWithSender || !first.(*link).gone.Load()) {
				f.set("destination", "/topic/nowhere")
			}
		}
	})}
}

// allLeavings has time for every play. The generator ends when it has made them.
func allLeavings(t *testing.T, faults ...fault) (*conformance.Result, []report.Defect) {
	t.Helper()
	cfg := fuzzing("leaving", 0)
	cfg.Target, cfg.For = faultyWith(t, broker.Config{HeartBeat: heartbeat.Pair{Want: 500}}, faults...), 30*time.Minute
	res := suitetest.Whole(t, Suite().Campaign(), cfg, time.Hour)
	return res, report.Join(nil, res).Summary().Targets[0].Defects
}

func TestAFeatureThatDependsOnHowAClientLeavesIsOneDefect(t *testing.T) {
	t.Parallel()
	inTransaction := func(f *passing, before []string) bool { return f.is("DISCONNECT") && slices.Contains(before, "BEGIN") }
	for headline, f := range map[string]fault{
		"durable stops working when a client sends UNSUBSCRIBE without durable-subscription-name and disconnects": (&durables{
			header: "durable-subscription-name", erases: atUnsubscribe,
		}).fault(),
		"durable stops working when a client disconnects with an open transaction": (&durables{
			header: "durable-subscription-name", erases: inTransaction,
		}).fault(),
		"exclusive-consumer stops working when a client sends UNSUBSCRIBE and disconnects while another subscriber stays": exclusiveConsumers("anybody releases"),
		"duplicate-detection stops working when a client disconnects after its SEND":                                      duplicateDetection(true),
		"exclusive-consumer stops working when a client closes its connection without DISCONNECT before the next subscriber comes": exclusiveConsumers(
			"waits for DISCONNECT"),
	} {
		virtual.Run(t, headline, func(t *testing.T) {
			res, defects := allLeavings(t, f)
			if len(defects) != 1 || defects[0].Headline != "The feature "+headline || defects[0].Verdict != conformance.Lax {
				t.Fatalf("%v:%s", res.Footer.Counts, headlines(defects))
			}
			found := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Lax })]
			replay := func(faults ...fault) conformance.CaseResult {
				return suitetest.One(t, Suite().Campaign(), conformance.Config{Target: faulty(t, faults...), Steps: found.ReplaySteps}, leavingGenerator)
			}
			if again := replay(f); again.Verdict != conformance.Lax || again.Findings[0].Headline != defects[0].Headline {
				t.Error("the replay:", suitetest.Told(again))
			}
			if without := replay(); without.Verdict != conformance.Inconclusive {
				t.Error("the replay on a broker without the feature:", suitetest.Told(without))
			}
		})
	}
}

func TestSoundFeaturesPassEveryLeavingAndNothingRemains(t *testing.T) {
	t.Parallel()
	for name, d := range map[string]*durables{
		"UNSUBSCRIBE detaches":                    {header: "durable-subscription-name"},
		"UNSUBSCRIBE erases, and is undocumented": {header: "activemq.subscriptionName", erases: atUnsubscribe},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			res, defects := allLeavings(t, d.fault(), exclusiveConsumers(""), duplicateDetection(false))
			got := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == leavingGenerator })]
			var decided, total, spellings int
			for _, n := range got.Notes {
				if n.Key == "plays" {
					_, _ = fmt.Sscanf(n.Value, "%d of %d decided; spellings of features: %d", &decided, &total, &spellings) // they stay 0, which fails below
				}
			}
			if len(defects) > 0 || got.Verdict != conformance.Pass || decided != total || spellings != 4 {
				t.Errorf("%s, %v:%s", got.Verdict, got.Notes, headlines(defects))
			}
			if d.made == 0 || len(d.queues) > 0 || strings.Contains(res.Footer.Remains, "failed") {
				t.Errorf("%d of %d durable subscriptions remain; %s", len(d.queues), d.made, res.Footer.Remains)
			}
		})
	}
}

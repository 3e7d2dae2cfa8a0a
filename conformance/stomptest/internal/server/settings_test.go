package server

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/mustdecide"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A vendor gives the reference some features as their vendors document them, with at most one bug. Wherever a setting can matter, it does.
type vendor struct {
	bug string

	mu       sync.Mutex
	subs     []*vendorSubscription
	senders  map[string]*link  // by destination and body
	declared map[string]string // the arguments of each queue
	deleted  map[string]bool   // queues with auto-delete whose last subscriber has left
	durable  map[string]bool   // by client and name
	clients  map[*link]string
	made     int // durable subscriptions
	returns  int // of subscribers to deleted queues
}

type vendorSubscription struct {
	*wire.Frame
	on        *link
	ended     bool
	delivered int
}

func newVendor(bug string) *vendor {
	return &vendor{
		bug: bug, senders: map[string]*link{}, declared: map[string]string{}, deleted: map[string]bool{}, durable: map[string]bool{},
		clients: map[*link]string{},
	}
}

func (v *vendor) target(t *testing.T) conformance.Target { return faulty(t, fault{apply: v.apply}) }

func (v *vendor) subscription(l *link, id string) *vendorSubscription {
	for _, sub := range slices.Backward(v.subs) {
		if sub.on == l && sub.Get("id") == id {
			return sub
		}
	}
	return &vendorSubscription{Frame: wire.NewFrame("SUBSCRIBE")}
}

func (v *vendor) apply(l *link, f *passing) {
	if v.refuses(l, f) {
		l.refuse(f)
	}
}

func (v *vendor) refuses(l *link, f *passing) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	destination := f.Get("destination")
	if f.is("SEND", "SUBSCRIBE") && strings.HasPrefix(destination, "/queue/") {
		arguments := fmt.Sprint(f.Get("auto-delete"), ",", f.Get("x-max-priority"), ",", f.Get("x-message-ttl"))
		if first, known := v.declared[destination]; known && first != arguments {
			return true
		}
		v.declared[destination] = arguments
	}
	switch f.Command {
	case "CONNECT":
		v.clients[l] = f.Get("client-id")
	case "SUBSCRIBE":
		return v.subscribe(l, f)
	case "UNSUBSCRIBE":
		sub := v.subscription(l, f.Get("id"))
		sub.ended, v.deleted[sub.Get("destination")] = true, sub.Get("auto-delete") == "true"
		delete(v.durable, v.clients[l]+" "+f.Get("durable-subscription-name"))
	case "SEND":
		v.senders[destination+string(f.Body)] = l
		if v.deleted[destination] {
			f.set("destination", "/topic/nowhere")
		}
	case "MESSAGE":
		v.deliver(l, f)
	}
	return false
}

func (v *vendor) subscribe(l *link, f *passing) (refused bool) {
	destination := f.Get("destination")
	if v.deleted[destination] {
		v.returns++
		if v.bug == "auto-delete" || v.bug == "auto-delete race" && v.returns%2 == 0 {
			return true
		}
	}
	if strings.HasPrefix(f.Get("selector"), "convert_") {
		return true
	}
	if name := f.Get("durable-subscription-name"); name != "" && destination != "" {
		v.durable[v.clients[l]+" "+name] = true
		v.made++
	}
	v.deleted[destination], v.subs = false, append(v.subs, &vendorSubscription{Frame: f.Frame, on: l})
	return false
}

func (v *vendor) deliver(l *link, f *passing) {
	sub, destination := v.subscription(l, f.Get("subscription")), f.Get("destination")
	sub.delivered++
	selector := sub.Get("selector")
	own := sub.Get("no-local") == "true" && v.senders[destination+string(f.Body)] == l
	undone := strings.HasPrefix(v.bug, "no-local") && strings.Contains(selector, "'red' OR ")
	first := slices.IndexFunc(v.subs, func(o *vendorSubscription) bool {
		return o.Get("destination") == destination && !o.ended && !o.on.gone.Load()
	})
	switch {
	case strings.Contains(selector, "assaycolour") && f.Get("assaycolour") != "red",
		strings.Contains(selector, "assaycount"), // to this vendor a header is a text, and no text is greater than a number
		(own || v.bug == "no-local that leaves out all" && sub.Get("no-local") == "true") && !undone,
		sub.Get("activemq.exclusive") == "true" && !sub.ended && first >= 0 && v.subs[first] != sub,
		v.bug == "prefetch" && sub.Get("activemq.prefetchSize") == "1" && !strings.HasPrefix(sub.Get("ack"), "client") && sub.delivered > 1,
		v.bug == "own" && sub.Get("x-shop") != "" && sub.delivered > 1:
		f.drop = true
	case v.bug == "pair" && f.Get("persistent") == "true" && f.Get("priority") != "":
		once := l.encode(f.Frame)
		f.set("message-id", f.Get("message-id")+"-copy")
		f.out = []string{once, l.encode(f.Frame)}
	}
}

// withSettings plays one round of some generators, or else the cases.
func withSettings(t *testing.T, suite *conformance.Suite, cfg conformance.Config, only string) (*conformance.Result, []report.Defect) {
	t.Helper()
	cfg.Selection.Only = []string{only}
	if cfg.Sessions > 0 {
		suite, cfg.For = suite.Campaign(), 1
	}
	res := suitetest.Whole(t, suite, cfg, time.Hour)
	return res, report.Join(nil, res).Summary().Targets[0].Defects
}

func TestABugThatNeedsASettingIsOneDefectThatNamesIt(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, c := range []struct {
		bug, only string
		sessions  int
		verdict   conformance.Verdict
		headline  string
	}{
		{"prefetch", "settings/*", 0, conformance.Fail, "^Does not deliver a message when SUBSCRIBE has activemq.prefetchSize:1 under ack:auto"},
		{"prefetch", "varied/settings", 150, conformance.Fail, "when SUBSCRIBE has activemq.prefetchSize:1 under ack:auto$"},
		{"auto-delete", "fuzz/settings", 70, conformance.Lax, "^Answers a valid SUBSCRIBE with ERROR when SUBSCRIBE has auto-delete:true and a subscription is ended$"},
		{"auto-delete race", "fuzz/settings", 70, conformance.Lax, "^Answers a valid SUBSCRIBE with ERROR when SUBSCRIBE has auto-delete:true"},
		{"no-local", "varied/features", 300, conformance.Lax, "^The feature no-local stops working when SUBSCRIBE has a selector with OR$"},
		{"no-local that leaves out all", "varied/features", 300, conformance.Lax, "^The feature no-local stops working when SUBSCRIBE has a selector with OR$"},
		{"pair", "fuzz/settings", 400, conformance.Fail, "^Delivers a message twice when SEND has .*(persistent.*priority|priority.*persistent)"},
	} {
		virtual.Run(t, c.bug+" in "+c.only, func(t *testing.T) {
			_, defects := withSettings(t, Suite(), conformance.Config{Target: newVendor(c.bug).target(t), Sessions: c.sessions}, c.only)
			if len(defects) != 1 || defects[0].Verdict != c.verdict || !regexp.MustCompile(c.headline).MatchString(defects[0].Headline) {
				t.Errorf("want one %s like %q:%s", c.verdict, c.headline, headlines(defects))
			}
		})
	}
}

func TestWhatAVendorDocumentsIsNoFindingAndNothingRemains(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		v := newVendor("")
		cfg := conformance.Config{Target: v.target(t), Sessions: testtier.Pick(300, 2000), Seed: testtier.Seed()}
		t.Log("seed", cfg.Seed)
		cfg.Profile.Deadlines.Case = conformance.Duration(10 * time.Minute) // all sessions are in one round
		res, defects := withSettings(t, Suite(), cfg, "{fuzz,varied}/{settings,features}")
		if len(defects) > 0 || res.Footer.Counts[conformance.Pass] != 3 {
			t.Errorf("seed %d: %v:%s", cfg.Seed, res.Footer.Counts, headlines(defects))
		}
		for _, c := range res.Cases {
			if c.Verdict == conformance.Inconclusive {
				t.Errorf("%s: %s", c.ID, suitetest.Told(c))
			}
		}
		if v.made == 0 || len(v.durable) > 0 || strings.Contains(res.Footer.Remains, "could not") || strings.Contains(res.Footer.Remains, "failed") {
			t.Errorf("%d of %d durable subscriptions remain; %s", len(v.durable), v.made, res.Footer.Remains)
		}
		named := func(label string) result.Setting {
			all := res.Footer.Search.Settings
			return all[slices.IndexFunc(all, func(s result.Setting) bool { return strings.HasSuffix(s.Name, label) })]
		}
		for label, why := range map[string]string{"on a number": "delivers nothing", "on a converted number": "refuses it"} {
			if s := named(label); !strings.Contains(s.NotUsed, why) || s.Sessions > 0 {
				t.Errorf("%+v", s)
			}
		}
		if s := named("persistent:true"); s.Met[named("priority:7").Name] == 0 {
			t.Errorf("%+v", s)
		}
		if _, canMeet := named("auto-delete:true").Met[named("no-local:true").Name]; canMeet {
			t.Error("a setting for queues can meet one for topics")
		}
	})
}

func TestASettingThatSilencesItsConnectionDoesNotPass(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var silenced sync.Map
		silences := fault{apply: func(l *link, f *passing) {
			if f.is("SUBSCRIBE") && f.Get("prefetch-count") == "0" {
				silenced.Store(l, true)
			}
			_, f.drop = silenced.Load(l)
		}}
		res, _ := withSettings(t, Suite(), conformance.Config{Target: faulty(t, silences)}, "settings/prefetch")
		if f := res.Footer; f.Counts[conformance.Inconclusive] != 1 || !strings.Contains(res.UnfitForBaseline(), "prefetch-count:0") {
			t.Errorf("%v, and no baseline is written since %q", f.Counts, res.UnfitForBaseline())
		}
	})
}

// The other cases report these faults, under headlines that name no setting.
func TestAFaultThatNeedsNoSettingIsNotPutDownToOne(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	tally := mustdecide.Require(t)
	for _, f := range testtier.Sample(allFaults(), 12) {
		virtual.Run(t, f.name, func(t *testing.T) {
			cfg := conformance.Config{Target: faulty(t, f)}
			cfg.Profile.Deadlines = shortDeadlines
			res, _ := withSettings(t, Suite(), cfg, "settings/*")
			tally.Add(res.Cases)
			for _, c := range res.Cases {
				// Those cases do not run here, so one that has met the fault must not pass.
				if c.LeftToOthers != "" && c.Verdict == conformance.Inconclusive {
					continue
				}
				if strings.Contains(c.ID, "/settings/") && (c.Verdict == conformance.Fail || c.Verdict == conformance.Lax || c.Verdict == conformance.Inconclusive || c.LeftToOthers != "") {
					t.Error(c.ID, suitetest.Told(c))
				}
			}
		})
	}
}

func TestASessionThatBreaksTheConditionOfItsSettingShowsNothing(t *testing.T) {
	t.Parallel()
	const subscribes, sends = `{"op":"subscribe","conn":1,"mode":"auto"},`, `{"op":"send","more":3},`
	for setting, moves := range map[string]string{
		"activemq.exclusive:true when one-subscriber":         subscribes + `{"op":"subscribe","mode":"auto"},` + sends,
		"auto-delete:true SEND auto-delete:true when emptied": subscribes + `{"op":"unsubscribe","conn":1},` + sends,
		"x:1 when distinct-ids":                               `{"op":"subscribe","mode":"auto","name":"a"},{"op":"subscribe","conn":1,"mode":"auto","name":"a"},`,
		"selector:convert_":                                   subscribes + sends,
	} {
		virtual.Run(t, setting, func(t *testing.T) {
			steps := fmt.Sprintf(`{"moves":[{"op":"setting","setting":"a 'it' SUBSCRIBE %s"},%s{"op":"end"}]}`, setting, moves)
			got := suitetest.One(t, Suite(), conformance.Config{Target: newVendor("").target(t), Steps: []byte(steps)}, "stomp/server/settings/prefetch")
			if got.Verdict != conformance.Inconclusive || !strings.Contains(got.Reason, "SUBSCRIBE has it") {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

func TestAUsersFeatureTakesPart(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "shop.stomp")
	const feature = `spelling "x-shop" SUBSCRIBE x-shop:north
neutral shop "x-shop:all" SUBSCRIBE x-shop:all
a > SUBSCRIBE destination:{place} id:1 {spelling}
b > SEND destination:{place} "south"
a < nothing`
	if err := os.WriteFile(file, []byte(feature), 0o644); err != nil {
		t.Fatal(err)
	}
	suite, err := WithFeatures(file)
	if err != nil {
		t.Fatal(err)
	}
	virtual.Test(t, func(t *testing.T) {
		_, defects := withSettings(t, suite, conformance.Config{Target: newVendor("own").target(t)}, "settings/shop")
		if len(defects) != 1 || !strings.Contains(defects[0].Headline, "when SUBSCRIBE has x-shop:all") {
			t.Error(headlines(defects))
		}
	})
}

// The samples at the end of a run leave out what other cases have found, and a loss that needs a setting is not theirs.
func TestALossThatNeedsASettingHidesNoOtherLoss(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		losesTheSixtieth := fault{apply: perLink(func(messages *int, _ *link, f *passing) {
			if f.is("MESSAGE") {
				*messages++
				f.drop = f.drop || *messages == 60
			}
		})}
		target := faulty(t, fault{apply: newVendor("prefetch").apply}, losesTheSixtieth)
		if _, defects := withSettings(t, Suite(), conformance.Config{Target: target}, "{settings/prefetch,varied/sessions}"); len(defects) != 2 {
			t.Error(headlines(defects))
		}
	})
}

// A broker may die at any moment, also while Assay is finding out which settings it accepts.
func TestASettingIsNotGivenUpBecauseTheBrokerWasDown(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, down := range map[string]effect{"silent": loses, "closes": func(l *link, f *passing) { f.drop, _ = true, l.client.Close() }} {
		virtual.Run(t, name, func(t *testing.T) {
			var state syncatomic.Int32
			const well, dead, revived = 0, 1, 2
			diesOnce := fault{apply: func(l *link, f *passing) {
				if f.is("SEND") && string(f.Body) == "alone" {
					state.CompareAndSwap(well, dead)
				}
				if state.Load() == dead {
					down(l, f)
				}
			}}
			cfg := conformance.Config{Target: faulty(t, diesOnce), Selection: conformance.Selection{Only: []string{"settings/persistence"}}}
			cfg.Revive = func(context.Context) error {
				state.CompareAndSwap(dead, revived)
				return nil
			}
			res := suitetest.Whole(t, Suite(), cfg, time.Hour)
			c := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return strings.HasSuffix(c.ID, "/persistence") })]
			if state.Load() != revived || c.Verdict != conformance.Pass || strings.Contains(fmt.Sprint(c), "not used") {
				t.Errorf("state %d: %s\n%+v", state.Load(), suitetest.Told(c), c.Notes)
			}
		})
	}
}

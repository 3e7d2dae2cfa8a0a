package server

import (
	"bytes"
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/spec/testtier"
)

// everydayFaults need what applications do all the time: real words, similar ids, many subscriptions, a pause, or no wait at all.
func everydayFaults() []fault {
	return []fault{
		{"typed-json", "^Rewrites bodies .* when the content-type is application/json$", on("SEND", func(_ *link, f *passing) {
			var compact bytes.Buffer
			if f.Get("content-type") == "application/json" && json.Compact(&compact, f.Body) == nil {
				f.setBody(compact.String())
			}
		})},
		{"url-decodes", "^Rewrites header values that look like URL encoding", on("SEND", func(_ *link, f *passing) {
			f.user(func(h *wire.Header) {
				if decoded, err := url.PathUnescape(h.Value); err == nil {
					h.Value = decoded
				}
			})
		})},
		{"drops-correlation-id", `^Drops a user header when a header name is "correlation-id"$`, on("MESSAGE", func(_ *link, f *passing) { f.Without("correlation-id") })},
		{"loses-urgent", `^Does not deliver a message when a header name is "priority"`, on("MESSAGE", func(_ *link, f *passing) { f.drop = f.Get("priority") > "4" })},
		{"strips-by-prefix", `^Drops a user header when a header name begins with "receipt`, on("SEND", func(_ *link, f *passing) {
			f.user(func(h *wire.Header) {
				if strings.HasPrefix(h.Name, "receipt") {
					h.Name = ""
				}
			})
		})},
		{"unsubscribes-by-prefix", "^Does not deliver a message when a subscription id is a prefix of another( and a subscription is ended)?$", perLink(unsubscribesByPrefix)},
		{"seventeenth-subscription", "^Does not deliver a message when .*17 subscriptions", perLink(func(open *int, _ *link, f *passing) {
			if f.is("UNSUBSCRIBE") {
				*open--
			} else if f.is("SUBSCRIBE") {
				if *open++; *open == 17 {
					f.set("destination", "/topic/elsewhere")
				}
			}
		})},
		{"loses-after-silence", "^Does not deliver a message when the connections have been idle for 10 s$", afterSilence(on("SEND", func(_ *link, f *passing) {
			f.set("destination", "/topic/nowhere")
		}))},
		{"overtaken-subscribe", "after UNSUBSCRIBE when UNSUBSCRIBE follows SUBSCRIBE at once", perLink(func(pending *string, _ *link, f *passing) {
			f.drop = f.is("UNSUBSCRIBE") && len(f.Body) == 0 && f.Get("receipt") == "" && *pending != "" && f.Get("id") == *pending
			if !f.is("MESSAGE", "RECEIPT") {
				*pending = ""
			}
			if f.is("SUBSCRIBE") && f.Get("receipt") == "" {
				*pending = f.Get("id")
			}
		})},
	}
}

func unsubscribesByPrefix(ended *map[string]bool, _ *link, f *passing) {
	switch id := f.Get("id"); {
	case *ended == nil:
		*ended = map[string]bool{}
	case f.is("SUBSCRIBE"):
		(*ended)[id] = false
	case f.is("UNSUBSCRIBE") && id != "":
		for other := range *ended {
			(*ended)[other] = (*ended)[other] || other != id && strings.HasPrefix(other, id)
		}
	case f.is("MESSAGE"):
		f.drop = (*ended)[f.Get("subscription")]
	}
}

// afterSilence applies a fault to the first frame after eight seconds without any.
func afterSilence(apply func(*link, *passing)) func(*link, *passing) {
	return perLink(func(last *time.Time, l *link, f *passing) {
		if !last.IsZero() && time.Since(*last) > 8*time.Second {
			apply(l, f)
		}
		*last = time.Now()
	})
}

func fuzzing(generator string, sessions int) conformance.Config {
	cfg := conformance.Config{Sessions: sessions, Selection: conformance.Selection{Only: []string{"fuzz/" + generator}}}
	if generator == "pauses" {
		cfg.For = 2 * time.Minute
	}
	return cfg
}

func TestEverydayFaultsAreNamed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	generators := map[string]string{"typed-json": "words", "unsubscribes-by-prefix": "related", "loses-after-silence": "pauses"}
	if testtier.Full() {
		generators["drops-correlation-id"], generators["seventeenth-subscription"], generators["overtaken-subscribe"] = "words", "many", "hurried"
	}
	for name, generator := range generators {
		virtual.Run(t, name, func(t *testing.T) {
			f := faultNamed(name)
			_, defects := night(t, fuzzing(generator, 200), f)
			if len(defects) != 1 || !f.isNamedBy(defects[0]) {
				t.Errorf("want one defect like %q:%s", f.headline, headlines(defects))
			}
		})
	}
}

func TestInterpretedHeadersAreInfo(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		rewrites := fault{apply: on("MESSAGE", func(_ *link, f *passing) {
			f.Without("persistent").Without("content-encoding")
			f.set("priority", "4")
			f.set("traceparent", "00-1-2-01")
		})}
		refuses := fault{apply: refusingIf(func(_ *link, f *passing) bool { return f.Get("reply-to") != "" })}
		var sends atomic.Int64
		refusesByChance := fault{apply: refusingIf(func(_ *link, f *passing) bool { return f.Get("reply-to") != "" && sends.Add(1)%3 == 1 })}
		for _, c := range []struct {
			name string
			f    fault
		}{{"priority", rewrites}, {"reply-to", refuses}, {"reply-to", refusesByChance}} {
			name := c.name
			res, defects := night(t, fuzzing("words", 15), c.f)
			recorded := slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool {
				return slices.ContainsFunc(c.Findings, func(f conformance.Finding) bool {
					return f.Verdict == conformance.Info && strings.Contains(f.Reason, name)
				})
			})
			if len(defects) > 0 || !recorded {
				t.Errorf("%s: recorded %v, %v:%s", name, recorded, res.Footer.Counts, headlines(defects))
			}
		}
	})
}

func TestAnIdleTimeoutIsLegal(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		res, defects := night(t, fuzzing("pauses", 5), fault{apply: afterSilence(refusingIf(func(*link, *passing) bool { return true }))})
		if len(defects) > 0 || res.Footer.Counts[conformance.Inconclusive] > 0 || res.Footer.Search.Sessions != 25 {
			t.Errorf("%v in %d sessions:%s", res.Footer.Counts, res.Footer.Search.Sessions, headlines(defects))
		}
	})
}

func TestAUsersWordsAreSent(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const word = "xyzzy"
	for verdict, apply := range map[conformance.Verdict]func(*link, *passing){
		conformance.Fail: func(_ *link, f *passing) { f.drop = string(f.Body) == word },
		conformance.Lax:  func(_ *link, f *passing) { f.Without(word) }, // the broker may document that header
	} {
		virtual.Run(t, string(verdict), func(t *testing.T) {
			cfg := fuzzing("words", 30)
			cfg.Words = []string{word}
			_, defects := night(t, cfg, fault{apply: on("MESSAGE", apply)})
			if len(defects) != 1 || defects[0].Verdict != verdict || !strings.Contains(defects[0].Headline, word) {
				t.Error(headlines(defects))
			}
		})
	}
}

func TestAnIgnoredUnsubscribeIsNotPutDownToHaste(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for seed := range testtier.Pick[uint64](2, 10) {
		virtual.Test(t, func(t *testing.T) {
			cfg := fuzzing("hurried", 4)
			cfg.Seed = seed + 1
			_, defects := night(t, cfg, faultNamed("ignores-unsubscribe"))
			if len(defects) == 0 || strings.Contains(headlines(defects), "at once") {
				t.Errorf("seed %d:%s", cfg.Seed, headlines(defects))
			}
		})
	}
}

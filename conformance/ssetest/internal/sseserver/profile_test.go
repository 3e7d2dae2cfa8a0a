package sseserver

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/spec/testtier"
)

// A trial is a server, what its profile adds to byForm, and what must come of it.
type trial struct {
	server   http.Handler
	profile  func(*wire.HTTP)
	want     verdicts
	headline string
}

func runTrials(t *testing.T, trials map[string]trial) {
	for name, c := range trials {
		t.Run(name, func(t *testing.T) {
			p := byForm
			c.profile(&p)
			wantHeadline(t, expect(t, c.server, p, c.want), c.headline)
		})
	}
}

func ofText(block func(text string) string) *relay {
	return &relay{block: func(r *http.Request) string { return block(r.FormValue("text")) }}
}

func TestResumeByQuery(t *testing.T) {
	t.Parallel()
	since := func(p *wire.HTTP) { p.Events, p.Resume = "/?since=now&a=b", "?since={id}" }
	byQuery := func(h http.Handler) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			r.Header.Set("Last-Event-ID", r.URL.Query().Get("since"))
			h.ServeHTTP(w, r)
		}
	}
	runTrials(t, map[string]trial{
		"honoured": {byQuery(&variant{}), since, verdicts{"resume/missed-events": conformance.Pass, "resume/from-a-replayed-event": conformance.Pass}, ""},
		"only the header is honoured": {
			&variant{}, since,
			verdicts{"resume/ids-are-honoured": conformance.Lax, "resume/missed-events": conformance.Blocked},
			"Does not replay the events after ?since=",
		},
		"off by one": {
			byQuery(&faulty{faults: []string{"replays one more"}}), since, verdicts{"resume/missed-events": conformance.Fail}, "Replays the event that ?since= names",
		},
	})
}

func TestMember(t *testing.T) {
	for path, want := range map[string]string{"id": "a/b", "meta.seq": "12345678901234567890", "meta": "", "id.x": "", "none": ""} {
		if got := wire.Member(`{"id":"a\/b","meta":{"seq":12345678901234567890}}`, path); got != want {
			t.Errorf("%s: %q, want %q", path, got, want)
		}
	}
}

func TestBase64(t *testing.T) {
	t.Parallel()
	in := func(where string) func(*wire.HTTP) { return func(p *wire.HTTP) { p.Base64 = where } }
	encode := func(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) }
	intact := verdicts{"data/crlf": conformance.Pass, "data/leading-spaces": conformance.Pass, "data/long-non-ascii": conformance.Pass}
	runTrials(t, map[string]trial{
		"passed through": {ofText(dataBlock), in("both"), intact, ""},
		"decoded by the server": {ofText(func(s string) string {
			text, _ := base64.StdEncoding.DecodeString(s)
			return dataBlock(string(text))
		}), in("publish"), intact, ""},
		"in JSON, for URLs": {ofText(func(s string) string { return dataBlock(inJSON(base64.RawURLEncoding.EncodeToString([]byte(s)))) }), in("events"), intact, ""},
		"in another format": {ofText(func(s string) string { return dataBlock("1|text=" + encode(s) + "|") }), in("events"), intact, ""},
		"trimmed first": {
			ofText(func(s string) string { return dataBlock(encode(strings.TrimSpace(s))) }), in("events"),
			verdicts{"data/leading-spaces": conformance.Fail},
			"Trims white space from both ends of the data",
		},
		"not encoded after all": {ofText(dataBlock), in("events"), verdicts{"data/crlf": conformance.Inconclusive}, ""},
	})
}

func TestLargestEvent(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	limit := func(size int) func(*wire.HTTP) { return func(p *wire.HTTP) { p.LargestEvent = size } }
	cutsAt := func(size int) *relay {
		return ofText(func(s string) string { return dataBlock(s[:min(len(s), size)]) })
	}
	runTrials(t, map[string]trial{
		"kept to": {cutsAt(4096), limit(4096), verdicts{
			"data/large": conformance.Pass, "data/large-non-ascii": conformance.Pass, "stream/large-events-arrive": conformance.Pass,
		}, ""},
		"a stall":            {cutsAt(24_000), limit(24_000), verdicts{"stall/holds-up-nobody": conformance.Pass}, ""},
		"less than promised": {cutsAt(3000), limit(4096), verdicts{"data/large": conformance.Fail}, "Truncates the data when the data is large"},
		"tiny": {cutsAt(140), limit(140), verdicts{
			"data/line-feed": conformance.Pass, "data/cannot-forge-with-lf": conformance.Unsupported,
			"stream/large-events-arrive": conformance.Unsupported, "stall/no-silent-gap": conformance.Unsupported,
		}, ""},
	})
}

func TestLineEndsInTypeAndID(t *testing.T) {
	t.Parallel()
	fields := func(p *wire.HTTP) { p.Publish.Body += "&type={type}&id={id}" }
	writes := func(pairs ...string) *relay {
		clean := strings.NewReplacer(pairs...).Replace
		return &relay{block: func(r *http.Request) string {
			return fmt.Sprintf("event: %s\nid: %s\n%s", clean(r.FormValue("type")), strings.NewReplacer("\n", "", "\r", "").Replace(r.FormValue("id")), dataBlock(r.FormValue("text")))
		}}
	}
	want := func(kind, id conformance.Verdict) verdicts {
		return verdicts{"data/line-ends-in-the-type": kind, "data/line-ends-in-the-id": id}
	}
	runTrials(t, map[string]trial{
		"removed": {writes("\n", "", "\r", ""), fields, want(conformance.Pass, conformance.Pass), ""},
		"only LF": {writes("\n", ""), fields, want(conformance.Fail, conformance.Pass), "Lets a line end in the event type start a new line of the stream"},
		"at U+2029": {
			writes("\n", "", "\r", "", "\u2029", "\nevent: "), fields, want(conformance.Fail, conformance.Pass),
			"Takes characters other than CR and LF for line ends in the event type",
		},
		"not used": {ofText(dataBlock), fields, want(conformance.Unsupported, conformance.Unsupported), ""},
	})
}

func TestKeepAlive(t *testing.T) {
	t.Parallel()
	const interval = 400 * time.Millisecond
	promise := func(p *wire.HTTP) { *p = wire.HTTP{KeepAlive: conformance.Duration(interval)} }
	sends := func(text string, times int, every time.Duration) script {
		return script{writes: append([]write{{0, token}}, blocks(strings.Repeat(text, times), len(text), every, every)...), staysOpen: true}
	}
	is := func(v conformance.Verdict) verdicts { return verdicts{"stream/keep-alive": v} }
	runTrials(t, map[string]trial{
		"comments":    {sends(":\n", 6, interval), promise, is(conformance.Pass), ""},
		"pings":       {sends("event: ping\ndata: 1\n\n", 6, interval), promise, is(conformance.Pass), ""},
		"never idle":  {sends(token, 6, interval), promise, is(conformance.Info), ""},
		"a greeting":  {sends(": hello\n\n", 1, 0), promise, is(conformance.Lax), "Sends no keep-alive on an idle stream within the promised interval"},
		"ends itself": {script{writes: []write{{0, token}}}, promise, is(conformance.Unsupported), ""},
	})
}

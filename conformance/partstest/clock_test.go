package partstest

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/dedupemodel"
	"github.com/assay/assay/spec/testtier"
)

type claimFunc func(scope, id string) (bool, error)

func (f claimFunc) Claim(scope, id string) (bool, error) { return f(scope, id) }

// overHTTP returns a factory of tables in a server, which expire by the server's clock. All share one client.
func overHTTP(t *testing.T, ttl, delay time.Duration) func(testing.TB) DedupeTable {
	served := newTable(t, "", DedupeContract{Retention: ttl})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(delay)
		if first, _ := served.Claim(r.FormValue("scope"), r.FormValue("id")); first {
			w.WriteHeader(http.StatusCreated)
		}
	}))
	t.Cleanup(server.Close)
	return func(testing.TB) DedupeTable {
		namespace := Namespace()
		return claimFunc(func(scope, id string) (bool, error) {
			resp, err := server.Client().PostForm(server.URL, url.Values{"scope": {namespace + scope}, "id": {id}})
			if err != nil {
				return false, err
			}
			defer resp.Body.Close()
			_, err = io.Copy(io.Discard, resp.Body)
			return resp.StatusCode == http.StatusCreated, err
		})
	}
}

func checkNamed(x *tester, name string) parts.Check {
	checks := x.Role.Checks()
	return checks[slices.IndexFunc(checks, func(c parts.Check) bool { return c.Name == name })]
}

// outcome returns the id of a check's failure, why it does not pass, or "pass".
func outcome(t *testing.T, x *tester, name string) string {
	check := checkNamed(x, name)
	if why := check.Inapplicable(x.Contract); why != "" {
		return why
	}
	switch out := x.search(t, check, x.sequences(check)); {
	case out.Failure != nil:
		return out.Failure.ID
	case out.Undecided != nil:
		return out.Undecided.Error()
	case check.Missed(x.Contract, out) != "":
		return check.Missed(x.Contract, out)
	}
	return "pass"
}

func TestATableWithAClockOfItsOwn(t *testing.T) {
	testtier.Long(t)
	const unseen = "not seen to forget"
	for name, row := range map[string]struct {
		stated, ttl       time.Duration
		retention, expiry string
	}{
		"right and short":   {time.Second, time.Second, "pass", "pass"},
		"too short":         {2 * time.Second, time.Second, dedupemodel.Forgets.ID, "pass"},
		"too long":          {time.Second, time.Minute, "pass", dedupemodel.NeverExpires.ID},
		"right and long":    {time.Minute, time.Minute, unseen, unseen},
		"seconds for hours": {24 * time.Hour, 24 * time.Second, unseen, unseen},
	} {
		t.Run(name, func(t *testing.T) {
			x := patient(t, DedupeContract{Retention: row.stated, ForgetsAfter: row.stated}.tester(overHTTP(t, row.ttl, 0)))
			if got := outcome(t, x, "retention"); !strings.Contains(got, row.retention) {
				t.Errorf("retention: %s", got)
			}
			// A table that forgets early fails this check too, or passes it, by when its key is repeated.
			if got := outcome(t, x, "expiry"); row.ttl >= row.stated && !strings.Contains(got, row.expiry) {
				t.Errorf("expiry: %s", got)
			}
		})
	}
}

func TestATableThatReadsAClockGoroutineIsNotAccused(t *testing.T) {
	var now atomic.Pointer[time.Time]
	now.Store(new(time.Now()))
	go func() {
		for ticks := time.Tick(time.Millisecond); t.Context().Err() == nil; {
			now.Store(new(<-ticks))
		}
	}()
	c := DedupeContract{Retention: time.Hour, ForgetsAfter: time.Hour}
	x := patient(t, c.tester(func(t testing.TB) DedupeTable {
		d := newTable(t, "", c).(*table)
		d.now = func() time.Time { return *now.Load() }
		return d
	}))
	for _, check := range []string{"retention", "expiry"} {
		if got := outcome(t, x, check); !strings.Contains(got, "not seen to forget") {
			t.Errorf("%s: %s", check, got)
		}
	}
}

func TestASlowServerIsNoHang(t *testing.T) {
	testtier.Slow(t)
	x := DedupeContract{}.tester(overHTTP(t, 0, 500*time.Millisecond))
	x.budget = budget{search: time.Minute, shrink: time.Second, suspect: 50 * time.Millisecond, confirm: 100 * time.Millisecond}
	if out := x.playInput(t, []byte{0, 0, 0}); out.Failure != nil {
		t.Error(x.describe(t, out.Failure))
	}
}

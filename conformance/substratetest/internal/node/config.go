package node

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
)

// meet has the adapter connect a dialer to a listener, and returns the result.
func meet(t *driver.T, q driver.GreetRequest) (r driver.GreetReply) {
	t.MustAsk("greet", q, &r)
	return r
}

// askBackoff returns a dialer's wait before each of the given connection attempts, in ms.
func askBackoff(t *driver.T, life ...driver.BackoffAttempt) []float64 {
	var r driver.BackoffReply
	t.MustAsk("backoff", driver.BackoffRequest{Attempts: life}, &r)
	if len(r.Waits) != len(life) {
		t.Inconclusive("%d waits for %d attempts", len(r.Waits), len(life))
	}
	return r.Waits
}

// nodeConfigCases test configuration validation and the negotiation of the auth method.
func nodeConfigCases() []conformance.Case {
	return slices.Concat(configFieldCases(), configAuthCases())
}

// configFieldCases test the required configuration fields.
func configFieldCases() []conformance.Case {
	var out []conformance.Case
	for _, entry := range []string{"listener", "dialer"} {
		remote := map[string]string{"dialer": "peer"}[entry]
		out = append(out,
			driver.Case("config/auth-"+entry, "a "+entry+" cannot be made without a choice of auth", suitedef.Laws("SUBSTRATE-AUTH-001"), suitedef.Needs(driver.Construct), func(t *driver.T) {
				for auth, wants := range map[string]bool{"": false, "null": false, "nothing": false, "none": true, "keys": true} {
					field := t.Config(driver.ConfigRequest{Entry: entry, Local: "node", Remote: remote, Auth: auth, Authorize: "all"})
					t.Check((field == "") == wants, "SUBSTRATE-AUTH-001", "there is no default and no third option: "+auth, fmt.Sprint("the configuration is valid: ", wants), "invalid field: "+field)
					t.Check(wants || strings.EqualFold(field, "auth"), "SUBSTRATE-AUTH-001", "the error names what is missing", "auth", field)
				}
			}),
			driver.Case("config/authorize-"+entry, "a "+entry+" cannot be made without an interceptor", suitedef.Laws("SUBSTRATE-AUTHZ-001"), suitedef.Needs(driver.Construct), func(t *driver.T) {
				for authorize, wants := range map[string]bool{"": false, "null": false, "all": true} {
					for _, auth := range []string{"none", "keys"} {
						field := t.Config(driver.ConfigRequest{Entry: entry, Local: "node", Remote: remote, Auth: auth, Authorize: authorize})
						t.Check((field == "") == wants, "SUBSTRATE-AUTHZ-001", "authorize is required with no default: "+authorize, fmt.Sprint("the configuration is valid: ", wants), "invalid field: "+field)
						t.Check(wants || strings.EqualFold(field, "authorize"), "SUBSTRATE-AUTHZ-001", "the error names what is missing", "authorize", field)
					}
				}
			}))
	}
	return out
}

// side returns a configuration with the given id and auth method that authorizes every op.
func side(local, auth string) driver.ConfigRequest {
	return driver.ConfigRequest{Local: local, Auth: auth, Authorize: "all"}
}

// warned counts the log lines at level warn.
func warned(lines []driver.LogLine) (count int) {
	for _, l := range lines {
		if l.Level == "warn" {
			count++
		}
	}
	return count
}

// configAuthCases connect a dialer to a listener with each combination of auth methods.
func configAuthCases() []conformance.Case {
	var out []conformance.Case
	for _, x := range []struct {
		listens, dials string
		law            string
		ready          bool
	}{
		{"none", "none", "SUBSTRATE-AUTH-002", true},
		{"keys", "keys", "SUBSTRATE-AUTH-002", true},
		{"none", "keys", "SUBSTRATE-AUTH-003", false},
		{"keys", "none", "SUBSTRATE-AUTH-003", false},
	} {
		out = append(out, driver.Case("config/meet-"+x.listens+"-"+x.dials, "a listener with "+x.listens+" and one that dials with "+x.dials+" meet, and none is logged at warn each time",
			suitedef.Laws("SUBSTRATE-AUTH-001", x.law), suitedef.Needs(driver.Meeting), func(t *driver.T) {
				const attempts = 3
				r := meet(t, driver.GreetRequest{Listener: side("node", x.listens), Dialer: side("peer", x.dials), Times: attempts})
				ready, codes := attempts, []int{}
				if !x.ready {
					ready, codes = 0, slices.Repeat([]int{4002}, attempts)
				}
				t.Equal(x.law, "the connection becomes ready only if both sides use the same auth method", ready, r.Ready)
				t.Equal(x.law, "peers with different auth methods close with 4002", codes, r.Codes)
				for who, lines := range map[string][]driver.LogLine{x.listens + " that listens": r.Listen, x.dials + " that dials": r.Dial} {
					want := 0
					if strings.HasPrefix(who, "none") {
						want = attempts
					}
					t.Check(warned(lines) == want, "SUBSTRATE-AUTH-001", "one warn entry each time none resolves, and none for a real provider: "+who, fmt.Sprint(want), fmt.Sprint(lines))
				}
			}))
	}
	return out
}

// configBackoffCases test the dialer's backoff between connection attempts.
func configBackoffCases() []conformance.Case {
	const law, bound = "SUBSTRATE-RECONNECT-007", "[0, min(30 s, 250 ms x 2^n)]"
	backoff := suitedef.Laws(law)
	full, half, least := 1.0, 0.5, 0.0
	failing := func(draw *float64, count int) []driver.BackoffAttempt {
		return slices.Repeat([]driver.BackoffAttempt{{Draw: draw}}, count)
	}
	return []conformance.Case{
		driver.Case("config/backoff-bounds", "the wait before attempt n is drawn from "+bound, backoff, suitedef.Needs(driver.Waits), func(t *driver.T) {
			most := []float64{250, 500, 1000, 2000, 4000, 8000, 16000, 30000, 30000, 30000}
			t.Equal(law, "the longest waits", most, askBackoff(t, failing(&full, len(most))...))
			t.Equal(law, "the shortest waits", make([]float64, len(most)), askBackoff(t, failing(&least, len(most))...))
			want := make([]float64, len(most))
			for i, v := range most {
				want[i] = v / 2
			}
			t.Equal(law, "half way between", want, askBackoff(t, failing(&half, len(most))...))
		}),
		driver.Case("config/backoff-has-no-end", "there is no attempt limit", backoff, suitedef.Needs(driver.Waits), func(t *driver.T) {
			got := askBackoff(t, failing(&full, 300)...)
			t.Equal(law, "the three hundredth attempt waits like the tenth", 30_000.0, got[299])
			t.Equal(law, "the backoff stays at its 30 s cap for every attempt after reaching it", []float64{30_000, 30_000}, []float64{slices.Min(got[7:]), slices.Max(got[7:])})
		}),
		driver.Case("config/backoff-begins-anew", "n begins anew after 10 s of ready, and not before", backoff, suitedef.Needs(driver.Waits), func(t *driver.T) {
			for _, x := range []struct {
				ready int64
				next  float64
			}{{0, 2000}, {1, 2000}, {9_999, 2000}, {10_000, 250}, {10_001, 250}, {3_600_000, 250}} {
				life := append(failing(&full, 2), driver.BackoffAttempt{Draw: &full, Ready: &x.ready}, driver.BackoffAttempt{Draw: &full}, driver.BackoffAttempt{Draw: &full})
				want := []float64{250, 500, 1000, x.next, 2 * x.next}
				t.Equal(law, fmt.Sprintf("n resets after 10 s of ready, here %d ms", x.ready), want, askBackoff(t, life...))
			}
		}),
		driver.Case("config/backoff-is-spread", "the target's own draws are spread over the whole range", backoff, suitedef.Needs(driver.Waits), func(t *driver.T) {
			const draws = 400
			got := askBackoff(t, make([]driver.BackoffAttempt, 7+draws)...)
			for n, wait := range got {
				most := min(30_000, 250*float64(uint64(1)<<min(n, 20)))
				if !t.Check(wait >= 0 && wait <= most, law, fmt.Sprintf("the wait before attempt %d", n), fmt.Sprint("at most ", most), fmt.Sprint(wait)) {
					return
				}
			}
			// The chance that 400 uniform draws miss an eighth of the range is below 1 in 10^22.
			for eighth := range 8 {
				lo := float64(eighth) * 30_000 / 8
				some := slices.ContainsFunc(got[7:], func(w float64) bool { return w >= lo && w <= lo+30_000/8 })
				t.Check(some, law, "a uniformly random time: every part of the range is drawn", fmt.Sprintf("a wait from %v ms on", lo), "none")
			}
		}),
	}
}

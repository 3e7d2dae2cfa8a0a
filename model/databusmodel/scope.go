package databusmodel

import (
	"slices"

	"github.com/assay/assay/model"
)

// V010Scopes returns the bounded configurations (scopes) in which the documented version is explored. Where applications unsubscribe and
// resubscribe, that version has races with permanent effects, so only invariants are checked there.
func V010Scopes() []model.Scope[Config] {
	scopes := append(calmScopes(), userScopes()...)
	for i := range scopes {
		scopes[i].Config.Rules = V010()
		scopes[i].Config.Racy = i >= len(calmScopes())
	}
	return scopes
}

// FencedScopes returns the configurations in which the fenced version is explored: those of V010Scopes, and some with more faults at once.
// Liveness is checked in all of them.
func FencedScopes() []model.Scope[Config] {
	scopes := slices.Concat(calmScopes(), userScopes(), faultScopes(), lagScopes())
	for i := range scopes {
		scopes[i].Config.Rules = Fenced()
	}
	return scopes
}

// Values for Config.Setup. In each, worker A owns topic x. The subscribers of x are A and B (shared), only C (third), or only B (second).
var (
	shared = []Action{sub(0, 0), sub(1, 0)}
	third  = []Action{sub(2, 0)}
	second = []Action{sub(1, 0)}
)

// calmScopes returns the configurations in which applications rarely or never unsubscribe.
func calmScopes() []model.Scope[Config] {
	return []model.Scope[Config]{
		// Graceful handoffs: with lost frames, without a clock, with two topics, with pages that return, and with frames lost when the
		// channel closes.
		{Name: "handoff", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA | wB, Clock: true,
			Budgets: Budgets{Hide: 2, Show: 1, Loss: 1},
		}},
		{Name: "leave", Config: Config{Tabs: 3, Topics: 1, Setup: third, Hiders: wA | wB, Budgets: Budgets{Hide: 2, Show: 1}}},
		{Name: "leave two", Config: Config{
			Tabs: 3, Topics: 2, Setup: []Action{sub(2, 0), sub(2, 1)}, Hiders: wA | wB,
			Budgets: Budgets{Hide: 2, Show: 1},
		}},
		{Name: "return", Config: Config{Tabs: 2, Topics: 1, Setup: shared, Clock: true, Budgets: Budgets{Hide: 2, Show: 2, Loss: 1}}},
		{Name: "lossy close", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA | wB, LossyClose: true, Clock: true, Budgets: Budgets{Hide: 2, Show: 1},
		}},
		// A tab frozen for longer than the TTL, with and without a concurrent handoff.
		{Name: "freeze", Config: Config{Tabs: 2, Topics: 1, Setup: shared, Freezers: wA, Clock: true, Budgets: Budgets{Freeze: 1, Publish: 1}}},
		{Name: "stall", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA, Freezers: wB, Clock: true, Budgets: Budgets{Hide: 2, Show: 1, Freeze: 1},
		}},
		// A pagehide split in two steps, with other tabs running in between.
		{Name: "leave in two", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA | wB, Split: true, Clock: true, Budgets: Budgets{Hide: 1, Show: 1, Loss: 1},
		}},
		{Name: "leaves in two", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA | wB, Split: true, Clock: true, Budgets: Budgets{Hide: 2, Show: 1, Loss: 1},
		}},
		{Name: "stall in two", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA, Freezers: wB, Split: true, Clock: true, Budgets: Budgets{Hide: 2, Show: 1, Freeze: 1},
		}},
		// A crash at any second, with heartbeats offset by 0, 1 or 2 s: of the owner, of the only subscriber, of a handoff's target.
		{Name: "crash", Config: crashing([maxTabs]uint8{3, 3})},
		{Name: "crash 1", Config: crashing([maxTabs]uint8{3, 1})},
		{Name: "crash 2", Config: crashing([maxTabs]uint8{3, 2})},
		{Name: "orphan", Config: Config{
			Tabs: 2, Topics: 1, Setup: second, Crashers: wB, Clock: true, Fine: true, Watch: true,
			Budgets: Budgets{Crash: 1},
		}},
		{Name: "dead target", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA, Crashers: wA | wB, Clock: true, Watch: true, Budgets: Budgets{Crash: 1, Hide: 1},
		}},
		// Lost frames.
		{Name: "loss", Config: Config{Tabs: 3, Topics: 1, Stay: wA | wB | wC, Clock: true, Watch: true, Budgets: Budgets{User: 2, Loss: 2}}},
		// Two workers with the same tab id; rejected writes; a cleanup concurrent with a new subscriber.
		{Name: "one id", Config: Config{
			Tabs: 2, Topics: 1, TabIDs: [maxTabs]uint8{1, 1}, Setup: shared, Clock: true,
			Budgets: Budgets{User: 2},
		}},
		{Name: "refusal", Config: Config{
			Tabs: 2, Topics: 1, Setup: shared, Hiders: wA, Failers: wA, Clock: true,
			Budgets: Budgets{Hide: 1, Show: 1, Fail: 1},
		}},
		{Name: "cleanup", Config: Config{
			Tabs: 3, Topics: 1, Setup: second, Users: wC, Crashers: wB, Late: true, Clock: true, Budgets: Budgets{User: 1, Crash: 1},
		}},
		{Name: "visibility", Config: Config{Tabs: 2, Topics: 1, Stay: wA | wB, Clock: true, Budgets: Budgets{User: 2, Visibility: 2}}},
	}
}

func crashing(phases [maxTabs]uint8) Config {
	return Config{
		Tabs: 2, Topics: 1, Setup: shared, Crashers: wA, Clock: true, Fine: true, Watch: true, Phases: phases,
		Budgets: Budgets{Crash: 1, Loss: 1},
	}
}

// userScopes returns the configurations in which applications subscribe and unsubscribe repeatedly.
func userScopes() []model.Scope[Config] {
	return []model.Scope[Config]{
		{Name: "users", Config: Config{Tabs: 2, Topics: 1, Clock: true, Budgets: Budgets{User: 3, Publish: 1}}},
		{Name: "users of a third", Config: Config{Tabs: 3, Topics: 1, Clock: true, Users: wB | wC, Stay: wC, Budgets: Budgets{User: 3}}},
		{Name: "users and loss", Config: Config{Tabs: 2, Topics: 1, Clock: true, Budgets: Budgets{User: 3, Loss: 2}}},
		{Name: "users and hiding", Config: Config{Tabs: 2, Topics: 1, Setup: shared, Clock: true, Budgets: Budgets{User: 2, Hide: 1, Show: 1}}},
		{Name: "late flush", Config: Config{Tabs: 2, Topics: 1, Late: true, Clock: true, Budgets: Budgets{User: 3}}},
		{Name: "late flush of two", Config: Config{Tabs: 2, Topics: 2, Late: true, Clock: true, Stay: wA | wB, Budgets: Budgets{User: 3}}},
	}
}

// faultScopes returns the configurations that combine several faults.
func faultScopes() []model.Scope[Config] {
	return []model.Scope[Config]{
		{Name: "refused user", Config: Config{
			Tabs: 2, Topics: 1, Failers: wA | wB, Clock: true,
			Budgets: Budgets{User: 2, Fail: 1, Hide: 1, Show: 1},
		}},
		{Name: "refused retry", Config: Config{
			Tabs: 3, Topics: 2, Setup: []Action{sub(0, 1)}, Wanted: topicX, Hiders: wB, Failers: wA, Stay: wA | wB | wC, Clock: true,
			Budgets: Budgets{User: 2, Hide: 1, Fail: 1},
		}},
		{Name: "both freeze", Config: Config{
			Tabs: 2, Topics: 1, Setup: shared, Freezers: wA | wB, Clock: true, Budgets: Budgets{Freeze: 2, User: 1, Hide: 1, Show: 1},
		}},
		{Name: "hide and lose", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA | wB, Users: wB | wC, Clock: true, Budgets: Budgets{User: 1, Hide: 1, Show: 1, Loss: 1},
		}},
		{Name: "hide and crash", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA | wB, Crashers: wA | wB, Users: wB | wC, Clock: true,
			Budgets: Budgets{User: 1, Hide: 1, Show: 1, Crash: 1},
		}},
		{Name: "late flush and hiding", Config: Config{
			Tabs: 2, Topics: 1, Setup: shared, Late: true, Clock: true, Budgets: Budgets{User: 1, Hide: 1, Show: 1},
		}},
		{Name: "late flush of a third", Config: Config{
			Tabs: 3, Topics: 1, Late: true, Clock: true, Users: wB | wC, Stay: wC, Budgets: Budgets{User: 3},
		}},
	}
}

// lagScopes returns the configurations in which a frame can arrive before its sender's earlier writes are visible, as between browser processes.
func lagScopes() []model.Scope[Config] {
	return []model.Scope[Config]{
		{Name: "lag", Config: Config{Tabs: 2, Topics: 1, Lag: maxLag, Clock: true, Budgets: Budgets{User: 3}}},
		{Name: "lag and loss", Config: Config{Tabs: 2, Topics: 1, Lag: maxLag, Clock: true, Budgets: Budgets{User: 2, Loss: 1}}},
		{Name: "lag and late flush", Config: Config{Tabs: 2, Topics: 1, Lag: maxLag, Late: true, Clock: true, Budgets: Budgets{User: 2}}},
		{Name: "lag and hiding", Config: Config{
			Tabs: 2, Topics: 1, Setup: shared, Lag: maxLag, Clock: true, Budgets: Budgets{User: 2, Hide: 1, Show: 1},
		}},
		{Name: "lag of a handoff", Config: Config{
			Tabs: 3, Topics: 1, Setup: third, Hiders: wA | wB, Lag: maxLag, Clock: true, Budgets: Budgets{Hide: 2},
		}},
		{Name: "lag and crash", Config: Config{
			Tabs: 2, Topics: 1, Setup: shared, Crashers: wA, Lag: maxLag, Clock: true, Budgets: Budgets{User: 1, Crash: 1},
		}},
		{Name: "lag and freeze", Config: Config{
			Tabs: 2, Topics: 1, Setup: shared, Freezers: wA, Lag: maxLag, Clock: true, Budgets: Budgets{User: 1, Freeze: 1},
		}},
	}
}

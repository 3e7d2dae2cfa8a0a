package partsuite

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
)

// fields returns where each field of a contract goes, by its name in Go.
func fields(c *parts.Contract) map[string]any {
	r, q, s, d := &c.Replay, &c.Queues, &c.Sequencer, &c.Dedupe
	all := map[*parts.Role]map[string]any{
		parts.ReplayBuffer: {
			"Count": &r.Count, "Bytes": &r.Bytes, "Overhead": &r.Overhead, "Age": &r.Age, "SignalsGaps": &r.SignalsGaps, "ResumesAtEdge": &r.ResumesAtEdge,
			"EvictedOnly": &r.EvictedOnly, "NoticesRestarts": &c.NoticesRestarts, "Topics": &c.Topics, "SharedBudget": &c.SharedBudget,
			"OwnedResults": &c.OwnedResults, "FreesAfter": &c.FreesAfter, "RealTime": &c.RealTime, "VirtualTime": &c.VirtualTime,
		},
		parts.Queues: {
			"Cap": &q.Cap, "Policy": &q.Policy, "InFlight": &q.InFlight, "MaxSubscribers": &q.MaxSubscribers,
			"Unordered": &q.Unordered, "BlockingReader": &c.BlockingReader, "Topics": &c.Topics, "SharedBudget": &c.SharedBudget,
		},
		parts.Sequencer: {
			"Window": &s.Window, "First": &s.First, "WrapAfter": &s.WrapAfter, "HoldBack": &s.HoldBack,
			"IdenticalDuplicates": &c.IdenticalDuplicates, "OwnedResults": &c.OwnedResults,
		},
		parts.DedupeTable: {
			"Retention": &d.Retention, "ForgetsAfter": &d.ForgetsAfter, "Sliding": &d.Sliding, "Capacity": &d.Capacity, "EvictsAny": &d.EvictsAny,
			"Durable": &c.Durable, "Unscoped": &c.Unscoped, "SurvivesKill": &c.SurvivesKill, "Releases": &c.Releases,
			"Keys": &c.Keys, "Window": &d.Window, "WrapAfter": &c.WrapAfter,
			"FreesAfter": &c.FreesAfter, "RealTime": &c.RealTime, "VirtualTime": &c.VirtualTime,
		},
	}[c.Role]
	all["Concurrent"], all["Retryable"], all["Volume"] = &c.Concurrent, &c.Retryable, &c.StatedVolume
	return all
}

// parseContract refuses unknown keys, since a misspelt one would change what is demanded.
func parseContract(role *parts.Role, stated map[string]json.RawMessage) (parts.Contract, error) {
	c := parts.Contract{Role: role}
	keys, byKey := map[string]string{}, map[string]any{}
	for name, field := range fields(&c) {
		key := strings.ToLower(name[:1]) + name[1:]
		if period, ok := field.(*time.Duration); ok {
			key, field = key+"Ms", (*milliseconds)(period)
		}
		keys[name], byKey[key] = key, field
	}
	c.Spell = func(name string) string { return keys[name] }
	for _, key := range slices.Sorted(maps.Keys(stated)) {
		if byKey[key] == nil {
			return c, fmt.Errorf("unknown key %q, known: %s", key, strings.Join(slices.Sorted(maps.Keys(byKey)), ", "))
		}
		if err := json.Unmarshal(stated[key], byKey[key]); err != nil {
			return c, fmt.Errorf("%s is %.40s, and must be %s", key, stated[key], kindOf(byKey[key]))
		}
	}
	return c, c.Validate()
}

func kindOf(field any) string {
	switch field.(type) {
	case *bool:
		return "true or false"
	case *int, *uint64:
		return "a whole number, 0 or more"
	case *milliseconds:
		return "a number of milliseconds, from 0 to 366 days"
	}
	return "a string"
}

type milliseconds time.Duration

func (m *milliseconds) UnmarshalJSON(data []byte) error {
	var n float64
	if err := json.Unmarshal(data, &n); err != nil || n < 0 || n > 1e12 {
		return errors.New("no time in milliseconds")
	}
	*m = milliseconds(time.Duration(n) * time.Millisecond)
	return nil
}

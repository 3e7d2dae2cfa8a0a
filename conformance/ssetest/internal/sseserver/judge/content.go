package judge

import (
	"encoding/json"
	"regexp"
	"slices"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// Many servers refuse a subscription inside a stream with status 200. That stream is well formed, and is not the one that the user
// wants tested. No standard marks an error, so this file goes by the conventions of GraphQL, JSON-RPC and the APIs of LLMs.

var errorType = regexp.MustCompile(`(?i:(^|[._:-])(errors?|exception|unauthorized|forbidden))$|[a-z](Error|Exception)$`)

// IsError reports whether an event tells of an error, and has no result.
func IsError(e *wire.Event) bool {
	var data any
	_ = json.Unmarshal([]byte(e.Data()), &data) // other data is an error only by the type of its event
	return slices.ContainsFunc(e.EventLines, errorType.MatchString) || isErrorValue(data)
}

// isErrorValue reports whether decoded JSON has an error and no result.
func isErrorValue(value any) bool {
	switch v := value.(type) {
	case []any: // a batch
		return len(v) > 0 && !slices.ContainsFunc(v, func(member any) bool { return !isErrorValue(member) })
	case map[string]any:
		if kind, _ := v["type"].(string); errorType.MatchString(kind) || isErrorValue(v["payload"]) {
			return true
		}
		failed := describesError(v["error"]) || describesError(v["errors"]) || v["status"] == "error"
		return failed && isNoResult(v["data"]) && isNoResult(v["result"])
	}
	return false
}

// describesError leaves out numbers, which are counts or rates in a feed of metrics.
func describesError(member any) bool {
	switch v := member.(type) {
	case bool:
		return v
	case string:
		return v != ""
	case []any:
		return len(v) > 0
	case map[string]any:
		return len(v) > 0
	}
	return false
}

// isNoResult also holds for an object of nulls, which GraphQL gives when every field has failed.
func isNoResult(member any) bool {
	fields, isObject := member.(map[string]any)
	for _, field := range fields {
		if field != nil {
			return false
		}
	}
	return member == nil || isObject
}

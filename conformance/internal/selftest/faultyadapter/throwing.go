// Package faultyadapter gives the suites' tests a target that throws where it should not.
package faultyadapter

import (
	"context"
	"encoding/json"
	"io"

	"github.com/assay/assay/conformance/adapter"
)

// At is an adapter like inner whose target throws at each request for which when holds. when gets the requests of one case so far,
// the newest last.
func At(inner adapter.Adapter, when func(requests []Request) bool) adapter.Adapter {
	return func(ctx context.Context, r io.Reader, w io.Writer) error {
		conn := adapter.Local(inner, adapter.Config{})
		defer conn.Close()
		var requests []Request
		return adapter.Serve(ctx, r, w, func(ctx context.Context, request *adapter.Request) (any, error) {
			var members map[string]json.RawMessage
			if err := json.Unmarshal(request.JSON(), &members); err != nil {
				return nil, err
			}
			delete(members, "n")
			delete(members, "op")
			requests = append(requests, Request{request.Op, members})
			if when(requests) {
				return nil, &adapter.TargetError{Name: "Error", Message: "thrown by the test"}
			}
			var reply json.RawMessage
			err := conn.Call(ctx, request.Op, members, &reply)
			return reply, err
		})
	}
}

// A Request is one operation that a case asked for.
type Request struct {
	Op      string
	Members map[string]json.RawMessage
}

// After holds for each request op that has a request earlier before it.
func After(earlier, op string) func([]Request) bool {
	return func(all []Request) bool {
		for _, r := range all[:len(all)-1] {
			if r.Op == earlier {
				return all[len(all)-1].Op == op
			}
		}
		return false
	}
}

// With holds for each request op that has the member.
func With(op, member string) func([]Request) bool {
	return func(all []Request) bool {
		last := all[len(all)-1]
		return last.Op == op && last.Members[member] != nil
	}
}

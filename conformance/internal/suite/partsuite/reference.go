package partsuite

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/suite/parts"
)

// A reference is a part of Assay's own implementations, with the contract that their laws give it.
type reference struct {
	contract map[string]any
	open     func() (parts.Instance, error)
}

var references = map[string]reference{
	parts.ReplayBuffer.Name: busRing, parts.Queues.Name: busQueues,
	parts.Sequencer.Name: substrateSequencer, parts.DedupeTable.Name: substrateLedger,
}

// serveReference is the adapter of the references.
func serveReference(ctx context.Context, in io.Reader, out io.Writer) error {
	return serve(ctx, in, out, references)
}

func serve(ctx context.Context, in io.Reader, out io.Writer, references map[string]reference) error {
	var instance parts.Instance
	return adapter.Serve(ctx, in, out, func(_ context.Context, r *adapter.Request) (any, error) {
		switch r.Op {
		case "hello":
			return adapter.Hello(r, adapter.Greeting{Protocol: protocol, Software: "assay", Roles: slices.Sorted(maps.Keys(references))})
		case "describe":
			return adapter.Op(r, func(q roleRequest) (any, error) { return map[string]any{"contract": references[q.Role].contract}, nil })
		case "new":
			return adapter.Op(r, func(q roleRequest) (_ any, err error) {
				instance, err = references[q.Role].open()
				return nil, err
			})
		case "calls":
			return adapter.Op(r, func(q callsRequest) (any, error) { return callsReply{callAll(instance, q.Calls)}, nil })
		case "together":
			return adapter.Op(r, func(q togetherRequest) (any, error) {
				var threads [][]parts.Call
				for _, thread := range q.Threads {
					threads = append(threads, thread)
				}
				results, err := instance.Together(threads)
				return togetherReply{results}, err
			})
		}
		return nil, &adapter.UnsupportedError{Op: r.Op, Reason: "no such operation"}
	})
}

func callAll(instance parts.Instance, calls []parts.Call) (results []parts.Result) {
	for _, call := range calls {
		result, crash := instance.Call(call)
		if crash != nil {
			result.Error = crash.Error()
		}
		results = append(results, result)
	}
	return results
}

type (
	callsRequest struct {
		Calls callList `json:"calls"`
	}
	togetherRequest struct {
		Threads []callList `json:"threads"`
	}
)

// A callList reads what encode writes.
type callList []parts.Call

func (l *callList) UnmarshalJSON(data []byte) error {
	var encoded [][]json.RawMessage
	err := json.Unmarshal(data, &encoded)
	*l = make(callList, len(encoded))
	for i, words := range encoded {
		call := &(*l)[i]
		err = errors.Join(err, json.Unmarshal(words[0], &call.Method))
		for k, argument := range call.Arguments() {
			err = errors.Join(err, json.Unmarshal(words[1+k], argument))
		}
	}
	return err
}

package adapter_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance/adapter"
)

type sum struct {
	A int `json:"a"`
	B int `json:"b"`
}

type total struct {
	Total int `json:"total"`
}

func openAdder(ctx context.Context) (adapter.Handler, func()) {
	return func(_ context.Context, r *adapter.Request) (any, error) {
		switch r.Op {
		case "throw":
			return nil, &adapter.TargetError{Name: "TypeError", Message: "no"}
		case "hang":
			<-ctx.Done()
		}
		return adapter.Op(r, func(q sum) (any, error) { return total{q.A + q.B}, nil })
	}, func() {}
}

func TestADirectConnectionAnswersAsOneOverPipes(t *testing.T) {
	for name, c := range map[string]*adapter.Conn{
		"direct": adapter.Direct(openAdder, adapter.Config{}), "pipes": adapter.Local(adapter.Opener(openAdder).Adapter(), adapter.Config{}),
	} {
		var same total
		var other map[string]int
		err := errors.Join(c.Call(t.Context(), "add", sum{1, 2}, &same), c.Call(t.Context(), "add", map[string]int{"a": 4}, &other))
		if err != nil || same.Total != 3 || other["total"] != 4 {
			t.Errorf("%s: %v, %v, %v", name, same, other, err)
		}
		if _, ok := errors.AsType[*adapter.UnsupportedError](c.Call(t.Context(), "add", map[string]int{"c": 1}, nil)); !ok {
			t.Errorf("%s takes an unknown member", name)
		}
		if thrown, _ := errors.AsType[*adapter.TargetError](c.Call(t.Context(), "throw", nil, nil)); thrown == nil || thrown.Name != "TypeError" {
			t.Errorf("%s: thrown is %v", name, thrown)
		}
		if err := c.Close(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestADirectConnectionShowsTheCallThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var lines []string
		c := adapter.Direct(openAdder, adapter.Config{Record: func(dir byte, line []byte) { lines = append(lines, string(dir)+string(line)) }})
		defer c.Close()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()

		err := errors.Join(c.Call(ctx, "add", sum{1, 2}, nil), c.Call(ctx, "hang", nil, nil))
		want := []string{`>{"n":1,"op":"add","a":1,"b":2}`, `<{"n":1,"ok":{"total":3}}`, `>{"n":2,"op":"hang"}`}
		if !errors.Is(err, context.DeadlineExceeded) || !slices.Equal(lines, want) {
			t.Errorf("%v: %q", err, lines)
		}
	})
}

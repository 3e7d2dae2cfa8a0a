package stompcodec

import (
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

// Feed takes runs of octets at once, and Step is the definition.
func TestFeedAgreesWithStep(t *testing.T) {
	pieces := []string{"SEND\n", "SEND\n\n", "SEND\ncontent-length:3\n\n", "k:v\n", "\n", "\r\n", "\x00", "\x00", "a", "abc", "abcdefg"}
	random := rand.New(rand.NewPCG(1, 1))
	frames, rules := 0, map[Rule]bool{}
	for range 20000 {
		c, err := NewCodec(CodecConfig{Version: V12, Line: 3 + random.IntN(18), Headers: 2, Body: random.IntN(9), Events: 4})
		if err != nil {
			t.Fatal(err)
		}
		var stream []byte
		for range 1 + random.IntN(7) {
			stream = append(stream, pieces[random.IntN(len(pieces))]...)
		}
		stepped := c.BeginFeed(c.Init())
		var want []Event
		var wantErr *CodecError
		for _, b := range stream {
			var e *Event
			stepped, e, wantErr = c.Step(stepped, b)
			if wantErr != nil {
				want, rules[wantErr.Rule] = nil, true
				break
			} else if e != nil {
				want = append(want, *e)
			}
		}
		fed, got, gotErr := c.Feed(c.Init(), stream)
		state := func(s CodecState) [5]any {
			return [5]any{s.phase, s.offset, s.length, string(s.line.bytes()), string(s.body.bytes())}
		}
		if !cmp.Equal(want, got, cmpopts.EquateEmpty()) || state(stepped) != state(fed) || wantErr != nil && !cmp.Equal(wantErr, gotErr) || wantErr == nil && gotErr != nil {
			t.Fatalf("%q with %+v:\nStep: %+v %v %v\nFeed: %+v %v %v", stream, c.cfg, want, wantErr, state(stepped), got, gotErr, state(fed))
		}
		for _, e := range want {
			if len(e.Frame.Body) > 0 {
				frames++
			}
		}
	}
	if frames == 0 || !rules[RuleLineLimit] || !rules[RuleBodyLimit] || !rules[RuleTerminator] || !rules[RuleNulInLine] {
		t.Errorf("the streams reached only %d bodies and the rules %v", frames, rules)
	}
}

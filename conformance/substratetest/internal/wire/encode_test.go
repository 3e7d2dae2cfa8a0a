package wire

import (
	"bytes"
	"encoding/hex"
	"reflect"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"pgregory.net/rapid"

	_ "github.com/assay/assay/spec/testtier" // fixes rapid's seed
)

// drawValue draws what messages have.
func drawValue(depth int) *rapid.Generator[any] {
	plain := []*rapid.Generator[any]{
		rapid.Map(rapid.Uint64(), func(n uint64) any { return n }), rapid.Map(rapid.String(), func(s string) any { return s }),
		rapid.Map(rapid.SliceOf(rapid.Byte()), func(b []byte) any { return append([]byte{}, b...) }), rapid.Map(rapid.Bool(), func(b bool) any { return b }),
	}
	if depth > 0 {
		plain = append(plain,
			rapid.Map(rapid.SliceOfN(drawValue(depth-1), 0, 4), func(a []any) any { return append([]any{}, a...) }),
			rapid.Map(rapid.MapOfN(rapid.String(), drawValue(depth-1), 0, 6), func(m map[string]any) any { return m }),
		)
	}
	return rapid.OneOf(plain...)
}

// SUBSTRATE-CODEC-001, SUBSTRATE-CODEC-002: the suite's own writer agrees with another one, and the reader reads back what was written.
func TestEncodeIsDeterministic(t *testing.T) {
	other, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		t.Fatal(err)
	}
	rapid.Check(t, func(t *rapid.T) {
		v := drawValue(3).Draw(t, "value")
		want, err := other.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		if got := Encode(v); !bytes.Equal(got, want) {
			t.Fatalf("%v: %x, want %x", v, got, want)
		}
		var back any
		if err := LenientCBOR.Unmarshal(want, &back); err != nil || !reflect.DeepEqual(back, v) {
			t.Fatalf("%v came back as %v: %v", v, back, err)
		}
	})
}

// SUBSTRATE-WIRE-001, SUBSTRATE-WIRE-002, SUBSTRATE-WIRE-003: what is wrong with a frame is found, under its law, and nothing else.
func TestFaultsOfFrames(t *testing.T) {
	good := NewFrame("kind", "send", "obj", "a", "objKind", "session", "id", "i", "seq", 2, "receipt", []byte{1})
	ack := AckOf(good)
	for name, c := range map[string]struct {
		octets []byte
		law    string
	}{
		"send":                 {good.Octets(), ""},
		"with a body":          {good.Carrying([]byte{}).Octets(), ""},
		"with prev":            {good.With("prev", 0).Octets(), ""},
		"ack":                  {ack.Octets(), ""},
		"bounce":               {BounceOf(good, "closed").Octets(), ""},
		"bounce without obj":   {BounceOf(good, "closed").Without("obj").Octets(), ""},
		"reject":               {good.With("kind", "reject").With("code", "app_error").Octets(), ""},
		"resync":               {NewFrame("kind", "resync", "obj", "a", "objKind", "session", "base", 3).Octets(), ""},
		"establish_fail":       {NewFrame("kind", "establish_fail", "obj", "a", "objKind", "stream", "id", "i", "code", "closed").Octets(), ""},
		"no CBOR":              {[]byte{0xff}, "SUBSTRATE-WIRE-001"},
		"octets behind":        {append(good.Octets(), 0), "SUBSTRATE-WIRE-001"},
		"no envelope":          {Encode(map[string]any{"body": []byte{}}), "SUBSTRATE-WIRE-001"},
		"a third key":          {Encode(map[string]any{"env": map[string]any(good.Env), "x": 1}), "SUBSTRATE-WIRE-001"},
		"a body of text":       {Encode(map[string]any{"env": map[string]any(good.Env), "body": "x"}), "SUBSTRATE-WIRE-001"},
		"null":                 {good.With("x", Verbatim{0xf6}).Octets(), "SUBSTRATE-CODEC-002"},
		"a float":              {good.With("x", Verbatim{0xf9, 0, 0}).Octets(), "SUBSTRATE-CODEC-002"},
		"a long integer":       {good.With("v", Verbatim{0x18, 1}).Octets(), "SUBSTRATE-CODEC-002"},
		"prev above seq":       {good.With("prev", 2).Octets(), "SUBSTRATE-WIRE-002"},
		"an address with @":    {good.With("obj", "a@b").Octets(), "SUBSTRATE-WIRE-002"},
		"a receipt of nothing": {good.With("receipt", []byte{}).Octets(), "SUBSTRATE-WIRE-002"},
		"version 2":            {good.With("v", 2).Octets(), "SUBSTRATE-WIRE-002"},
		"no receipt":           {good.Without("receipt").Octets(), "SUBSTRATE-WIRE-003"},
		"ack with seq":         {ack.With("seq", 1).Octets(), "SUBSTRATE-WIRE-003"},
		"bounce with seq":      {BounceOf(good, "closed").With("seq", 1).Octets(), "SUBSTRATE-WIRE-003"},
		"reject without code":  {good.With("kind", "reject").Octets(), "SUBSTRATE-WIRE-003"},
		"unknown kind":         {good.With("kind", "propose").Octets(), "SUBSTRATE-WIRE-003"},
		"resync with both":     {NewFrame("kind", "resync", "obj", "a", "objKind", "session", "base", 3, "fromSeq", 1).Octets(), "SUBSTRATE-WIRE-003"},
	} {
		faults := Decode(c.octets).Faults
		if c.law == "" && len(faults) > 0 || c.law != "" && (len(faults) == 0 || faults[0].Law != c.law) {
			t.Errorf("%s: %v, want %s", name, faults, c.law)
		}
	}
}

// FuzzDecode reads anything, and tells the same of it twice.
func FuzzDecode(f *testing.F) {
	f.Add(NewFrame("kind", "send", "obj", "a", "objKind", "session", "id", "i", "seq", 2, "receipt", []byte{1}).Carrying([]byte("x")).Octets())
	f.Add([]byte{0xa1, 0x63, 'e', 'n', 'v', 0xf6})
	f.Fuzz(func(t *testing.T, b []byte) {
		one, two := Decode(b), Decode(bytes.Clone(b))
		if one.String() != two.String() || len(one.Faults) != len(two.Faults) {
			t.Fatalf("%s and %s", one, two)
		}
	})
}

// SUBSTRATE-HANDSHAKE-004, SUBSTRATE-AUTH-006: a handshake worked out by hand. The dialer draws the octets 00 to 4f, the listener 80 to cf,
// and the key is 32 octets of 07.
func TestGreetingAgreesWithVectors(t *testing.T) {
	octets := func(text string) []byte {
		b, err := hex.DecodeString(text)
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	count := func(from byte, n int) []byte {
		b := make([]byte, n)
		for i := range b {
			b[i] = from + byte(i)
		}
		return b
	}
	one := func(name string) []any { return []any{name} }
	g := Greeting{
		Offered: Fields{
			"t": "hello", "v": []any{1}, "features": []any{"dedupeScope:peer", "extra:a"}, "peer": "alice", "nonce": count(0, 16),
			"epoch": []byte{1, 2, 3, 4, 5, 6, 7, 8},
			"slots": map[string]any{"auth": one(AuthHMAC), "codec": one("cbor"), "e2eSeal": one("none"), "e2eSign": one("none")},
		},
		OK: Fields{
			"t": "hello_ok", "v": uint64(1), "features": []any{"dedupeScope:peer"}, "peer": "bob", "nonce": count(0x80, 16),
			"epoch": []byte{8, 7, 6, 5, 4, 3, 2, 1},
			"slots": map[string]any{"auth": AuthHMAC, "codec": "cbor", "e2eSeal": "none", "e2eSign": "none"},
		},
		Mine: count(16, 32), Theirs: count(0x90, 32),
	}
	g.Hello, g.HelloOK = Encode(map[string]any(g.Offered)), Encode(map[string]any(g.OK))
	g.Bind()
	key := bytes.Repeat([]byte{7}, 32)
	for name, c := range map[string][2][]byte{
		"connection": {g.ConnID, octets("111f1488a5f7b8296675ef7742c35adb")},
		"transcript": {g.TranscriptHash, octets("e33d4e7e5baa009f1b85ec578dac6edaa90fa57f4f8b60c72fafea41377613f6")},
		"dialer":     {g.Proof(key, "dialer"), octets("59aa188153ddcfe3bc7dc8158fd7085ddc2029807bb5655e29a2c250e3efc407")},
		"listener":   {g.Proof(key, "listener"), octets("dfe0bc0ec76913cce131ac7b92233e685db6b9663c567bdb7a401ef3125a960c")},
	} {
		if !bytes.Equal(c[0], c[1]) {
			t.Errorf("%s: %x, want %x", name, c[0], c[1])
		}
	}
}

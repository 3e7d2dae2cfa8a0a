package decodecheck

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/corpus"
	"github.com/assay/assay/model/stompmodel/stompcodec"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

var corpusSeeds = sync.OnceValues(func() ([][]byte, error) { return corpus.Seeds("stomp") })

// firstDifference does what go test does without -fuzz.
func firstDifference(t *testing.T, d decoder, stated Limits) (compared int, diff *parsefuzz.Difference) {
	t.Helper()
	seeds, err := corpusSeeds()
	if err != nil {
		t.Fatal(err)
	}
	for _, seed := range slices.Concat(seeds, stated.Seeds()) {
		n, diff := Check(seed, stated, &Guard{}, d.decode, func(...any) {})
		compared += n
		if diff != nil {
			return compared, diff
		}
	}
	return compared, nil
}

func cutsBodies(n int) decoder {
	return decoder{change: func(f *stompcodec.Frame) { f.Body = f.Body[:min(n, len(f.Body))] }}
}

func changesHeaders(change func(h *stompcodec.Header)) decoder {
	return decoder{change: func(f *stompcodec.Frame) {
		for i := range f.Headers {
			change(&f.Headers[i])
		}
	}}
}

func TestSeedsFindFaults(t *testing.T) {
	testtier.Slow(t)
	laws, err := spec.Load()
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		decoder decoder
		stated  Limits
		want    string
	}{
		"cuts bodies at 4096":        {cutsBodies(4096), Limits{}, "body is cut short (STOMP-BODY-00"},
		"cuts bodies at 1 MiB":       {cutsBodies(1 << 20), Limits{}, "body is cut short (STOMP-BODY-00"},
		"cuts bodies at its limit":   {cutsBodies(4096), Limits{Body: 4096}, "beyond the stated limits"},
		"cuts at a limit past seeds": {cutsBodies(3 << 20), Limits{Body: 3 << 20}, "first difference is at byte 3145728"},
		"cuts values at 8192": {
			changesHeaders(func(h *stompcodec.Header) { h.Value = h.Value[:min(8192, len(h.Value))] }),
			Limits{Line: 8192},
			`header "k" is cut short (STOMP-HDR-001)`,
		},
		"keeps 128 headers": {
			decoder{change: func(f *stompcodec.Frame) { f.Headers = f.Headers[:min(128, len(f.Headers))] }}, Limits{Headers: 128}, "is missing (STOMP-HDR-001)",
		},
		"has a limit of lines unstated":   {decoder{limits: Limits{Line: 64 << 10}}, Limits{}, "decodertest.Options"},
		"has a limit of headers unstated": {decoder{limits: Limits{Headers: 1000}}, Limits{}, "Headers: 1025"},
		"refuses the body of its limit":   {decoder{limits: Limits{Body: 4999}}, Limits{Body: 5000}, "Body: 5000"},
		"refuses the line of its limit":   {decoder{limits: Limits{Line: 4999}}, Limits{Line: 5000}, "Line: 5000"},
		"refuses the frame of its limit":  {decoder{limits: Limits{Frame: 4999}}, Limits{Frame: 5000}, "Frame: 5000"},
		"refuses the headers of a limit":  {decoder{limits: Limits{Headers: 49}}, Limits{Headers: 50}, "Headers: 50"},
		"reads a length as octal":         {decoder{lengthBase: 8}, Limits{}, "was not returned"},
		"knows no CRLF":                   {decoder{onlyLF: true}, Limits{}, "STOMP-FRAME-0"},
		"returns heart-beats":             {decoder{heartBeats: true}, Limits{}, "(STOMP-FRAME-010)"},
		"does not unescape":               {decoder{verbatim: []string{"CONNECT", "CONNECTED", "SEND"}}, Limits{}, "(STOMP-ESC-001)"},
		"trims values":                    {changesHeaders(func(h *stompcodec.Header) { h.Value = strings.Trim(h.Value, " ") }), Limits{}, "(STOMP-HDR-007)"},
		"folds names":                     {changesHeaders(func(h *stompcodec.Header) { h.Name = strings.ToLower(h.Name) }), Limits{}, "(STOMP-HDR-006)"},
		"takes the last value":            {decoder{change: func(f *stompcodec.Frame) { slices.Reverse(f.Headers) }}, Limits{}, "(STOMP-HDR-009)"},
		"trims bodies":                    {decoder{change: func(f *stompcodec.Frame) { f.Body = bytes.TrimSpace(f.Body) }}, Limits{}, "(STOMP-BODY-014)"},
		"drops empty values": {decoder{change: func(f *stompcodec.Frame) {
			f.Headers = slices.DeleteFunc(f.Headers, func(h stompcodec.Header) bool { return h.Value == "" })
		}}, Limits{}, "is missing (STOMP-HDR-002)"},
	} {
		t.Run(name, func(t *testing.T) {
			_, d := firstDifference(t, c.decoder, c.stated)
			if d == nil {
				t.Fatal("it passes")
			}
			if _, known := laws.Law(d.Law); !known || !strings.Contains(d.String(), c.want) || len(d.String()) > 1000 {
				t.Errorf("want a known law and %q in at most 1000 bytes, got:\n%.2000s", c.want, d)
			}
		})
	}
}

func TestLegalDecodersPass(t *testing.T) {
	testtier.Slow(t)
	limits := Limits{Line: 1000, Headers: 20, Body: 5000}
	for name, d := range map[string]decoder{
		"correct":                  {},
		"reads STOMP like CONNECT": {verbatim: []string{"CONNECT", "CONNECTED", "STOMP"}},
		"unescapes CONNECT":        {verbatim: []string{}},
		"stops at a limit":         {limits: limits},
		"goes on behind a limit":   {limits: limits, skipsRefused: true},
		"fails a whole stream":     {limits: Limits{Frame: 4096}, losesAll: true},
		"consumes content-length": {change: func(f *stompcodec.Frame) {
			f.Headers = slices.DeleteFunc(f.Headers, func(h stompcodec.Header) bool { return h.Name == "content-length" })
		}},
		"refuses lengths that conflict": {refuses: func(f stompcodec.Frame) bool {
			return len(slices.Compact(frame{Frame: f}.values("content-length"))) > 1
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if compared, diff := firstDifference(t, d, d.limits); diff != nil || compared < 1000 {
				t.Errorf("%d frames were compared; difference: %v", compared, diff)
			}
		})
	}
}

func TestWhatIsRequired(t *testing.T) {
	const send = "SEND\n\nbody\x00"
	for input, want := range map[string]int{
		send + "\n\r\n" + send: 2,
		send + "SEND\n\ncut":   1,
		send + "send\n\n\x00":  1,
		// Past each of the model's default limits.
		"SEND\nk:" + strings.Repeat("v", 9000) + "\n\n\x00" + send: 2,
		"SEND\n" + strings.Repeat("k:v\n", 200) + "\n\x00" + send:  2,
		"SEND\n\n" + strings.Repeat("b", 2<<20) + "\x00" + send:    2,
		send + strings.Repeat("\n", 2000) + send:                   2,
		// A decoder may change its version.
		"CONNECT\naccept-version:1.1,1.2\n\n\x00" + send: 2,
		"CONNECT\naccept-version:1.1\n\n\x00" + send:     1,
		"CONNECTED\nversion:1.1\n\n\x00" + send:          0,
		// A frame that may be refused excuses no other.
		"CONNECT\naccept-version:1.2\nlogin:\\t\n\n\x00" + send: 1,
	} {
		if got, d := Check([]byte(input), Limits{}, &Guard{}, decoder{}.decode, t.Log); got != want || d != nil {
			t.Errorf("%.80q: %d frames are required, want %d; difference: %v", input, got, want, d)
		}
	}
}

func TestAnEOLAtTheStartMayBeRefused(t *testing.T) {
	strict := func(stream []byte) []stompcodec.Frame {
		if stream[0] == '\n' {
			return nil
		}
		return decoder{}.decode(stream)
	}
	if n, d := Check([]byte("\nSEND\n\n\x00"), Limits{}, &Guard{}, strict, t.Log); n != 1 || d != nil {
		t.Errorf("%d frames were compared; difference: %v", n, d)
	}
}

func TestAnUnescapedConnectIsLoggedAsLax(t *testing.T) {
	var logged string
	_, d := Check([]byte("CONNECT\nlogin:a\\cb\n\n\x00"), Limits{}, &Guard{}, decoder{verbatim: []string{}}.decode, func(args ...any) { logged = fmt.Sprint(args...) })
	if d != nil || !strings.Contains(logged, "STOMP-ESC-007") {
		t.Errorf("logged %q; difference: %v", logged, d)
	}
}

func TestFailureNamesFrameFieldAndLaw(t *testing.T) {
	input := "SEND\n\n\x00MESSAGE\n\n" + strings.Repeat("0123456789", 7000) + "\x00"
	_, d := Check([]byte(input), Limits{}, &Guard{}, cutsBodies(4096).decode, t.Log)
	want := `frame 2 of 2 (MESSAGE): body is cut short (STOMP-BODY-005)
input:    "MESSAGE\n\n` + strings.Repeat("0123456789", 11) + `0"… (70010 bytes)
expected: …"234567890123456789012345678901234567890123456789"… (70000 bytes)
seen:     …"234567890123456789012345" (4096 bytes)
The first difference is at byte 4096 of the value.`
	if fmt.Sprint(d) != want {
		t.Errorf("got:\n%v\nwant:\n%s", d, want)
	}
}

func FuzzLegalDecoderIsNeverAccused(f *testing.F) {
	f.Add([]byte("\nSTOMP\naccept-version:1.2\na:\\c\n\n\x00\r\nSEND\ncontent-length:02\n\n\x00a\x00SEND\r\n\r\nabc\x00"), uint8(20), uint8(2), true)
	f.Fuzz(func(t *testing.T, input []byte, line, body uint8, skips bool) {
		d := decoder{limits: Limits{Line: int(line), Body: int(body)}, skipsRefused: skips, verbatim: []string{"STOMP"}}
		if _, diff := Check(input, d.limits, &Guard{}, d.decode, func(...any) {}); diff != nil {
			t.Fatal(diff)
		}
	})
}

package sseserver

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/spec/testtier"
)

type verdicts = map[string]conformance.Verdict

// A relay sends each open stream the block that it makes of a request to publish. It refuses a request of which it makes none.
type relay struct {
	block func(*http.Request) string
	log   journal[string]
}

func (v *relay) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		if block := v.block(r); block != "" {
			v.log.log(block)
		} else {
			w.WriteHeader(http.StatusRequestEntityTooLarge)
		}
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	for next := len(v.log.log()); r.Context().Err() == nil; v.log.await(r, next) {
		for _, block := range v.log.log()[next:] {
			next++
			fmt.Fprint(w, block)
		}
		w.(http.Flusher).Flush()
	}
}

func dataBlock(text string) string {
	return "data: " + strings.ReplaceAll(traffic.Normalise(text), "\n", "\ndata: ") + "\n\n"
}

// inJSON leaves U+2028 unescaped, as JavaScript does.
func inJSON(text string) string {
	b, _ := json.Marshal(map[string]string{"text": text})
	return strings.ReplaceAll(string(b), `\u2028`, "\u2028")
}

// wantHeadline checks that every deviation has that headline.
func wantHeadline(t *testing.T, res *conformance.Result, headline string) {
	t.Helper()
	for _, c := range res.Cases {
		for _, f := range c.Findings {
			if f.Verdict.Deviation() && f.Headline != headline {
				t.Errorf("%s: %q, want %q", c.ID, f.Headline, headline)
			}
		}
	}
}

func cutAt(size int, mark string) func(string) string {
	return func(text string) string {
		if len(text) <= size {
			return text
		}
		return strings.ToValidUTF8(text[:size], "") + mark
	}
}

// replacing returns a change that puts with in the place of each octet of a stretch.
func replacing(from, to int, with string) func(string) string {
	return func(text string) string {
		if len(text) < to {
			return text
		}
		return text[:from] + strings.Repeat(with, to-from) + text[to:]
	}
}

func TestCorruptionInsideAnEnvelope(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const destroys, splits = "Destroys multi-byte characters in the data when the text is long", "Takes characters other than CR and LF for line ends in the data"
	const truncates = "Truncates the data when the data is large"
	const fail, info, pass = conformance.Fail, conformance.Info, conformance.Pass
	wrapped := func(change func(string) string) func(string) string {
		return func(text string) string { return dataBlock(inJSON(change(text))) }
	}
	for name, c := range map[string]struct {
		block    func(string) string
		want     verdicts
		headline string
	}{
		"decodes chunks alone":   {wrapped(inChunks(4096, "\ufffd")), verdicts{"data/long-non-ascii": fail, "data/non-ascii": pass}, destroys},
		"drops split characters": {wrapped(inChunks(64<<10, "")), verdicts{"data/large-non-ascii": fail, "data/long-non-ascii": pass}, destroys},
		"splits the JSON": {
			func(text string) string { return dataBlock(strings.ReplaceAll(inJSON(text), "\u2028", "\n")) }, verdicts{"data/unicode-separators": fail}, splits,
		},
		"splits at a form feed": {wrapped(strings.NewReplacer("\f", "\n").Replace), verdicts{"data/unicode-separators": fail}, splits},
		"splits the stream": {
			func(text string) string { return strings.ReplaceAll(dataBlock(text), "\x1e", "\n") },
			verdicts{"data/control-separators": fail, "data/cannot-forge-with-separators": fail},
			splits,
		},
		"replaces controls": {wrapped(strings.NewReplacer("\x1c", "\ufffd", "\f", " ").Replace), verdicts{"data/control-separators": info, "data/unicode-separators": info}, ""},
		"cuts":              {wrapped(cutAt(65_535, "")), verdicts{"data/large": fail, "data/large-non-ascii": fail, "data/long-non-ascii": pass}, truncates},
		"cuts a character":  {wrapped(cutAt(5900, "")), verdicts{"data/long-non-ascii": fail}, truncates},
		"gives NULs":        {wrapped(replacing(65_535, 70_000, "\x00")), verdicts{"data/large": fail}, "Overwrites a part of the data with NULs when the data is large"},
		"gives spaces":      {wrapped(replacing(8192, 8200, " ")), verdicts{"data/large": fail}, "Overwrites a part of the data when the data is large"},
		"skips a buffer":    {wrapped(replacing(4096, 8192, "")), verdicts{"data/large": fail}, "Loses a part of the data when the data is large"},
		"gives a preview":   {wrapped(cutAt(200, "...")), verdicts{"data/large": info}, ""},
		"folds long lines":  {wrapped(strings.NewReplacer("90", "9\n0").Replace), verdicts{"data/large": info}, ""},
		"trims and escapes": {wrapped(func(s string) string { return url.PathEscape(strings.TrimSpace(s)) }), verdicts{"data/leading-spaces": info, "data/long-non-ascii": info}, ""},
		"sends it in pieces": {
			func(text string) string {
				return dataBlock(inJSON(text[:min(len(text), 500)])) + dataBlock(inJSON(text[min(len(text), 500):]))
			}, verdicts{"data/large": info}, "",
		},
		"drops emoji": {wrapped(strings.NewReplacer("\U0001F600", "").Replace), verdicts{"data/large-non-ascii": info}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			wantHeadline(t, expect(t, ofText(c.block), byForm, c.want), c.headline)
		})
	}
}

func TestReplacementCharacterIsRemarked(t *testing.T) {
	t.Parallel()
	for data, want := range (verdicts{"a\ufffd": conformance.Info, `"a\uFFFD"`: conformance.Info, "\u65e5": conformance.Pass}) {
		expect(t, script{writes: []write{{0, dataBlock(data)}}}, wire.HTTP{}, verdicts{"stream/utf-8": want})
	}
}

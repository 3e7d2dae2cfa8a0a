package conformance

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	"github.com/assay/assay/spec/testtier"
)

func TestScalarsKeepTheirText(t *testing.T) {
	for _, text := range []string{"007", "0123", "1.10", "0x1F", "1_000", "1e3", "TRUE", ".inf", "+1", "2001-01-01", "${HOME}"} {
		p, err := ParseProfile(fmt.Appendf(nil, "name: &n %s\ntitle: *n\nversions: []\nhost:\n  k: %[1]s\n", text), host{})
		if err != nil || p.Name != text || p.Title != text || SectionOf[host](p).Host["k"] != text || p.Versions != nil {
			t.Errorf("%s: %+v, %v", text, p, err)
		}
	}
}

func TestEncodings(t *testing.T) {
	file := filepath.Join(t.TempDir(), "f")
	for _, enc := range []encoding.Encoding{unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM)} {
		save := func(text string) string {
			data, _ := enc.NewEncoder().Bytes([]byte(text))
			if err := os.WriteFile(file, data, 0o600); err != nil {
				t.Fatal(err)
			}
			return file
		}
		_, err0 := LoadProfile(save("# only a comment\r\n"))
		p, err1 := LoadProfile(save("---\r\nname: é\r\n---\r\n"))
		b, err2 := LoadBaseline(save("target: é\r\n"))
		r, err3 := ReadReplay(save(`{"type":"replay","format":1,"target":"é"}`))
		res, err4 := ReadResultFile(save(`{"type":"header","schema":1,"name":"é"}` + "\r\n" + `{"type":"footer"}`))
		if err := errors.Join(err0, err1, err2, err3, err4); err != nil || p.Name+b.Target+r.Target+res.Header.Name != "éééé" {
			t.Errorf("%v: %v", enc, err)
		}
	}
}

func TestErrorsQuoteNoValue(t *testing.T) {
	for _, text := range []string{
		"name: canary\ntitel: x", "name:canary x: y", "name: *canary", "name: !canary\n", "name: |canary", "name: \"canary", "name: @canary",
		"name: {canary}", "name: [canary]", "name: canary\nname: canary", "name canary\ntitle: x", "name: canary\n---\nname: b",
	} {
		if _, err := ParseProfile([]byte(text)); err == nil || strings.Contains(err.Error(), "canary") {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// allocated returns the bytes that f allocates, which stands for its time too and does not depend on the machine.
func allocated(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestLimitsOfYAML(t *testing.T) {
	testtier.Slow(t)
	aliases := "a0: &a0 [x]\n"
	for i := range 12 {
		aliases += fmt.Sprintf("a%d: &a%[1]d [%s]\n", i+1, strings.Repeat(fmt.Sprintf("*a%d,", i), 9))
	}
	for _, text := range []string{
		aliases, strings.Repeat("[", 100_000), strings.Repeat("[", 4_000_000), strings.Repeat("- ", 50_000), strings.Repeat("{a: ", 25_000),
		strings.Repeat("? ", 50_000), strings.Repeat("a: b\n", 50_000), strings.Repeat("#\n", 1_000_000), strings.Repeat("x", 5<<20),
	} {
		var err error
		if n := allocated(func() { _, err = ParseProfile([]byte(text)) }); n > 100e6 || !strings.Contains(fmt.Sprint(err), "limit") {
			t.Errorf("%.20q: %d MB, %v", text, n/1e6, err)
		}
	}
}

func TestBaselineLoadsInLinearSpace(t *testing.T) {
	testtier.Slow(t)
	cost := func(n int) uint64 {
		data := []byte("entries:\n")
		for i := range n {
			data = fmt.Appendf(data, "- case: a/%d\n  verdict: fail\n  fingerprint: 012345670123\n  checks: \"A#1\"\n  reason: one, two\n  link: A\n", i)
		}
		return allocated(func() {
			if b, err := ParseBaseline(data); err != nil || len(b.Entries) != n || b.Entries[0].Fingerprint != "012345670123" {
				t.Fatalf("%d entries: %v", n, err)
			}
		})
	}
	if small, large := cost(1000), cost(10_000); large > 13*small {
		t.Errorf("%d bytes for 1,000 entries, %d for 10,000", small, large)
	}
}

func TestBaselineKeepsComments(t *testing.T) {
	file := filepath.Join(t.TempDir(), "b.yaml")
	old := "# head\ntarget: x\nentries:\n# about b\n- case: b # beside\n  verdict: fail\n  # why\n  reason: 'a # b'\n# about c\n- {case: c, verdict: fail, reason: r}\n# foot\n"
	if err := os.WriteFile(file, []byte(old), 0o600); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		b, err := LoadBaseline(file)
		if err == nil {
			err = b.Update("x", []CaseResult{{ID: "a", Verdict: Fail}, {ID: "b", Verdict: Fail}}).Write(file)
		}
		now, _ := os.ReadFile(file)
		for _, want := range []string{"# head\ntarget:", "# about b\n- case: b # beside\n", "  # why\n  reason:", "# about c\n# foot\n"} {
			if err != nil || strings.Count(string(now), want) != 1 {
				t.Fatalf("%v; want %q once in\n%s", err, want, now)
			}
		}
	}
}

package scenario

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/files/input"
)

var known = Vocabulary{Laws: []string{"STOMP-TX-003"}, Options: []string{"transactions"}}

const subscribed = "a > SUBSCRIBE id:1 destination:{queue}\n"

// mistakes stand in the second line of a file.
var mistakes = map[string]string{
	`a > SNED destination:{queue}`:          "did you mean SEND?",
	`a > send`:                              "did you mean SEND?",
	`a < SEND`:                              "is no frame that a broker sends",
	`a < closed`:                            "did you mean close?",
	`aa < nothing`:                          "no connection that has sent anything",
	`SEND destination:x`:                    "begins with the name of a connection",
	`a > SEND destination:{qeue}`:           "did you mean queue?",
	`a > SEND destination: /queue/a`:        "follow its colon at once",
	`a > SEND selector:n > 5`:               "neither a header nor a body",
	`a > SEND {"n":1}`:                      "a body needs quotes",
	`a < MESSAGE [{"n":1}]`:                 "a body needs quotes",
	`a > SEND <a:b>x</a:b>`:                 "a body needs quotes",
	`a > SEND body:"x"`:                     "a body has no name",
	`a > SEND "open`:                        `closing " is missing`,
	`a > SEND “hi”`:                         "typographic quote",
	`a > SEND "{"a":1}"`:                    "a space is missing",
	`a > SEND "\c"`:                         `\c is no escape`,
	`a > SEND x:a\nb`:                       "a backslash needs quotes",
	`a > SEND "xx"*99999999999999999999999`: "at most 16 MiB",
	`a > ACK m`:                             "captured",
	`a > ACK id:{m.ack}`:                    "captured",
	`a > SEND STOMP-TX-003`:                 "a line that expects something",
	`a < MESSAGE STOMP-TX-03`:               "did you mean STOMP-TX-003?",
	`a < MESSAGE | nothing as m`:            "may go on without one",
	`a < at least MESSAGE`:                  "a count is missing",
	`wait 5`:                                "like 500ms",
	`wait 1h`:                               "up to 5m",
	`version 1.2`:                           "did you mean versions?",
	`needs transaction`:                     "did you mean transactions?",
	`a > CONNECT passcode=hunter22`:         `"passcode=…"`,
	"a > SEND \"\xff\"":                     "not UTF-8",
}

func TestAMistakeGetsItsLineAndWhatWasMeant(t *testing.T) {
	for line, want := range mistakes {
		_, err := Parse("f.stomp", []byte(subscribed+line+"\na < nothing"), known)
		if err == nil || !strings.HasPrefix(err.Error(), "f.stomp:2: ") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v; want %q", line, err, want)
		}
	}
}

func TestAFileThatExpectsNothingIsAnError(t *testing.T) {
	for _, text := range []string{"", "# later", subscribed, subscribed + "given a < MESSAGE", subscribed + "a < anything", "steps s\n" + subscribed} {
		if _, err := Parse("f", []byte(text), known); err == nil || !strings.Contains(err.Error(), "expects nothing") {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestLoadNamesScenariosByTheirFiles(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"My Test.STOMP": "\ufeff# The title.\r\n" + subscribed + "a<nothing\r\n",
		"two.stomp":     "steps s\n" + subscribed + "scenario x\nuse s\na < nothing\nscenario y: Why\nuse s\na < \\\n  close",
		"._two.stomp":   "\x00",
		"README.md":     "no scenario",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	all, err := Load(dir, known)
	var got []string
	for _, s := range all {
		got = append(got, s.Name+":"+s.Title)
	}
	if err != nil || strings.Join(got, " ") != "my-test:The title two/x: two/y:Why" {
		t.Errorf("%q, %v", got, err)
	}
	if _, err := Load(t.TempDir(), known); err == nil {
		t.Error("an empty folder is loaded")
	}
}

// folderOf returns a folder with n files of the same text.
func folderOf(t *testing.T, n int, text string) string {
	dir := t.TempDir()
	for i := range n {
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprint(i, Extension)), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestARepetitionIsExpandedOnlyWhenItIsNeeded(t *testing.T) {
	dir := folderOf(t, 20, `a > SEND "<" "xy"*4000000 "z"*0`+"\n"+`a > raw "x"*8000000`+"\na < nothing")
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	all, err := Load(dir, known)
	if runtime.ReadMemStats(&after); err != nil || after.TotalAlloc-before.TotalAlloc > 8_000_000 {
		t.Fatalf("loading allocates %d bytes: %v", after.TotalAlloc-before.TotalAlloc, err)
	}
	if all[0].Steps[0].Frame.Body.Expand(nil) != "<"+strings.Repeat("xy", 4000000) {
		t.Error("the body is not what the file says")
	}
}

func TestWhatFilesExpandToIsLimited(t *testing.T) {
	for want, dir := range map[string]string{
		"the files expand beyond the limit of 512 MiB": folderOf(t, 70, `a > SEND h:"x"*8000000`+"\na < nothing"),
		"the texts of a line have at most 64 MiB":      folderOf(t, 1, "a > SEND"+strings.Repeat(` "x"*8000000`, 9)+"\na < nothing"),
	} {
		if _, err := Load(dir, known); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v; want %q", err, want)
		}
	}
}

func TestEachUseOfStepsCountsAgainstTheBudget(t *testing.T) {
	var budget input.Budget
	_ = budget.Spend(input.MaxLoaded - 100*lineCost)
	dir := folderOf(t, 1, "steps s\n"+subscribed+"scenario x\n"+strings.Repeat("use s\n", 60)+"a < nothing")
	if _, err := LoadWithin(dir, known, &budget); !errors.Is(err, input.ErrTooLarge) {
		t.Errorf("got %v", err)
	}
}

var placed = regexp.MustCompile(`^f:[1-9]\d*: `)

func FuzzParse(f *testing.F) {
	for line := range mistakes {
		f.Add(subscribed + line)
	}
	f.Add("steps s\n" + subscribed + "scenario x: t\nuse s\nlax STOMP-TX-003 r\na < some MESSAGE !x 'b' = n | ERROR -> end within 2*quiet as m\nm has y:* lacks \"{m.body}\"")
	f.Fuzz(func(t *testing.T, text string) {
		if all, err := Parse("f", []byte(text), known); err == nil && len(all) == 0 || err != nil && !placed.MatchString(err.Error()) {
			t.Errorf("%d scenarios, %v", len(all), err)
		}
	})
}

func FuzzWrittenBytesAreReadBack(f *testing.F) {
	f.Add("\x001 \\x00 {queue} \"#\xff\u00a0\r\n \\")
	f.Fuzz(func(t *testing.T, raw string) {
		w := writer{Repro: &repro.Repro{}}
		all, err := Parse("f", []byte("a > SEND "+w.quote(raw)+"\na < nothing"), known)
		if err != nil || all[0].Steps[0].Frame.Body.Expand(nil) != raw {
			t.Errorf("%s: %v", w.quote(raw), err)
		}
	})
}

package crash

import (
	"strconv"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/assay/assay/conformance/internal/process/child"
)

func exits(t testing.TB) map[string]child.ExitError {
	archive, err := txtar.ParseFile("testdata/traces.txtar")
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]child.ExitError{}
	for _, f := range archive.Files {
		name, status, _ := strings.Cut(f.Name, " ")
		code, _ := strconv.Atoi(status)
		all[name] = child.ExitError{Code: code, Output: string(f.Data)}
	}
	return all
}

func TestKeyIsTheErrorAndTheFirstOwnFrame(t *testing.T) {
	keys := map[string]string{
		"go-map":               "panic (assignment to entry in nil map) in main.Hub.Add",
		"go-library":           "panic in main.main.pad", // inlined
		"go-race":              "fatal error (concurrent map access) in main.fill",
		"go-recovered":         "",
		"python":               "json.decoder.JSONDecodeError in publish (app.py)",
		"python-group":         "KeyError in pump (app.py)",
		"python-thread":        "ZeroDivisionError in accept (app.py)",
		"python-logged":        "",
		"node":                 "TypeError in relay (app.js)",
		"node-callback":        "TypeError (reading 'push') in app.js",
		"node-event":           "Error [ENOENT]",
		"node-string":          "an uncaught exception",
		"node-handler":         "SyntaxError in parse (app.js)",
		"jvm":                  "NumberFormatException in Broker.route",
		"jvm-thread":           "ArrayIndexOutOfBoundsException in Broker.main",
		"jvm-handler":          "OutOfMemoryError",
		"jvm-abort":            "OutOfMemoryError",
		"python-group-message": "ValueError in pump (app.py)",
		"python-group-bare":    "ExceptionGroup in check (two.py)",
		"python-group-logged":  "",
		"node-heap":            "JavaScript heap out of memory (SIGABRT)",
		"node-abort":           "SIGABRT",
		"c-assert":             "a failed assertion in route (SIGABRT)",
		"cpp":                  "std::out_of_range (SIGABRT)",
	}
	all := exits(t)
	for name, exit := range all {
		for _, earlier := range []string{"", all["python-logged"].Output, all["go-recovered"].Output, all["node-handler"].Output} {
			exit := exit
			exit.Output = strings.ReplaceAll(earlier+exit.Output, "\n", "\r\n")
			if got := KeyOf(Of(exit)); got != keys[name] {
				t.Errorf("%s behind %.20q: %q, want %q", name, earlier, got, keys[name])
			}
		}
	}
}

func TestOnlyAnEndOfItsOwnIsACrash(t *testing.T) {
	all := exits(t)
	logged, uncaught := all["python-logged"].Output, all["jvm-thread"].Output
	for name, c := range map[string]struct {
		exit child.ExitError
		key  string
	}{
		"killed":                  {child.ExitError{Code: -1, Signal: syscall.SIGKILL, Output: uncaught}, ""},
		"killed under a shell":    {child.ExitError{Code: 137, Output: uncaught}, ""},
		"killed under a launcher": {child.ExitError{Code: 1, Output: logged + "signal: killed\n"}, ""},
		"terminated":              {child.ExitError{Code: 143, Output: logged}, ""},
		"exits":                   {child.ExitError{Code: 1, Output: "licence expired\n"}, ""},
		"went on and exits":       {child.ExitError{Code: 1, Output: logged + strings.Repeat("GET /events\n", 5)}, ""},
		"segmentation fault":      {child.ExitError{Code: 139, Output: logged}, "SIGSEGV"},
		"abort":                   {child.ExitError{Code: -1, Signal: syscall.SIGABRT}, "SIGABRT"},
		"under npm":               {child.ExitError{Code: 1, Output: all["node"].Output + strings.Repeat("npm error\n", 9)}, "TypeError in relay (app.js)"},
		"cut off":                 {child.ExitError{Code: 1, Output: "file:///app/all.js:2\n" + strings.Repeat("f();", 16<<10)}, "an uncaught exception in all.js"},
		"rust":                    {child.ExitError{Code: 101, Output: "thread 'main' (7) panicked at src/hub.rs:3:9:\nno\n"}, "panic in hub.rs"},
	} {
		if got := KeyOf(Of(c.exit)); got != c.key {
			t.Errorf("%s: %q, want %q", name, got, c.key)
		}
	}
}

func FuzzOf(f *testing.F) {
	for _, exit := range exits(f) {
		f.Add(exit.Output)
	}
	f.Fuzz(func(t *testing.T, output string) {
		if r := Of(child.ExitError{Code: 1, Output: output}); r != nil && (r.Key == "" || strings.Contains(r.Key, "\n") || len(r.Output) > shownLines+1) {
			t.Errorf("%+v", r)
		}
	})
}

func TestAKeyOfAnEarlierReleaseListsItsCrash(t *testing.T) {
	const heap = "JavaScript heap out of memory (SIGABRT)"
	for pair, want := range map[[2]string]bool{
		{"SIGABRT", heap}: true, {heap, "SIGABRT"}: false, {heap, "std::bad_alloc (SIGABRT)"}: false, {"SIGSEGV", heap}: false,
		{"KeyError in pump (zq7app.py)", "KeyError in pump (******.py)"}: true, {"KeyError in pump (zq7app.py)", "KeyError in push (******.py)"}: false,
		{"app.py", "KeyError in pump (app.py)"}: false, {"", ""}: false,
	} {
		if Lists(pair[0], pair[1]) != want {
			t.Errorf("%q: want %t", pair, want)
		}
	}
}

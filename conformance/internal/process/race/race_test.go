package race

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func reportOf(first, second string) string {
	return "==================\nWARNING: DATA RACE\nWrite at 0x00c000012345 by goroutine 9:\n" + first + "\nPrevious read at 0x00c000012345 by goroutine 7:\n" + second +
		"\nGoroutine 9 (running) created at:\n  main.run()\n      /app/main.go:9 +0x1\n==================\n"
}

func stackOf(functions ...string) (stack string) {
	for _, f := range functions {
		stack += "  " + f + "()\n      /app/x.go:1 +0x44\n"
	}
	return stack
}

func TestARaceIsTheLibrarysOnlyIfItMakesBothAccesses(t *testing.T) {
	ack, loop := stackOf("runtime.mapassign", "example.com/lib/v3.(*Conn).Ack", "main.settle"), stackOf("example.com/lib/v3.loop.func1")
	for _, c := range []struct {
		log, key  string
		inLibrary bool
	}{
		{reportOf(ack, loop), "lib.Conn.Ack and lib.loop", true},
		{reportOf(loop, ack), "lib.Conn.Ack and lib.loop", true},
		{reportOf(ack, ack), "lib.Conn.Ack", true},
		{reportOf(stackOf("bytes.Clone", "main.keep"), loop), "lib.loop and main.keep", false},
		{reportOf(ack, stackOf("github.com/assay/assay/conformance/internal/suite/gotestee.show")), "gotestee.show and lib.Conn.Ack", false},
		{reportOf(ack, "  [failed to restore the stack]\n"), "", false},
		{strings.TrimSuffix(reportOf(ack, loop), "==================\n"), "", false},
	} {
		got := append(parse(c.log), Report{})[0]
		if got.Key != c.key || got.InLibrary != c.inLibrary {
			t.Errorf("got %q, %v; want %q, %v, for\n%s", got.Key, got.InLibrary, c.key, c.inLibrary, c.log)
		}
	}
}

func TestALogHasEachRaceOnce(t *testing.T) {
	var l Log
	if _, err := l.Variable(); err != nil {
		t.Fatal(err)
	}
	dir, text := l.dir, reportOf(stackOf("example.com/lib.a"), stackOf("example.com/lib.b"))
	for _, name := range []string{"race.1", "race.2"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text+text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := l.Take(); err != nil || len(got) != 1 {
		t.Errorf("got %v, %v", got, err)
	}
	if _, err := os.Stat(dir); err == nil {
		t.Error("the folder is still there")
	}
}

func TestTheUsersPathDoesNotReplaceThatOfTheLog(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("GORACE", "log_path=elsewhere history_size=7")
	var l Log
	got, err := l.Variable()
	if err != nil || !strings.Contains(got, "history_size=7") || !strings.HasSuffix(got, ` log_path="`+filepath.Join(l.dir, "race")+`"`) {
		t.Errorf("got %s, %v", got, err)
	}
}

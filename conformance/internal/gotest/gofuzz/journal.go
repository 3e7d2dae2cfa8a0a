package gofuzz

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// A panic in a goroutine of the target ends the process, and the transcript with it. Under -fuzz Go also discards what a worker prints.
// So each worker keeps what it sends in a file, to which the runtime appends the panic. The coordinator prints the files that are left.

// journalsVariable names the folder of those files. Workers inherit it.
const journalsVariable = "ASSAY_FUZZ_JOURNALS"

// beginning stands before the writes of each input.
const beginning = "Sent for "

// A journal is emptied after inputsPerJournal inputs. A report shows the first and the last shownLines lines of the last input.
const (
	inputsPerJournal = 64
	shownLines       = 80
)

type journal struct {
	out    *os.File // nil: nothing is written
	inputs int
	close  func()
}

func openJournal(f *testing.F, secrets *mask.Set) *journal {
	j := &journal{close: func() {}}
	switch folder := os.Getenv(journalsVariable); {
	case seedrun.IsWorker() && folder != "":
		file, err := os.OpenFile(filepath.Join(folder, fmt.Sprint(os.Getpid())), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
		if err == nil {
			err = debug.SetCrashOutput(file, debug.CrashOptions{})
		}
		if err != nil {
			testlog.Of(f).Fatal(err)
		}
		j.out, j.close = file, func() {
			_ = debug.SetCrashOutput(nil, debug.CrashOptions{})
			_ = file.Truncate(0) // the worker has survived
			_, _ = fmt.Fprint(file, j.inputs)
			_ = file.Close()
		}
	case seedrun.Fuzzing(f):
		folder = f.TempDir()
		f.Setenv(journalsVariable, folder)
		j.close = func() { printJournals(f, folder, secrets) }
	case strings.Contains(flag.Lookup("test.run").Value.String(), "/"):
		j.out = os.Stderr // single inputs are run again, as Go suggests after a failure
	}
	return j
}

// follow returns the context for the session of one input. A journal that cannot be written is no reason to stop fuzzing.
func (j *journal) follow(ctx context.Context, generator conformance.Instance) context.Context {
	if j.out == nil {
		return ctx
	}
	j.inputs++
	if j.inputs%inputsPerJournal == 0 && j.out != os.Stderr {
		_ = j.out.Truncate(0)
	}
	_, _ = fmt.Fprintf(j.out, "\n%s%s:\n", beginning, generator.ID())
	return casecontext.WithTap(ctx, func(conn, text string) { _, _ = j.out.WriteString(conn + " > " + text + "\n") })
}

func printJournals(f *testing.F, folder string, secrets *mask.Set) {
	files, _ := os.ReadDir(folder) // without them, Go's own report still stands
	played := 0
	for _, file := range files {
		data, _ := os.ReadFile(filepath.Join(folder, file.Name()))
		if n, err := strconv.Atoi(string(data)); err == nil {
			played += n
		} else if text := lastInput(data); text != "" && f.Failed() {
			testlog.Of(f).Log("A fuzzing process has died. " + secrets.Text(text))
		}
	}
	if played > 0 && !f.Failed() {
		testlog.Printf("fuzz: %d of the execs were sessions; the others named no selected generator\n", played)
	}
}

// lastInput returns what a journal has of its last input, and of the panic behind it.
func lastInput(journal []byte) string {
	at := bytes.LastIndex(journal, []byte("\n"+beginning))
	if at < 0 {
		return ""
	}
	lines := strings.Split(strings.TrimSpace(string(journal[at:])), "\n")
	var shown []string
	for i, line := range lines {
		if i < shownLines || i >= len(lines)-shownLines {
			shown = append(shown, oneline.Safe(strings.ReplaceAll(line, "\t", "    ")))
		} else if i == shownLines {
			shown = append(shown, fmt.Sprintf("(%d lines left out)", len(lines)-2*shownLines))
		}
	}
	return strings.Join(shown, "\n")
}

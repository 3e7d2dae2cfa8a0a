// Package testlog is the way by which a helper prints, so that no secret gets into the output of go test.
package testlog

import (
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/text/redact"
)

// Of returns a test whose log is masked.
func Of(tb testing.TB) testing.TB { return masking{tb} }

// Print adds a text to the log. Log would name a line of Assay as its place.
func Print(tb testing.TB, text string) {
	fmt.Fprintln(redact.Writer(tb.Output()), strings.TrimRight(text, "\n"))
}

// Fail fails a test with a text.
func Fail(tb testing.TB, text string) {
	Print(tb, text)
	tb.Fail()
}

// Printf prints past the log, which go test drops if the test passes.
func Printf(format string, args ...any) { fmt.Fprintf(redact.Writer(os.Stdout), format, args...) }

type masking struct{ testing.TB }

func (m masking) Output() io.Writer { return redact.Writer(m.TB.Output()) }

func (m masking) Log(args ...any) {
	m.Helper()
	m.TB.Log(redact.Text(strings.TrimSuffix(fmt.Sprintln(args...), "\n")))
}

func (m masking) Logf(format string, args ...any) {
	m.Helper()
	m.Log(fmt.Sprintf(format, args...))
}

func (m masking) Error(args ...any) {
	m.Helper()
	m.TB.Error(redact.Text(strings.TrimSuffix(fmt.Sprintln(args...), "\n")))
}

func (m masking) Errorf(format string, args ...any) {
	m.Helper()
	m.Error(fmt.Sprintf(format, args...))
}

func (m masking) Fatal(args ...any) {
	m.Helper()
	m.TB.Fatal(redact.Text(strings.TrimSuffix(fmt.Sprintln(args...), "\n")))
}

func (m masking) Fatalf(format string, args ...any) {
	m.Helper()
	m.Fatal(fmt.Sprintf(format, args...))
}

func (m masking) Skip(args ...any) {
	m.Helper()
	m.TB.Skip(redact.Text(strings.TrimSuffix(fmt.Sprintln(args...), "\n")))
}

func (m masking) Skipf(format string, args ...any) {
	m.Helper()
	m.Skip(fmt.Sprintf(format, args...))
}

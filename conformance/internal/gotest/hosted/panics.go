package hosted

import (
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/process/panics"
)

// net/http recovers from the panic of a handler, so the server goes on, and the cases judge what clients have lost by it. It also logs the
// stack, which nobody would read in a second process. So that process leaves the first stack in a file for the report.

const panicFile = "panic"

var (
	panicFolder atomic.Pointer[string] // nil in the first process
	firstPanic  sync.Once
)

// NotePanicsIn names the folder for that file, in a second process.
func NotePanicsIn(folder string) { panicFolder.Store(&folder) }

// NotingPanics returns h for a server that [FirstPanic] is going to be asked about.
func NotingPanics(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			value := recover()
			if value == nil {
				return
			}
			if folder := panicFolder.Load(); folder != nil && value != http.ErrAbortHandler {
				text := panics.Recovered(value).String()
				firstPanic.Do(func() { _ = os.WriteFile(filepath.Join(*folder, panicFile), []byte(text), 0o600) }) // the log has it too
			}
			panic(value)
		}()
		h.ServeHTTP(w, r)
	})
}

// FirstPanic returns a panic of the handler with its innermost frames; empty if there was none. folder is that of [NotePanicsIn].
func FirstPanic(folder string) string {
	text, _ := os.ReadFile(filepath.Join(folder, panicFile)) // there is no file without a panic
	return string(text)
}

package postmortem

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
	"sync"
)

// A watcher is a process that acts when this one has ended. It is a shell, since the test binary would run the user's init functions.
type watcher struct {
	cmd *exec.Cmd
	// lifeline is the watcher's input, which ends with this process.
	lifeline *os.File
}

// noteFile is the file that a watcher prints, if there is one, before it removes its folder.
const noteFile = "note"

func watch(folder string) (*watcher, error) {
	cmd := exec.Command("/bin/sh", "-c", `trap '' INT; read -r line; cat "$0/`+noteFile+`" 2>/dev/null; rm -rf "$0"`, folder)
	if runtime.GOOS == "windows" {
		// A process cannot remove its own folder there, so it only empties it.
		cmd = exec.Command("cmd", "/d", "/c", "set /p line= & type "+noteFile+" 2>nul & del /q *")
		cmd.Dir = folder
	}
	input, lifeline, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer input.Close()
	cmd.Stdin, cmd.Stdout = input, os.Stdout
	if err := cmd.Start(); err != nil {
		return nil, errors.Join(err, lifeline.Close())
	}
	return &watcher{cmd, lifeline}, nil
}

// dismiss has the watcher act now.
func (w *watcher) dismiss() {
	_ = w.lifeline.Close()
	_ = w.cmd.Wait() // its status is that of the removal
}

// lasting holds the watchers that stay until the end, since the collector would close their lifelines.
var lasting struct {
	sync.Mutex
	watchers []*watcher
}

// RemoveAtExit removes a folder that is in use until the process ends. Without a shell, it stays.
func RemoveAtExit(folder string) {
	if w, err := watch(folder); err == nil {
		lasting.Lock()
		defer lasting.Unlock()
		lasting.watchers = append(lasting.watchers, w)
	}
}

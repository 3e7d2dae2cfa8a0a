package shell

import (
	"os"
	"runtime"
	"time"

	"github.com/assay/assay/conformance/internal/process/child"
)

// supervisor runs $1 as a user's shell would, so that it may set variables and chain commands. Its standard input is a pipe that only
// Assay holds open. If Assay is killed, the watchdog reads the end of it and ends the group, which nothing else would do.
const supervisor = `exec 3<&0 </dev/null
( (trap '' TERM; read -r _ <&3; kill -s TERM 0; sleep 3; kill -s KILL 0) >/dev/null 2>&1 & )
/bin/sh -c "$1" 3<&-
exit $?`

// StartServer starts a command line that serves until it is stopped, with one more environment variable. Stop reaches all processes of
// its group, since the server may be the child of a launcher script.
func StartServer(command, variable string, grace time.Duration) (*child.Process, error) {
	cfg := child.Config{Name: "the command", Env: append(os.Environ(), variable), LogPath: os.DevNull, Grace: grace, StopGroup: true, LargePipe: true}
	if runtime.GOOS == "windows" {
		return startCommand(command, cfg)
	}
	watched, held, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	cfg.Path, cfg.Args, cfg.Stdin = "/bin/sh", []string{"-c", supervisor, "sh", command}, watched
	proc, err := child.Start(cfg)
	if err != nil {
		_ = held.Close()
		return nil, err
	}
	go func() {
		<-proc.Done()
		_ = held.Close()
	}()
	return proc, nil
}

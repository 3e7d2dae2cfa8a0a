package service

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"
)

// A process is what /proc says of one.
type process struct {
	parent, group, session int
	zombie, busy           bool
}

func readProcess(pid int) (p process, exists bool) {
	stat, _ := os.ReadFile(fmt.Sprint("/proc/", pid, "/stat")) // it may have ended
	// The command name is in parentheses and may hold anything; the fields follow the last one.
	var state string
	_, err := fmt.Sscan(string(stat[bytes.LastIndexByte(stat, ')')+1:]), &state, &p.parent, &p.group, &p.session)
	p.zombie, p.busy = state == "Z", state == "R" || state == "D"
	return p, err == nil
}

// allProcesses returns them by number; none where there is no /proc like that of Linux.
func allProcesses() map[int]process {
	all := map[int]process{}
	dirs, _ := filepath.Glob("/proc/[0-9]*") // the pattern is valid
	for _, dir := range dirs {
		pid, _ := strconv.Atoi(filepath.Base(dir))
		if p, exists := readProcess(pid); exists {
			all[pid] = p
		}
	}
	return all
}

// execPatience bounds the wait for a process that may be in the middle of an exec.
const execPatience = time.Second

// readEnvironment returns nil for a process that has ended. During an exec the environment reads as empty, or is cut off after the first
// read. It waits for an adopted process to get past that, since no ancestor tells whose it is.
func readEnvironment(pid int) []byte {
	for deadline := time.Now().Add(execPatience); ; time.Sleep(time.Millisecond) {
		before, _ := readProcess(pid)
		environment, err := os.ReadFile(fmt.Sprint("/proc/", pid, "/environ"))
		if err != nil || !before.busy || before.parent != os.Getpid() || time.Now().After(deadline) {
			return environment
		}
		again, _ := os.ReadFile(fmt.Sprint("/proc/", pid, "/environ"))
		if len(environment) > 0 && bytes.Equal(environment, again) {
			return environment
		}
	}
}

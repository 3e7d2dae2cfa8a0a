package service

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/assay/assay/conformance/child"
)

// orphanPatience bounds the wait for processes that have got SIGKILL.
const orphanPatience = 2 * time.Second

var adopting sync.Mutex // the setting is one of the whole process

// adoptOrphans makes this process the parent of what a kill of the service orphans, and reap waits until all of it is gone. A process
// that nobody has reaped still looks alive to a server that finds its number in a lock file, and a container may have no init to do it.
func adoptOrphans(marker string, leaders []*child.Process) (reap func()) {
	adopting.Lock()
	_ = unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) // or else init gets them
	grouped, left := members(marker, leaders)
	return func() {
		defer adopting.Unlock()
		pids := slices.Concat(grouped, left)
		for deadline := time.Now().Add(orphanPatience); len(pids) > 0 && time.Now().Before(deadline); time.Sleep(time.Millisecond) {
			dying := pids
			pids = slices.DeleteFunc(slices.Clone(dying), func(pid int) bool { return reaped(pid, dying) })
		}
		_ = unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 0, 0, 0, 0)
	}
}

// reaped reports whether a process is gone, or is the zombie of a parent that is neither this process nor one of those that are dying.
func reaped(pid int, dying []int) bool {
	if got, _ := unix.Wait4(pid, nil, unix.WNOHANG, nil); got == pid {
		return true
	}
	stat, err := os.ReadFile(fmt.Sprint("/proc/", pid, "/stat"))
	var state string
	var parent int
	_, _ = fmt.Sscan(string(stat[bytes.LastIndexByte(stat, ')')+1:]), &state, &parent) // it may have ended meanwhile
	return err != nil || state == "Z" && parent != os.Getpid() && !slices.Contains(dying, parent)
}

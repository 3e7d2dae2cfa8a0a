package service

import (
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

const (
	// orphanPatience bounds the wait for processes that have got SIGKILL.
	orphanPatience = 2 * time.Second
	// reapDelay lets os/exec reap its own child first, which saves a search of /proc.
	reapDelay = 10 * time.Millisecond
)

// adopters counts the services that run, since being a subreaper is a setting of the whole process.
var adopters struct {
	sync.Mutex
	count int
	// before says that the program was a subreaper when the first of them started.
	before bool
}

func countAdopters(change int) {
	adopters.Lock()
	defer adopters.Unlock()
	if adopters.count == 0 {
		adopters.before = isSubreaper()
	}
	adopters.count += change
	if adopters.before {
		return
	}
	_ = unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, uintptr(min(adopters.count, 1)), 0, 0, 0) // or else init gets them
}

func isSubreaper() bool {
	var flag int32
	// unix.Prctl takes the address as a number, which would be stale if the stack moved.
	_, _, errno := unix.Syscall(unix.SYS_PRCTL, unix.PR_GET_CHILD_SUBREAPER, uintptr(unsafe.Pointer(&flag)), 0)
	return errno == 0 && flag != 0
}

// adoptOrphans makes this process the parent of its orphaned descendants, and reaps each that ends, until stop. A process that nobody has
// reaped still looks alive to a server that finds its number in a lock file, and a container may have no init to do it.
func adoptOrphans() (stop func()) {
	countAdopters(1)
	ended := make(chan os.Signal, 1)
	signal.Notify(ended, unix.SIGCHLD)
	var reaper sync.WaitGroup
	reaper.Go(func() {
		for range ended {
			time.Sleep(reapDelay)
			reapAdopted()
		}
	})
	return func() {
		signal.Stop(ended)
		close(ended)
		reaper.Wait()
		reapAdopted()
		countAdopters(-1)
	}
}

// reapAdopted reaps the children that have ended, except those that this program has started itself and will wait for.
func reapAdopted() {
	var info unix.Siginfo
	if err := unix.Waitid(unix.P_ALL, 0, &info, unix.WEXITED|unix.WNOHANG|unix.WNOWAIT, nil); err != nil || info.Signo == 0 {
		return
	}
	for pid, p := range allProcesses() {
		if p.zombie && p.parent == os.Getpid() && !startedHere(pid, p) {
			_, _ = unix.Wait4(pid, nil, unix.WNOHANG, nil) // another service may have been faster
		}
	}
}

// startedHere reports whether a child is one of os/exec, which holds a pidfd from the fork until it has waited.
func startedHere(pid int, p process) bool {
	if pidfdsAreListed() {
		return holdsPidfd(pid)
	}
	// Assay starts a child in its own group, or as the leader of a new group in its own session.
	self, _ := readProcess(os.Getpid())
	return p.group == self.group || p.group == pid && p.session == self.session
}

// pidfdsAreListed is false before Linux 5.4 and in some sandboxes.
var pidfdsAreListed = sync.OnceValue(func() bool {
	self, _ := os.FindProcess(os.Getpid()) // it never fails on Unix
	defer self.Release()
	return holdsPidfd(self.Pid)
})

var pidfdLine = regexp.MustCompile(`(?m)^Pid:\s+(\d+)$`)

func holdsPidfd(pid int) bool {
	files, _ := filepath.Glob("/proc/self/fdinfo/*") // the pattern is valid
	return slices.ContainsFunc(files, func(file string) bool {
		info, _ := os.ReadFile(file) // it may have been closed
		line := pidfdLine.FindSubmatch(info)
		return line != nil && string(line[1]) == strconv.Itoa(pid)
	})
}

// awaitGone waits until processes that were killed are gone.
func awaitGone(pids []int) {
	for deadline := time.Now().Add(orphanPatience); len(pids) > 0 && time.Now().Before(deadline); time.Sleep(time.Millisecond) {
		dying := pids
		pids = slices.DeleteFunc(slices.Clone(dying), func(pid int) bool { return reaped(pid, dying) })
	}
}

// reaped reports whether a process is gone, or is the zombie of a parent that is neither this process nor one of those that are dying.
func reaped(pid int, dying []int) bool {
	if got, _ := unix.Wait4(pid, nil, unix.WNOHANG, nil); got == pid {
		return true
	}
	p, exists := readProcess(pid)
	return !exists || p.zombie && p.parent != os.Getpid() && !slices.Contains(dying, p.parent)
}

package child

import (
	"errors"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// groupAttr asks for a process group of its own. macOS has no signal for the death of the parent.
func groupAttr() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }

// awaitExit returns when the child has ended, and leaves it unreaped. On macOS waitid also returns for a stopped child, hence kqueue.
func awaitExit(pid int) {
	for {
		// ESRCH: it ended before the watch began.
		if err := watchExit(pid); err == nil || errors.Is(err, unix.ESRCH) {
			return
		}
		// Interrupted, or out of descriptors. Giving up would kill a healthy child.
		time.Sleep(10 * time.Millisecond)
	}
}

func watchExit(pid int) error {
	queue, err := unix.Kqueue()
	if err != nil {
		return err
	}
	defer unix.Close(queue)
	events := []unix.Kevent_t{{Ident: uint64(pid), Filter: unix.EVFILT_PROC, Flags: unix.EV_ADD | unix.EV_ONESHOT, Fflags: unix.NOTE_EXIT}}
	if _, err := unix.Kevent(queue, events, nil, nil); err != nil {
		return err
	}
	_, err = unix.Kevent(queue, nil, events, nil)
	return err
}

func groupMemory(int, int) (int64, error) { return 0, errors.ErrUnsupported }

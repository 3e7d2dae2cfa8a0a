package service

import (
	"bytes"
	"os"
	"slices"

	"github.com/assay/assay/conformance/internal/process/child"
)

// strays returns the processes that a service has started and that have left its process groups, as su and setsid make them do. They
// are known by the marker in their environment, or in that of an ancestor, since some servers overwrite theirs. It finds them only
// where there is a /proc like that of Linux.
func strays(marker string, leaders []*child.Process) []*os.Process {
	_, left := members(marker, leaders)
	return handles(left)
}

func handles(pids []int) (found []*os.Process) {
	for _, pid := range pids {
		if handle, err := os.FindProcess(pid); err == nil {
			found = append(found, handle)
		}
	}
	return found
}

// members returns the processes of a service other than its leaders: those in their groups, and those that have left them.
func members(marker string, leaders []*child.Process) (grouped, left []int) {
	all, marked := allProcesses(), map[int]bool{}
	for pid := range all {
		marked[pid] = bytes.Contains(readEnvironment(pid), []byte(marker))
	}
	for pid, p := range all {
		if slices.ContainsFunc(leaders, func(leader *child.Process) bool { return leader.PID() == p.group }) {
			if pid != p.group {
				grouped = append(grouped, pid)
			}
			continue
		}
		ancestor := pid
		// The bound guards against a loop among numbers that were reused during the scan.
		for depth := 0; !marked[ancestor] && ancestor != 0 && depth < len(all); depth++ {
			ancestor = all[ancestor].parent
		}
		if marked[ancestor] {
			left = append(left, pid)
		}
	}
	return grouped, left
}

package service

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/assay/assay/conformance/child"
)

// strays returns the processes that a service has started and that have left its process groups, as su and setsid make them do. They
// are known by the marker in their environment, or in that of an ancestor, since some servers overwrite theirs. It finds them only
// where there is a /proc like that of Linux.
func strays(marker string, leaders []*child.Process) (found []*os.Process) {
	_, left := members(marker, leaders)
	for _, pid := range left {
		if handle, err := os.FindProcess(pid); err == nil {
			found = append(found, handle)
		}
	}
	return found
}

// members returns the processes of a service other than its leaders: those in their groups, and those that have left them.
func members(marker string, leaders []*child.Process) (grouped, left []int) {
	type process struct {
		parent, group int
		marked        bool
	}
	all := map[int]process{}
	dirs, _ := filepath.Glob("/proc/[0-9]*") // the pattern is valid
	for _, dir := range dirs {
		stat, _ := os.ReadFile(dir + "/stat") // it may have ended
		environment, _ := os.ReadFile(dir + "/environ")
		// The command name is in parentheses and may hold anything; state, parent and group follow the last one.
		fields := bytes.Fields(stat[bytes.LastIndexByte(stat, ')')+1:])
		if len(fields) < 3 {
			continue
		}
		pid, _ := strconv.Atoi(filepath.Base(dir))
		parent, _ := strconv.Atoi(string(fields[1]))
		group, _ := strconv.Atoi(string(fields[2]))
		all[pid] = process{parent, group, bytes.Contains(environment, []byte(marker))}
	}
	for pid, p := range all {
		if slices.ContainsFunc(leaders, func(leader *child.Process) bool { return leader.PID() == p.group }) {
			if pid != p.group {
				grouped = append(grouped, pid)
			}
			continue
		}
		// The bound guards against a loop among numbers that were reused during the scan.
		for depth := 0; !p.marked && p.parent != 0 && depth < len(all); depth++ {
			p = all[p.parent]
		}
		if p.marked {
			left = append(left, pid)
		}
	}
	return grouped, left
}

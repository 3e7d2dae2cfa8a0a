package gauge

import (
	"bytes"
	"context"
	"debug/buildinfo"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strconv"
)

// The gauges of a server's processes, each summed over all of them.
const (
	Descriptors = "descriptors"
	Threads     = "threads"
	Memory      = "memory"
)

// mostThreads is far from the limits of an ordinary machine, and beyond the pools of ordinary servers.
const mostThreads = 3000

var (
	threadsLine  = regexp.MustCompile(`(?m)^Threads:\s*(\d+)`)
	residentLine = regexp.MustCompile(`(?m)^VmRSS:\s*(\d+)`) // in KiB
	filesLine    = regexp.MustCompile(`(?m)^Max open files\s*(\d+)`)
	lazyLibrary  = regexp.MustCompile(`/lib(jvm|coreclr)\.so`)
	tunedGo      = regexp.MustCompile(`(^|\x00)(GOGC|GOMEMLIMIT)=[^\x00]`)
)

// ErrEnded is the error of a reading when none of the processes is left.
var ErrEnded = errors.New("the server's processes have ended")

func procFile(pid int, name string) string { return fmt.Sprint("/proc/", pid, "/", name) }

// numberIn returns 0 for a process that has ended meanwhile.
func numberIn(pid int, file string, line *regexp.Regexp) float64 {
	text, _ := os.ReadFile(procFile(pid, file))
	match := line.FindSubmatch(text)
	if match == nil {
		return 0
	}
	n, _ := strconv.ParseFloat(string(match[1]), 64) // it has only digits
	return n
}

// OfProcesses returns the source for the processes that pids returns. It needs the /proc of Linux.
func OfProcesses(pids func() []int) Source {
	lazy := map[int]bool{}
	return func(context.Context) (Reading, error) {
		descriptors, threads, memory := Gauge{Meaning: Held}, Gauge{Meaning: Held, Ceiling: mostThreads}, Gauge{Meaning: Held, Bytes: true}
		var free float64 // descriptors of the process that has the fewest left
		all := pids()
		for _, pid := range all {
			open, _ := os.ReadDir(procFile(pid, "fd")) // that of another user cannot be read
			descriptors.Value += float64(len(open))
			if left := numberIn(pid, "limits", filesLine) - float64(len(open)); left > 0 && (free == 0 || left < free) {
				free = left
			}
			threads.Value += numberIn(pid, "status", threadsLine)
			memory.Value += 1024 * numberIn(pid, "status", residentLine)
		}
		if threads.Value == 0 {
			return nil, ErrEnded
		}
		server := Largest(all)
		if _, known := lazy[server]; !known {
			lazy[server] = collectsLazily(server)
		}
		memory.Lazy = lazy[server]
		if free > 0 {
			descriptors.Ceiling = descriptors.Value + free
		}
		return Reading{Descriptors: descriptors, Threads: threads, Memory: memory}, nil
	}
}

// Largest returns the process with the most resident memory, which is the server itself and not the shell that has started it.
func Largest(pids []int) (largest int) {
	most := -1.0
	for _, pid := range pids {
		if resident := numberIn(pid, "status", residentLine); resident > most {
			largest, most = pid, resident
		}
	}
	return largest
}

// collectsLazily reports a JVM, .NET, or a Go program whose collector has been tuned.
func collectsLazily(pid int) bool {
	mapped, _ := os.ReadFile(procFile(pid, "maps"))
	if lazyLibrary.Match(mapped) {
		return true
	}
	environment, _ := os.ReadFile(procFile(pid, "environ"))
	if !tunedGo.Match(bytes.ReplaceAll(environment, []byte("GOGC=100\x00"), nil)) {
		return false
	}
	_, err := buildinfo.ReadFile(procFile(pid, "exe"))
	return err == nil
}

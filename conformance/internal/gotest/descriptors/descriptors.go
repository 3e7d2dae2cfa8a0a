// Package descriptors tells from the open files and sockets of this process what it shares with other processes.
package descriptors

import (
	"cmp"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// A table has what this process has opened itself.
type table struct {
	listening []int    // TCP ports
	dialled   []int    // the TCP ports of its peers
	written   []string // the paths of files that are open for writing, and of Unix sockets that it has dialled
}

// ListensAt reports whether this process is the one that listens at HOST:PORT.
func ListensAt(address string) bool {
	host, port := split(address)
	ip, _ := netip.ParseAddr(host) // a name is no loopback address
	return (host == "localhost" || ip.IsLoopback() || ip.IsUnspecified()) && slices.Contains(open().listening, port)
}

// split spares the fuzz helpers package net, which go test -fuzz would instrument.
func split(address string) (host string, port int) {
	host, number, _ := strings.CutLast(address, ":")
	port, _ = strconv.Atoi(number) // nothing listens at port 0
	return strings.Trim(host, "[]"), port
}

// targets has the ports that [NoteTarget] was given.
var targets sync.Map

// NoteTarget says that the connections to HOST:PORT are Assay's own, which a parallel test must not take for its set-up.
func NoteTarget(address string) {
	_, port := split(address)
	targets.Store(port, true)
}

// Connection names a TCP connection to another process, such as a database; empty if there is none.
func Connection() string { return open().connection() }

func (t table) connection() string {
	for _, port := range t.dialled {
		if _, isTarget := targets.Load(port); !isTarget && !slices.Contains(t.listening, port) {
			return fmt.Sprint("a connection to port ", port)
		}
	}
	return ""
}

// Shared names a file or a connection that a copy of this process would use too; empty if there is none.
func Shared() string {
	t := open()
	if i := slices.IndexFunc(t.written, func(path string) bool { return !isTemporary(path) }); i >= 0 {
		return t.written[i]
	}
	return t.connection()
}

// randomNumber is a part of each name that os.MkdirTemp and os.CreateTemp choose.
var randomNumber = regexp.MustCompile(`\d{5}`)

// isTemporary reports whether a path has a random part, as those in t.TempDir have, so that another process gets another one.
func isTemporary(path string) bool {
	for _, folder := range []string{os.TempDir(), cmp.Or(os.Getenv("GOTMPDIR"), os.TempDir())} {
		resolved, _ := filepath.EvalSymlinks(folder) // a folder that is missing has no files
		for _, root := range []string{folder, resolved} {
			if inside, err := filepath.Rel(root, path); err == nil && filepath.IsLocal(inside) && randomNumber.MatchString(inside) {
				return true
			}
		}
	}
	return false
}

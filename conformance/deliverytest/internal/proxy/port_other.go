//go:build !unix

package proxy

import "syscall"

func withoutReuse(_, _ string, _ syscall.RawConn) error { return nil }

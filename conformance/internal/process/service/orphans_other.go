//go:build !linux

package service

// adoptOrphans leaves them to init.
func adoptOrphans() (stop func()) { return func() {} }

func awaitGone([]int) {}

//go:build !unix

package network

func narrow(uintptr) {}

// Package driver steers a STOMP testee and plays its broker, for the cases and the fuzzer. It judges what the library shows and writes.
package driver

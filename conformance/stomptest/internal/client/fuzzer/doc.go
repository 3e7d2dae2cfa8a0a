// Package fuzzer generates streams and orders for a STOMP client, and shrinks those that it gets wrong.
package fuzzer

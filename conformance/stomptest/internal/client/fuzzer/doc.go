// Package fuzzer generates streams and orders for a STOMP client, and shrinks those that it gets wrong.
//
// A client may have a limit on headers. So refusing a long header, or many headers, is a finding only if the client accepts a header twice
// as long, or twice as many headers.
package fuzzer

// Package client holds the cases for STOMP clients, by law group, and steers the testee.
package client

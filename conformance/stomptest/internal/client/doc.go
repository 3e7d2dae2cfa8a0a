// Package client holds the cases for STOMP clients, by law group.
package client

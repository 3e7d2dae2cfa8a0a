// Package client holds the cases for clients of event streams, by law group.
package client

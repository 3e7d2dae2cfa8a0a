// Package server holds the cases for HTTP servers of an event bus, by law group.
package server

// Package server holds the cases for STOMP servers, by law group.
package server

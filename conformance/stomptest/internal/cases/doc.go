// Package cases holds the cases for STOMP servers, by law group.
package cases

// Package bus holds the cases for event buses, by law group.
package bus

// Package tab holds the cases for data buses, by law group.
package tab

// Package parser holds the cases for the stream parser behind a bus's adapter.
package parser

// Package node holds the test cases for engines behind an adapter, grouped by law.
package node

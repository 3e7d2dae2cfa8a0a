// Package node holds the cases for engines behind an adapter, by law group.
package node

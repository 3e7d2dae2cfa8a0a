// Package property generates STOMP sessions and checks them against the broker model.
package property

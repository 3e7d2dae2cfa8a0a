// Package property generates dialogues with crashes and storage failures, for one node and for two.
package property

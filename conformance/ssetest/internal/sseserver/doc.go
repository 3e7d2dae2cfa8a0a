// Package sseserver holds the cases for any server of Server-Sent Events. Ids are opaque, and events are recognised by the
// text that was published.
package sseserver

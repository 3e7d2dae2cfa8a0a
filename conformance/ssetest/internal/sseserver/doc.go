// Package sseserver assembles the suite for any server of Server-Sent Events from the layers in its subdirectories, and holds its
// reference server. Ids are opaque, and events are recognised by the text that was published.
package sseserver

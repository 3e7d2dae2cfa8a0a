// Package backend chooses the kind of worker that runs a tab's transport, and tracks the ports of tabs that use a shared worker.
//
// This package is a part of the reference data bus. Programs start from package databus.
//
// [Pick] chooses among the kinds that the browser supports. [NewPinger] is the tab's side: it pings the shared worker periodically.
// [Ports] is the shared worker's side: it cannot detect that a tab has crashed, so it closes ports that stay silent
// (DATABUS-HEARTBEAT-004). These pings are independent of the heartbeat that coordinates the tabs.
//
// The types are not safe for concurrent use and start no goroutines.
package backend

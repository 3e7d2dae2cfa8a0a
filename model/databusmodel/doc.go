// Package databusmodel is an executable model of the cross-tab data bus: a state machine of the behaviour that the laws in
// spec/databus.yaml allow between the tabs of one origin. It shares no code with the reference implementation.
//
// This package serves Assay's suites, and those who want to study the model. To check your code against the model, use databustest.
//
// A [Cluster] has up to three workers and two topics; a storage without locks, where a write takes effect at a later flush; a FIFO of
// frames for each sender and receiver; the subscriptions at the server; and a clock in seconds that advances only when nothing else is
// due. Pages hide, show, freeze, crash and open; frames get lost; writes fail. [V010] is the documented protocol, [Drifted] the actual
// behaviour of version 0.1.0, and [Fenced] the minimal change after which no race has a permanent effect.
//
// A scope is a bounded configuration to explore. Even in a scope with late flushes, a tab flushes before it handles its next frame or
// timer (DATABUS-BATCH-001). Flushed writes are visible to all tabs at once, except in scopes with a lag: there each tab has its own
// view, and sees other tabs' writes one by one, in order, independently of frames. Deliveries take no time, and time passes only when no
// frames are in flight, except to frozen tabs. Consecutive REGISTRY frames are merged, and a sender blocks while the queue is full.
//
// [Cluster.Step] takes the one step that the reference takes. [Cluster.Allowed] adds those that the document leaves open to other
// implementations, and package databustest holds a bus to them through its adapter.
//
// Not modelled: transport status (all are connected), the limit of three eligible workers (there are never more), local mode, and topic
// names. Ties in load are broken by worker id (DATABUS-OWNER-003), so tabs are not interchangeable and there is no symmetry reduction.
package databusmodel

// Package signal defines the four types of frame that the tabs of a cluster exchange over their channel, and their JSON encoding.
//
// This package is a part of the reference data bus. Programs start from package databus.
//
// A [Control] or [RouteReleased] is addressed to one worker, an [Event] or [Registry] to all (DATABUS-CONTROL-001). Frames are not stored
// or acknowledged and may be lost; one sender's frames arrive in order (DATABUS-EVENT-002). [Encode] and [Decode] convert between frames
// and bytes. A frame of any other type decodes to [Unknown], and the receiver decides how to handle it (DATABUS-CONTROL-005).
//
// Frames are values. A receiver must not modify their byte slices.
package signal

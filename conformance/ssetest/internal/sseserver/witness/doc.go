// Package witness holds the cases that judge a feed by its own events: one stream stays open, and the others are compared with it.
//
// The probe has opened two streams at different times, and seen the second get the first one's events at about the same time. An event is
// known by its id and data, or by whichever of the two is the same on both streams.
package witness

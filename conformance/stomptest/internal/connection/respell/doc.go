// Package respell changes the ids and bodies of a varied case on the way out, and back on the way in, so that the case sees its own.
// The monitor, the record and the transcript see what is on the wire.
package respell

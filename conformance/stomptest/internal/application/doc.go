// Package application plays the recordings of an application on several brokers, and finds the differences that it would notice
// (docs/recordings.md).
//
// A difference counts once it has repeated. A message counts as missing only after the broker has answered a later frame promptly. The
// examiner then removes the steps and the headers that the difference does not need, and looks for an edit that removes the difference:
// another vendor's spelling, another separator in names, or dropping the header. It tries that edit with a late consumer and with a second
// client too, which the recording may lack. To meet a refusal that comes in only some plays, it first plays a short recording eight times
// at once, and then repeats any refusal with one play at a time.
package application

// Package confirm decides from the repeats of a case whether a finding stands.
//
// A finding is repeated with deadlines that depend on what was seen:
//
//   - Wrong bytes get the same deadlines.
//   - No answer gets ten times the deadlines of a reply and of a case, and twice the others.
//   - A late heart-beat or close gets twice the deadlines, since a longer wait would run into a server's own timeouts. It is repeated even
//     if other cases have confirmed it.
//   - Anything else that is undecided gets twice the deadlines, except that of a close.
//
// Once two cases have confirmed one cause, further cases with that cause are not repeated. A missed deadline that does not recur in three
// repeats was a pause of the target, unless the answer is known never to have come.
package confirm

// Package setting adds to the frames of a session the headers that must not change its outcome (docs/fuzzing-reference.md).
//
// A session gets them on the way out, and is judged as it is without them. Whether they can matter shows only as it goes on. A session
// that breaks a condition of one of its settings shows nothing.
package setting

// Package client holds the cases for STOMP clients, by law group.
//
// The monitor reads every connection, until a case orders a misuse such as a SEND after DISCONNECT. The group crossed gives it more to
// judge: values such as 007 and null in every header and body, every kind of data in place of heart-beats, and required headers that are
// absent, empty or repeated.
//
// A size counts as a limit only if the client reports an error or closes at that size and at all larger sizes. If it loses or changes a
// frame, hangs or crashes, the cases run at their full sizes. If a slow testee uses up the probe's time, they stay within the sizes that
// were tried.
//
// Under a stated limit on the queue's bytes, a client has to hold messages that would fit even if they were stored as JSON, and has to
// refuse more once the bodies alone exceed the limit. The limit on the write buffer has a tolerance of 128 KiB and two frames.
//
// Reading and writing are separate defects. Failures that share a feature are one defect if the client also fails on that feature alone: a
// client that loses every split frame gets no second defect from a case about heart-beats that happens to split a frame.
package client

// Package features finds out what a STOMP broker supports and where its limits are. The features are scenarios under corpus/stomp/features.
//
// The search for a limit on a count has a control: the same number of plain messages, sent to a consumer that needs no ACK. If the control
// fails, the search is made again with only a few frames at a time. If the control still fails, the limit is not tested.
package features

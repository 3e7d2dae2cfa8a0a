// Package reducer holds the cases for the reducer that folds events into the view of a session.
package reducer

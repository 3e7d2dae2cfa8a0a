// Package judge finds the symptoms in what a broker has done. It does no I/O: a [Watch] takes the traffic as it happens, and a [Ledger]
// is read from its record.
package judge

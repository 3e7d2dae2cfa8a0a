// Package growth measures how the data bus's work scales with the number of tabs and topics, and compares its speed with the original
// library's. It contains only tests.
//
// This package serves Assay's own benchmarks. Users do not need it.
package growth

// Package driver controls substrate nodes through their adapter. It contains no test cases.
package driver

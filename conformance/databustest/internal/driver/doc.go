// Package driver controls the tabs of an origin through their adapter. It contains no test cases.
package driver

// Package reference starts the reference broker as the suite sets it up.
package reference

// Package stress loads a broker with concurrent producers and consumers, and accounts for every message.
package stress

// Package probe finds out how a broker behaves where STOMP leaves it a choice. Cases get the result as a [traits.Behaviour].
package probe

// Package traits holds what is known of a broker as plain values: its part of the profile, and what package probe has found.
package traits

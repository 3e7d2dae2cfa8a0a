// Package server puts the suite for STOMP servers together from its probe, its cases and their diagnosis.
package server

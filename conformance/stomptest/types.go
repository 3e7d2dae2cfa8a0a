package stomptest

import "github.com/assay/assay/conformance/stomptest/internal/connection/traits"

// A Section is the STOMP part of a profile. The zero value suits a server that needs no credentials and names destinations /queue/NAME
// and /topic/NAME.
//
// Its definition:
//
//	type Section struct {
//		Login    string `yaml:"login"`
//		Passcode string `yaml:"passcode"`
//		Host     string `yaml:"host"`  // value of the host header; default: the address's host
//		Queue    string `yaml:"queue"` // destination pattern for queues; {name} stands for the name
//		Topic    string `yaml:"topic"` // destination pattern for topics
//		// Headers are added to frames; nil: none.
//		Headers *Headers `yaml:"headers"`
//		// Destinations are existing destinations to use instead of generated ones; nil: the server creates destinations on demand.
//		Destinations *Destinations `yaml:"destinations"`
//		// Paced has each write wait until the server has read the one before, so that a burst does not split a frame by chance.
//		Paced bool `yaml:"paced"`
//		// RealNames has a recording played under the application's own names, so that it takes the messages that wait in those queues.
//		// No file sets it, since a profile may be somebody else's.
//		RealNames bool `yaml:"-"`
//	}
type Section = traits.Section

// Headers are extra headers for every frame of a command. The fields Connect, Send and Subscribe map names to values.
//
// Its definition:
//
//	type Headers struct {
//		Connect   map[string]string `yaml:"connect"`
//		Send      map[string]string `yaml:"send"`
//		Subscribe map[string]string `yaml:"subscribe"`
//	}
type Headers = traits.Headers

// Destinations are existing queues and topics, for a server that creates none on demand. A run consumes any messages in them.
//
// Its definition:
//
//	type Destinations struct {
//		Queues []string `yaml:"queues"`
//		Topics []string `yaml:"topics"`
//	}
type Destinations = traits.Destinations

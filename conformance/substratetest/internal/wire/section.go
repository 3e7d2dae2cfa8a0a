package wire

import (
	"encoding/hex"
	"fmt"
	"strings"
)

// A Section is the substrate part of a profile.
type Section struct {
	Substrate Peer `yaml:"substrate"`
}

// Validate reports what is wrong with s, naming the field.
func (s Section) Validate() error { return s.Substrate.validate() }

// A Peer describes which names a target accepts, which peers it knows, and what its application does. The zero value describes a target
// that has no authentication, accepts every name, and answers each req with the req's body.
//
// In a pattern, {name} stands for a word of letters, digits and hyphens.
type Peer struct {
	// ID is the peer id that the target must announce; empty: any.
	ID string `yaml:"id"`
	// Peer is the pattern of the peer ids that the target knows; empty: {name}. Each case uses its own id.
	Peer string `yaml:"peer"`
	// Key is the key that those peers share with the target, as 64 hexadecimal digits; empty: the target uses auth none.
	Key string `yaml:"key"`
	// Stranger is the pattern of ids that the target has no key for; empty: there are none.
	Stranger string `yaml:"stranger"`
	// None is an additional path at which the same target listens with auth none; empty: there is no such path.
	None string `yaml:"none"`
	// Session is the pattern of names that the application accepts, of either kind; empty: {name}.
	Session string `yaml:"session"`
	// Queue is the pattern of names that the application accepts with acceptQueue and never reads from; empty: there are none.
	Queue string `yaml:"queue"`
	// Reject is the pattern of names that the application rejects; empty: there are none.
	Reject string `yaml:"reject"`
	// Silent is the pattern of names whose open the application leaves unanswered; empty: there are none.
	Silent string `yaml:"silent"`
	// Denied is the pattern of names on which the target denies every operation with the code unauthorized; empty: there are none.
	Denied string `yaml:"denied"`
	// Commands means that the application executes requests that begin with "assay:". The package comment of substratetest lists them.
	Commands bool `yaml:"commands"`
}

// FillName substitutes word for {name} in a pattern.
func FillName(pattern, word string) string { return strings.ReplaceAll(pattern, "{name}", word) }

// normal returns p with defaults for its empty patterns.
func (p Peer) normal() Peer {
	if p.Peer == "" {
		p.Peer = "{name}"
	}
	if p.Session == "" {
		p.Session = "{name}"
	}
	return p
}

// secret returns the key, nil if there is none.
func (p Peer) secret() []byte {
	key, err := hex.DecodeString(p.Key)
	if err != nil || len(key) == 0 {
		return nil
	}
	return key
}

func (p Peer) validate() error {
	if key, err := hex.DecodeString(p.Key); err != nil || len(key) != 0 && len(key) != 32 {
		return fmt.Errorf("substrate: key: %d characters that are not 64 hexadecimal digits", len(p.Key))
	}
	for _, f := range []struct{ name, pattern string }{
		{"peer", p.Peer},
		{"stranger", p.Stranger},
		{"session", p.Session},
		{"queue", p.Queue},
		{"reject", p.Reject},
		{"silent", p.Silent},
		{"denied", p.Denied},
	} {
		if f.pattern != "" && !strings.Contains(f.pattern, "{name}") {
			return fmt.Errorf("substrate: %s: %q does not contain {name}", f.name, f.pattern)
		}
	}
	switch {
	case p.None != "" && !strings.HasPrefix(p.None, "/"):
		return fmt.Errorf("substrate: none: %q does not begin with /", p.None)
	case p.Stranger != "" && p.Key == "":
		return fmt.Errorf("substrate: stranger: requires a key, because auth none accepts every peer")
	}
	return nil
}

// Secrets returns the strings that must not appear in a result.
func (s Section) Secrets() []string { return []string{s.Substrate.Key, string(s.Substrate.secret())} }

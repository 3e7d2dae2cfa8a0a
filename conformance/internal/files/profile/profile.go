// Package profile holds a user's settings for one target, and the deadlines of a run.
//
// This package serves the runner and authors of suites. A test sets a profile through suitetest.Options.
package profile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// A Profile holds the user's settings for one target. The zero value suits a target that needs none.
type Profile struct {
	Name  string `yaml:"name"`
	Title string `yaml:"title"`
	// Versions are the protocol versions to test; nil: all that the target negotiates.
	Versions []string `yaml:"versions"`
	// Unsupported maps each option that the target does not support to the reason.
	Unsupported map[string]string `yaml:"unsupported"`
	Deadlines   ProfileDeadlines  `yaml:"deadlines"`
	// Baseline is a file of known deviations, relative to the profile. It is applied whenever the command line names no other.
	Baseline  string           `yaml:"baseline"`
	TLS       ProfileTLS       `yaml:"tls"`
	WebSocket ProfileWebSocket `yaml:"websocket"`
	Leak      Leak             `yaml:"leak"`
	// Sections hold protocol-specific settings, at most one of each type. In a file, their keys are at the top level.
	Sections []Section `yaml:"-"`
	// Secrets are masked in all results, as are the secrets of the sections. Values read from the environment are added here.
	Secrets []string `yaml:"-"`
	// File is the file that the profile was read from, if any.
	File string `yaml:"-"`
}

// A Section is a struct with the settings of one protocol. The yaml tags of its fields are keys of the profile. A section that holds
// credentials should have a method Secrets() []string; the strings that it returns are masked in all results.
type Section interface {
	// Validate reports what is wrong with the section, naming the field.
	Validate() error
}

// SectionOf returns p's section of type S, or the zero value if there is none.
func SectionOf[S Section](p Profile) (of S) {
	for _, s := range p.Sections {
		if s, ok := s.(S); ok {
			return s
		}
	}
	return of
}

// ProfileDeadlines override the deadlines of [DefaultTiming]. A zero field keeps the default.
type ProfileDeadlines struct {
	Reply     Duration `yaml:"reply"`
	Close     Duration `yaml:"close"`
	Quiet     Duration `yaml:"quiet"`
	HeartBeat Duration `yaml:"heartbeat"`
	Case      Duration `yaml:"case"`
}

// ProfileTLS configures TLS. Certificate verification cannot be disabled.
type ProfileTLS struct {
	CA         string `yaml:"ca"`          // PEM file of the authorities to trust, relative to the profile; default: the system's
	ServerName string `yaml:"server-name"` // name to verify and to send as SNI; default: the address's host
	Cert       string `yaml:"cert"`        // PEM file of a client certificate, relative to the profile
	Key        string `yaml:"key"`         // PEM file of its private key; default: Cert holds both
}

// ProfileWebSocket configures the WebSocket handshake.
type ProfileWebSocket struct {
	Header       map[string]string `yaml:"header"`
	Origin       string            `yaml:"origin"`
	Subprotocols []string          `yaml:"subprotocols"` // nil: the suite's; empty: none
}

// A Duration is a time.Duration written as "300ms" in YAML.
type Duration time.Duration

// UnmarshalYAML reads a duration as time.ParseDuration does. An error names the field and its line.
func (d *Duration) UnmarshalYAML(node ast.Node) error {
	text := node.String()
	if scalar, ok := node.(*ast.StringNode); ok {
		text = scalar.Value
	}
	v, err := time.ParseDuration(text)
	if err != nil {
		return &yaml.SyntaxError{
			Message: fmt.Sprintf("%s: %q is no time: a number and a unit, as in 2s or 300ms", strings.TrimPrefix(node.GetPath(), "$."), text),
			Token:   node.GetToken(),
		}
	}
	*d = Duration(v)
	return nil
}

// MarshalYAML formats a duration as time.Duration.String does.
func (d Duration) MarshalYAML() ([]byte, error) { return []byte(time.Duration(d).String()), nil }

// LoadProfile reads a profile file that may contain sections of the given types. An unknown key is an error that names its line.
func LoadProfile(file string, sections ...Section) (Profile, error) {
	data, err := input.ReadFile(file, input.MaxYAML)
	if err != nil {
		return Profile{}, fmt.Errorf("profile: %w", err)
	}
	p, err := ParseProfile(data, sections...)
	if err != nil {
		return Profile{}, fmt.Errorf("profile %s: %w", file, err)
	}
	p.File = file
	return p, nil
}

// ParseProfile is like [LoadProfile], but reads YAML from data.
func ParseProfile(data []byte, sections ...Section) (Profile, error) {
	// One struct for all, so that a key which none of them has is an error at its place.
	fields := []reflect.StructField{{Name: "Profile", Type: reflect.TypeFor[Profile](), Tag: `yaml:",inline"`}}
	for i, s := range sections {
		fields = append(fields, reflect.StructField{Name: fmt.Sprint("Section", i), Type: reflect.TypeOf(s), Tag: `yaml:",inline"`})
	}
	all := reflect.New(reflect.StructOf(fields))
	var secrets []string
	env := func(name string) string {
		secrets = append(secrets, os.Getenv(name))
		return os.Getenv(name)
	}
	if err := input.DecodeSettings(data, all.Interface(), env); err != nil {
		return Profile{}, err
	}
	p := all.Elem().Field(0).Interface().(Profile)
	p.Secrets = secrets
	if len(p.Versions) == 0 {
		p.Versions = nil
	}
	for i := range sections {
		p.Sections = append(p.Sections, all.Elem().Field(i+1).Interface().(Section))
	}
	if err := p.Validate(); err != nil {
		return p, errors.New(mask.New(p.AllSecrets(), "").Text(err.Error()))
	}
	return p, nil
}

// Validate reports what is wrong with p, naming the field.
func (p Profile) Validate() error {
	for option, reason := range p.Unsupported {
		if strings.TrimSpace(reason) == "" {
			return fmt.Errorf("unsupported: %s has no reason", option)
		}
	}
	for _, s := range p.Sections {
		if err := s.Validate(); err != nil {
			return err
		}
	}
	if err := p.Leak.validate(); err != nil {
		return fmt.Errorf("leak: %w", err)
	}
	return p.Timing().Validate()
}

// Timing returns [DefaultTiming] with p's overrides applied.
func (p Profile) Timing() Timing {
	t := DefaultTiming()
	set := func(dst *time.Duration, v Duration) {
		if v != 0 {
			*dst = time.Duration(v)
		}
	}
	set(&t.Reply, p.Deadlines.Reply)
	set(&t.Close, p.Deadlines.Close)
	set(&t.Quiet, p.Deadlines.Quiet)
	set(&t.HeartBeat, p.Deadlines.HeartBeat)
	set(&t.Case, p.Deadlines.Case)
	return t
}

// Path resolves a file named in the profile against the profile's own folder.
func (p Profile) Path(name string) string {
	if name == "" || filepath.IsAbs(name) || p.File == "" {
		return name
	}
	return filepath.Join(filepath.Dir(p.File), name)
}

// AllSecrets returns what is masked in results: Secrets, those of the sections, and the credentials in the WebSocket's headers and in Leak.
func (p Profile) AllSecrets() []string {
	all := slices.Concat(p.Secrets, mask.Configured(p.WebSocket.Header), p.Leak.secrets())
	for _, s := range p.Sections {
		if s, ok := s.(interface{ Secrets() []string }); ok {
			all = append(all, s.Secrets()...)
		}
	}
	return all
}

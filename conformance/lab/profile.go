package lab

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
)

// profiles are the profile files of the lab's brokers and of some clients, profiles/NAME.yaml each.
//
//go:embed profiles/*.yaml
var profiles embed.FS

// baselines are the deviations that are known of what the lab judges, baselines/NAME.yaml each.
//
//go:embed baselines/*.yaml
var baselines embed.FS

// Baseline returns the known deviations of that name, as they were when this program was built. The error of a name that has none is
// [fs.ErrNotExist].
func Baseline(name string) (*conformance.Baseline, error) {
	raw, err := baselines.ReadFile("baselines/" + name + ".yaml")
	if err != nil {
		return nil, fmt.Errorf("baseline: %w", err)
	}
	return conformance.ParseBaseline(raw)
}

// Profile returns the broker's profile, with which Assay judges it.
func (b Broker) Profile() (conformance.Profile, error) { return readProfile(b.Name) }

// Profile returns the library's profile, which is the zero value for most.
func (c Client) Profile() (conformance.Profile, error) {
	p, err := readProfile(c.Name)
	if errors.Is(err, fs.ErrNotExist) {
		return p, nil
	}
	return p, err
}

func readProfile(name string) (conformance.Profile, error) {
	raw, err := profiles.ReadFile("profiles/" + name + ".yaml")
	if err != nil {
		return conformance.Profile{}, fmt.Errorf("read profile of %s: %w", name, err)
	}
	p, err := conformance.ParseProfile(raw, suites.Sections()...)
	if err != nil {
		return conformance.Profile{}, fmt.Errorf("parse profile of %s: %w", name, err)
	}
	return p, nil
}

package main

import (
	"encoding/json"
	"os"
	"path/filepath"
)

// A setup is what a replay needs besides target and profile to run as the run did that wrote it. It is stored encrypted.
type setup struct {
	Dir       string     `json:"dir,omitempty"` // where the run was started
	Access    access     `json:"access,omitzero"`
	Listen    string     `json:"listen,omitempty"`
	Lab       string     `json:"lab,omitempty"` // NAME or NAME:TRANSPORT of a target that the run started
	Launch    startFlags `json:"launch,omitzero"`
	Scenarios *string    `json:"scenarios,omitempty"`
	Features  *string    `json:"features,omitempty"`
	Store     bool       `json:"store,omitempty"` // the lab's broker had its message store
	B         *sideB     `json:"b,omitempty"`
}

// sideB is the second broker of diff.
type sideB struct {
	Target, Profile, Lab string
	Launch               startFlags `json:",omitzero"`
}

func (s setup) encode() []byte {
	s.Dir, _ = os.Getwd()      // without it a replay runs where it is started
	data, _ := json.Marshal(s) // plain fields
	return data
}

// decodeSetup returns the zero value for a replay that has no setup.
func decodeSetup(data []byte) (s setup) {
	_ = json.Unmarshal(data, &s)
	return s
}

// enter changes into dir, if that still exists, until back is called. The files stay the same ones.
func enter(dir string, files ...*string) (back func(), err error) {
	here, err := os.Getwd()
	if _, gone := os.Stat(dir); err != nil || gone != nil || dir == here {
		return func() {}, nil
	}
	for _, file := range files {
		if *file != "" && !filepath.IsAbs(*file) {
			*file = filepath.Join(here, *file)
		}
	}
	return func() { _ = os.Chdir(here) }, os.Chdir(dir)
}

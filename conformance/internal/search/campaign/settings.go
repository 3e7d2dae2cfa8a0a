package campaign

import (
	"maps"
	"slices"

	"github.com/assay/assay/conformance/result"
)

// AimAtSetting has the summary list a setting. notUsed says why no session gets it; partners are the settings that it can meet.
func (c *Coverage) AimAtSetting(name, notUsed string, partners []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := result.Setting{Name: name, NotUsed: notUsed, Met: map[string]int{}}
	for _, partner := range partners {
		s.Met[partner] = 0
	}
	if at := slices.IndexFunc(c.settings, func(other result.Setting) bool { return other.Name == name }); at >= 0 {
		c.settings[at] = s
	} else {
		c.settings = append(c.settings, s)
	}
}

// Combined counts a session in which the settings of each list have met.
func (c *Coverage) Combined(together ...[]string) {
	pairs := map[[2]string]bool{}
	for _, names := range together {
		for _, a := range names {
			for _, b := range names {
				pairs[[2]string{a, b}] = true
			}
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.met == nil {
		c.met = map[[2]string]int{}
	}
	for pair := range pairs {
		c.met[pair]++
	}
}

func (c *Coverage) settingsSoFar() (all []result.Setting) {
	for _, s := range c.settings {
		s.Met = maps.Clone(s.Met)
		for partner := range s.Met {
			s.Met[partner] = c.met[[2]string{s.Name, partner}]
		}
		if s.NotUsed == "" {
			s.Sessions = c.met[[2]string{s.Name, s.Name}]
		}
		all = append(all, s)
	}
	return all
}

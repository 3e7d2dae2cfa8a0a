package fuzz

import (
	"fmt"
	"slices"
	"testing"

	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/model"
	"github.com/assay/assay/model/databusmodel"
	"github.com/assay/assay/spec/testtier"
)

// databusRun bounds the steps of a drafted walk. Each moves the clock of the reference by a millisecond, which must not add up to a second.
const databusRun = 150

// runDatabusIn takes one drafted walk of at most so many steps, and brings the tabs to rest after it.
func runDatabusIn(d draws, limit int, version databusVersion, cfg databusmodel.Config) error {
	w, ok, err := beginDatabus(cfg, version.reference)
	if err != nil || !ok {
		return fmt.Errorf("%s, %+v: begins %t: %w", version.name, cfg, ok, err)
	}
	for range limit {
		actions := w.possible()
		if len(actions) == 0 {
			break
		}
		if _, err = w.take(one(d, actions...)); err != nil {
			break
		}
	}
	if err == nil || apart(err) {
		err = w.r.atRest(version.serves())
	}
	if err != nil {
		return fmt.Errorf("%s, %+v, %q: %w", version.name, cfg, w.way, err)
	}
	return nil
}

// serves reports whether under this version every topic that is wanted is served once the faults end.
func (v *databusVersion) serves() bool { return v.reference == cluster.Fenced() }

// raceScript returns the octets with which FuzzDatabusScript takes the way of a race, under the rules that have it or the fenced ones.
func raceScript(f *testing.F, file raceFile, fenced bool) []byte {
	f.Helper()
	races := databusmodel.RaceScopes()
	at := slices.IndexFunc(races, func(s model.Scope[databusmodel.Config]) bool { return s.Config.Race == file.Race })
	script := []byte{byte(1 + at), 0}
	if fenced {
		script[1] = 1
	}
	version, cfg := raceScope(races[at], fenced)
	w, ok, err := beginDatabus(cfg, version.reference)
	if err != nil || !ok {
		f.Fatal(ok, err)
	}
	for _, step := range file.Steps {
		actions := w.possible()
		i := slices.IndexFunc(actions, func(a databusmodel.Action) bool { return a.String() == step.Do })
		if i < 0 {
			break // the fences have led away from it
		}
		if len(actions) > 1 {
			script = append(script, byte(i)) // one choice draws no octet
		}
		if _, err := w.take(actions[i]); err != nil {
			f.Fatal(file.Race, err)
		}
	}
	return script
}

// raceScope returns the scope of a race under its own rules, or under the fenced ones.
func raceScope(s model.Scope[databusmodel.Config], fenced bool) (databusVersion, databusmodel.Config) {
	cfg := s.Config
	if fenced {
		cfg.Rules = databusmodel.Fenced()
	}
	versions := databusVersions()
	at := slices.IndexFunc(versions, func(v databusVersion) bool { return v.machine == cfg.Rules })
	return versions[at], cfg
}

// FuzzDatabusScript has two or three tabs and their machine do what the octets of a script say, in a scope that the script drafts or in that
// of a race. They agree in every effect and every state, what holds in every step holds, and once the faults end the tabs come to rest as
// the version promises.
func FuzzDatabusScript(f *testing.F) {
	testtier.Slow(f)
	for _, file := range raceFiles(f) {
		f.Add(raceScript(f, file, false))
		f.Add(raceScript(f, file, true))
	}
	for i := range uint64(60) {
		f.Add(append([]byte{0}, randomScript(7000+i)...))
	}
	races := databusmodel.RaceScopes()
	f.Fuzz(func(t *testing.T, script []byte) {
		d, limit := drawFrom(&script), min(len(script), databusRun)
		version, cfg := databusVersion{}, databusmodel.Config{}
		if at := d.draw(1 + len(races)); at == 0 {
			version, cfg = draftDatabus(d)
		} else {
			version, cfg = raceScope(races[at-1], d.rarely(2))
		}
		if err := runDatabusIn(d, limit, version, cfg); err != nil {
			t.Fatal(err)
		}
	})
}

package conformance

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/files/oldid"
	"github.com/assay/assay/conformance/internal/files/userkey"

	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/files/outdir"
)

// ReplayVersion is the version of the replay format.
const ReplayVersion = 1

// A Replay is a file that reproduces a finding. All engines use this format.
type Replay struct {
	Type     string    `json:"type"`     // "replay"
	Format   int       `json:"format"`   // ReplayVersion
	Engine   string    `json:"engine"`   // "suite", "property", "fuzz", "explorer", "watch" or "diff"
	Suite    string    `json:"protocol"` // the suite's name
	Case     string    `json:"case"`     // case id with version, or the property's name
	Laws     []string  `json:"laws"`
	Verdict  Verdict   `json:"verdict"`
	Reason   string    `json:"reason"`
	Findings []Finding `json:"findings,omitempty"`
	Target   string    `json:"target"`
	Software string    `json:"software,omitempty"`
	Profile  string    `json:"profile,omitempty"`
	Seed     uint64    `json:"seed"`
	Nonce    string    `json:"nonce"`
	// Steps are engine-specific: the actions of a property or campaign. A suite case needs none.
	Steps json.RawMessage `json:"steps,omitempty"`
	// Wire is the data sent to and received from the target, exact up to the transcript's size limits.
	Wire []Record `json:"wire"`
	// Origin is the target, encrypted with the key of the user who wrote the file. It authenticates the replay; see [Replay.OwnTarget].
	Origin []byte `json:"origin,omitempty"`
	// Setup is [Config.Setup], encrypted as Origin is.
	Setup []byte `json:"setup,omitempty"`
	// TargetB and ProfileB name the second target of the engine "diff".
	TargetB  string `json:"target_b,omitempty"`
	ProfileB string `json:"profile_b,omitempty"`
	// Start is the command that started the target, masked. It is for people to read: like Target, it must not be run unasked.
	Start string `json:"start,omitempty"`

	storedCase string // Case as the file has it, which is what Origin authenticates
}

// ReadReplay reads a replay file.
func ReadReplay(file string) (*Replay, error) {
	data, err := input.ReadFile(file, input.MaxJSON)
	if err != nil {
		return nil, fmt.Errorf("replay: %w", err)
	}
	var r Replay
	if err := new(input.Budget).JSON(data, &r); err != nil {
		return nil, fmt.Errorf("%s is no replay file: %w", file, err)
	}
	if r.Type != "replay" || r.Format != ReplayVersion {
		return nil, fmt.Errorf("%s is no replay file: type %q format %d, this program reads replays of format %d", file, r.Type, r.Format, ReplayVersion)
	}
	r.updateIDs()
	return &r, nil
}

// updateIDs gives a replay that was read the ids of today.
func (r *Replay) updateIDs() {
	if oldid.Current(r.Case) != r.Case {
		r.storedCase = r.Case
	}
	oldid.Update(&r.Case, &r.Reason)
	oldid.UpdateAll(r.Laws)
	for i := range r.Findings {
		oldid.Update(&r.Findings[i].Law, &r.Findings[i].Checked)
	}
}

// Configure returns cfg with the seed, the case and the steps that repeat the finding. The target stays that of cfg.
func (r *Replay) Configure(cfg Config) Config {
	cfg.Seed, cfg.Selection, cfg.Steps = r.Seed, Selection{Only: []string{r.Case}}, r.Steps
	cfg.replay = r
	return cfg
}

// writeReplay stores the replay of a result and returns its name relative to the result file.
func (r *recorder) writeReplay(res CaseResult) (string, error) {
	laws := []string{}
	for _, f := range res.Findings {
		if f.Verdict == res.Verdict && !slices.Contains(laws, f.Law) {
			laws = append(laws, f.Law)
		}
	}
	replay := Replay{
		Type: "replay", Format: ReplayVersion, Engine: "suite", Suite: r.suite.Name, Case: res.ID, Laws: laws,
		Verdict: res.Verdict, Reason: res.Reason, Findings: res.Findings, Target: r.result.Header.Target,
		Software: r.result.Header.Software, Profile: r.cfg.Profile.File, Seed: r.cfg.Seed, Nonce: r.cfg.Nonce,
		Steps: res.ReplaySteps, Wire: res.Transcript,
	}
	if res.ReplaySteps != nil {
		replay.Engine = "property"
	}
	return replay.Save(r.cfg, res.ID)
}

// Save writes the replay into cfg.Out, with cfg's target and setup encrypted. It returns the file's name, which is derived from id and
// relative to cfg.Out.
func (r Replay) Save(cfg Config, id string) (string, error) {
	if l := cfg.launched; l != nil {
		r.Start = l.String()
	}
	r.storedCase = ""
	r.seal(cfg.Target.Spec, cfg.Setup)
	data, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return "", fmt.Errorf("replay: %w", err)
	}
	name := path.Join("replays", strings.NewReplacer("/", "_", "@", "_").Replace(id)+".json")
	if outdir.Same(filepath.Join(cfg.Out, name), cfg.Keep) {
		name = strings.TrimSuffix(name, ".json") + ".again.json"
	}
	if err := outdir.Write(cfg.Out, name, append(data, '\n')); err != nil {
		return "", fmt.Errorf("replay: %w", err)
	}
	return name, nil
}

// OwnTarget returns the replay's target, including its secrets, if the current user wrote the replay. Otherwise ok is false, and Target
// and Profile must not be used without the user's consent: the file's author could use them to run a command or to obtain credentials.
func (r *Replay) OwnTarget() (target string, ok bool) {
	aead, err := userkey.Cipher()
	if err != nil {
		return "", false
	}
	plain, err := aead.Open(nil, nil, r.Origin, r.instructions())
	return string(plain), err == nil
}

// OwnSetup returns the replay's [Config.Setup] if the current user wrote the replay, and nil otherwise.
func (r *Replay) OwnSetup() []byte {
	aead, err := userkey.Cipher()
	if _, own := r.OwnTarget(); err != nil || !own {
		return nil
	}
	plain, _ := aead.Open(nil, nil, r.Setup, r.Origin)
	return plain
}

// seal encrypts target and setup. Without a cache folder there is no key, and the replay asks for its target like a foreign one.
func (r *Replay) seal(target string, setup []byte) {
	if aead, err := userkey.Cipher(); err == nil {
		r.Origin = aead.Seal(nil, nil, []byte(target), r.instructions())
		if setup != nil {
			// Bound to Origin, so that nobody can move the credentials into a replay of another target.
			r.Setup = aead.Seal(nil, nil, setup, r.Origin)
		}
	}
}

// instructions is all that a replay makes Assay do.
func (r *Replay) instructions() []byte {
	// Steps was valid JSON when it was set.
	data, _ := json.Marshal([]any{r.Suite, cmp.Or(r.storedCase, r.Case), r.Target, r.Profile, r.Seed, r.Steps})
	return data
}

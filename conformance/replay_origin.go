package conformance

import (
	"encoding/json"

	"github.com/assay/assay/conformance/internal/userkey"
)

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
	data, _ := json.Marshal([]any{r.Suite, r.Case, r.Target, r.Profile, r.Seed, r.Steps}) // Steps was valid JSON when it was set
	return data
}

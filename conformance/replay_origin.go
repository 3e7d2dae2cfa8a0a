package conformance

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// OwnTarget returns the target, with its secrets, of a replay that a run of this user wrote. For any other replay ok is false, and
// its Target and Profile must not be used unasked: they would run a command, or send credentials, where a stranger says.
func (r *Replay) OwnTarget() (target string, ok bool) {
	aead, err := replayCipher()
	if err != nil {
		return "", false
	}
	plain, err := aead.Open(nil, nil, r.Origin, r.instructions())
	return string(plain), err == nil
}

// OwnSetup returns the [Config.Setup] of a replay that a run of this user wrote; nil for any other.
func (r *Replay) OwnSetup() []byte {
	aead, err := replayCipher()
	if _, own := r.OwnTarget(); err != nil || !own {
		return nil
	}
	plain, _ := aead.Open(nil, nil, r.Setup, r.Origin)
	return plain
}

// seal encrypts target and setup. Without a cache folder there is no key, and the replay asks for its target like a foreign one.
func (r *Replay) seal(target string, setup []byte) {
	if aead, err := replayCipher(); err == nil {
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

// replayCipher returns the cipher of this user's key, which is made on first use.
func replayCipher() (cipher.AEAD, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	file := filepath.Join(cache, "assay", "replay.key")
	key, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		key, err = createKey(file)
	}
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

func createKey(file string) ([]byte, error) {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return nil, err
	}
	f, err := os.CreateTemp(filepath.Dir(file), ".key-*")
	if err != nil {
		return nil, err
	}
	defer os.Remove(f.Name())
	_, err = io.CopyN(f, rand.Reader, 32)
	if err := errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	// Unlike a rename, a link leaves the key of a concurrent run in place.
	if err := os.Link(f.Name(), file); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, err
	}
	return os.ReadFile(file)
}

package launch

import (
	"context"
	"errors"
	"regexp"
	"time"
)

// A server that is loading its data may turn sessions down just as it turns down a wrong login. Only waiting tells the two apart.

// A refusal has the words with which a target has turned a session down.
type refusal string

func (r refusal) Error() string { return string(r) }

// Admission extends a function of [Readiness] for a target that is ready only when it grants a session. Any other answer than a
// refusal is left to the probe.
func Admission(answers func(context.Context) error, session func(context.Context) (granted bool, refusal string)) func(context.Context) error {
	return func(ctx context.Context) error {
		granted, words := session(ctx)
		if !granted && words == "" {
			if err := answers(ctx); err != nil {
				return err
			}
			_, words = session(ctx) // it has only just begun to answer
		}
		if words != "" {
			return refusal(words)
		}
		return nil
	}
}

// loginShare divides the timeout for refusals that speak of the login. They get some time too, since a server may load its users last.
const loginShare = 6

var aboutLogin = regexp.MustCompile(`(?i)passw|passcode|credential|authenticat|authori[sz]|security|access.(refused|denied)|(bad|invalid|wrong|unknown) (login|user)|login (failed|refused|incorrect)`)

// refusals are those of one start.
type refusals struct {
	latest  refusal
	ofLogin time.Time // since when each has spoken of the login
}

func (r *refusals) note(err error) {
	words, refused := errors.AsType[refusal](err)
	if !refused {
		return
	}
	r.latest = words
	if !aboutLogin.MatchString(string(words)) {
		r.ofLogin = time.Time{}
	} else if r.ofLogin.IsZero() {
		r.ofLogin = time.Now()
	}
}

func (r *refusals) ofLoginFor() time.Duration {
	if r.ofLogin.IsZero() {
		return 0
	}
	return time.Since(r.ofLogin)
}

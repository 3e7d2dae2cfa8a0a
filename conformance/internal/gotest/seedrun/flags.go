package seedrun

import (
	"flag"
	"reflect"
	"regexp"
	"sync"
	"testing"
)

// subtestPatterns are the parts of a -fuzz pattern that go test does not apply to the name of a fuzz test.
var subtestPatterns = regexp.MustCompile(`/[^|]*`)

// Fuzzing reports whether -fuzz has picked f. Any other fuzz test of the same command only plays its seeds.
func Fuzzing(f *testing.F) bool {
	pattern := flagValue("test.fuzz")
	if pattern == "" {
		return false
	}
	matches, err := regexp.MatchString(subtestPatterns.ReplaceAllString(pattern, ""), f.Name())
	return matches || err != nil
}

// IsWorker reports whether this is one of the processes in which go test -fuzz runs the inputs. Go calls such an input hung after ten
// seconds.
func IsWorker() bool { return flagValue("test.fuzzworker") == "true" }

const minimisingFlag = "test.fuzzminimizetime"

// usualMinimising is how many runs Go may spend on making one input smaller. By default it spends up to a minute on each input with new
// coverage, and mutates nothing meanwhile.
const usualMinimising = "100x"

// resetMinimising returns the function that gives the flag its first value again; nil if the user has set it. Once the flag has been set,
// it looks like one that was given, and refuses 0x.
var resetMinimising = sync.OnceValue(func() func() {
	f := flag.Lookup(minimisingFlag)
	if f == nil || given(minimisingFlag) {
		return nil
	}
	value := reflect.ValueOf(f.Value).Elem()
	first := reflect.ValueOf(value.Interface())
	return func() { value.Set(first) }
})

// LimitMinimising sets -fuzzminimizetime, unless the user has. [Add] sets the usual limit, so a helper that wants another calls this
// after Add.
func LimitMinimising(limit string) {
	if reset := resetMinimising(); reset != nil {
		reset()
		if err := flag.Set(minimisingFlag, limit); err != nil {
			panic(err) // the limits are constants
		}
	}
}

// flagValue returns the value of a flag of go test; empty if there is no such flag.
func flagValue(name string) string {
	if f := flag.Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}

func given(name string) (found bool) {
	flag.Visit(func(f *flag.Flag) { found = found || f.Name == name })
	return found
}

package parsefuzz

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
)

// A failure says how an input has failed.
type failure struct {
	defects.Identity
	headline string // if the triggers do not name the defect
	subject  string // begins the headline if they do: "Misreads"
	law      string
	text     string
	ownInput bool // text has an input that is as small as its limit allows
	// under returns the same failure as a breach of another law; nil if its law does not depend on its triggers.
	under func(law string) *failure
}

func (f *failure) breaks() string {
	if f.law == "" {
		return ""
	}
	return ", which breaks " + f.law
}

type (
	finding = defects.Finding[Input, *failure]
	search  = defects.Search[Input, *failure]
)

// The experiments on one input are bounded by their bytes, so that a defect gets the same entry in a baseline on any machine.
const (
	experimentBytes = 24 << 20
	bytesPerTry     = 4 << 10
	// workerTime is well within the ten seconds that Go gives an input.
	workerTime = 4 * time.Second
	// mostDefects is how many new defects are taken from one input.
	mostDefects = 16
	// mostUnits is the most lines, or bytes, of which each is tried. An input that has more once it is simplified fails for its size, and
	// loses only long runs of lines.
	mostUnits = 256
)

func (x *fuzzer) search(play func(Input) *finding, deadline time.Time) search {
	left := experimentBytes
	return search{
		List: x.list, Triggers: x.protocol.triggers,
		Play: func(in Input) *finding {
			left -= bytesPerTry + len(in.Bytes)
			return play(in)
		},
		More: func() bool { return left > 0 && (!seedrun.IsWorker() || time.Now().Before(deadline)) },
	}
}

// sort reports each new defect that an input shows, and returns the known ones that it has met.
func (x *fuzzer) sort(t *testing.T, found *finding) (met []defects.Defect) {
	deadline := time.Now().Add(workerTime)
	for range mostDefects {
		var unknown *finding
		unknown, met = x.search(func(in Input) *finding { return x.try(t, in) }, deadline).Unknown(found)
		if unknown == nil {
			break
		}
		if written := x.list.Add(t, x.diagnose(t, unknown, deadline)); !written && seedrun.IsWorker() {
			break
		}
	}
	return met
}

// diagnose describes a new defect by its smallest input.
func (x *fuzzer) diagnose(t *testing.T, found *finding, deadline time.Time) defects.Report {
	var needs, lines []string
	first := found
	if !found.Detail.ownInput {
		found = x.shrink(t, found, deadline)
		needs = x.search(nil, deadline).Needs(found)
		lines = append(lines, "input:    "+excerpt(string(found.Input.Bytes), 0, 160))
	}
	f, firstBreaks := found.Detail, first.Detail.breaks()
	if law := x.protocol.lawAbout(found.Input, needs); law != "" && f.under != nil {
		f, firstBreaks = f.under(law), ""
	}
	lines = append(lines, f.text)
	if len(found.Input.Pieces) > 0 {
		lines = append(lines, found.Input.Pieces.describe(found.Input.Bytes))
	}
	// Go names a seed by its number, and any other input by its file.
	if !strings.Contains(t.Name(), "/seed#") && found != first {
		lines = append(lines, fmt.Sprintf("Shrunk from %s%s.", excerpt(string(first.Input.Bytes), 0, 120), firstBreaks))
	}
	r := defects.Report{Identity: f.Identity, Needs: needs, Headline: f.headline, Law: f.law, Details: strings.Join(lines, "\n")}
	if f.Kind != "" && needs != nil {
		r.Headline = f.subject + " a stream with " + defects.InWords(needs)
	}
	return r
}

// shrink allows for a user's function that skips its test at some inputs, which must neither end the search nor fill the report with
// reasons. So the experiments have a subtest, and each has a goroutine.
func (x *fuzzer) shrink(t *testing.T, found *finding, deadline time.Time) *finding {
	t.Run("smallest", func(t *testing.T) {
		s := x.search(func(in Input) (found *finding) {
			done := make(chan struct{})
			go func() {
				defer close(done)
				found = x.try(t, in)
			}()
			<-done
			return found
		}, deadline)
		found = s.Simplify(smallest(s, s.Simplify(found)))
	})
	return found
}

// smallest drops lines and bytes from a failing input.
func smallest(s search, found *finding) *finding {
	try := func(in Input) bool {
		if !s.More() {
			return false
		}
		other := s.Play(in)
		if !s.Same(found, other) {
			return false
		}
		found = other
		return true
	}
	if len(found.Input.Pieces) > 0 {
		try(Input{found.Input.Bytes, usualPieces[1]})
	}
	for before := len(found.Input.Bytes) + 1; len(found.Input.Bytes) < before; {
		before = len(found.Input.Bytes)
		// Most parts of a line cannot go without the others.
		dropUnits(found.Input, lineStarts(found.Input.Bytes), s.More, try)
		if len(found.Input.Bytes) < mostUnits {
			dropUnits(found.Input, byteStarts(found.Input.Bytes), s.More, try)
		}
	}
	return found
}

// dropUnits offers try the input without runs of the units that begin at starts.
func dropUnits(in Input, starts []int, more func() bool, try func(Input) bool) {
	shrink.Runs(len(starts)-1, func(from, end int) bool {
		if len(starts) > mostUnits && end-from < len(starts)/16 || !more() {
			return false
		}
		shorter := Input{slices.Concat(in.Bytes[:starts[from]], in.Bytes[starts[end]:]), in.Pieces}
		if !try(shorter) {
			return false
		}
		dropped := starts[end] - starts[from]
		in, starts = shorter, slices.Delete(starts, from, end)
		for i := range starts[from:] {
			starts[from+i] -= dropped
		}
		return true
	})
}

// lineStarts returns the offset behind each LF and NUL, between 0 and the input's length.
func lineStarts(input []byte) []int {
	starts := []int{0}
	for i, b := range input {
		if b == '\n' || b == 0 || i == len(input)-1 {
			starts = append(starts, i+1)
		}
	}
	return starts
}

func byteStarts(input []byte) []int {
	starts := make([]int, len(input)+1)
	for i := range starts {
		starts[i] = i
	}
	return starts
}

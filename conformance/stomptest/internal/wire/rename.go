package wire

import (
	"bytes"
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/variation"
	"github.com/assay/assay/conformance/stomptest/internal/grammar"
)

// Cases spell their ids and bodies themselves. A variation changes them on the way out, and back on the way in, so that a case sees
// its own. The monitor, the journal and the transcript see what is on the wire.

// A respelling is what the choices of a varied case have done so far.
type respelling struct {
	s          *T
	paused     bool // the frames that pass now are not the case's
	spellings  map[string]*spelling
	added      []Header // to each SEND
	padding    int      // bytes, in all
	originals  map[*Frame]*Frame
	bystanders bystanders
	histories  int
	wrote      map[*Conn]int    // how many frames; negative once it has written anything else
	byHand     map[*Conn][]byte // all that it has written from then on
}

// A spelling maps the case's texts of one kind to those on the wire, and back.
type spelling struct{ out, in map[string]string }

// newVariation returns nil for a case that is played as it is written.
func newVariation(s *T) *respelling {
	if !variation.Active(s.Context()) {
		return nil
	}
	v := &respelling{
		s: s, spellings: map[string]*spelling{}, originals: map[*Frame]*Frame{}, bystanders: bystanders{}, wrote: map[*Conn]int{}, byHand: map[*Conn][]byte{},
	}
	for _, kind := range []string{bySubscriptionID, byTransactionID, byReceipt, byBody} {
		v.spellings[kind] = &spelling{map[string]string{}, map[string]string{}}
	}
	return v
}

// outgoing returns what is written in place of a case's bytes. Only whole frames in the usual spelling can be changed.
func (v *respelling) outgoing(p *Conn, octets []byte) []byte {
	if v == nil || v.paused {
		return octets
	}
	defer v.checkByHand()
	frames := usualFrames(octets, p.Version)
	if frames == nil || v.wrote[p] < 0 {
		v.wrote[p], v.byHand[p] = -1, append(v.byHand[p], octets[:min(len(octets), oneRead)]...)
		return octets
	}
	v.wrote[p] += len(frames)
	var out []byte
	for _, f := range frames {
		if f.Command != "CONNECT" && f.Command != "STOMP" && !synchronises(f) {
			v.paused = true
			v.bystanders.meet(v.s, p.Version, f)
			v.paused = false
			v.change(f)
		}
		out = f.Append(out, p.Version)
	}
	// A case may speak another version on some of its connections, which cannot carry every text.
	texts := slices.Concat(slices.Collect(maps.Keys(v.spellings[bySubscriptionID].in)), slices.Collect(maps.Keys(v.spellings[byTransactionID].in)), slices.Collect(maps.Keys(v.spellings[byReceipt].in)))
	for _, h := range v.added {
		texts = append(texts, h.Name, h.Value)
	}
	for other := range v.wrote {
		if other.Version != v.s.Version() && slices.ContainsFunc(texts, func(text string) bool { return !grammar.Carries(other.Version, text) }) {
			variation.Spoil(v.s.Context())
		}
	}
	return out
}

// usualFrames returns nil unless our encoder would write those very bytes.
func usualFrames(octets []byte, version string) []*Frame {
	reader := Reader{Version: version}
	frames := reader.Feed(octets, time.Time{})
	var again []byte
	for _, f := range frames {
		_, counted := f.Lookup("content-length")
		f.Uncounted = !counted
		if again = f.Append(again, version); len(f.Faults) > 0 || strings.ContainsAny(f.Head, "\x00\r") {
			return nil
		}
	}
	if !bytes.Equal(again, octets) {
		return nil
	}
	return frames
}

// checkByHand spoils the variation if bytes that it could not change may name what it has renamed.
func (v *respelling) checkByHand() {
	for kind, headers := range map[string][]string{bySubscriptionID: {"id", "subscription"}, byTransactionID: {"transaction"}} {
		for _, octets := range v.byHand {
			mentions := func(name string) bool { return bytes.Contains(octets, []byte(name+":")) }
			if len(v.spellings[kind].out) > 0 && slices.ContainsFunc(headers, mentions) {
				variation.Spoil(v.s.Context())
			}
		}
	}
}

// plainText matches the ids and bodies that a case has no reason to care about.
var plainText = regexp.MustCompile(`^[[:alnum:]][[:alnum:] .-]{0,62}$`)

func (v *respelling) change(f *Frame) {
	for i, h := range f.Headers {
		switch {
		case h.Name == "receipt":
			f.Headers[i].Value = v.rename(byReceipt, h.Value, true)
		case h.Name == "transaction":
			f.Headers[i].Value = v.rename(byTransactionID, h.Value, f.Command == "BEGIN")
		case h.Name == "id" && strings.HasSuffix(f.Command, "SUBSCRIBE"), h.Name == "subscription" && strings.HasSuffix(f.Command, "ACK"):
			f.Headers[i].Value = v.rename(bySubscriptionID, h.Value, f.Command == "SUBSCRIBE")
		}
	}
	if f.Command != "SEND" || f.Get("destination") == "" {
		return
	}
	v.changeBody(f)
	if len(f.Headers) > fewHeaders-2 {
		return
	}
	v.added = nil
	if name := variation.Choice(v.s.Context(), byHeaderName); name != "" {
		v.added = append(v.added, Header{Name: name, Value: "b"})
	}
	if value := variation.Choice(v.s.Context(), byHeaderValue); value != "" {
		v.added = append(v.added, Header{Name: "assayvalue", Value: value})
	}
	for _, h := range v.added {
		if _, own := f.Lookup(h.Name); own {
			variation.Spoil(v.s.Context())
		}
		f.With(h.Name, h.Value)
	}
}

// rename returns an id as it is on the wire. introduces says that the frame may be the first to have it.
func (v *respelling) rename(kind, id string, introduces bool) string {
	sp := v.spellings[kind]
	if _, known := sp.out[id]; !known && introduces && plainText.MatchString(id) {
		if chosen := variation.Choice(v.s.Context(), kind); chosen != "" {
			// A number stays one, and a text keeps its ends.
			first, size := utf8.DecodeRuneInString(chosen)
			if n := len(sp.out); n > 0 {
				chosen = string(first) + strconv.Itoa(n) + chosen[size:]
			}
			sp.out[id], sp.in[chosen] = chosen, id
		}
	}
	if renamed, known := sp.out[id]; known {
		return renamed
	}
	if _, clashes := sp.in[id]; clashes {
		variation.Spoil(v.s.Context())
	}
	return id
}

// mostPadding keeps a case with many messages below what a server may refuse as a load.
const mostPadding = heavyTraffic / 2

func (v *respelling) changeBody(f *Frame) {
	sp, body := v.spellings[byBody], string(f.Body)
	if _, known := sp.out[body]; !known && plainText.MatchString(body) {
		changed := body + variation.Choice(v.s.Context(), byBody)
		if size, _ := strconv.Atoi(variation.Choice(v.s.Context(), byBodySize)); size > len(changed) && v.padding+size <= mostPadding {
			changed, v.padding = changed+strings.Repeat("b", size-len(changed)), v.padding+size
		}
		if _, clashes := sp.in[changed]; clashes {
			variation.Spoil(v.s.Context())
		}
		sp.out[body], sp.in[changed] = changed, body
	}
	if changed, known := sp.out[body]; known {
		setBody(f, changed)
	}
}

// setBody keeps content-length true.
func setBody(f *Frame, body string) {
	if i := slices.IndexFunc(f.Headers, func(h Header) bool { return h.Name == "content-length" }); i >= 0 && body != string(f.Body) {
		f.Headers[i].Value = strconv.Itoa(len(body))
	}
	f.Body = []byte(body)
}

// incoming returns a frame of the target in the case's own spelling. What the target has changed stays as it came.
func (v *respelling) incoming(f *Frame) *Frame {
	if v == nil {
		return f
	}
	own := *f
	own.Headers = slices.DeleteFunc(slices.Clone(f.Headers), func(h Header) bool { return slices.Contains(v.added, h) })
	for i, h := range own.Headers {
		if sp := v.spellings[map[string]string{"subscription": bySubscriptionID, "receipt-id": byReceipt}[h.Name]]; sp != nil {
			own.Headers[i].Value = cmp.Or(sp.in[h.Value], h.Value)
		}
	}
	if body, changed := v.spellings[byBody].in[string(f.Body)]; changed && f.Command == "MESSAGE" {
		setBody(&own, body)
	}
	v.originals[&own] = f
	return &own
}

// onWire is the reverse of incoming.
func (v *respelling) onWire(f *Frame) *Frame {
	if v == nil {
		return f
	}
	return cmp.Or(v.originals[f], f)
}

package respell

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// Spellings are what the choices of a varied case have done to its texts so far.
type Spellings struct {
	ctx       context.Context
	spellings map[string]*spelling
	added     []codec.Header // to each SEND
	padding   int            // bytes, in all
	originals map[*codec.Frame]*codec.Frame
	byHand    map[*conformance.Conn][]byte // what a connection has written since the first bytes that could not be changed
}

// A spelling maps the case's texts of one kind to those on the wire, and back.
type spelling struct{ out, in map[string]string }

// New returns the spellings for the choices of a context.
func New(ctx context.Context) *Spellings {
	v := &Spellings{ctx: ctx, spellings: map[string]*spelling{}, originals: map[*codec.Frame]*codec.Frame{}, byHand: map[*conformance.Conn][]byte{}}
	for _, kind := range []string{BySubscriptionID, ByTransactionID, ByReceipt, ByBody} {
		v.spellings[kind] = &spelling{map[string]string{}, map[string]string{}}
	}
	return v
}

// Changeable returns the frames of a write. Only whole frames in the usual spelling can be changed, and none behind other bytes on their
// connection: it then returns nil.
func (v *Spellings) Changeable(conn *conformance.Conn, version string, octets []byte) []*codec.Frame {
	frames := codec.UsualFrames(octets, version)
	if _, byHand := v.byHand[conn]; frames == nil || byHand {
		v.byHand[conn] = append(v.byHand[conn], octets[:min(len(octets), traits.OneRead)]...)
		return nil
	}
	return frames
}

// CarriedBy reports whether a version can carry each text that has been put into a header.
func (v *Spellings) CarriedBy(version string) bool {
	var texts []string
	for _, kind := range []string{BySubscriptionID, ByTransactionID, ByReceipt} {
		texts = slices.AppendSeq(texts, maps.Keys(v.spellings[kind].in))
	}
	for _, h := range v.added {
		texts = append(texts, h.Name, h.Value)
	}
	return !slices.ContainsFunc(texts, func(text string) bool { return !codec.Carries(version, text) })
}

// CheckByHand spoils the variation if bytes that it could not change may name what it has renamed.
func (v *Spellings) CheckByHand() {
	for kind, headers := range map[string][]string{BySubscriptionID: {"id", "subscription"}, ByTransactionID: {"transaction"}} {
		for _, octets := range v.byHand {
			mentions := func(name string) bool { return bytes.Contains(octets, []byte(name+":")) }
			if len(v.spellings[kind].out) > 0 && slices.ContainsFunc(headers, mentions) {
				variation.Spoil(v.ctx)
			}
		}
	}
}

// plainText matches the ids and bodies that a case has no reason to care about.
var plainText = regexp.MustCompile(`^[[:alnum:]][[:alnum:] .-]{0,62}$`)

// Change gives a frame of the case the chosen texts.
func (v *Spellings) Change(f *codec.Frame) {
	for i, h := range f.Headers {
		switch {
		case h.Name == "receipt":
			f.Headers[i].Value = v.rename(ByReceipt, h.Value, true)
		case h.Name == "transaction":
			f.Headers[i].Value = v.rename(ByTransactionID, h.Value, f.Command == "BEGIN")
		case h.Name == "id" && strings.HasSuffix(f.Command, "SUBSCRIBE"), h.Name == "subscription" && strings.HasSuffix(f.Command, "ACK"):
			f.Headers[i].Value = v.rename(BySubscriptionID, h.Value, f.Command == "SUBSCRIBE")
		}
	}
	if f.Command != "SEND" || f.Get("destination") == "" {
		return
	}
	v.changeBody(f)
	if len(f.Headers) > traits.FewHeaders-2 {
		return
	}
	v.added = nil
	if name := variation.Choice(v.ctx, ByHeaderName); name != "" {
		v.added = append(v.added, codec.Header{Name: name, Value: "b"})
	}
	if value := variation.Choice(v.ctx, ByHeaderValue); value != "" {
		v.added = append(v.added, codec.Header{Name: "assayvalue", Value: value})
	}
	for _, h := range v.added {
		if _, own := f.Lookup(h.Name); own {
			variation.Spoil(v.ctx)
		}
		f.With(h.Name, h.Value)
	}
}

// Reorder gives a frame of the case the chosen order. Headers with the same name keep theirs, since the first one counts.
func (v *Spellings) Reorder(f *codec.Frame) {
	if len(f.Headers) < 2 {
		return
	}
	if sign := map[string]int{Ascending: 1, Descending: -1}[variation.Choice(v.ctx, ByHeaderOrder)]; sign != 0 {
		slices.SortStableFunc(f.Headers, func(a, b codec.Header) int { return sign * cmp.Compare(a.Name, b.Name) })
	}
}

// rename returns an id as it is on the wire. introduces says that the frame may be the first to have it.
func (v *Spellings) rename(kind, id string, introduces bool) string {
	sp := v.spellings[kind]
	if _, known := sp.out[id]; !known && introduces && plainText.MatchString(id) {
		if chosen := variation.Choice(v.ctx, kind); chosen != "" {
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
		variation.Spoil(v.ctx)
	}
	return id
}

// mostPadding keeps a case with many messages below what a server may refuse as a load.
const mostPadding = traits.HeavyTraffic / 2

func (v *Spellings) changeBody(f *codec.Frame) {
	sp, body := v.spellings[ByBody], string(f.Body)
	if _, known := sp.out[body]; !known && plainText.MatchString(body) {
		changed := body + variation.Choice(v.ctx, ByBody)
		if size, _ := strconv.Atoi(variation.Choice(v.ctx, ByBodySize)); size > len(changed) && v.padding+size <= mostPadding {
			changed, v.padding = changed+strings.Repeat("b", size-len(changed)), v.padding+size
		}
		if _, clashes := sp.in[changed]; clashes {
			variation.Spoil(v.ctx)
		}
		sp.out[body], sp.in[changed] = changed, body
	}
	if changed, known := sp.out[body]; known {
		codec.SetBody(f, changed)
	}
}

// Incoming returns a frame of the target in the case's own spelling. What the target has changed stays as it came.
func (v *Spellings) Incoming(f *codec.Frame) *codec.Frame {
	own := *f
	own.Headers = slices.DeleteFunc(slices.Clone(f.Headers), func(h codec.Header) bool { return slices.Contains(v.added, h) })
	for i, h := range own.Headers {
		if sp := v.spellings[map[string]string{"subscription": BySubscriptionID, "receipt-id": ByReceipt}[h.Name]]; sp != nil {
			own.Headers[i].Value = cmp.Or(sp.in[h.Value], h.Value)
		}
	}
	if body, changed := v.spellings[ByBody].in[string(f.Body)]; changed && f.Command == "MESSAGE" {
		codec.SetBody(&own, body)
	}
	v.originals[&own] = f
	return &own
}

// OnWire is the reverse of incoming.
func (v *Spellings) OnWire(f *codec.Frame) *codec.Frame {
	return cmp.Or(v.originals[f], f)
}

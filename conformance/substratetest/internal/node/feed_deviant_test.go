package node

import (
	"slices"

	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func feedDeviants() []nodeDeviant {
	return slices.Concat(feedingDeviants(), edgeResumeDeviants(), orderDeviants(), lossDeviants(), followDeviants())
}

// feedingDeviants send something else of a stream.
func feedingDeviants() []nodeDeviant {
	fed := func(f *wire.Frame) bool { return f.Has("prev") && !f.Has("receipt") }
	return []nodeDeviant{
		{law: "SUBSTRATE-FEED-001", name: "no prev but 0", hooks: rewriting(func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
			if fed(f) {
				return f.With("prev", uint64(0))
			}
			return f
		})},
		{law: "SUBSTRATE-FEED-001", name: "seqs of its own", hooks: func() bridge.Hooks {
			seqs := map[string]uint64{}
			return rewriting(func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
				if !fed(f) {
					return f
				}
				seqs[f.Obj()]++
				return f.With("seq", seqs[f.Obj()]).With("prev", seqs[f.Obj()]-1)
			})()
		}},
		{law: "SUBSTRATE-FEED-005", name: "a receipt on each frame", hooks: rewriting(func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
			if fed(f) {
				return f.With("receipt", []byte("r"))
			}
			return f
		})},
		{law: "SUBSTRATE-FEED-005", name: "frames that are kept", hooks: func() bridge.Hooks {
			var last *driver.Effect
			return bridge.Hooks{
				Did: ofEach(func(_ *bridge.Node, d *driver.Effect) driver.Effects {
					if d.Kind == driver.DidTransmit && fed(wire.Decode(d.Octets)) {
						last = d
					}
					return driver.Effects{d}
				}),
				Op: func(n *bridge.Node, op string) {
					if op == "connect" && last != nil {
						n.Note(last)
					}
				},
			}
		}},
		{law: "SUBSTRATE-FEED-008", name: "the newest frame is shed", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool {
			return is(d, "send") && (wire.Decode(d.Octets).Seq() >= 299 || wire.Decode(d.Octets).Seq() == 3)
		})},
		{law: "SUBSTRATE-FEED-008", name: "frames of one object are shed", hooks: func() bridge.Hooks {
			first := ""
			return dropping(func(_ *bridge.Node, d *driver.Effect) bool {
				if first == "" && is(d, "send") {
					first = wire.Decode(d.Octets).Obj()
				}
				return is(d, "send") && wire.Decode(d.Octets).Obj() != first
			})()
		}, only: "feed/sheds-nothing-in-silence"},
	}
}

// edgeResumeDeviants resume otherwise than they are asked to.
func edgeResumeDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-FEED-003", name: "an edge that resumes behind", hooks: func() bridge.Hooks {
			return bridge.Hooks{Did: ofEach(func(_ *bridge.Node, d *driver.Effect) driver.Effects {
				x := *d
				if x.Kind == driver.DidResume {
					x.From++
				}
				return driver.Effects{&x}
			})}
		}},
		{law: "SUBSTRATE-FEED-003", name: "an edge that resumes nothing", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidResume })},
		{law: "SUBSTRATE-FEED-006", name: "a base that is not said", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool {
			return is(d, "resync") && wire.Decode(d.Octets).Has("base")
		})},
		{law: "SUBSTRATE-FEED-007", name: "a resume without a gate", hooks: func() bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if f.Has("fromSeq") && n.Request.Form == driver.FormRelay {
					n.Note(&driver.Effect{Kind: driver.DidResume, Obj: f.Obj(), ObjKind: f.ObjKind(), From: f.Number("fromSeq")})
				}
				return f
			}}
		}},
		{law: "SUBSTRATE-FEED-007", name: "a resync that is not looked at", hooks: func() bridge.Hooks {
			return bridge.Hooks{Frame: func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
				if f.Has("fromSeq") {
					return nil
				}
				return f
			}}
		}},
	}
}

// streams is where the streams stand that come to a deviant.
type streams map[string]uint64

// sees reports whether a frame is of a stream, and where that stands.
func (s streams) sees(n *bridge.Node, f *wire.Frame) (last uint64, fed bool) {
	return max(s[f.Obj()], n.Engine.Followed(f.Obj())), n.Request.Feeds && f.Has("prev") && !f.Has("receipt")
}

// orderDeviants take frames for others than they are.
func orderDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-FEED-002", name: "a jump taken for a loss", hooks: func() bridge.Hooks {
			s := streams{}
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				last, fed := s.sees(n, f)
				if fed && f.Seq() > last+1 {
					return nil
				}
				if fed {
					s[f.Obj()] = f.Seq()
				}
				return f
			}}
		}},
		{law: "SUBSTRATE-FEED-002", name: "a duplicate taken for a frame", hooks: func() bridge.Hooks {
			s := streams{}
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				last, fed := s.sees(n, f)
				if fed && f.Seq() <= last {
					n.Note(&driver.Effect{Kind: driver.DidDeliver, Obj: f.Obj(), Seq: f.Seq(), Feed: true})
				}
				if fed {
					s[f.Obj()] = max(last, f.Seq())
				}
				return f
			}}
		}, only: "feed/{duplicates-*,starts-*}"},
		{law: "SUBSTRATE-FEED-005", name: "an ack of a frame of a feed", hooks: func() bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if n.Request.Feeds && !f.Has("receipt") && f.Has("seq") {
					acks(n, f.With("receipt", []byte("r")))
				}
				return f
			}}
		}},
		{law: "SUBSTRATE-FEED-005", name: "frames told apart by id", only: "feed/same-id-*", hooks: func() bridge.Hooks {
			seen := map[string]bool{}
			return bridge.Hooks{Frame: func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
				if seen[f.ID()] {
					return nil
				}
				seen[f.ID()] = f.Has("seq")
				return f
			}}
		}},
	}
}

// lossDeviants ask for something else.
func lossDeviants() []nodeDeviant {
	gap := func(_ *bridge.Node, d *driver.Effect) bool {
		return d.Kind == driver.DidEvent && d.Name == "bridge/feed-gap"
	}
	based := func(n *bridge.Node, f *wire.Frame) bool { return f.Has("base") && n.Request.Feeds }
	return []nodeDeviant{
		{law: "SUBSTRATE-FEED-004", name: "asks behind what is missing", hooks: rewriting(func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
			if f.Has("fromSeq") {
				return f.With("fromSeq", f.Number("fromSeq")+1)
			}
			return f
		})},
		{law: "SUBSTRATE-FEED-004", name: "asks once for all", hooks: func() bridge.Hooks {
			asked := map[string]bool{}
			return dropping(func(_ *bridge.Node, d *driver.Effect) bool {
				if !is(d, "resync") {
					return false
				}
				was := asked[string(d.Octets)]
				asked[string(d.Octets)] = true
				return was
			})()
		}},
		{law: "SUBSTRATE-FEED-004", name: "asks at each frame", hooks: func() bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if n.Request.Feeds && f.Number("prev") > n.Engine.Followed(f.Obj()) {
					n.Note(&driver.Effect{Kind: driver.DidTransmit, Octets: wire.NewFrame("kind", "resync", "obj", f.Obj(), "objKind", f.ObjKind(), "fromSeq", uint64(6)).Octets()})
				}
				return f
			}}
		}},
		{law: "SUBSTRATE-FEED-006", name: "a gap that is not told", hooks: dropping(gap)},
		{law: "SUBSTRATE-FEED-006", name: "a gap that is told each time", hooks: func() bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if based(n, f) {
					n.Note(&driver.Effect{Kind: driver.DidEvent, Name: "bridge/feed-gap", Obj: f.Obj(), From: 1, To: f.Number("base") - 1})
				}
				return f
			}}
		}},
		{law: "SUBSTRATE-FEED-006", name: "a base that is not looked at", hooks: func() bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if based(n, f) {
					return nil
				}
				return f
			}}
		}},
	}
}

// followDeviants follow otherwise.
func followDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-FEED-007", name: "asks for nothing", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return is(d, "resync") })},
		{law: "SUBSTRATE-FEED-007", name: "asks always", hooks: func() bridge.Hooks {
			return bridge.Hooks{Op: func(n *bridge.Node, op string) {
				if op == "connect" {
					n.Note(&driver.Effect{Kind: driver.DidTransmit, Octets: wire.NewFrame("kind", "resync", "obj", "o", "objKind", "session", "fromSeq", uint64(1)).Octets()})
				}
			}}
		}},
	}
}

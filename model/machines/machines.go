// Package machines lists the models of all protocols, so that they can be explored by name. Start with [All].
//
// This package serves the command assay explore and Assay's own tests. Users do not need it.
package machines

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/databusmodel"
	"github.com/assay/assay/model/eventbusmodel"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
	"github.com/assay/assay/model/substratemodel"
)

// A Machine is one model of a protocol, with scopes that are small enough to explore exhaustively.
type Machine struct {
	Name, Protocol string
	// Help says in a few words what is explored.
	Help string
	// Version is the protocol version explored by default; empty if the protocol has no versions.
	Version string

	scopes func(version string) ([]Scope, error)
}

// All returns every model.
func All() []Machine {
	return []Machine{
		{
			Name: "stomp-broker", Protocol: "stomp", Version: "1.2", Help: "two sessions, one queue, two messages, one transaction, and less with other settings",
			scopes: of(stompcodec.ParseVersion, stompmodel.BrokerScopes, stompmodel.NewBroker),
		},
		{
			Name: "stomp-session", Protocol: "stomp", Version: "1.2",
			Help:   "one client with room for two subscriptions, two transactions, two receipts and three deliveries",
			scopes: of(stompcodec.ParseVersion, stompmodel.SessionScopes, stompmodel.NewSession),
		},
		{
			Name: "eventbus-bus", Protocol: "eventbus", Version: "seed", Help: "small buses, one for each family of laws",
			scopes: of(eventbusmodel.ParseDialect, eventbusmodel.BusScopes, eventbusmodel.NewBus),
		},
		{
			Name: "eventbus-reducer", Protocol: "eventbus", Version: "seed", Help: "the view of a session",
			scopes: of(eventbusmodel.ParseDialect, eventbusmodel.ReducerScopes, eventbusmodel.NewReducer),
		},
		{
			Name: "substrate-pair", Protocol: "substrate", Help: "one object between two peers, with every fault of the connection, of processes and of stores",
			scopes: of(only("substrate", ""), always(substratemodel.PairScopes), substratemodel.NewPair),
		},
		{
			Name: "substrate-relay", Protocol: "substrate", Help: "an edge without state between a browser and a store",
			scopes: of(only("substrate", ""), always(substratemodel.RelayScopes), substratemodel.NewRelay),
		},
		{
			Name: "substrate-feed", Protocol: "substrate", Help: "a stream from an edge to a browser",
			scopes: of(only("substrate", ""), always(substratemodel.FeedScopes), substratemodel.NewFeed),
		},
		{
			Name: "substrate-journal", Protocol: "substrate", Help: "the outbox of a page that is loaded again",
			scopes: of(only("substrate", ""), always(substratemodel.JournalScopes), substratemodel.NewJournal),
		},
		{
			Name: "databus-v010", Protocol: "databus", Version: "v010", Help: "tabs that do what the document says, and what holds in spite of its races",
			scopes: of(only("databus", "v010"), always(databusmodel.V010Scopes), databusmodel.New),
		},
		{
			Name: "databus-races", Protocol: "databus", Version: "v010", Help: "the shortest counterexample of each race",
			scopes: of(only("databus", "v010"), always(databusmodel.RaceScopes), databusmodel.New),
		},
		{
			Name: "databus-fenced", Protocol: "databus", Version: "fenced", Help: "tabs with the smallest changes that make every race heal",
			scopes: of(only("databus", "fenced"), always(databusmodel.FencedScopes), databusmodel.New),
		},
	}
}

// only parses the one version that a machine has, which is empty where the protocol has none.
func only(protocol, has string) func(string) (struct{}, error) {
	return func(version string) (struct{}, error) {
		switch {
		case version == has:
			return struct{}{}, nil
		case has == "":
			return struct{}{}, fmt.Errorf("%s has no versions, found %q", protocol, version)
		}
		return struct{}{}, fmt.Errorf("unknown version %q of this machine of %s, it has %q", version, protocol, has)
	}
}

// always returns scopes that are the same in every version.
func always[C any](scopes func() []model.Scope[C]) func(struct{}) []model.Scope[C] {
	return func(struct{}) []model.Scope[C] { return scopes() }
}

// Named returns the model with the given name or, given the name of a protocol, all its models.
func Named(name string) []Machine {
	return slices.DeleteFunc(All(), func(m Machine) bool { return m.Name != name && m.Protocol != name })
}

// Laws returns the laws that the models of all protocols check.
func Laws() []model.Embodied {
	return slices.Concat(stompmodel.Laws(), eventbusmodel.Laws(), substratemodel.Laws(), databusmodel.Laws())
}

// Scopes returns the scopes for a protocol version; empty means m.Version. The error for an unknown version lists the known ones.
func (m Machine) Scopes(version string) ([]Scope, error) { return m.scopes(cmp.Or(version, m.Version)) }

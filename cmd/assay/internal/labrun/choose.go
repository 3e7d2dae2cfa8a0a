// Package labrun starts the lab's software, runs the suites on it and compares the results with the lab's baselines.
package labrun

import (
	"context"
	"errors"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance/lab"
)

// A Choice is a broker and, when named, the one endpoint to use; or a client library.
type Choice struct {
	lab.Software
	Broker    lab.Broker
	transport string
	Client    *lab.Client
}

// Known returns all that the lab knows, brokers first.
func Known() (all []Choice) {
	for _, b := range lab.All() {
		all = append(all, Choice{Software: b.Software, Broker: b})
	}
	for _, c := range lab.Clients() {
		all = append(all, Choice{Software: c.Software, Client: &c})
	}
	return all
}

// choose resolves NAME and NAME:TRANSPORT; nothing named means everything that is installed.
func choose(ctx context.Context, names []string, complain func(error)) ([]Choice, error) {
	var out []Choice
	if len(names) == 0 {
		for _, ch := range Known() {
			if _, err := ch.Installed(ctx); err != nil {
				complain(err)
				continue
			}
			out = append(out, ch)
		}
		if len(out) == 0 {
			return nil, errors.New("nothing of the lab is installed: run make lab-install in a checkout of Assay")
		}
		return out, nil
	}
	for _, name := range names {
		if c, err := lab.FindClient(name); err == nil {
			out = append(out, Choice{Software: c.Software, Client: &c})
			continue
		}
		name, transport, _ := strings.Cut(name, ":")
		b, err := lab.Find(name)
		if err != nil {
			return nil, exit.Usage(err)
		}
		out = append(out, Choice{Software: b.Software, Broker: b, transport: transport})
	}
	return out, nil
}

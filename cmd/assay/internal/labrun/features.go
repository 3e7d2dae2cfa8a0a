package labrun

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/assay/assay/conformance/lab"
)

// A Column is a broker or a client of the lab in a compatibility report.
type Column struct {
	// Stores says that it can be started with a message store.
	Stores bool

	software  lab.Software
	transport string
}

// shortNames head the columns, where the lab's titles are too long.
var shortNames = map[string]string{
	"rabbitmq": "RabbitMQ", "rabbitmq4": "RabbitMQ", "artemis": "Artemis", "artemis-fixed": "Artemis, fixed queues",
	"activemq-classic": "Classic", "activemq-classic-debian": "Classic", "activemq-classic-debian-auth": "Classic with users",
	"openmq": "OpenMQ", "vertx": "Vert.x", "spring": "Spring", "coilmq": "CoilMQ",
	"go-stomp-client": "go-stomp", "spring-client": "Spring", "stomp.py-ws-8.1.0": "stomp.py-ws", "stomp.py-ws-8.2.0": "stomp.py-ws",
}

// ForFeatures returns the target NAME or NAME:TRANSPORT of a suite.
func ForFeatures(suite, endpoint string) (Column, error) {
	if client, err := lab.FindClient(endpoint); err == nil && client.Suite == suite {
		return Column{software: client.Software}, nil
	}
	name, transport, _ := strings.Cut(endpoint, ":")
	broker, err := lab.Find(name)
	if err != nil || broker.Suite != suite {
		return Column{}, fmt.Errorf("the lab has no target %q for %s: assay lab list names them", name, suite)
	}
	return Column{broker.Stores(), broker.Software, transport}, nil
}

// Label returns a name such as "Artemis 2.57".
func (c Column) Label(ctx context.Context) string {
	version, _ := c.software.Installed(ctx) // the start reports that it is missing
	if strings.HasPrefix(version, "0.0.0") {
		version = "" // Go's pseudo-version of a checkout
	}
	numbers := strings.Split(version, ".")
	words := []string{cmp.Or(shortNames[c.software.Name], c.software.Name), strings.Join(numbers[:min(2, len(numbers))], "."), c.transport}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

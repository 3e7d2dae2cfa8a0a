package labrun

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/assay/assay/conformance/lab"
)

// A Column is a broker of the lab in a compatibility report.
type Column struct {
	// Stores says that it can be started with a message store.
	Stores bool

	broker    lab.Broker
	transport string
}

// shortNames head the columns, where the lab's titles are too long.
var shortNames = map[string]string{
	"rabbitmq": "RabbitMQ", "rabbitmq4": "RabbitMQ", "artemis": "Artemis", "artemis-fixed": "Artemis, fixed queues",
	"activemq-classic": "Classic", "activemq-classic-debian": "Classic", "activemq-classic-debian-auth": "Classic with users",
	"openmq": "OpenMQ", "vertx": "Vert.x", "spring": "Spring", "coilmq": "CoilMQ",
}

// ForFeatures returns the STOMP broker NAME or NAME:TRANSPORT.
func ForFeatures(endpoint string) (Column, error) {
	name, transport, _ := strings.Cut(endpoint, ":")
	broker, err := lab.Find(name)
	if err != nil || broker.Suite != "stomp" {
		return Column{}, fmt.Errorf("the lab has no STOMP broker %q: assay lab list names them", name)
	}
	return Column{broker.Stores(), broker, transport}, nil
}

// Label returns a name such as "Artemis 2.57".
func (c Column) Label(ctx context.Context) string {
	version, _ := c.broker.Installed(ctx) // the start reports that it is missing
	numbers := strings.Split(version, ".")
	words := []string{cmp.Or(shortNames[c.broker.Name], c.broker.Name), strings.Join(numbers[:min(2, len(numbers))], "."), c.transport}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

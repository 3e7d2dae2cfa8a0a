//go:build linux

package lab

import (
	"errors"
	"os"
	"testing"
)

func TestClientDriversGetTheirBrokers(t *testing.T) {
	for _, c := range deliveryClients() {
		t.Run(c.Name, func(t *testing.T) {
			if c.broker != nil && os.Getenv("ASSAY_LAB") != "1" {
				t.Skip("starts a real broker: set ASSAY_LAB=1 to run it")
			}
			// Under root PostgreSQL runs as another user, who cannot enter t.TempDir().
			section, broker, err := c.Start(t.Context(), Options{})
			if missing := (*NotInstalledError)(nil); errors.As(err, &missing) {
				t.Skip(err)
			} else if err != nil {
				t.Fatal(err)
			}
			if err := section.Validate(); err != nil || section.Delivery.Expect == nil || (section.Delivery.Broker != "") != (c.broker != nil) {
				t.Errorf("settings %+v: %v", section.Delivery, err)
			}
			if broker != nil {
				assertLoopbackListeners(t, broker)
				if err := broker.Stop(t.Context()); err != nil {
					t.Error(err)
				}
			}
		})
	}
}

package lab

import (
	"context"
	"fmt"
	"path/filepath"
)

// openMQ is Eclipse OpenMQ as distributed, with its STOMP bridge turned on.
func openMQ() Broker {
	return Broker{
		Software:   Software{Name: "openmq", Title: "OpenMQ STOMP bridge", find: findOpenMQ},
		Transports: []string{"tcp"}, recipe: recipe{ports: 2, plan: planOpenMQ},
	}
}

func findOpenMQ(ctx context.Context, home string) (found, error) {
	root, version, err := newest(filepath.Join(home, "openmq", "*", "mq"))
	if err != nil {
		return found{}, err
	}
	java, err := java(ctx, 17)
	if err != nil {
		return found{}, err
	}
	return found{version: version, root: root, program: java}, files(filepath.Join(root, "lib", "imqstomp.jar"))
}

// planOpenMQ runs what bin/imqbrokerd does. That script would start a killed broker again.
func planOpenMQ(p *plan) error {
	const stomp, portMapper = 0, 1
	lib := filepath.Join(p.root, "lib")
	p.run(command{name: "openmq", path: p.program, args: append(p.javaArgs(lib+"/imqbroker.jar:"+lib+"/imqutil.jar"),
		"-XX:TieredStopAtLevel=1", "-Dimq.home="+p.root, "-Dimq.libhome="+lib, "-Dimq.etchome="+p.root+"/etc", "-Dimq.varhome="+p.path("data"),
		"com.sun.messaging.jmq.jmsserver.Broker", "-port", fmt.Sprint(p.ports[portMapper]), "-Dimq.hostname=127.0.0.1", "-Dimq.jmx.enabled=false",
		"-Dimq.bridge.enabled=true", "-Dimq.bridge.activelist=stomp", "-Dimq.bridge.admin.user=admin", "-Dimq.bridge.admin.password=admin",
		"-Dimq.bridge.stomp.hostname=127.0.0.1", fmt.Sprint("-Dimq.bridge.stomp.tcp.port=", p.ports[stomp]),
	)})
	p.serve("tcp", stomp, "")
	return nil
}

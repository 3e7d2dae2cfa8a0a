package lab

import (
	"context"
	"fmt"
	"path/filepath"
)

// launcher finds a library that install.sh resolved with Maven and compiled our launchers against.
func launcher(name string) finder {
	return func(ctx context.Context, home string) (found, error) {
		classes, version, err := newest(filepath.Join(home, name, "*", "classes"))
		if err != nil {
			return found{}, err
		}
		program, err := java(ctx, 17)
		return found{version: version, root: filepath.Dir(classes), program: program}, err
	}
}

// runLauncher runs one. The quick compiler alone leaves the processors to the test.
func (p *plan) runLauncher(name string, args ...string) {
	jvm := append(p.javaArgs(p.root+"/classes:"+p.root+"/lib/*"), "-XX:TieredStopAtLevel=1")
	p.run(command{name: name, path: p.program, args: append(jvm, args...)})
}

// spring is Spring's simple broker: open, or behind the login bearer, cookie, origin or token.
func spring(login string, properties ...string) Broker {
	s := Software{Name: "spring", Title: "Spring Boot simple broker", Install: "conformance/lab/install.sh spring", find: launcher("spring")}
	if login != "" {
		s.Name, s.Title = s.Name+"-"+login, s.Title+" (login: "+login+")"
	}
	return Broker{Software: s, Transports: []string{"ws"}, recipe: recipe{ports: 1, plan: func(p *plan) error {
		p.runLauncher(s.Name, append(properties, "-Dlogin="+login, "SpringBroker", "--server.address=127.0.0.1", fmt.Sprint("--server.port=", p.ports[0]),
			"--logging.level.org.springframework.web.socket=off")...)
		p.serve("ws", 0, "/ws")
		return nil
	}}}
}

// springOrdered is Spring's simple broker with setPreserveReceiveOrder and setPreservePublishOrder.
func springOrdered() Broker {
	b := spring("", "-Dordered=true")
	b.Name, b.Title = b.Name+"-ordered", b.Title+" (order preserved)"
	return b
}

func vertx() Broker {
	s := Software{Name: "vertx", Title: "Vert.x STOMP server", find: launcher("vertx")}
	return Broker{Software: s, Transports: []string{"tcp"}, recipe: recipe{ports: 1, plan: func(p *plan) error {
		p.runLauncher(s.Name, "VertxBroker", "127.0.0.1", fmt.Sprint(p.ports[0]))
		p.serve("tcp", 0, "")
		return nil
	}}}
}

package lab

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// deliveryBroker is a broker that only a driver uses. Its first port is the endpoint.
func deliveryBroker(name string, ports int, find finder, start func(*plan) error) *Broker {
	return &Broker{Software: Software{Name: name, find: find}, Transports: []string{"tcp"}, recipe: recipe{ports: ports, plan: func(p *plan) error {
		p.serve("tcp", 0, "")
		return start(p)
	}}}
}

var mosquittoVersion = regexp.MustCompile(`mosquitto version (\S+)`)

func mosquitto(settings ...string) *Broker {
	find := func(ctx context.Context, _ string) (found, error) {
		const path = "/usr/sbin/mosquitto"
		out, _ := exec.CommandContext(ctx, path, "-h").Output() // it exits with 3 after its help
		m := mosquittoVersion.FindSubmatch(out)
		if m == nil {
			return found{}, missingError(path)
		}
		return found{version: string(m[1]), program: path}, nil
	}
	return deliveryBroker("mosquitto", 1, find, func(p *plan) error {
		p.run(command{name: "mosquitto", path: p.program, args: []string{"-c", p.path("mosquitto.conf")}})
		// "user root" only keeps it from changing its user, after which it would outlive a lab that is killed.
		conf := append([]string{fmt.Sprintf("listener %d 127.0.0.1", p.ports[0]), "allow_anonymous true", "set_tcp_nodelay true", "user root"}, settings...)
		return p.write("mosquitto.conf", strings.Join(conf, "\n")+"\n")
	})
}

//go:embed assets/aedes.mjs
var aedesLauncher string

func aedes(version string) *Broker {
	find := func(_ context.Context, home string) (found, error) {
		f, err := npmPackage(filepath.Join(home, "aedes-"+version), "aedes")
		if err == nil {
			f.program, err = nodeIn(filepath.Join(home, inDelivery))
		}
		return f, err
	}
	return deliveryBroker("aedes", 1, find, func(p *plan) error {
		if err := os.Symlink(filepath.Dir(p.root), p.path("node_modules")); err != nil {
			return err
		}
		p.run(command{name: "aedes", path: p.program, args: []string{p.path("aedes.mjs"), fmt.Sprint(p.ports[0])}})
		return p.write("aedes.mjs", aedesLauncher)
	})
}

func natsServer() *Broker {
	return deliveryBroker("nats-server", 1, compiled("nats-server", "github.com/nats-io/nats-server/v2"), func(p *plan) error {
		p.run(command{name: "nats-server", path: p.program, args: []string{"-a", "127.0.0.1", "-p", fmt.Sprint(p.ports[0]), "-js", "-sd", p.path("data")}})
		return nil
	})
}

// ownBroker is assay serve stomp. It has no version here, since that changes with every commit.
func ownBroker() *Broker {
	find := func(_ context.Context, home string) (found, error) {
		path := filepath.Join(home, "bin", "assay")
		return found{program: path}, files(path)
	}
	return deliveryBroker("assay", 2, find, func(p *plan) error {
		p.run(command{name: "assay", path: p.program, args: []string{"serve", "stomp", "--websocket", p.addr(0), "--listen", p.addr(1), "--heart-beat", "1s"}})
		return nil
	})
}

var redisVersion = regexp.MustCompile(`v=(\S+)`)

// redis is Debian's. Its version ends with how it stores.
func redis(store string, args ...string) *Broker {
	find := func(ctx context.Context, home string) (found, error) {
		f, err := says("redis-server", "--version")(ctx, home)
		if m := redisVersion.FindStringSubmatch(f.version); m != nil {
			f.version = m[1] + " " + store
		}
		return f, err
	}
	return deliveryBroker("redis", 1, find, func(p *plan) error {
		own := []string{"--bind", "127.0.0.1", "--port", fmt.Sprint(p.ports[0]), "--dir", p.path("data")}
		p.run(command{name: "redis", path: p.program, args: append(own, args...)})
		return nil
	})
}

// kafka is one KRaft node, which is broker and controller.
func kafka() *Broker {
	find := func(ctx context.Context, home string) (found, error) {
		lib, version, err := newest(filepath.Join(home, "kafka", "*", "lib"))
		if err != nil {
			return found{}, err
		}
		program, err := java(ctx, 17)
		return found{version: version, root: lib, program: program}, err
	}
	return deliveryBroker("kafka", 2, find, func(p *plan) error {
		conf := []string{
			"process.roles=broker,controller", "node.id=1", "log.dirs=" + p.path("data"),
			"listeners=PLAINTEXT://" + p.addr(0) + ",CONTROLLER://" + p.addr(1),
			"controller.listener.names=CONTROLLER", "controller.quorum.voters=1@" + p.addr(1),
			"offsets.topic.replication.factor=1", "offsets.topic.num.partitions=1", "group.initial.rebalance.delay.ms=0",
			// Each run has a topic, whose indexes would take 20 MB.
			"log.index.size.max.bytes=65536", "log.cleaner.enable=false",
		}
		if err := p.write("server.properties", strings.Join(conf, "\n")+"\n"); err != nil {
			return err
		}
		jvm := append(p.javaArgs(p.root+"/*"), "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
		format := []string{"kafka.tools.StorageTool", "format", "--cluster-id", "assayassayassayassay0Q", "--config", p.path("server.properties")}
		if out, err := exec.Command(p.program, slices.Concat(jvm, format)...).CombinedOutput(); err != nil {
			return fmt.Errorf("format Kafka's store: %w: %.500s", err, out)
		}
		p.run(command{name: "kafka", path: p.program, args: append(jvm, "kafka.Kafka", p.path("server.properties")), grace: time.Minute})
		return nil
	})
}

// rabbitAMQP is Debian's RabbitMQ without plug-ins.
func rabbitAMQP() *Broker {
	return deliveryBroker("rabbitmq", 3, findRabbitMQ, func(p *plan) error {
		return p.runRabbitMQ([]string{"listeners.tcp.1 = " + p.addr(0)}, "", 1, 2)
	})
}

// postgres is Debian's, with one user, assay, who needs no password.
func postgres() *Broker {
	find := func(context.Context, string) (found, error) {
		bin, version, err := newest("/usr/lib/postgresql/*/bin")
		return found{version: version, root: bin}, err
	}
	return deliveryBroker("postgresql", 1, find, func(p *plan) error {
		as, err := unprivileged(p, "postgres")
		if err != nil {
			return err
		}
		initdb := slices.Concat(as, []string{p.root + "/initdb", "--auth", "trust", "--username", "assay", "--no-sync", p.path("data")})
		if out, err := exec.Command(initdb[0], initdb[1:]...).CombinedOutput(); err != nil {
			return fmt.Errorf("create PostgreSQL's store: %w: %.500s", err, out)
		}
		server := slices.Concat(as, []string{p.root + "/postgres", "-D", p.path("data"), "-h", "127.0.0.1", "-p", fmt.Sprint(p.ports[0]), "-k", "", "-N", "400"})
		p.run(command{name: "postgres", path: server[0], args: server[1:]})
		return nil
	})
}

// unprivileged returns the words that run a program which refuses to be root, and gives that user the data folder.
func unprivileged(p *plan, name string) ([]string, error) {
	if os.Geteuid() != 0 {
		return nil, nil
	}
	u, err := user.Lookup(name)
	if err != nil {
		return nil, err
	}
	setpriv, err := program("setpriv")
	if err != nil {
		return nil, err
	}
	uid, _ := strconv.Atoi(u.Uid) // a number on Linux
	err = errors.Join(os.Chmod(p.path(), 0o711), os.Chown(p.path("data"), uid, -1))
	return []string{setpriv, "--reuid", u.Uid, "--regid", u.Gid, "--clear-groups", "--pdeathsig", "keep"}, err
}

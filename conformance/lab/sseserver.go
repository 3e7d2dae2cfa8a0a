package lab

import (
	"context"
	"embed"
	"fmt"
	"os"
	"path/filepath"
)

//go:embed assets/sse
var sseScripts embed.FS

// sseServers are current libraries and applications, and releases on either side of a publicly reported bug.
func sseServers() []Broker {
	return []Broker{
		pythonSSE("sse-starlette", "sse_starlette", "sse-starlette"),
		pythonSSE("starlette-0.45.3", "starlette", "gzip"), pythonSSE("starlette-0.46.0", "starlette", "gzip"),
		nodeSSE("mcp-sdk", "@modelcontextprotocol/sdk", "mcp.mjs", "list"),
		nodeSSE("mcp-sdk-1.18.0", "@modelcontextprotocol/sdk", "mcp.mjs", "example"),
		nodeSSE("fastify-sse-4.1.0", "fastify-sse-v2", "fastify.mjs", ""), nodeSSE("fastify-sse-4.2.2", "fastify-sse-v2", "fastify.mjs", ""),
		sseServer("go-sse-server", "tmaxmax/go-sse server", compiled("gossed", "github.com/tmaxmax/go-sse"), func(p *plan) error {
			p.run(command{name: "gossed", path: p.program, args: []string{p.addr(0)}})
			return nil
		}),
		sseServer("spring-sse", "Spring Boot SseEmitter", launcher("spring"), func(p *plan) error {
			p.runLauncher("spring-sse", "SpringEvents", "--server.address=127.0.0.1", fmt.Sprint("--server.port=", p.ports[0]),
				"--server.shutdown=immediate", "--logging.level.root=off")
			return nil
		}),
		sseServer("pocketbase", "PocketBase", compiled("pocketbase", "github.com/pocketbase/pocketbase"), planPocketBase),
		sseServer("centrifugo", "Centrifugo", compiled("centrifugo", "github.com/centrifugal/centrifugo/v6"), planCentrifugo),
	}
}

// pocketBaseSetup makes a collection that anybody may write to and follow. Without a superuser, PocketBase would open a browser.
const pocketBaseSetup = `migrate((app) => {
  app.save(new Collection({
    name: "posts", type: "base", listRule: "", viewRule: "", createRule: "",
    fields: [{name: "text", type: "text", max: 1000000}],
  }));
  const user = new Record(app.findCollectionByNameOrId("_superusers"));
  user.set("email", "lab@example.com");
  user.setRandomPassword();
  app.save(user);
});
`

func planPocketBase(p *plan) error {
	if err := os.Mkdir(p.path("migrations"), 0o700); err != nil {
		return err
	}
	p.run(command{name: "pocketbase", path: p.program, args: []string{
		"serve", "--http", p.addr(0), "--dir", p.path("data"), "--migrationsDir", p.path("migrations"), "--hooksDir", p.path("hooks"), "--dev=false",
	}})
	return p.write(filepath.Join("migrations", "1_posts.js"), pocketBaseSetup)
}

// centrifugoConfig keeps 100 events of each channel for clients that come back, and sends no usage statistics.
const centrifugoConfig = `{
  "http_server": {"address": "127.0.0.1", "port": %d},
  "http_api": {"insecure": true},
  "client": {"insecure": true},
  "uni_sse": {"enabled": true},
  "channel": {"without_namespace": {"history_size": 100, "history_ttl": "600s", "force_recovery": true}},
  "usage_stats": {"disabled": true},
  "log": {"level": "error"}
}
`

func planCentrifugo(p *plan) error {
	p.run(command{name: "centrifugo", path: p.program, args: []string{"--config", p.path("config.json")}})
	return p.write("config.json", fmt.Sprintf(centrifugoConfig, p.ports[0]))
}

func sseServer(name, title string, find finder, start func(*plan) error) Broker {
	s := Software{Name: name, Title: title, Suite: "sse-server", find: find}
	return Broker{Software: s, Transports: []string{"http"}, recipe: recipe{ports: 1, plan: func(p *plan) error {
		p.serve("http", 0, "")
		return start(p)
	}}}
}

func pythonSSE(name, distribution, mode string) Broker {
	return sseServer(name, distribution+" (Python)", pip(name, distribution), func(p *plan) error { return p.runScript("app.py", mode, "PYTHONPATH="+p.root) })
}

func nodeSSE(name, pkg, script, mode string) Broker {
	find := func(ctx context.Context, home string) (found, error) {
		f, err := ownNode(name, pkg)(ctx, home)
		f.root = filepath.Join(home, name, "node_modules")
		return f, err
	}
	return sseServer(name, pkg+" (Node.js)", find, func(p *plan) error {
		// ES modules ignore NODE_PATH.
		if err := os.Symlink(p.root, p.path("node_modules")); err != nil {
			return err
		}
		return p.runScript(script, mode)
	})
}

func (p *plan) runScript(name, mode string, env ...string) error {
	text, err := sseScripts.ReadFile("assets/sse/" + name)
	if err != nil {
		return err
	}
	p.run(command{name: name, path: p.program, args: []string{p.path(name), fmt.Sprint(p.ports[0]), mode}, env: env})
	return p.write(name, string(text))
}

package lab

import (
	"context"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/assay/assay/conformance/adapters"
)

// inSSE is the folder where install.sh puts clients of event streams in JavaScript, with a Node of their own.
const inSSE = "sse-clients"

// inSSELibraries is a second such folder, since eventsource brings its own release of eventsource-parser.
const inSSELibraries = "sse-libraries"

// eventClients are the clients of event streams, and the buses inside a process.
func eventClients() []Client {
	const suite = "sse-client"
	script := func(s Software, script, flags, args string) Client {
		return Client{Software: s, scripts: adapters.Scripts, folder: "adapters", script: script, flags: flags, args: args}
	}
	binary := func(name, title, module string) Client {
		return Client{Software: Software{Name: name, Title: title, find: compiled("adapter-"+name, module)}, binary: "adapter-" + name}
	}
	// largeEvents is the second configuration of a library whose default limit hides how it reads a large event.
	largeEvents := func(c Client) Client {
		c.Name, c.Title, c.args = c.Name+"-32mib", c.Title+" with a buffer of 32 MiB", "-large-events"
		return c
	}
	goSSE := binary("go-sse", "tmaxmax/go-sse client (Go)", "github.com/tmaxmax/go-sse")
	r3labs := binary("r3labs-sse", "r3labs/sse/v2 client (Go)", "github.com/r3labs/sse/v2")
	// bus is the one inside the daemon's package in one release, without the daemon.
	bus := func(release string) Client {
		const name = "@qwen-code/qwen-code"
		folder := "qwen-serve-" + release
		return script(Software{
			Name: "qwen-bus-" + release, Title: "EventBus of qwen-code (JavaScript)", Suite: "eventbus", find: ownNode(folder, name),
		}, "eventbus-qwen/adapter.mjs", "", inHome(folder+"/node_modules/"+name))
	}
	// imports is an adapter that imports its library, and so is written below the library's folder.
	imports := func(name, title, folder, library, file string) Client {
		c := script(Software{Name: name, Title: title, find: ownNode(folder, library)}, file, "", "")
		c.folder = folder + "/adapters"
		return c
	}
	httpx := script(Software{Name: "httpx-sse", Title: "httpx-sse (Python)", find: pip("httpx-sse", "httpx_sse")}, "sse-python/adapter.py", "", "")
	httpx.env = "PYTHONPATH=" + inHome("httpx-sse")
	clients := []Client{
		bus("0.35.1"), bus("0.24.4"), bus("0.21.2"),
		goSSE, largeEvents(goSSE), r3labs, largeEvents(r3labs),
		binary("launchdarkly-eventsource", "launchdarkly/eventsource (Go)", "github.com/launchdarkly/eventsource"),
		script(Software{Name: "eventsource", Title: "eventsource (JavaScript)", find: ownNode(inSSE, "eventsource")},
			"sse-eventsource-npm/adapter.mjs", "", inHome(inSSE)),
		script(Software{Name: "node-eventsource", Title: "EventSource of Node.js", find: sseNode},
			"sse-node/adapter.mjs", "--experimental-eventsource", ""),
		script(Software{Name: "qwen-sdk", Title: "stream client of @qwen-code/sdk (JavaScript)", find: ownNode(inSSE, "@qwen-code/sdk")},
			"sse-qwen-sdk/adapter.mjs", "", inHome(inSSE)),
		httpx,
		imports("eventsource-parser", "eventsource-parser (JavaScript)", inSSELibraries, "eventsource-parser", "sse-eventsource-parser/adapter.mjs"),
		imports("eventsource-parser-4.1.0", "eventsource-parser (JavaScript)", "eventsource-parser-4.1.0", "eventsource-parser", "sse-eventsource-parser/adapter.mjs"),
		imports("fetch-event-source", "@microsoft/fetch-event-source (JavaScript)", inSSELibraries, "@microsoft/fetch-event-source", "sse-fetch-event-source/adapter.mjs"),
		imports("mcp-client", "MCP client of @modelcontextprotocol/sdk (JavaScript)", "mcp-sdk", "@modelcontextprotocol/sdk", "sse-mcp/adapter.mjs"),
		{
			Software: Software{Name: "chromium-eventsource", Title: "EventSource of Chromium", find: chromium},
			binary:   "adapter-chromium-eventsource",
		},
	}
	for i := range clients {
		clients[i].complete(suite)
	}
	return clients
}

// sseNode finds the Node of those clients, which is a client itself.
func sseNode(ctx context.Context, home string) (found, error) {
	node, err := nodeIn(filepath.Join(home, inSSE))
	if err != nil {
		return found{}, err
	}
	out, err := exec.CommandContext(ctx, node, "--version").Output()
	if err != nil {
		return found{}, missingError(node)
	}
	return found{version: strings.TrimPrefix(strings.TrimSpace(string(out)), "v"), program: node}, nil
}

// ownNode finds a package in a folder of the lab that has a Node of its own.
func ownNode(folder, name string) finder {
	return func(_ context.Context, home string) (found, error) {
		f, err := npmPackage(filepath.Join(home, folder), name)
		if err != nil {
			return found{}, err
		}
		f.program, err = nodeIn(filepath.Join(home, folder))
		return f, err
	}
}

// nodeIn finds the Node that npm installed into a folder.
func nodeIn(folder string) (string, error) {
	pattern := filepath.Join(folder, "node_modules", "node-*", "bin", "node")
	nodes, err := filepath.Glob(pattern)
	if err != nil || len(nodes) != 1 {
		return "", missingError(pattern)
	}
	return nodes[0], nil
}

// chromium finds the adapter of the installed browser, and the browser.
func chromium(ctx context.Context, home string) (found, error) {
	adapter := filepath.Join(home, "bin", "adapter-chromium-eventsource")
	if err := files(adapter); err != nil {
		return found{}, err
	}
	browser, err := program("chromium")
	if err != nil {
		return found{}, err
	}
	out, err := exec.CommandContext(ctx, browser, "--version").Output()
	words := strings.Fields(string(out))
	if err != nil || len(words) < 2 {
		return found{}, missingError("a version that " + browser + " tells")
	}
	return found{version: words[1], program: browser}, nil
}

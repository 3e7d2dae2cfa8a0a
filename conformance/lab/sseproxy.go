package lab

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
)

// sseProxies are general proxies, releases on either side of a publicly reported bug, and LLM gateways.
func sseProxies() []Broker {
	const chat = "/v1/chat/completions"
	return []Broker{
		nginx("nginx", "nginx (defaults)", ""),
		nginx("nginx-http11", "nginx (proxy_http_version 1.1)", "proxy_http_version 1.1;"),
		nginx("nginx-unbuffered", "nginx (HTTP 1.1, proxy_buffering off)", "proxy_http_version 1.1; proxy_buffering off;"),
		haproxy(), caddy(), aimock("1.14.3", chat), aimock("1.14.5", chat),
		liteLLM("litellm-openai", "litellm", "openai", chat), liteLLM("litellm-anthropic", "litellm", "anthropic", "/v1/messages"),
		liteLLM("litellm-responses", "litellm", "openai", "/v1/responses"),
		liteLLM("litellm-1.61.16", "litellm-1.61.16", "openai", chat), liteLLM("litellm-1.63.14", "litellm-1.63.14", "openai", chat),
		portkey("1.9.8"), portkey("1.15.2"), claudeCodeRouter(),
	}
}

// sseProxy is a relay that listens on the first port and passes requests on to the second.
func sseProxy(name, title, path string, find finder, start func(*plan) error) Broker {
	s := Software{Name: name, Title: title, Suite: "sse-proxy", find: find}
	return Broker{Software: s, Transports: []string{"http"}, recipe: recipe{ports: 2, plan: func(p *plan) error {
		p.serve("http", 0, path)
		p.endpoints[0].Upstream = p.addr(1)
		return start(p)
	}}}
}

var dottedVersion = regexp.MustCompile(`\d+\.\d+\.\d+`)

// systemProgram finds a program that prints its version when given that argument.
func systemProgram(name, argument string) finder {
	return func(ctx context.Context, _ string) (found, error) {
		path, err := program(name)
		// Debian leaves sbin out of the search path of users other than root.
		for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
			if err != nil && filepath.Base(dir) == "bin" {
				path, err = program(filepath.Join(dir, "..", "sbin", name))
			}
		}
		if err != nil {
			return found{}, missingError("program " + name)
		}
		out, _ := exec.CommandContext(ctx, path, argument).CombinedOutput()
		version := dottedVersion.Find(out)
		if version == nil {
			return found{}, missingError("the version of " + path)
		}
		return found{version: string(version), program: path}, nil
	}
}

// Without a master process nginx keeps its user, and leaves no worker behind when it is killed.
const nginxConfig = `daemon off;
master_process off;
pid nginx.pid;
events {}
http {
	access_log off;
	client_body_temp_path tmp/body;
	proxy_temp_path tmp/proxy;
	fastcgi_temp_path tmp/fastcgi;
	uwsgi_temp_path tmp/uwsgi;
	scgi_temp_path tmp/scgi;
	server {
		listen %s;
		location / { proxy_pass http://%s; %s }
	}
}
`

func nginx(name, title, directives string) Broker {
	return sseProxy(name, title, "/events", systemProgram("nginx", "-v"), func(p *plan) error {
		p.run(command{name: "nginx", path: p.program, args: []string{"-p", p.dir, "-c", "nginx.conf", "-e", "stderr"}})
		return p.write("nginx.conf", fmt.Sprintf(nginxConfig, p.addr(0), p.addr(1), directives))
	})
}

// The timeouts are those of Debian's haproxy.cfg.
const haproxyConfig = `defaults
	mode http
	timeout connect 5s
	timeout client 50s
	timeout server 50s
listen relay
	bind %s
	server upstream %s
`

func haproxy() Broker {
	return sseProxy("haproxy", "HAProxy", "/events", systemProgram("haproxy", "-v"), func(p *plan) error {
		p.run(command{name: "haproxy", path: p.program, args: []string{"-db", "-f", p.path("haproxy.cfg")}})
		return p.write("haproxy.cfg", fmt.Sprintf(haproxyConfig, p.addr(0), p.addr(1)))
	})
}

const caddyConfig = `{
	admin off
	auto_https off
}
http://%s {
	bind 127.0.0.1
	reverse_proxy %s
}
`

func caddy() Broker {
	return sseProxy("caddy", "Caddy", "/events", systemProgram("caddy", "version"), func(p *plan) error {
		p.run(command{name: "caddy", path: p.program, args: []string{"run", "--config", "Caddyfile"}})
		return p.write("Caddyfile", fmt.Sprintf(caddyConfig, p.addr(0), p.addr(1)))
	})
}

func aimock(version, path string) Broker {
	name := "aimock-" + version
	return sseProxy(name, "@copilotkit/aimock (proxy mode)", path, ownNode(name, "@copilotkit/aimock"), func(p *plan) error {
		p.run(command{name: "aimock", path: p.program, args: []string{
			filepath.Join(p.root, "dist", "cli.js"), "--host", "127.0.0.1", "--port", fmt.Sprint(p.ports[0]), "--fixtures", p.path("data"),
			"--proxy-only", "--provider-openai", "http://" + p.addr(1), "--log-level", "silent",
		}})
		return nil
	})
}

package lab

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
)

// sseProxies are general proxies, releases on either side of a publicly reported bug, and an LLM gateway.
func sseProxies() []Broker {
	const chat = "/v1/chat/completions"
	return []Broker{
		nginx("nginx", "nginx (defaults)", ""),
		nginx("nginx-http11", "nginx (proxy_http_version 1.1)", "proxy_http_version 1.1;"),
		nginx("nginx-unbuffered", "nginx (HTTP 1.1, proxy_buffering off)", "proxy_http_version 1.1; proxy_buffering off;"),
		haproxy(), caddy(), aimock("1.14.3", chat), aimock("1.14.5", chat),
		liteLLM("openai", chat, "/v1"), liteLLM("anthropic", "/v1/messages", ""),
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

// The model has the name that the suite asks for by default.
const liteLLMConfig = `model_list:
  - model_name: assay
    litellm_params: {model: %s/assay, api_base: "http://%s%s", api_key: none}
general_settings: {master_key: %s}
litellm_settings: {telemetry: false}
`

// liteLLM has an upstream of the provider whose format it is asked in, under the base path that the provider's client expects.
func liteLLM(provider, path, base string) Broker {
	return sseProxy("litellm-"+provider, "LiteLLM ("+path+")", path, pip("litellm", "litellm"), func(p *plan) error {
		p.run(command{
			name: "litellm", path: p.program,
			args: []string{filepath.Join(p.root, "bin", "litellm"), "--host", "127.0.0.1", "--port", fmt.Sprint(p.ports[0]), "--config", "litellm.yaml", "--telemetry", "False"},
			// Each LITELLM_LOCAL setting replaces a download by the copy in the package.
			env: []string{
				"PYTHONPATH=" + p.root, "LITELLM_LOCAL_MODEL_COST_MAP=True", "LITELLM_LOCAL_ANTHROPIC_BETA_HEADERS=True",
				"LITELLM_LOCAL_AUTOROUTER_PRESETS=True", "LITELLM_LOCAL_BLOG_POSTS=True", "LITELLM_LOCAL_POLICY_TEMPLATES=True",
			},
		})
		key := strings.TrimPrefix(conformance.SectionOf[eventbustest.Section](p.profile).HTTP.Header["Authorization"], "Bearer ")
		return p.write("litellm.yaml", fmt.Sprintf(liteLLMConfig, provider, p.addr(1), base, key))
	})
}

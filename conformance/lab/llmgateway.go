package lab

import (
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
)

// The model has the name that the suite asks for by default.
const liteLLMConfig = `model_list:
  - model_name: assay
    litellm_params: {model: %s/assay, api_base: "http://%s%s", api_key: none}
general_settings: {master_key: %s}
litellm_settings: {telemetry: false}
`

// liteLLM has an upstream of the provider whose format it is asked in, under the base path that the provider's client expects.
func liteLLM(name, folder, provider, path string) Broker {
	base := map[string]string{"openai": "/v1"}[provider]
	return sseProxy(name, "LiteLLM ("+path+")", path, pip(folder, "litellm"), func(p *plan) error {
		p.run(command{
			name: "litellm", path: p.program,
			args: []string{filepath.Join(p.root, "bin", "litellm"), "--host", "127.0.0.1", "--port", fmt.Sprint(p.ports[0]), "--config", "litellm.yaml", "--telemetry", "False"},
			// Each LITELLM_LOCAL setting replaces a download by the copy in the package.
			env: []string{
				"PYTHONPATH=" + p.root, "LITELLM_LOCAL_MODEL_COST_MAP=True", "LITELLM_LOCAL_ANTHROPIC_BETA_HEADERS=True",
				"LITELLM_LOCAL_AUTOROUTER_PRESETS=True", "LITELLM_LOCAL_BLOG_POSTS=True", "LITELLM_LOCAL_POLICY_TEMPLATES=True",
			},
		})
		key := strings.TrimPrefix(conformance.SectionOf[ssetest.Section](p.profile).HTTP.Header["Authorization"], "Bearer ")
		return p.write("litellm.yaml", fmt.Sprintf(liteLLMConfig, provider, p.addr(1), base, key))
	})
}

//go:embed assets/portkey.mjs
var portkeyPreload string

// portkey translates Anthropic's messages into chat completions, as its profile asks.
func portkey(version string) Broker {
	name := "portkey-" + version
	return sseProxy(name, "Portkey's gateway (from Anthropic)", "/v1/chat/completions", ownNode(name, "@portkey-ai/gateway"), func(p *plan) error {
		p.run(command{
			name: "portkey", path: p.program, env: []string{"UPSTREAM=http://" + p.addr(1) + "/v1"},
			args: []string{"--import", p.path("preload.mjs"), filepath.Join(p.root, "build", "start-server.js"), "--headless", fmt.Sprint("--port=", p.ports[0])},
		})
		return p.write("preload.mjs", portkeyPreload)
	})
}

// With a provider and without a key of its own, the router listens on 127.0.0.1.
const routerConfig = `{
	"PORT": %d, "HOST": "127.0.0.1", "LOG": false, "NON_INTERACTIVE_MODE": true,
	"Providers": [{"name": "lab", "api_base_url": "http://%s/v1/chat/completions", "api_key": "none", "models": ["assay"]}],
	"Router": {"default": "lab,assay"}
}`

func claudeCodeRouter() Broker {
	const name = "claude-code-router"
	return sseProxy(name, name+" (from OpenAI)", "/v1/messages", ownNode(name, "@musistudio/"+name), func(p *plan) error {
		p.run(command{name: "router", path: p.program, args: []string{filepath.Join(p.root, "dist", "cli.js"), "start"}})
		if err := os.MkdirAll(p.path("."+name), 0o700); err != nil {
			return err
		}
		return p.write(filepath.Join("."+name, "config.json"), fmt.Sprintf(routerConfig, p.ports[0], p.addr(1)))
	})
}

name: litellm-anthropic
title: LiteLLM at /v1/messages
http:
  header: {Authorization: Bearer sk-assay-lab-loopback-only-0123456789abcdef}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/litellm-anthropic.yaml

name: litellm-openai
title: LiteLLM at /v1/chat/completions
http:
  header: {Authorization: Bearer sk-assay-lab-loopback-only-0123456789abcdef}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/litellm-openai.yaml

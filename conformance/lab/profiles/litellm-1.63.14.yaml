name: litellm-1.63.14
title: LiteLLM 1.63.14 at /v1/chat/completions
http:
  header: {Authorization: Bearer sk-assay-lab-loopback-only-0123456789abcdef}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/litellm-1.63.14.yaml

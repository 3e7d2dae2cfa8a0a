name: litellm-1.61.16
title: LiteLLM 1.61.16 at /v1/chat/completions
http:
  header: {Authorization: Bearer sk-assay-lab-loopback-only-0123456789abcdef}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/litellm-1.61.16.yaml

name: litellm-responses
title: LiteLLM at /v1/responses
http:
  header: {Authorization: Bearer sk-assay-lab-loopback-only-0123456789abcdef}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/litellm-responses.yaml

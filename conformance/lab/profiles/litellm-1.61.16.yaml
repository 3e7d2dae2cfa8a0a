name: litellm-1.61.16
title: LiteLLM 1.61.16 at /v1/chat/completions
http:
  header: {Authorization: Bearer sk-assay-lab-loopback-only-0123456789abcdef}
# This release answers nobody for many seconds while it works through the flood of stalled-client.
deadlines: {reply: 10s, close: 3s, quiet: 300ms, heartbeat: 500ms, case: 2m}
baseline: ../baselines/litellm-1.61.16.yaml

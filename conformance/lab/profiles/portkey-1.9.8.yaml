name: portkey-1.9.8
title: Portkey's gateway 1.9.8, from Anthropic
http:
  header: {X-Portkey-Provider: anthropic, Authorization: Bearer sk-assay-lab-loopback-only}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/portkey-1.9.8.yaml

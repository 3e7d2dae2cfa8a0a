name: haproxy
title: HAProxy
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/haproxy.yaml

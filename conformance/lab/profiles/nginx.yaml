name: nginx
title: nginx with defaults
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/nginx.yaml

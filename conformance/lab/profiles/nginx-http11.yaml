name: nginx-http11
title: nginx with proxy_http_version 1.1
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/nginx-http11.yaml

name: nginx-unbuffered
title: nginx with 1.1 and proxy_buffering off
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/nginx-unbuffered.yaml

name: starlette-0.46.0
title: Starlette 0.46.0 with gzip
http:
  events: /events
  publish: {method: POST, path: /publish, body: '{"text":"{text}"}'}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/starlette-0.46.0.yaml

name: sse-starlette
title: sse-starlette
http:
  events: /events
  publish: {method: POST, path: /publish, body: '{"text":"{text}"}'}
  ring: 100
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/sse-starlette.yaml

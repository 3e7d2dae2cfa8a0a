name: go-sse-server
title: tmaxmax/go-sse server
http:
  events: /events
  publish: {method: POST, path: /publish, body: '{"text":"{text}"}'}
  ring: 100
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/go-sse-server.yaml

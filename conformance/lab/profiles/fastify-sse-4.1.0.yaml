name: fastify-sse-4.1.0
title: fastify-sse-v2 4.1.0
http:
  events: /events
  publish: {method: POST, path: /publish, body: '{"text":"{text}"}'}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/fastify-sse-4.1.0.yaml

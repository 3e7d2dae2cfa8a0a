name: spring-sse
title: Spring SseEmitter
http:
  events: /events
  publish: {method: POST, path: /publish, body: '{"text":"{text}"}'}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/spring-sse.yaml

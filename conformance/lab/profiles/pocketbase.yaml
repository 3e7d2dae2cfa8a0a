name: pocketbase
title: PocketBase
http:
  events: /api/realtime
  subscribe: {method: POST, path: /api/realtime, body: '{"clientId":"{first.clientId}","subscriptions":["posts"]}'}
  publish: {method: POST, path: /api/collections/posts/records, body: '{"text":"{text}"}'}
  # Each event is sent by a goroutine of its own.
  unordered: true
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/pocketbase.yaml

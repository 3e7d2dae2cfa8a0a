http:
  subscribe: {method: POST, path: /api/realtime, body: '{"clientId":"{first.clientId}"}'}
  publish: {method: POST, path: /api/posts, body: '{"text":"{text}"}'}
  unordered: true

name: centrifugo
title: Centrifugo
http:
  events: '/connection/uni_sse?cf_connect={"subs":{"news":{}}}'
  resume: '?cf_connect={"subs":{"news":{"recover":true,"offset":{id}}}}'
  id: pub.offset
  publish: {method: POST, path: /api/publish, body: '{"channel":"news","data":{"text":"{text}"}}'}
  ring: 100
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/centrifugo.yaml

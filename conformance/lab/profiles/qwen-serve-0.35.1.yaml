# The daemon of the npm package @qwen-code/qwen-code, as the lab starts it: a token, a ring of 400 events, a language model
# that streams what the text of a prompt orders. A change of a session's name makes 3 events; a prompt makes its chunks and a few more.
# This release joins consecutive chunks of one kind, so K=2 has the model alternate between reasoning and text.
name: qwen-serve-0.35.1
title: qwen serve 0.35.1 (Node.js)
versions: [bounded]
http:
  events: /session/{session}/events
  open: {method: POST, path: /session, body: '{"sessionScope":"thread"}', session: sessionId}
  publish: {method: PATCH, path: "/session/{session}/metadata", body: '{"displayName":"{text}"}', events: 3}
  burst: {method: POST, path: "/session/{session}/prompt", body: '{"prompt":[{"type":"text","text":"N={count} S=10 D=0 K=2 T={text}"}]}'}
  shut: {method: DELETE, path: "/session/{session}"}
  capabilities: /capabilities
  header: {Authorization: Bearer assay}
  ring: 400
  subscribers: 64
deadlines: {reply: 20s, close: 20s, quiet: 300ms, heartbeat: 500ms, case: 2m}
baseline: ../baselines/qwen-serve-0.35.1.yaml

target: http://127.0.0.1:18471/
entries: []
defects:
- headline: Replays only some of the missed events when the client has missed many
  key: missing:replay
  verdict: fail
  link: EVENTBUS-DELIVERY-004
- headline: Skips events without notice when Last-Event-ID is from before a restart
  key: missing:restart-notice
  verdict: lax
  link: EVENTBUS-DELIVERY-008

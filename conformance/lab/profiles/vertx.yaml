# Every destination fans out and keeps nothing; the probe finds that out.
name: vertx
title: Vert.x STOMP server
queue: /queue/{name}
topic: /topic/{name}
versions: ["1.0", "1.1", "1.2"]
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 1s}
baseline: ../baselines/vertx.yaml

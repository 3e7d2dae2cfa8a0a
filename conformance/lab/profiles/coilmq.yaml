# No authentication is configured: any login is accepted, and so is none.
name: coilmq
title: CoilMQ 1.1.0 (Python)
host: localhost
queue: /queue/{name}
topic: /topic/{name}
versions: ["1.0", "1.1", "1.2"]
# It drops a connection when a read ends within the headers of a frame.
paced: true
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 1s}
baseline: ../baselines/coilmq.yaml

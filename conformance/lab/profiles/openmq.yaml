# The distribution's own account. Its destination names take no hyphen, which the probe finds out.
name: openmq
title: OpenMQ 6.5.0, STOMP bridge
login: guest
passcode: guest
host: localhost
queue: /queue/{name}
topic: /topic/{name}
versions: ["1.0", "1.2"]
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 1s}
baseline: ../baselines/openmq.yaml

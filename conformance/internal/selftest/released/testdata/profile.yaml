name: mine
title: My broker
login: guest
passcode: guest
host: ${host}
queue: /queue/{name}
topic: /topic/{name}
versions: ["1.1", "1.2"]
unsupported:
  nack: planned
deadlines: {reply: 3s}
tls: {server-name: mq.test}
baseline: baseline.yaml

name: spring-token
title: Spring simple broker
headers:
  connect: {token: lab-token-4f9a2c}
queue: /queue/{name}
topic: /topic/{name}
versions: ["1.0", "1.1", "1.2"]
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/spring.yaml

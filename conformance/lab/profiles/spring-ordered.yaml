name: spring-ordered
title: Spring simple broker, order preserved
queue: /queue/{name}
topic: /topic/{name}
versions: ["1.0", "1.1", "1.2"]
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/spring.yaml

# The host is a RabbitMQ virtual host; another one is refused. A heart-beat below one second is raised to it.
name: rabbitmq4
title: RabbitMQ 4.2.5 (rabbitmq_stomp)
login: guest
passcode: guest
host: /
queue: /queue/{name}
topic: /topic/{name}
# Queues are deleted after a minute without use. Every frame that declares a queue must name the same expiry.
headers:
  send: {x-expires: 60000}
  subscribe: {x-expires: 60000}
versions: ["1.0", "1.1", "1.2"]
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 1s}
baseline: ../baselines/rabbitmq4.yaml

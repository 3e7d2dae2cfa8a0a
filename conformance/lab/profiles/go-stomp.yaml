# Refuses a wrong login, or none, after one second. Its smallest heart-beat is set to 500 ms; its own default is a minute.
# STOMP 1.0 is refused by its source on purpose.
name: go-stomp
title: go-stomp 3.2.1 server
login: guest
passcode: guest
host: localhost
queue: /queue/{name}
topic: /topic/{name}
versions: ["1.1", "1.2"]
deadlines: {reply: 3s, close: 3s, quiet: 300ms, heartbeat: 1s}
baseline: ../baselines/go-stomp.yaml

target: nats-py
version: 2.17.0 on nats-server 2.15.4
entries: []

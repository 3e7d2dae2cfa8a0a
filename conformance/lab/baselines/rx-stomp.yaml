target: rx-stomp
version: 2.4.0
entries: []

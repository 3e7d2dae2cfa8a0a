target: eventsource-replay
version: 5.1.5
entries: []

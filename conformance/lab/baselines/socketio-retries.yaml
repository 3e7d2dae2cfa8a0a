target: socketio-retries
version: 4.8.4
entries: []

target: portkey-1.9.8
entries: []

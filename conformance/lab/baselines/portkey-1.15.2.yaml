target: portkey-1.15.2
entries: []

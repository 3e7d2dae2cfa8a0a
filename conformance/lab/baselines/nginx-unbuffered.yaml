target: nginx-unbuffered
version: 1.22.1
entries: []

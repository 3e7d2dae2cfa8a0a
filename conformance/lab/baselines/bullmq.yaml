target: bullmq
version: 6.9.0 on redis 7.0.15 with its append-only file
entries: []

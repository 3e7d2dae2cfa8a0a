target: franz-go-crash
version: 1.22.6 on kafka 3.9.1
entries: []

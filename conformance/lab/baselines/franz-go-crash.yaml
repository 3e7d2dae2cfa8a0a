target: franz-go-crash
version: 1.22.3 on kafka 3.9.1
entries: []

target: qwen-bus-0.35.1
entries: []

target: mcp-sdk
entries: []

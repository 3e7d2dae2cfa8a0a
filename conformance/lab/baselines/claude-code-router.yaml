target: claude-code-router
entries: []

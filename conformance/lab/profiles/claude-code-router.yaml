name: claude-code-router
title: claude-code-router, from OpenAI
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/claude-code-router.yaml

target: sse-starlette
entries: []

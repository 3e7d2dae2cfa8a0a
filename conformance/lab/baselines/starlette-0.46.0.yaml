target: starlette-0.46.0
entries: []

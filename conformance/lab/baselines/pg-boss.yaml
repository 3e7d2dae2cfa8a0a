target: pg-boss
entries: []

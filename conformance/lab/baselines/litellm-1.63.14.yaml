target: litellm-1.63.14
entries: []

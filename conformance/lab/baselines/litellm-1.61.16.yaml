target: litellm-1.61.16
entries: []

target: litellm-responses
entries: []

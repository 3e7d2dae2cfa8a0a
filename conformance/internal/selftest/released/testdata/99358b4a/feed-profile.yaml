deadlines: {quiet: 100ms}
http: {publish: {method: POST, path: /publish, body: "{text}"}}

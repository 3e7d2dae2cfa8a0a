name: mcp-client
payload: '{"jsonrpc":"2.0","method":"notifications/message","params":{"level":"info","data":"{text}"}}'

# The Streamable HTTP transport of MCP revision 2025-06-18.
name: mcp-sdk-1.18.0
title: MCP TypeScript SDK 1.18.0 with its example event store
unsupported:
  fan-out: MCP forbids sending one message on several streams
http:
  events: /mcp
  header:
    Accept: application/json, text/event-stream
    Mcp-Session-Id: "{session}"
    MCP-Protocol-Version: "2025-06-18"
  open:
    method: POST
    path: /mcp
    body: '{"jsonrpc":"2.0","id":{request},"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"assay","version":"1"}}}'
    session-header: Mcp-Session-Id
  init: {method: POST, path: /mcp, body: '{"jsonrpc":"2.0","method":"notifications/initialized"}'}
  publish:
    method: POST
    path: /mcp
    body: '{"jsonrpc":"2.0","id":{request},"method":"tools/call","params":{"name":"log","arguments":{"text":"{text}"}}}'
  shut: {method: DELETE, path: /mcp}
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/mcp-sdk-1.18.0.yaml

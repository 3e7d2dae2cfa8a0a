// Adapter of the Streamable HTTP client of the npm package @modelcontextprotocol/sdk for the suite sse-client. It hands out only
// JSON-RPC messages, so the profile has to give one:
//   payload: '{"jsonrpc":"2.0","method":"notifications/message","params":{"level":"info","data":"{text}"}}'
// Usage: npm install @modelcontextprotocol/sdk, in this folder or above; then assay test sse-client --profile FILE -- node adapter.mjs
/* global URL */
import { event, fail, installed, serveClient } from '../source.mjs';
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';

/** @type {StreamableHTTPClientTransport | undefined} */
let transport;
let state = 'closed';

await serveClient({
  software: installed('@modelcontextprotocol/sdk'),
  options: { state: 'tells of errors, not of its state', http: 'MCP has its own rules for statuses and redirects' },
  async open({ url, lastEventId, headers }) {
    if (transport) transport.onmessage = transport.onerror = undefined; // what it still hands out belongs to the previous case
    state = 'open';
    transport = new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers } });
    transport.onmessage = (message) => event(() => ({ data: JSON.stringify(message) }));
    transport.onerror = (error) => fail(String(error));
    await transport.start();
    transport.resumeStream(lastEventId ?? '').catch(() => {}); // onerror has been told
  },
  async shut() {
    if (state === 'closed') return;
    state = 'closed';
    await transport?.close();
  },
  state: () => state,
});

// An MCP server with one tool, which logs its argument. Usage: mcp.mjs PORT example|list
import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { argv } from "node:process";
import { InMemoryEventStore } from "@modelcontextprotocol/sdk/examples/shared/inMemoryEventStore.js";
import { Server } from "@modelcontextprotocol/sdk/server/index.js";
import { StreamableHTTPServerTransport } from "@modelcontextprotocol/sdk/server/streamableHttp.js";
import { CallToolRequestSchema } from "@modelcontextprotocol/sdk/types.js";

/** @returns {import("@modelcontextprotocol/sdk/server/streamableHttp.js").EventStore} */
function listStore() {
  /** @type {{id: string, stream: string, message: import("@modelcontextprotocol/sdk/types.js").JSONRPCMessage}[]} */
  const list = [];
  return {
    async storeEvent(stream, message) {
      const id = randomUUID();
      list.push({ id, stream, message });
      return id;
    },
    async replayEventsAfter(id, { send }) {
      const at = list.findIndex((event) => event.id === id);
      if (at < 0) throw new Error("unknown event id");
      for (let i = at + 1; i < list.length; i++) {
        if (list[i].stream === list[at].stream) await send(list[i].id, list[i].message);
      }
      return list[at].stream;
    },
  };
}

/** @type {Map<string, StreamableHTTPServerTransport>} */
const sessions = new Map();

/** @returns {Promise<StreamableHTTPServerTransport>} */
async function newSession() {
  const server = new Server({ name: "lab", version: "1" }, { capabilities: { tools: {}, logging: {} } });
  server.setRequestHandler(CallToolRequestSchema, async ({ params }) => {
    await server.notification({ method: "notifications/message", params: { level: "info", data: params.arguments?.text } });
    return { content: [] };
  });
  /** @type {StreamableHTTPServerTransport} */
  const transport = new StreamableHTTPServerTransport({
    sessionIdGenerator: randomUUID,
    eventStore: argv[3] === "example" ? new InMemoryEventStore() : listStore(),
    onsessioninitialized: (id) => void sessions.set(id, transport),
    onsessionclosed: (id) => void sessions.delete(id),
  });
  await server.connect(transport);
  return transport;
}

createServer(async (request, response) => {
  const transport = sessions.get(String(request.headers["mcp-session-id"])) ?? (await newSession());
  await transport.handleRequest(request, response);
}).listen(Number(argv[2]), "127.0.0.1");

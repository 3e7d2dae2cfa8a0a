// An EventSource on a server that replays what follows Last-Event-ID.
//
//   npm install eventsource
//   assay test delivery --listens sender --expect exactly-once,ordered -- node eventsource.mjs
import { once } from "node:events";
import { createServer } from "node:http";
import { EventSource } from "eventsource";
import { serve } from "./serve.mjs";

serve({
  async sender({ host, port, emit, onClose }) {
    /** @type {string[]} */
    const events = [];
    /** @type {Set<import("node:http").ServerResponse>} */
    const streams = new Set();
    const server = createServer((request, response) => {
      response.writeHead(200, { "Content-Type": "text/event-stream" });
      response.write("retry: 50\n\n" + events.slice(Number(request.headers["last-event-id"] ?? 0)).join(""));
      streams.add(response);
      response.on("close", () => streams.delete(response));
    });
    onClose(() => server.close().closeAllConnections());
    await once(server.listen(port, host), "listening");
    return (text) => {
      const event = `id: ${events.length + 1}\ndata: ${text}\n\n`;
      events.push(event);
      emit("acked", text); // the server has stored it for replay
      for (const stream of streams) stream.write(event);
    };
  },
  async receiver({ host, port, emit, onClose }) {
    const source = new EventSource(`http://${host}:${port}/`);
    onClose(() => source.close());
    source.onmessage = (event) => emit("got", event.data);
    await new Promise((resolve) => (source.onopen = resolve));
  },
});

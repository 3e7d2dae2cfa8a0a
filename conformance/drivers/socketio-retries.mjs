// Socket.IO from client to server: the client retries until it has an acknowledgement, and the server drops offsets that it has seen.
//
//   npm install socket.io socket.io-client
//   assay test delivery --expect exactly-once,ordered -- node socketio-retries.mjs
import { once } from "node:events";
import { createServer } from "node:http";
import { Server } from "socket.io";
import { io } from "socket.io-client";
import { serve } from "./serve.mjs";

serve({
  async sender({ host, port, emit, onClose }) {
    const socket = io(`http://${host}:${port}`, {
      transports: ["websocket"], forceNew: true, reconnectionDelay: 50, reconnectionDelayMax: 200, timeout: 3000, retries: 100, ackTimeout: 1000,
    });
    onClose(() => socket.disconnect());
    await new Promise((resolve) => socket.once("connect", () => resolve(undefined)));
    let offset = 0;
    return (text) => socket.emit("text", text, offset++, (/** @type {Error | null} */ error) => emit(error ? "failed" : "acked", text));
  },
  async receiver({ host, port, emit, onClose }) {
    const http = createServer();
    const server = new Server(http, { serveClient: false, pingInterval: 1000, pingTimeout: 2000 });
    onClose(() => server.close());
    const seen = new Set(); // outlives each connection
    server.on("connection", (socket) =>
      socket.on("text", (text, offset, acknowledge) => {
        if (!seen.has(offset)) emit("got", text);
        seen.add(offset);
        acknowledge();
      }),
    );
    await once(http.listen(port, host), "listening");
  },
});

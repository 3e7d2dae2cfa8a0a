// Socket.IO from server to client, with connection state recovery. A session that is not recovered is reported as a gap.
//
//   npm install socket.io socket.io-client
//   assay test delivery --listens sender --expect exactly-once,ordered -- node socketio-recovery.mjs
import { once } from "node:events";
import { createServer } from "node:http";
import { Server } from "socket.io";
import { io } from "socket.io-client";
import { serve } from "./serve.mjs";

serve({
  async sender({ host, port, emit, onClose }) {
    const http = createServer();
    const server = new Server(http, { serveClient: false, pingInterval: 1000, pingTimeout: 2000, connectionStateRecovery: {} });
    onClose(() => server.close());
    // A client can only recover once an event has given it an offset.
    server.on("connection", (socket) => socket.recovered || socket.emit("welcome"));
    await once(http.listen(port, host), "listening");
    return (text) => {
      server.emit("text", text);
      emit("acked", text); // the server has stored it for recovery
    };
  },
  async receiver({ host, port, emit, onClose }) {
    const socket = io(`http://${host}:${port}`, {
      transports: ["websocket"], forceNew: true, reconnectionDelay: 50, reconnectionDelayMax: 200, timeout: 3000,
    });
    onClose(() => socket.disconnect());
    socket.on("text", (text) => emit("got", text));
    await new Promise((resolve) => socket.once("welcome", resolve));
    socket.on("connect", () => socket.recovered || emit("gap"));
  },
});

// An SSE server without ids on fastify-sse-v2. Usage: fastify.mjs PORT
import { argv } from "node:process";
import fastify from "fastify";
import { FastifySSEPlugin } from "fastify-sse-v2";

/** @type {Set<import("fastify").FastifyReply>} */
const streams = new Set();
const app = fastify();
app.register(FastifySSEPlugin);
app.get("/events", (request, reply) => {
  streams.add(reply);
  request.socket.on("close", () => streams.delete(reply));
  reply.sse({ comment: "open" });
});
app.post("/publish", (request, reply) => {
  const { text } = /** @type {{text: string}} */ (request.body);
  for (const stream of streams) stream.sse({ data: text });
  reply.code(204).send();
});
await app.listen({ host: "127.0.0.1", port: Number(argv[2]) });

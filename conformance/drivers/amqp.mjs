// amqp-connection-manager: persistent messages with confirms, and a durable queue whose consumer acknowledges each.
//
//   npm install amqp-connection-manager amqplib
//   assay test delivery tcp://127.0.0.1:5672 --expect at-least-once -- node amqp.mjs
import { Buffer } from "node:buffer";
import amqp from "amqp-connection-manager";
import { serve } from "./serve.mjs";

/** @param {import("./serve.mjs").Side} side */
async function channelOf({ run, host, port, onClose }) {
  const options = { reconnectTimeInSeconds: 0.05, heartbeatIntervalInSeconds: 2, connectionOptions: { noDelay: true } };
  const connection = amqp.connect(`amqp://${host}:${port}`, options);
  onClose(() => connection.close());
  const channel = connection.createChannel({
    // The broker removes the queue once it has been unused for that long.
    setup: (/** @type {import("amqplib").Channel} */ raw) => raw.assertQueue(run, { durable: true, expires: 600000 }),
  });
  channel.on("error", () => {}); // it reconnects by itself
  await channel.waitForConnect();
  return channel;
}

serve({
  async sender(side) {
    const channel = await channelOf(side);
    return (text) =>
      channel.sendToQueue(side.run, Buffer.from(text), { persistent: true }).then(() => side.emit("acked", text), () => side.emit("failed", text));
  },
  async receiver(side) {
    const channel = await channelOf(side);
    await channel.consume(side.run, (message) => {
      side.emit("got", message.content.toString());
      channel.ack(message);
    });
  },
});

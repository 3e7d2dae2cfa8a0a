// MQTT.js with QoS 2 and persistent sessions, which stay on the broker after the run.
//
//   npm install mqtt
//   assay test delivery tcp://127.0.0.1:1883 --expect exactly-once,ordered -- node mqtt.mjs
import mqtt from "mqtt";
import { serve } from "./serve.mjs";

/**
 * @param {import("./serve.mjs").Side} side
 * @param {string} suffix Tells the two clients of a run apart.
 */
async function connect({ run, host, port, onClose }, suffix) {
  // Without a keepalive the client never notices a half-open link.
  const client = mqtt.connect({ host, port, clientId: run + suffix, clean: false, keepalive: 2, reconnectPeriod: 50, connectTimeout: 3000 });
  onClose(() => client.end(true));
  client.on("error", () => {}); // it reconnects by itself
  await new Promise((resolve) => client.once("connect", resolve));
  return client;
}

serve({
  async sender(side) {
    const client = await connect(side, "s");
    return (text) => client.publish(side.run, text, { qos: 2 }, (error) => side.emit(error ? "failed" : "acked", text));
  },
  async receiver(side) {
    const client = await connect(side, "r");
    client.on("message", (_topic, payload) => side.emit("got", payload.toString()));
    await client.subscribeAsync(side.run, { qos: 2 });
  },
});

// KafkaJS: an idempotent producer with one message in flight, and a consumer group. The receiver creates a topic for the run.
//
//   npm install kafkajs
//   assay test delivery tcp://127.0.0.1:9092 --expect at-least-once,ordered -- node kafkajs.mjs
import net from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import kafkajs from "kafkajs";
import { serve } from "./serve.mjs";

/** @param {import("./serve.mjs").Side} side */
function client({ run, host, port }) {
  return new kafkajs.Kafka({
    clientId: run,
    brokers: [`${host}:${port}`],
    // A client dials the address that the broker advertises, which would go around the proxy.
    socketFactory: ({ onConnect }) => net.connect({ host, port, noDelay: true }, onConnect),
    retry: { initialRetryTime: 50, maxRetryTime: 500, retries: Number.MAX_SAFE_INTEGER },
    requestTimeout: 10000,
    logLevel: kafkajs.logLevel.NOTHING,
  });
}

serve({
  async sender(side) {
    const producer = client(side).producer({ idempotent: true, maxInFlightRequests: 1, retry: { retries: 20 } });
    side.onClose(() => producer.disconnect());
    await producer.connect();
    let previous = Promise.resolve();
    return (text) => {
      previous = previous
        .then(() => producer.send({ topic: side.run, messages: [{ value: text }] }))
        .then(() => side.emit("acked", text), () => side.emit("failed", text));
    };
  },
  async receiver(side) {
    const admin = client(side).admin();
    await admin.createTopics({ topics: [{ topic: side.run }], waitForLeaders: false }).finally(() => admin.disconnect());
    await sleep(300); // KafkaJS does not retry if the broker has not yet heard of the topic
    const consumer = client(side).consumer({ groupId: side.run, sessionTimeout: 6000, rebalanceTimeout: 6000, heartbeatInterval: 2000, maxWaitTimeInMs: 1000 });
    side.onClose(() => consumer.disconnect());
    await consumer.connect();
    await consumer.subscribe({ topic: side.run, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => side.emit("got", String(message.value)) });
  },
});

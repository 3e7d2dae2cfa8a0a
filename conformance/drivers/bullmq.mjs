// BullMQ: a job for each message, under its text as the job's id, and one worker for each receiver.
//
//   npm install bullmq ioredis
//   assay test delivery tcp://127.0.0.1:6379 --expect at-least-once --receivers 3 -- node bullmq.mjs
import { Queue, Worker } from "bullmq";
import { serve } from "./serve.mjs";

/** @param {import("./serve.mjs").Side} side */
const connectionOf = ({ host, port }) => ({ host, port, retryStrategy: () => 50, maxRetriesPerRequest: null });

serve({
  async sender(side) {
    const queue = new Queue(side.run, { connection: connectionOf(side) });
    side.onClose(() => queue.disconnect());
    queue.on("error", () => {}); // it reconnects by itself
    await queue.waitUntilReady();
    // A new queue writes its settings without waiting. In BullMQ 5.7, closing it before the answer has come ends the process.
    await queue.isPaused();
    return (text) =>
      queue.add("message", text, { jobId: text.split("x")[0] }).then(() => side.emit("acked", text), () => side.emit("failed", text));
  },
  async receiver(side) {
    // A job whose reply was lost stays locked. By default it comes again after about a minute, so competing workers get a shorter lease.
    const lease = side.worker ? { lockDuration: 3000, stalledInterval: 1000 } : {};
    // By default a job fails for good when it has stalled twice.
    const worker = new Worker(side.run, (job) => side.handle(job.data), { connection: connectionOf(side), maxStalledCount: 10, ...lease });
    side.onClose(() => worker.close(true));
    side.onStop(() => worker.close());
    worker.on("error", () => {});
    await worker.waitUntilReady();
  },
});
